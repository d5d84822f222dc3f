package io.corduroy.server.config;

import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;

/** Limits the nesting of a YAML text. The library's parser is iterative, but it composes the tree recursively. */
public final class YamlNesting {
    /** How many mappings and lists may be nested. */
    public static final int MAX_DEPTH = 32;

    private YamlNesting() {}

    /**
     * Checks a text before it is composed.
     *
     * @throws ConfigException if it is nested too deeply
     * @throws org.snakeyaml.engine.v2.exceptions.YamlEngineException if it is not YAML
     */
    static void check(LoadSettings settings, String yaml) {
        int depth = 0;
        for (Event event : new Parse(settings).parseString(yaml)) {
            if (event instanceof CollectionEndEvent) {
                depth--;
            } else if (event instanceof CollectionStartEvent && ++depth > MAX_DEPTH) {
                String line = event.getStartMark()
                        .map(mark -> ":" + (mark.getLine() + 1))
                        .orElse("");
                throw new ConfigException(
                        settings.getLabel() + line + ": more than " + MAX_DEPTH + " mappings and lists are nested");
            }
        }
    }
}
