package io.corduroy.server.login;

import io.corduroy.broker.access.AccessPolicy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** What a node knows of the users that its cluster stores. Any thread; nothing blocks. The defaults are those of no cluster. */
public interface StoredLogins {
    StoredLogins NONE = new StoredLogins() {};

    /** The newest that the node has seen. */
    default AccessPolicy policy() {
        return AccessPolicy.NONE;
    }

    /** Whether a leader has confirmed the policy since the node started. */
    default boolean isKnown() {
        return true;
    }

    /** Whether the node has no quorum, and {@link #policy} is the last one that it has stored. It then serves only reads. */
    default boolean isLastKnown() {
        return false;
    }

    /** Asks a leader for the policy. Completes soon, also without a response. */
    default CompletionStage<?> refresh() {
        return CompletableFuture.completedFuture(true);
    }

    default long nowMs() {
        return 0;
    }
}
