package io.corduroy.server.partition;

import io.corduroy.metadata.PartitionCounts;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;

/** Asks partition 1, while this node leads it, which added partitions have the shared state and can become active. Any thread. */
public final class PartitionActivation {
    private static final int POLL_MS = 50;

    private final PartitionRunner first;
    private final PartitionRouter router;
    private final IntConsumer activate;
    private final AtomicBoolean polling = new AtomicBoolean();

    /**
     * Does nothing until {@link #start}.
     *
     * @param activate gets the new count of active partitions on the loop of partition 1, repeatedly until it is in effect
     */
    public PartitionActivation(PartitionRunner first, PartitionRouter router, IntConsumer activate) {
        this.first = first;
        this.router = router;
        this.activate = activate;
    }

    /** Polls until all created partitions are active. */
    public void start() {
        PartitionCounts counts = router.counts();
        if (counts.active() < counts.created() && polling.compareAndSet(false, true)) {
            first.loop().schedule(POLL_MS, this::poll);
        }
    }

    private void poll() {
        first.let(engine -> {
            int prepared = engine.isLeading() ? engine.preparedPartitionCount() : 0;
            if (prepared > router.counts().active()) {
                activate.accept(prepared);
            }
        });
        polling.set(false);
        start();
    }
}
