package io.corduroy.server.config;

import io.corduroy.protocol.admin.DestinationSpelling;
import io.corduroy.protocol.destination.QueueTemplates;
import java.util.Optional;

/** Refuses a name or pattern that looks like a mistake, unless the prefix {@code literal:} says that it is meant as written. */
public final class LiteralCheck {
    private static final String PREFIX = "literal:";

    private LiteralCheck() {}

    /** How to write a rule's pattern so that it is accepted as it is. */
    public static String escapePattern(String text) {
        boolean doubtful = DestinationPattern.parse(text)
                .flatMap(pattern -> pattern.mistake(""))
                .isPresent();
        return doubtful || isMarked(text) ? PREFIX + text : text;
    }

    /** How to write the value of a destination setting so that it is accepted as it is. */
    public static String escapeValue(String key, String text) {
        boolean doubtful = DestinationSpelling.ofSetting(key, text).isPresent();
        return doubtful || (QueueTemplates.KEYS.contains(key) && isMarked(text)) ? PREFIX + text : text;
    }

    static boolean isMarked(String text) {
        return text.startsWith(PREFIX);
    }

    static String unmarked(String text) {
        return isMarked(text) ? text.substring(PREFIX.length()) : text;
    }

    /** Throws {@link ConfigException} if a setting names a queue in a way that is probably a mistake. */
    static void checkValue(String key, String text, String where) {
        check(DestinationSpelling.ofSetting(key, text), text, where);
    }

    static void check(Optional<String> mistake, String text, String where) {
        if (mistake.isPresent() && !isMarked(text)) {
            throw new ConfigException(
                    where + ": " + mistake.get() + " (to keep it as it is, write \"" + PREFIX + text + "\")");
        }
    }
}
