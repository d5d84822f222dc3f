package io.corduroy.server.partition;

import io.corduroy.broker.PartitionEngine;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.storage.MirrorContacts;
import io.corduroy.log.LogCopy;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.RangeRead;
import io.corduroy.protocol.mirror.Fence;
import io.corduroy.protocol.mirror.LogEnd;
import io.corduroy.replication.Release;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** What a partition does for mirrors: reports its end, reads its log, and enforces its fence. Owned by its loop. */
final class MirroredPartition {

    private static final int FENCE_TIMEOUT_MS = 3_000;

    private final int number;
    private final EngineTurns turns;
    private final PartitionClients clients;
    private final DiskTasks readers;
    private final NodeFence fence;
    private final AtomicBoolean listing = new AtomicBoolean();
    private volatile List<MirrorContacts.Status> listed = List.of();
    private boolean announcing;
    private long enforced = Fence.NONE;

    MirroredPartition(int number, EngineTurns turns, PartitionClients clients, DiskTasks readers, NodeFence fence) {
        this.number = number;
        this.turns = turns;
        this.clients = clients;
        this.readers = readers;
        this.fence = fence;
    }

    PartitionEngine requireLeader() throws IOException {
        // A new leader of an old log has yet to apply the level that allows the records of mirrors.
        if (!turns.isConfirmedLeader()
                || Objects.requireNonNull(turns.engine).state().level() < Release.LEVEL_FLOOR) {
            throw new IOException("partition " + number + " has no leader at the moment");
        }
        return Objects.requireNonNull(turns.engine);
    }

    PartitionLog log() {
        return Objects.requireNonNull(turns.log);
    }

    /**
     * The end of the leader's log, while its output is held back.
     *
     * @param position where the mirror is
     * @param pinned the files that it copies instead, if any
     */
    LogEnd end(long mirror, long position, @Nullable LogCopy pinned) {
        PartitionState state = Objects.requireNonNull(turns.engine).state();
        long end = pinned == null ? log().appliedPosition() : pinned.endPosition();
        turns.guarded(engine ->
                engine.onMirrorAt(mirror, pinned == null ? Math.min(position, end) : end, turns.clock.wallClockMs()));
        turns.guarded(engine ->
                engine.mirrorContacts().onCut(mirror, position, end, pinned != null, turns.clock.monotonicMs()));
        return new LogEnd(
                number,
                state.logId(),
                state.batchProducer(),
                state.level(),
                end,
                state.mirrors().fence(),
                pinned != null);
    }

    /** The mirrors as of the previous call. Any thread. */
    List<MirrorContacts.Status> mirrors() {
        if (!listing.getAndSet(true)) {
            LoopTasks.queue(turns.loop, () -> {
                listing.set(false);
                PartitionEngine engine = turns.engine;
                listed = engine != null && engine.isLeading()
                        ? engine.mirrorContacts().list(turns.clock.monotonicMs())
                        : List.of();
            });
        }
        return listed;
    }

    /** Any replica can do this, since applied bytes are the same on all. */
    CompletableFuture<ByteBuffer> fetch(long position, int lengthBytes) throws IOException {
        PartitionLog log = turns.log;
        if (log == null || turns.failure() != null || position + lengthBytes > log.appliedPosition()) {
            throw new IOException("partition " + number + " has no committed bytes up to position "
                    + (position + lengthBytes) + " on this node");
        }
        RangeRead task = log.reader().readRange(position, lengthBytes);
        CompletableFuture<ByteBuffer> read = new CompletableFuture<>();
        readers.submit(() -> {
            Runnable outcome = outcome(task, read);
            LoopTasks.queue(turns.loop, () -> {
                if (log == turns.log) {
                    log.reader().onRangeRead(task);
                }
                outcome.run();
            });
        });
        return read;
    }

    private static Runnable outcome(RangeRead task, CompletableFuture<ByteBuffer> read) {
        try {
            ByteBuffer bytes = task.run();
            return () -> read.complete(bytes);
        } catch (IOException | RuntimeException e) {
            return () -> read.completeExceptionally(e);
        }
    }

    /** Completes with the fence after the change is committed. */
    CompletableFuture<Long> changeFence(long expected, long next) throws IOException {
        PartitionEngine leader = requireLeader();
        CompletableFuture<Long> result = new CompletableFuture<>();
        turns.loop.schedule(
                FENCE_TIMEOUT_MS,
                () -> result.completeExceptionally(
                        new IOException("partition " + number + " did not commit the change of its fence in time")));
        turns.guarded(engine -> engine.changeFence(
                expected,
                next,
                turns.clock.wallClockMs(),
                () -> turns.queueFor(leader, same -> {
                    enforceFence();
                    result.complete(same.state().mirrors().fence());
                })));
        return result;
    }

    /** If the partition is fenced: detaches its clients, and tells every node until the fence or the leadership ends. */
    void enforceFence() {
        if (!turns.isFenced()) {
            return;
        }
        long current = Objects.requireNonNull(turns.engine).state().mirrors().fence();
        if (current != enforced) { // later, only the nodes' own clients attach, and only to look
            enforced = current;
            clients.detachAll(NodeFence.REFUSAL);
        }
        if (!announcing) {
            announce();
        }
    }

    private void announce() {
        announcing = turns.isFenced();
        if (announcing) {
            LoopTasks.schedule(turns.loop, NodeFence.NOTICE_INTERVAL_MS, this::announce);
            fence.announce(turns.loop);
        }
    }
}
