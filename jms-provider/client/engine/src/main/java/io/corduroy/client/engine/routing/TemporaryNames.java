package io.corduroy.client.engine.routing;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationName.Kind;
import java.util.regex.Pattern;

/**
 * Recognizes the names of temporary destinations in text. Every client puts a UUID or {@code ID:} into such a name. Names that
 * begin with a UUID are reserved, so those of Artemis' clients are stored as {@code ID:name:0}, which Classic's client can parse too.
 */
public final class TemporaryNames {
    private static final String UUID_REGEX = "\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}";
    private static final Pattern UUID_TEXT = Pattern.compile(UUID_REGEX);
    private static final Pattern OF_ARTEMIS = Pattern.compile("(?:jms\\.temp(?:queue|topic)\\.)?" + UUID_REGEX);
    private static final String PREFIX = "ID:";
    private static final String SUFFIX = ":0";

    private TemporaryNames() {}

    /** Whether a temporary destination of any protocol can have this name. */
    public static boolean mayBeTemporary(String name) {
        return name.startsWith(PREFIX)
                || (hasDashes(name) && UUID_TEXT.matcher(name).find());
    }

    /** Whether a JMS client or the server makes up such names for temporary destinations. */
    public static boolean isGenerated(String name) {
        return name.startsWith(PREFIX)
                || (hasDashes(name) && OF_ARTEMIS.matcher(name).matches());
    }

    /** Spares most sends the regular expression. */
    private static boolean hasDashes(String name) {
        return name.length() >= 36 && name.indexOf('-') >= 0;
    }

    /** Whether a temporary destination is stored under exactly this name. */
    public static boolean isStoredForm(String name) {
        return name.startsWith(PREFIX) || NameText.queue(name).kind().isTemporary();
    }

    /** The temporary destination that a client knows by a name. */
    public static DestinationName stored(Kind kind, String name) {
        return new DestinationName(kind, isStoredForm(name) ? name : PREFIX + name + SUFFIX);
    }

    /** The reverse of {@link #stored}. */
    public static String shown(String name) {
        return name.startsWith(PREFIX) && name.endsWith(SUFFIX) && name.length() > PREFIX.length() + SUFFIX.length()
                ? name.substring(PREFIX.length(), name.length() - SUFFIX.length())
                : name;
    }
}
