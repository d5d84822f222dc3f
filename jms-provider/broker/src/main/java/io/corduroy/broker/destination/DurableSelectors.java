package io.corduroy.broker.destination;

import io.corduroy.broker.record.Feature;
import io.corduroy.selector.Selector;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The selector of a durable subscription, a rewind or a fork is written to the log, so every replica must be able to parse it. */
public final class DurableSelectors {
    private DurableSelectors() {}

    /** Why the selector cannot be stored at this cluster level; empty if it can. */
    public static Optional<String> problemAt(int level, @Nullable Selector selector) {
        if (selector != null && selector.usesForeignNames() && !Feature.QUOTED_SELECTOR_NAMES.isAt(level)) {
            return Optional.of(Feature.QUOTED_SELECTOR_NAMES.required());
        }
        if (selector != null && selector.usesActiveMqSyntax() && !Feature.VENDOR_SELECTORS.isAt(level)) {
            return Optional.of(Feature.VENDOR_SELECTORS.required());
        }
        if (selector != null && selector.usesExtensions() && !Feature.SELECTOR_EXTENSIONS.isAt(level)) {
            return Optional.of(Feature.SELECTOR_EXTENSIONS.required());
        }
        return Optional.empty();
    }
}
