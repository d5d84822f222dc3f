package io.corduroy.client.engine;

import io.corduroy.protocol.frame.ClientFrame;
import java.util.List;

/**
 * Spreads a competing consumer's demand over its queue partitions without exceeding it. A message beyond the demand
 * would wait in this client, and could not go to a competitor that has received a later one meanwhile.
 *
 * <p>Each queue partition gets an equal part, which may be 0. A queue partition without credit <i>watches</i>: its
 * leader announces a message instead of sending it. That queue partition then gets credit, which the others yield if
 * there is no more.
 */
record ExactCredit(PendingRequests requests, ResourceRegistry registry, ByteGrants bytes) {
    /** What one queue partition knows about its leader. A recall or a new link resets it. */
    static final class Watch {
        private boolean armed;
        private boolean announced;

        /** Its leader keeps a message until it gets credit or a drain. */
        private boolean awaited;
        /** It has given up its credit, but messages may still be on their way. */
        private boolean yielding;

        boolean isYielding() {
            return yielding;
        }
    }

    /** Whether a queue partition's credit comes from here. */
    boolean serves(ConsumerState queuePartition) {
        return queuePartition.window.exact
                && queuePartition.window.isOfSeveral()
                && queuePartition.state == ConsumerState.State.OPEN
                && requests.isLive(queuePartition.partition());
    }

    private List<ConsumerState> served(int consumerId) {
        return registry.queuePartitions(consumerId).stream()
                .filter(this::serves)
                .toList();
    }

    void grant(int consumerId) {
        List<ConsumerState> queuePartitions = served(consumerId);
        long room =
                queuePartitions.isEmpty() ? 0 : queuePartitions.get(0).window.room();
        if (room <= 0) {
            return;
        }
        ReceiveWindow window = queuePartitions.get(0).window;
        long part = room / window.queuePartitions();
        long free = room
                - queuePartitions.stream().mapToLong(ConsumerState::granted).sum();
        boolean starves = false;
        for (int i = 1, last = window.lastServed; i <= queuePartitions.size(); i++) {
            int index = (last + i) % queuePartitions.size();
            ConsumerState queuePartition = queuePartitions.get(index);
            Watch watch = queuePartition.watch;
            if (watch.yielding || queuePartition.granted() > part / 2) {
                continue;
            }
            long due = Math.min(free, Math.max(part, watch.announced ? 1 : 0) - queuePartition.granted());
            if (due > 0) {
                window.lastServed = watch.announced ? index : window.lastServed;
                free -= due;
                queuePartition.onGranted(due);
                send(queuePartition, due);
            } else if (watch.announced) {
                starves = true;
            } else if (queuePartition.granted() == 0 && !watch.armed) {
                send(queuePartition, 0);
            }
        }
        if (starves) {
            queuePartitions.stream()
                    .filter(queuePartition -> queuePartition.granted() > part
                            && !queuePartition.watch.yielding
                            && !queuePartition.bytes.isAwaited())
                    .forEach(this::reclaim);
        }
    }

    private void send(ConsumerState queuePartition, long credit) {
        queuePartition.window.exchanges++;
        queuePartition.watch.armed = credit == 0;
        queuePartition.watch.announced = false;
        queuePartition.watch.awaited = false;
        requests.uplink.send(new ClientFrame.Credit(queuePartition.partition(), queuePartition.wireId(), (int) credit));
    }

    private void reclaim(ConsumerState queuePartition) {
        Watch watch = queuePartition.watch;
        watch.yielding = true;
        send(queuePartition, 0);
        drain(queuePartition, () -> {
            if (queuePartition.watch == watch) {
                watch.yielding = false;
                if (queuePartition.bytes.isAwaited() && queuePartition.granted() > 0) {
                    send(
                            queuePartition,
                            queuePartition
                                    .granted()); // it has a message; else credit and loan could miss each other for
                    // ever
                } else {
                    queuePartition.onGranted(-queuePartition.granted());
                }
                grant(queuePartition.id());
            }
            declineUnserved(queuePartition.id());
            bytes.grant(queuePartition);
        });
    }

    void onAnnounced(ConsumerState queuePartition) {
        queuePartition.window.exchanges++;
        if (serves(queuePartition) && (queuePartition.watch.armed || queuePartition.granted() == 0)) {
            queuePartition.watch.armed = false;
            queuePartition.watch.announced = true;
            queuePartition.watch.awaited = true;
            grant(queuePartition.id());
            declineUnserved(queuePartition.id());
        }
    }

    /**
     * A drain tells a leader to turn to the next consumer. Credit that another queue partition is yielding is worth the
     * wait.
     */
    private void declineUnserved(int consumerId) {
        List<ConsumerState> queuePartitions = served(consumerId);
        boolean expectsCredit = queuePartitions.stream().anyMatch(queuePartition -> queuePartition.watch.yielding);
        for (ConsumerState queuePartition : queuePartitions) {
            if (queuePartition.watch.awaited && !expectsCredit) {
                queuePartition.watch.awaited = false;
                drain(queuePartition, () -> {});
            }
        }
    }

    private void drain(ConsumerState queuePartition, Runnable then) {
        requests.submit(PendingRequest.of(
                queuePartition.partition(),
                PendingRequest.Repetition.PER_LINK,
                id -> new ClientFrame.Drain(queuePartition.partition(), id, queuePartition.wireId()),
                Completion.of(done -> then.run(), lost -> {})));
    }

    /**
     * Whether a message may be available although every queue partition has responded to a drain that began at this
     * count of exchanges.
     */
    boolean mayHaveMore(ReceiveWindow window, int consumerId, long exchanges) {
        return window.exact
                && window.room() > 0
                && (window.exchanges != exchanges
                        || served(consumerId).stream()
                                .anyMatch(queuePartition ->
                                        queuePartition.watch.announced || queuePartition.watch.yielding));
    }
}
