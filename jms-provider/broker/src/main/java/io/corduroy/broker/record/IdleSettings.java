package io.corduroy.broker.record;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.routing.TopicPattern;

/** Which destinations can be deleted for being idle. */
public final class IdleSettings {

    private IdleSettings() {}

    /** Whether {@code delete-after-idle} can apply: one log partition holds the whole destination, and its name says which. */
    public static boolean isDeletable(DestinationName name, DestinationSettings settings) {
        return !name.kind().isTemporary()
                && !name.isOutbox()
                && !TopicPattern.isWildcardTopic(name)
                && (name.kind().isQueue() ? settings.partitions() == 1 : !settings.stream())
                && (settings.layout().isEmpty() || settings.layout().equals(QueueLayout.HASHED));
    }
}
