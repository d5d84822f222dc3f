package io.corduroy.protocol;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * An administrative command with validated arguments, created by {@link AdminVerb#parse}.
 *
 * @param verb the operation
 * @param arguments the values by name
 */
public record AdminRequest(AdminVerb verb, Map<String, String> arguments) {

    /**
     * An extra argument of a deletion that a client sends to a partition: the name means a
     * temporary destination of that client, and nothing else.
     */
    public static final String OWN_TEMPORARY = "own-temporary";

    /** Copies the map, keeping its order. */
    public AdminRequest {
        arguments = Collections.unmodifiableMap(new LinkedHashMap<>(arguments));
    }

    /** The value of an argument, if it was given. */
    public Optional<String> text(AdminArgument argument) {
        return Optional.ofNullable(arguments.get(argument.key()));
    }

    /**
     * The value of an argument that the verb requires.
     *
     * @throws IllegalStateException if the verb does not require it
     */
    public String required(AdminArgument argument) {
        return text(argument)
                .orElseThrow(() -> new IllegalStateException(verb.key() + " does not require " + argument.key()));
    }

    /** Whether a flag is set; false if it was not given. */
    public boolean flag(AdminArgument argument) {
        return text(argument).map("true"::equals).orElse(false);
    }

    /** The value of an argument that is a count. */
    public OptionalLong count(AdminArgument argument) {
        return text(argument).map(SettingText::parseNumber).orElseGet(OptionalLong::empty);
    }

    /** The value of an argument that is a duration. */
    public OptionalLong durationMs(AdminArgument argument) {
        return text(argument).map(SettingText::parseDurationMs).orElseGet(OptionalLong::empty);
    }

    /** The arguments that are destination settings, for {@link DestinationSettings#with}. */
    public Map<String, String> settings() {
        Map<String, String> settings = new LinkedHashMap<>(arguments);
        settings.keySet().retainAll(verb.takesSettings() ? DestinationSetting.keys() : List.of());
        if (!settings.isEmpty() && text(AdminArgument.NAME).isPresent()) {
            QueueTemplates.expand(destination(), settings, List.of());
        }
        return settings;
    }

    /** Whether it sets the number of partitions or their layout. */
    public boolean namesLayout() {
        return arguments.containsKey(DestinationSetting.PARTITIONS.key())
                || arguments.containsKey(DestinationSetting.LAYOUT.key());
    }

    /** The arguments for a log, with secrets masked. */
    public String describeArguments() {
        Map<String, String> shown = new LinkedHashMap<>(arguments);
        verb.optional().stream().filter(AdminArgument::isSecret).forEach(secret -> shown.replace(secret.key(), "***"));
        return shown.toString();
    }

    @Override
    public String toString() {
        return "AdminRequest[verb=" + verb + ", arguments=" + describeArguments() + "]";
    }

    /** The queue or topic that the verb acts on; the name is empty if there is no single one. */
    public DestinationName destination() {
        return new DestinationName(
                verb.isOfOneQueue() ? DestinationName.Kind.QUEUE : DestinationName.Kind.TOPIC,
                verb.destinationArgument().map(this::required).orElse(""));
    }
}
