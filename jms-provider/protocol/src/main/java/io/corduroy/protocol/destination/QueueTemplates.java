package io.corduroy.protocol.destination;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Expands <code>{name}</code> in the settings {@code dead-letter-queue} and {@code expiry-queue}. Only the result is stored. */
public final class QueueTemplates {

    /** The keys of the settings that take a template. */
    public static final List<String> KEYS =
            List.of(DestinationSetting.DEAD_LETTER_QUEUE.key(), DestinationSetting.EXPIRY_QUEUE.key());

    private static final String NAME = "{name}";
    private static final String SHARED = DestinationSettings.DEFAULTS.deadLetterQueue();

    private QueueTemplates() {}

    /** Checks a setting. Clients choose the names of destinations, so without fixed text they could fill any queue. */
    public static void check(String key, String value) throws InvalidArgumentException {
        if (KEYS.contains(key) && (value.strip().equals(NAME) || value.indexOf(NAME) != value.lastIndexOf(NAME))) {
            throw new InvalidArgumentException("setting \"" + key + "\" of a destination is \"" + value
                    + "\"; use {name} once and with other text, as in DLQ.{name}");
        }
    }

    /**
     * Replaces the templates among a destination's settings.
     *
     * @param others further values of these settings. A queue that any template can yield names itself, so that no chain forms
     */
    public static void expand(DestinationName destination, Map<String, String> settings, List<String> others) {
        boolean isTarget = destination.kind() == DestinationName.Kind.QUEUE
                && Stream.concat(KEYS.stream().map(key -> settings.getOrDefault(key, "")), others.stream())
                        .anyMatch(template -> yields(template, destination.name()));
        for (String key : KEYS) {
            String template = settings.getOrDefault(key, "");
            if (template.contains(NAME)) {
                String queue = isTarget ? destination.name() : template.replace(NAME, destination.name());
                settings.put(key, mayHave(destination, queue) ? queue : SHARED);
            }
        }
    }

    private static boolean yields(String template, String name) {
        int at = template.indexOf(NAME);
        return name.equals(SHARED)
                || (at >= 0
                        && name.length() > template.length() - NAME.length()
                        && name.startsWith(template.substring(0, at))
                        && name.endsWith(template.substring(at + NAME.length())));
    }

    /** Each temporary destination would leave a queue behind, and a consumer cannot name a queue with a wildcard or comma. */
    private static boolean mayHave(DestinationName destination, String queue) {
        return !destination.kind().isTemporary()
                && !destination.isOutbox()
                && destination.name().chars().noneMatch(each -> "*>#,".indexOf(each) >= 0)
                && !queue.contains(NAME)
                && !queue.startsWith(DestinationName.OUTBOX_PREFIX)
                && queue.length() <= DestinationName.MAX_NAME_LENGTH;
    }
}
