package io.corduroy.server.mirror;

import io.corduroy.protocol.mirror.Cut;
import io.corduroy.protocol.mirror.MirrorRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows a source: asks for a cut, fetches every log up to it, stores it, and begins again. Between two cuts it takes the
 * steps of a {@link Switchover}.
 *
 * <p>Calls come from one thread and block on the disk. An {@link IOException} ends the mirror, and leaves the stored cut
 * valid. Times are milliseconds since 1970, and must not jump.
 */
public final class Mirror {

    private static final Logger LOG = LoggerFactory.getLogger(Mirror.class);

    /** Longer than any timeout at the source, which refuses a request that it cannot complete. */
    private static final long SILENCE_MS = 30_000;

    private static final long FIRST_PAUSE_MS = 100;
    private static final long LONGEST_PAUSE_MS = 1_000;

    /** A copy that has failed would otherwise read the source's disks without a break. */
    private static final long PAUSE_AFTER_COPY_MS = 10_000;

    /** After this many refusals in a row the node may be cut off from its cluster, so the mirror tries the next. */
    private static final int REFUSALS_PER_NODE = 5;

    private static final long MAINTENANCE_MS = 1_000;

    /** A smaller change between the two clocks may be only a pause between their readings. */
    private static final long CLOCK_STEP_MS = 1_000;

    /** The link to one node of the source. It reconnects by itself, to the next node. */
    public interface Outbox {
        void send(long requestId, MirrorRequest request);

        /** Closes the link; {@link Mirror#onDisconnected} follows, but not within this call. */
        void disconnect(String reason);
    }

    /** A request that awaits its response; the part is null unless it is part of a transfer. */
    private record Call(MirrorRequest request, long sentMs, CutTransfer.@Nullable Part part) {}

    private final MirrorStore store;
    private final Outbox source;
    private final long intervalMs;
    private final long copyBytesPerSecond;
    private final Switchover switchover;
    private final Map<Long, Call> calls = new HashMap<>();
    private @Nullable CutTransfer transfer;
    private boolean connected;
    private long lastRequestId;
    private long lastHeardMs;
    private long nextCutMs;
    private long notBeforeMs;
    private long maintainedMs;
    private int refusals;
    private long copies;
    private String problem = "";

    /** How far the wall clock is ahead of the times that the calls pass. */
    private long clockOffsetMs;

    /** When the latest cut was asked for, by the wall clock. */
    private long askedWallClockMs;

    /**
     * Opens the store's logs.
     *
     * @param intervalMs the time from one request for a cut to the next
     * @param copyBytesPerSecond limits the copying of whole logs
     */
    public Mirror(
            MirrorStore store, Outbox source, long intervalMs, long copyBytesPerSecond, LongSupplier random, long nowMs)
            throws IOException {
        this.store = store;
        this.source = source;
        this.intervalMs = intervalMs;
        this.copyBytesPerSecond = copyBytesPerSecond;
        switchover = new Switchover(store.stored().mirror(), random);
        store.follow(nowMs);
    }

    // The link

    public void onConnected(long nowMs) throws IOException {
        connected = true;
        advance(nowMs);
    }

    /** The link is lost, or an attempt to open one has failed. */
    public void onDisconnected(String why, long nowMs) throws IOException {
        connected = false;
        store.onDisconnected();
        interrupt(why, true, nowMs);
    }

    public void onResponse(long requestId, ByteBuffer response, long nowMs) throws IOException {
        lastHeardMs = nowMs;
        Call call = calls.remove(requestId);
        if (call == null) {
            return; // sent before an interruption
        }
        refusals = 0;
        try {
            if (call.part() != null) {
                Objects.requireNonNull(transfer).onResponse(call.part(), response, nowMs);
            } else if (call.request() instanceof MirrorRequest.TakeCut) {
                begin(Cut.decode(response), call.sentMs());
            } else {
                switchover.onDone(call.request());
            }
            if (transfer != null && transfer.isDone()) {
                finish(transfer, nowMs);
            }
        } catch (TransferException e) {
            interrupt(String.valueOf(e.getMessage()), false, nowMs);
            notBeforeMs = Math.max(notBeforeMs, nowMs + LONGEST_PAUSE_MS);
        }
        advance(nowMs);
    }

    public void onRefused(long requestId, String why, long nowMs) throws IOException {
        lastHeardMs = nowMs;
        Call call = calls.remove(requestId);
        if (call == null) {
            return;
        }
        boolean givesUp =
                call.part() != null && Objects.requireNonNull(transfer).onRefused(call.part());
        notBeforeMs = nowMs + Math.min(LONGEST_PAUSE_MS, FIRST_PAUSE_MS << Math.min(refusals, Byte.SIZE));
        interrupt(why, !givesUp, nowMs);
        if (++refusals % REFUSALS_PER_NODE == 0) {
            disconnect(why);
        }
    }

    /** Call it at least as often as the interval between cuts, and several times a second. */
    public void onTick(long nowMs) throws IOException {
        switchover.onTick(nowMs, problem);
        if (connected && !calls.isEmpty() && nowMs - lastHeardMs > SILENCE_MS) {
            disconnect("the source has not responded for " + SILENCE_MS / 1_000 + " s");
        }
        if (transfer == null && nowMs - maintainedMs >= MAINTENANCE_MS) {
            apply(nowMs);
        }
        advance(nowMs);
    }

    /**
     * Follows the wall clock when that is set. Earlier cuts are never dated forward, because a machine that was suspended sees the
     * same jump, and its cuts are then really older.
     */
    void onWallClock(long wallClockMs, long nowMs) throws IOException {
        long stepMs = wallClockMs - nowMs - clockOffsetMs;
        if (Math.abs(stepMs) < CLOCK_STEP_MS) {
            return;
        }
        clockOffsetMs += stepMs;
        if (stepMs < 0) {
            askedWallClockMs += stepMs;
            store.dateBack(-stepMs);
        }
    }

    private void disconnect(String why) {
        connected = false;
        source.disconnect(why);
    }

    // Cuts

    private void advance(long nowMs) {
        if (!connected || nowMs < notBeforeMs || switchover.isDecided()) {
            return;
        }
        if (transfer != null) {
            for (Optional<CutTransfer.Part> part = transfer.next(nowMs);
                    part.isPresent();
                    part = transfer.next(nowMs)) {
                send(part.get().request, part.get(), nowMs);
            }
        } else if (calls.isEmpty()) {
            Optional<MirrorRequest> step = switchover.takeRequest();
            if (step.isPresent()) {
                LOG.info("switch: {}", describe(step.get()));
                nextCutMs = nowMs;
                send(step.get(), null, nowMs);
            } else if (nowMs >= nextCutMs) {
                askedWallClockMs = nowMs + clockOffsetMs;
                nextCutMs = nowMs + (switchover.isInProgress() ? Math.min(intervalMs, FIRST_PAUSE_MS) : intervalMs);
                send(
                        new MirrorRequest.TakeCut(
                                store.stored().mirror(), store.stored().positions()),
                        null,
                        nowMs);
            }
        }
    }

    private static String describe(MirrorRequest step) {
        if (step instanceof MirrorRequest.BeginSwitch) {
            return "fencing the source";
        }
        return step instanceof MirrorRequest.DecideSwitch ? "making the fence final" : "lifting the fence";
    }

    private void send(MirrorRequest request, CutTransfer.@Nullable Part part, long nowMs) {
        lastHeardMs = calls.isEmpty() ? nowMs : lastHeardMs;
        calls.put(++lastRequestId, new Call(request, nowMs, part));
        source.send(lastRequestId, request);
    }

    private void begin(Cut cut, long askedMs) throws IOException {
        try {
            store.requireContinuedBy(cut);
        } catch (IOException e) {
            release(cut);
            throw e;
        }
        if (switchover.hasLeftOverFence(cut)) {
            // The source must not wait for a long copy or a full disk. If this is lost, the next cut repeats it.
            source.send(++lastRequestId, new MirrorRequest.Unfence(false));
        }
        transfer = new CutTransfer(store, cut, askedMs, copyBytesPerSecond);
        if (cut.hasPinnedLogs()) {
            copies++;
            LOG.info(
                    "copying whole logs, which the mirror lacks or is too far behind in: partitions={}",
                    cut.logs().stream()
                            .filter(log -> log.pinned())
                            .map(log -> log.partition())
                            .toList());
        }
    }

    private void finish(CutTransfer done, long nowMs) throws IOException, TransferException {
        store.store(done.cut, askedWallClockMs, nowMs);
        transfer = null;
        release(done.cut);
        if (!problem.isEmpty() || done.cut.hasPinnedLogs()) {
            LOG.info(
                    "the mirror has a recovery point: positions={}",
                    store.stored().positions());
        }
        problem = "";
        switchover.onCutStored(done.cut, nowMs - done.askedMs);
        advance(nowMs); // the source works on the next request while this cut is applied
        apply(nowMs);
    }

    private void apply(long nowMs) throws IOException {
        maintainedMs = nowMs;
        store.apply(nowMs);
    }

    /** Forgets the outstanding requests. The transfer continues later if it may and can. */
    private void interrupt(String why, boolean mayResume, long nowMs) throws IOException {
        if (!why.equals(problem)) {
            LOG.warn("mirroring is interrupted, and will be retried: {}", why);
        }
        problem = why;
        calls.clear();
        nextCutMs = nowMs;
        CutTransfer interrupted = transfer;
        if (interrupted != null && mayResume && interrupted.isResumable()) {
            interrupted.rewind();
        } else if (interrupted != null) {
            transfer = null;
            interrupted.abandon();
            release(interrupted.cut);
            notBeforeMs = interrupted.cut.hasPinnedLogs() ? nowMs + PAUSE_AFTER_COPY_MS : notBeforeMs;
        }
    }

    /** The response does not matter: the source also unpins logs that are not read. */
    private void release(Cut cut) {
        if (connected && cut.hasPinnedLogs()) {
            source.send(++lastRequestId, new MirrorRequest.Release(cut.id()));
        }
    }

    // Switching and status

    /** Begins a planned switch, which fails unless it is decided within the timeout. */
    public void beginSwitch(long timeoutMs, long nowMs) {
        switchover.begin(nowMs + timeoutMs);
        nextCutMs = nowMs;
        advance(nowMs);
    }

    /** Whether the source has handed over. The mirror sends nothing more, and its store has to be promoted. */
    public boolean hasSwitched() {
        return switchover.isDecided();
    }

    /** Why a switch has ended without success, once. */
    public Optional<String> takeSwitchFailure() {
        return switchover.takeFailure();
    }

    public MirrorProgress progress() {
        MirrorProgress.State state;
        if (switchover.isInProgress()) {
            state = MirrorProgress.State.SWITCHING;
        } else if (!connected) {
            state = MirrorProgress.State.CONNECTING;
        } else if (!store.stored().exists() || (transfer != null && transfer.cut.hasPinnedLogs())) {
            state = MirrorProgress.State.COPYING;
        } else {
            state = problem.isEmpty() ? MirrorProgress.State.MIRRORING : MirrorProgress.State.RETRYING;
        }
        return new MirrorProgress(
                state, store.stored().timeMs(), transfer == null ? 0 : transfer.remainingBytes(), problem, copies);
    }
}
