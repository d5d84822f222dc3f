package io.corduroy.broker.record;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationSetting;
import io.corduroy.protocol.DestinationSettings;
import io.corduroy.protocol.InvalidArgumentException;
import io.corduroy.protocol.ShareLayout;
import io.corduroy.protocol.routing.TopicPattern;
import java.util.Map;
import java.util.Optional;

/** Which destinations the idle times and {@code bound} apply to. */
public final class IdleSettings {

    private IdleSettings() {}

    /** Whether {@code delete-after-idle} can apply: one log partition holds the whole destination, and its name says which. */
    public static boolean isDeletable(DestinationName name, DestinationSettings settings) {
        return !name.kind().isTemporary()
                && !name.isOutbox()
                && !TopicPattern.isWildcardTopic(name)
                && (name.kind().isQueue() ? settings.partitions() == 1 : !settings.stream())
                && (settings.layout().isEmpty() || settings.layout().equals(ShareLayout.HASHED));
    }

    /** Why a destination cannot have the requested settings. Values that it has or gets anyway are ignored, since a rule may match anything. */
    public static Optional<String> problemOf(
            DestinationName name, Map<String, String> settings, DestinationSettings before) {
        DestinationSettings wanted;
        try {
            wanted = before.with(settings);
        } catch (InvalidArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
        Map<String, String> chosen = wanted.differencesFrom(before);
        chosen.keySet().retainAll(wanted.extras().values().keySet());
        if (chosen.containsKey(DestinationSetting.DELETE_AFTER_IDLE.key()) && !isDeletable(name, wanted)) {
            return Optional.of("delete-after-idle must be never for " + name
                    + ": it is a stream, a pattern, temporary, partitioned or has a layout");
        }
        if (chosen.containsKey(DestinationSetting.SUBSCRIPTION_IDLE_TIME.key())
                && name.kind().isQueue()) {
            return Optional.of("subscription-idle-time applies to topics; for " + name + " use delete-after-idle");
        }
        return chosen.containsKey(DestinationSetting.BOUND.key()) && name.kind() != DestinationName.Kind.QUEUE
                ? Optional.of(name + " cannot be bound: only queues that are not temporary can")
                : Optional.empty();
    }
}
