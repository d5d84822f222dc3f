package io.corduroy.broker.destination;

import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.port.Effects;
import io.corduroy.broker.state.Destination;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.Subscription;
import io.corduroy.protocol.AdminColumn;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationSetting;
import io.corduroy.protocol.DestinationSettings;
import io.corduroy.protocol.InvalidArgumentException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How full the queues of this partition's virtual topics are. A queue that is reached through an outbox is polled while
 * messages go there, and then for as long as it has both a limit and messages.
 */
public final class BoundQueueDepths {
    private static final int POLL_MS = 500;

    private final PartitionState state;
    private final Journal journal;
    private final Outboxes outboxes;
    private final Effects shell;
    private final Map<DestinationName, Watch> watched = new LinkedHashMap<>();
    private long nextPollMs;

    private static final class Watch {
        /** Null unless the queue reported a limit and messages. */
        @Nullable
        Backlog reported;

        boolean changed;
        boolean asking;
    }

    public BoundQueueDepths(PartitionState state, Journal journal, Outboxes outboxes, Effects shell) {
        this.state = state;
        this.journal = journal;
        this.outboxes = outboxes;
        this.shell = shell;
    }

    /** Null if the subscription is not a binding, or nothing is known about its queue. */
    @Nullable
    Backlog ofQueueBoundBy(Subscription subscription) {
        DestinationName queue = subscription.boundQueue();
        if (queue == null) {
            return null;
        }
        Watch watch = watched.get(queue);
        if (watch != null && watch.reported != null) {
            return watch.reported;
        }
        Destination here = state.destination(queue);
        return here == null ? null : Backlog.of(here);
    }

    /** Messages for a queue have entered its outbox. */
    void watch(DestinationName queue) {
        watched.computeIfAbsent(queue, any -> new Watch()).changed = true;
    }

    void run() {
        if (watched.isEmpty() || journal.nowMs() < nextPollMs) {
            return;
        }
        nextPollMs = journal.nowMs() + POLL_MS;
        watched.values().removeIf(watch -> !watch.asking && !watch.changed && watch.reported == null);
        watched.forEach(this::poll);
    }

    private void poll(DestinationName queue, Watch watch) {
        if (watch.asking) {
            return;
        }
        watch.asking = true;
        watch.changed = outboxes.isForwardingTo(queue);
        shell.forwarder().orElseThrow().readFullestShare(queue, row -> {
            watch.asking = false;
            watch.reported = row.map(cells -> parse(queue, cells))
                    .filter(backlog -> backlog.isLimited() && backlog.count() > 0)
                    .orElse(null);
        });
    }

    private static Backlog parse(DestinationName queue, Map<String, String> row) {
        Map<String, String> limits = new LinkedHashMap<>(row);
        limits.keySet()
                .retainAll(List.of(
                        DestinationSetting.MAX_MESSAGES.key(),
                        DestinationSetting.MAX_BYTES.key(),
                        DestinationSetting.OVERFLOW.key()));
        try {
            return new Backlog(
                    queue,
                    DestinationSettings.DEFAULTS.with(limits),
                    Long.parseLong(row.getOrDefault(AdminColumn.MESSAGES.key(), "0")));
        } catch (InvalidArgumentException e) {
            throw new IllegalStateException(queue + " reported invalid limits", e);
        }
    }
}
