package io.corduroy.broker.destination;

import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.selector.Selector;
import org.jspecify.annotations.Nullable;

/** The selector of a durable subscription is written to the log, so every replica must be able to parse it. */
public final class DurableSelectors {
    public static final String LEVEL_TOO_LOW =
            ClusterLevel.required("JMSExpiration or -- in the selector of a durable subscription", ClusterLevel.L2);

    private DurableSelectors() {}

    public static boolean fitsLevel(@Nullable Selector selector, int level) {
        return selector == null || !selector.usesExtensions() || level >= ClusterLevel.L2;
    }
}
