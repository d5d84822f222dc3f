package io.corduroy.server.health;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Compares a node's wall clock with those of its peers. A note can arrive late but never early, so it can prove only that its
 * sender is ahead. Each node therefore also returns what it has measured, and no delay is mistaken for skew. Any thread.
 *
 * <pre>
 * note   sender's wall clock:8   milliseconds by which the recipient is at least ahead:8
 * </pre>
 */
public final class ClockSkew {

    /** Subject of the note. */
    public static final int SUBJECT = 37;

    private static final int NOTE_BYTES = 2 * Long.BYTES;
    private static final long TOLERANCE_MS = 2_000;
    private static final long SILENT_NS = TimeUnit.SECONDS.toNanos(5);

    private record Sample(int peer, long behindMs, long aheadMs, long atNs) {
        long skewMs() {
            return Math.max(behindMs, aheadMs);
        }

        String describe() {
            return Math.round(skewMs() / 1_000.0)
                    + (aheadMs > behindMs ? " s ahead of node " : " s behind node ")
                    + peer;
        }
    }

    private final Map<Integer, Sample> byPeer = new TreeMap<>();

    /** Has heard from no peer. */
    public ClockSkew() {}

    /** The next note to a peer. */
    public synchronized ByteBuffer noteFor(int peer, long wallClockMs, long nowNs) {
        forgetSilent(nowNs);
        Sample last = byPeer.get(peer);
        return ByteBuffer.allocate(NOTE_BYTES)
                .putLong(wallClockMs)
                .putLong(last == null ? 0 : last.behindMs())
                .flip();
    }

    /** Replaces what is known of a peer's clock. */
    public synchronized void onNote(int peer, ByteBuffer note, long wallClockMs, long nowNs) {
        if (note.remaining() < NOTE_BYTES) {
            throw new IllegalArgumentException("malformed clock reading");
        }
        ByteBuffer in = note.duplicate();
        byPeer.put(peer, new Sample(peer, Math.max(0, in.getLong() - wallClockMs), in.getLong(), nowNs));
    }

    /** A node has the problem if it disagrees with most of the peers that it hears, so one wrong clock names only its own node. */
    public synchronized Optional<Problem> problem(int node, long nowNs) {
        forgetSilent(nowNs);
        List<Sample> differing = byPeer.values().stream()
                .filter(each -> each.skewMs() > TOLERANCE_MS)
                .toList();
        if (2 * differing.size() <= byPeer.size()) {
            return Optional.empty();
        }
        String detail = differing.stream().map(Sample::describe).collect(Collectors.joining(", "));
        return Optional.of(new Problem(node, ProblemKind.CLOCK_SKEW, "its clock is " + detail));
    }

    private void forgetSilent(long nowNs) {
        byPeer.values().removeIf(each -> nowNs - each.atNs() >= SILENT_NS);
    }
}
