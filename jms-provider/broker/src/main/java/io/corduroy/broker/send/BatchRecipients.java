package io.corduroy.broker.send;

import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.SendRecipients;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Recipients;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.frame.ClientFrame.Send;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** The recipients of a batch for a stream. Its messages, which may be compressed, are read only if a limit depends on them. */
final class BatchRecipients implements Recipients {
    private final PartitionState state;
    private final Destination stream;
    private final Consumer<Consumer<Send>> forEachMessage;

    // Both by topic, for look-ups only.
    private final Map<Destination, List<Subscription>> candidates = new HashMap<>();
    private final Map<Destination, Map<Subscription, Long>> counts = new HashMap<>();

    private long workLeft;

    BatchRecipients(PartitionState state, Destination stream, Consumer<Consumer<Send>> forEachMessage) {
        this.state = state;
        this.stream = stream;
        this.forEachMessage = forEachMessage;
        workLeft = state.tuning().get(Threshold.FAN_OUT_WORK_PER_BATCH);
    }

    /** Only a stream with many selectors expands its batches anyway. */
    @Override
    public List<Subscription> candidatesIn(Destination topic) {
        return state.routes().isSelective(stream)
                ? candidates.computeIfAbsent(topic, this::lookUp)
                : topic.subscriptions();
    }

    private List<Subscription> lookUp(Destination topic) {
        Set<Subscription> found = new LinkedHashSet<>();
        forEachMessage.accept(send -> found.addAll(new SendRecipients(state, null, send, 0).lookUp(topic)));
        return Recipients.withUnindexed(topic, List.copyOf(found));
    }

    @Override
    public long countFor(Subscription selective) {
        return counts.computeIfAbsent(selective.destination(), this::count).getOrDefault(selective, 0L);
    }

    private Map<Subscription, Long> count(Destination topic) {
        Map<Subscription, Long> found = new HashMap<>();
        forEachMessage.accept(send -> {
            SendRecipients one = new SendRecipients(state, null, send, workLeft);
            for (Subscription each : one.candidatesIn(topic)) {
                if (each.isSelective() && one.countFor(each) > 0) {
                    found.merge(each, 1L, Long::sum);
                }
            }
            workLeft = one.workLeft();
        });
        return found;
    }
}
