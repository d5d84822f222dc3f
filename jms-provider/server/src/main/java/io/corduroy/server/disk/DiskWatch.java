package io.corduroy.server.disk;

import io.corduroy.log.storage.DiskFullException;
import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import io.corduroy.metadata.DiskCondition;
import io.corduroy.transport.loop.Loop;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Observes every call to a node's disk, and probes the disk while it is idle. Any thread; nothing blocks. */
public final class DiskWatch {
    static final String PROBE_FILE = "disk-probe";

    private static final Logger LOG = LoggerFactory.getLogger(DiskWatch.class);

    private final DiskAssessment assessment = new DiskAssessment();
    private final Set<Call> running = ConcurrentHashMap.newKeySet();
    private final AtomicLong ticks = new AtomicLong();
    private final AtomicLong handovers = new AtomicLong();
    private final AtomicBoolean foundFull = new AtomicBoolean();
    private final AtomicBoolean failed = new AtomicBoolean();
    private volatile DiskCondition condition = DiskCondition.HEALTHY;
    private volatile String lastError = "";
    private volatile long fsyncedTick;
    private volatile boolean probing;
    private volatile BooleanSupplier roomCheck = () -> true;
    private volatile long roomCheckedTick;
    private volatile boolean hasRoom = true;
    private volatile boolean spaceScarce;

    /** A disk call that has not returned. */
    public final class Call {
        private final long beganTick = ticks.get();

        private Call() {}

        /** The call has returned or thrown. */
        public void end() {
            running.remove(this);
        }
    }

    /** Creates a watch that reports a healthy disk until it is started. */
    public DiskWatch() {}

    /** A view of a directory whose calls this watch observes. */
    public Storage observe(Storage storage) {
        return observe(storage, () -> false);
    }

    /** The same, but a call on an event loop throws {@link DiskStalledException} instead of hanging. */
    public Storage observe(Storage storage, BooleanSupplier isOnALoop) {
        long timeoutMs = (long) DiskAssessment.STALLED_TICKS * DiskAssessment.TICK_MS;
        return new WatchedStorage(storage, this, new LoopCalls(isOnALoop, timeoutMs));
    }

    /**
     * Takes samples until the loop stops.
     *
     * @param observed the data directory, from {@link #observe}
     * @param blocking runs the probes
     * @param compared whether other nodes compare their disks with this one, which must then be probed even if all is well
     * @param fitsASegment whether the disk has room for another segment; called on the threads that fsync
     */
    public void start(Loop loop, Storage observed, Executor blocking, boolean compared, BooleanSupplier fitsASegment) {
        if (compared) {
            roomCheck = fitsASegment;
        }
        repeat(loop, () -> {
            sample();
            boolean isIdle = !probing && ticks.get() - fsyncedTick >= DiskAssessment.SECOND_TICKS;
            if (isIdle && (compared || condition.state() != DiskCondition.State.OK)) {
                probing = true;
                blocking.execute(() -> probe(observed));
            }
        });
    }

    private static void repeat(Loop loop, Runnable tick) {
        try {
            loop.schedule(DiskAssessment.TICK_MS, () -> {
                repeat(loop, tick);
                tick.run();
            });
        } catch (RejectedExecutionException e) {
            LOG.debug("the disk watch ends with its event loop", e);
        }
    }

    void sample() {
        long tick = ticks.getAndIncrement(); // a call's first, partial tick does not count
        long oldestTicks = 0;
        for (Call call : running) {
            oldestTicks = Math.max(oldestTicks, tick - call.beganTick);
        }
        DiskCondition seen = assessment.onTick(oldestTicks, foundFull.getAndSet(false), failed.getAndSet(false));
        // A full disk fails no write while prepared segments last, and must not attract another full disk's leaders
        // meanwhile.
        boolean onlySeemsWell = seen.state() == DiskCondition.State.OK && !hasRoom;
        condition = onlySeemsWell ? new DiskCondition(DiskCondition.State.PROBATION, seen.slowestCallMs()) : seen;
    }

    private void probe(Storage observed) {
        try (LogFile file =
                observed.list().contains(PROBE_FILE) ? observed.open(PROBE_FILE) : observed.create(PROBE_FILE)) {
            file.write(0, List.of(ByteBuffer.allocate(Long.BYTES).putLong(0, ticks.get())));
            file.fsync();
        } catch (IOException e) {
            onWriteFailed(e); // a read-only file system already rejects the opening
        } finally {
            onFsynced();
            probing = false;
        }
    }

    /** Counts a call as running until it is ended. */
    public Call begin() {
        Call call = new Call();
        running.add(call);
        return call;
    }

    void onFsynced() {
        long tick = ticks.get();
        fsyncedTick = tick;
        if (tick - roomCheckedTick >= DiskAssessment.SECOND_TICKS / 2) {
            roomCheckedTick = tick;
            hasRoom = roomCheck.getAsBoolean();
        }
    }

    void onWriteFailed(IOException cause) {
        boolean isCallersFault = cause instanceof NoSuchFileException
                || cause instanceof FileAlreadyExistsException
                || cause instanceof ClosedChannelException;
        if (!isCallersFault) {
            lastError = cause.toString();
            (cause instanceof DiskFullException ? foundFull : failed).set(true);
        }
    }

    /** The condition at the latest sample. */
    public DiskCondition condition() {
        return condition;
    }

    /** Says whether so little space is free that the logs should keep none that they do not need. */
    public void setSpaceScarce(boolean scarce) {
        spaceScarce = scarce;
    }

    /** See {@link #setSpaceScarce}. */
    public boolean isSpaceScarce() {
        return spaceScarce;
    }

    /** The latest failure of a write; empty if there was none. */
    public String lastError() {
        return lastError;
    }

    /** This node has stopped leading a partition. With an impaired disk, that counts as a handover. */
    public void onLeadershipEnded(int partition) {
        DiskCondition now = condition;
        if (now.isImpaired()) {
            handovers.incrementAndGet();
            LOG.warn(
                    "handed over leadership, the disk is impaired: partition={} disk={} slowestCallMs={}",
                    partition,
                    now.state(),
                    now.slowestCallMs());
        }
    }

    /** How many leaderships this node has given up while its disk was impaired. */
    public long handovers() {
        return handovers.get();
    }
}
