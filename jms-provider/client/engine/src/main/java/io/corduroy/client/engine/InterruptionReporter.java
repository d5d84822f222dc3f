package io.corduroy.client.engine;

import io.corduroy.protocol.DestinationName;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reports interruptions and the gaps that they leave. An interruption lasts from the loss of all links, or of a log
 * partition in use, until everything that was lost is resumed.
 *
 * <p>A gap is reported when its partition has resumed. The subscriptions exist again by then, so an application that
 * reloads its state in response misses no later change.
 */
final class InterruptionReporter {
    private static final String NEW_EPOCH = "the broker has restarted or the leader has changed";
    private static final String EXPIRED = "the broker dropped this client while it was disconnected";

    private final EngineOutbox outbox;
    private final ResourceRegistry registry;
    private final Set<Integer> lostPartitions = new HashSet<>();
    private final Map<Integer, Gap> gaps = new HashMap<>();
    private boolean disconnected;
    private boolean interrupted;

    InterruptionReporter(EngineOutbox outbox, ResourceRegistry registry) {
        this.outbox = outbox;
        this.registry = registry;
    }

    void onDisconnected(String why) {
        disconnected = true;
        begin(why);
    }

    void onConnected() {
        disconnected = false;
        endIfResumed();
    }

    /** The first attach to a partition is no interruption. */
    void onAttaching(PartitionAttachment attachment) {
        if (attachment.wasEverLive()) {
            lostPartitions.add(attachment.partition);
            begin("log partition " + attachment.partition + " is unavailable or has a new leader");
        }
    }

    /** Non-durable subscriptions end with the epoch. A temporary queue survives like any queue. */
    void onEpochChanged(int partition) {
        Gap earlier = gaps.getOrDefault(partition, new Gap(List.of(), List.of(), NEW_EPOCH));
        add(partition, new Gap(subscribersOn(partition), earlier.temporaryQueues(), earlier.cause()));
    }

    void onClientExpired(int partition) {
        add(partition, new Gap(subscribersOn(partition), temporaryQueuesOn(partition), EXPIRED));
    }

    private void add(int partition, Gap gap) {
        gaps.put(partition, gap);
        gap.subscribers().forEach(subscriber -> outbox.onGapAhead(subscriber.consumerId()));
    }

    /** Calls no longer wait for a partition: it has resumed, or rejects them. */
    void onSettled(int partition) {
        Gap gap = gaps.remove(partition);
        if (gap != null
                && !(gap.subscribers().isEmpty() && gap.temporaryQueues().isEmpty())) {
            outbox.onGap(gap);
        }
        lostPartitions.remove(partition);
        endIfResumed();
    }

    /** The connection is closed or has failed; nothing more is reported. */
    void onEnded() {
        interrupted = false;
        gaps.clear();
    }

    private void begin(String why) {
        if (!interrupted) {
            interrupted = true;
            outbox.onServiceInterrupted(why);
        }
    }

    private void endIfResumed() {
        if (interrupted && !disconnected && lostPartitions.isEmpty()) {
            interrupted = false;
            outbox.onServiceResumed();
        }
    }

    private List<ConsumerSpec> subscribersOn(int partition) {
        return registry.consumersOn(partition).stream()
                .filter(each -> each.state == ConsumerState.State.OPEN && !each.isBrowser())
                .map(each -> each.spec)
                .filter(spec -> !spec.subscription().kind().isDurable())
                .distinct()
                .toList();
    }

    /** Omits a queue whose creation has been waiting for the reconnect. */
    private List<DestinationName> temporaryQueuesOn(int partition) {
        return registry.destinationsOn(partition).stream()
                .filter(each -> each.create && each.id != 0)
                .map(each -> each.name)
                .filter(name -> name.kind() == DestinationName.Kind.TEMPORARY_QUEUE)
                .toList();
    }
}
