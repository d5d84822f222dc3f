package io.corduroy.broker.destination;

import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.state.Destination;
import io.corduroy.broker.state.NumberMap;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.Subscription;
import io.corduroy.broker.state.TopicRoutes;
import io.corduroy.protocol.DestinationSettings;
import org.jspecify.annotations.Nullable;

/**
 * How much may wait at a destination before sends to it are refused: {@code max-messages} and {@code max-bytes}. What is
 * under way to the log counts, so that many producers do not run over a limit together; what an open transaction has
 * sent does not until it is committed. What is moved here, as dead letters are, is never refused.
 *
 * <p>Bytes are reckoned as messages times the average size of those that were accepted lately: the size of each message
 * would be an index of its own.
 */
public final class Quotas {
    /** How many messages the average is about. */
    private static final double LATELY = 1_000;

    private final PartitionState state;
    private final Journal journal;
    private final BoundQueueDepths depths;
    private final NumberMap<Use> uses = new NumberMap<>();

    private static final class Use {
        long underWay;
        double averageBytes;
        double weight;

        void learn(int bytes) {
            weight = Math.min(LATELY, weight + 1);
            averageBytes += (bytes - averageBytes) / weight;
        }
    }

    public Quotas(PartitionState state, Journal journal, BoundQueueDepths depths) {
        this.depths = depths;
        this.state = state;
        this.journal = journal;
    }

    /** A virtual topic is also subject to the limits of its queues. */
    private static boolean isCounted(Destination destination) {
        DestinationSettings settings = destination.settings();
        return settings.maxMessages() > 0 || settings.maxBytes() > 0 || TopicRoutes.isVirtual(destination);
    }

    /**
     * Whether a destination takes one more message.
     *
     * @return why it does not, null if it does
     */
    public @Nullable String refusal(Destination destination, int bytes) {
        for (Destination wildcard : state.routes().wildcardsOf(destination)) {
            String full = refusal(wildcard, bytes);
            if (full != null) {
                return full;
            }
        }
        if (!isCounted(destination)) {
            return null;
        }
        Use use = uses.get(destination.id());
        long underWay = use == null ? 0 : use.underWay;
        double average = use == null ? bytes : use.averageBytes;
        String full = Backlog.of(destination).refusal(underWay, average, bytes);
        if (TopicRoutes.isVirtual(destination)) {
            for (Subscription binding : destination.subscriptions()) {
                Backlog queue = full == null ? depths.ofQueueBoundBy(binding) : null;
                full = queue == null ? full : queue.refusal(underWay + binding.depth(), average, bytes);
            }
        }
        return full;
    }

    /** A message was appended, which is applied when everything is that was appended until now. */
    public void onAppended(Destination destination, int bytes) {
        for (Destination wildcard : state.routes().wildcardsOf(destination)) {
            if (!wildcard.subscriptions().isEmpty()) {
                onAppended(wildcard, bytes);
            }
        }
        if (!isCounted(destination)) {
            return;
        }
        Use use = uses.get(destination.id());
        if (use == null) {
            DeletedDestinations.dropFrom(uses, state);
            use = new Use();
            uses.put(destination.id(), use);
        }
        use.learn(bytes);
        use.underWay++;
        Use counted = use;
        journal.onceApplied(() -> counted.underWay--);
    }
}
