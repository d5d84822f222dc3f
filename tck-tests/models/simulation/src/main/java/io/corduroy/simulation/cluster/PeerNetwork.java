package io.corduroy.simulation.cluster;

import io.corduroy.replication.PeerMessage;
import io.corduroy.replication.PeerMessage.AppendAnswer;
import io.corduroy.replication.PeerMessage.AppendRequest;
import io.corduroy.replication.wire.PeerCodec;
import io.corduroy.replication.wire.PeerFrame;
import io.corduroy.replication.wire.PeerFrame.Hello;
import io.corduroy.replication.wire.PeerFrame.Said;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.network.FrameBytes;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/**
 * The network between nodes. It delays frames and drops them on cut links; in some runs it also loses, duplicates and
 * reorders them at random.
 */
final class PeerNetwork {

    private static final int MAX_FRAME_BYTES = 1 << 20;
    private static final int MISHAP = 40;
    private static final long READ_TIMEOUT_US = 2_000_000;

    /** The note subject of requests for a leader's logs, and the type at its ninth byte that holds them for a mirror. */
    private static final int LOG_REQUEST = 8;

    private static final int HOLD_FOR_MIRROR = 6;

    private final World world;
    private final Chance chance;
    private final Totals totals;
    private final PeerCodec codec = new PeerCodec(MAX_FRAME_BYTES);
    private final FrameBytes output = new FrameBytes();
    private final long usualTravelUs;
    private boolean unordered;
    private boolean stallsHolds = true;
    /** When each cut began. */
    private final Map<Route, Long> cut = new HashMap<>();

    private final Map<Route, Long> extraUs = new HashMap<>();
    private final Map<Route, Long> lastArrivalUs = new HashMap<>();
    private final Map<Integer, Receiver> hearers = new HashMap<>();

    private record Route(int from, int to) {}

    /** A process that receives peer frames. */
    interface Receiver {
        /** Receives a frame, with the sender's handshake. */
        void onFrame(Hello from, PeerFrame frame);
    }

    PeerNetwork(World world, Totals totals, long usualTravelUs) {
        this.world = world;
        this.totals = totals;
        this.usualTravelUs = usualTravelUs;
        chance = world.chance("network between nodes");
        unordered = chance.oneIn(2);
    }

    void listen(int node, Receiver hearer) {
        hearers.put(node, hearer);
    }

    void stopListening(int node) {
        hearers.remove(node);
    }

    /** Cuts or restores one direction between two nodes. */
    void cut(int from, int to, boolean isCut) {
        if (isCut) {
            cut.putIfAbsent(new Route(from, to), world.nowUs());
        } else {
            cut.remove(new Route(from, to));
        }
    }

    /** Adds to the latency of one direction between two nodes. */
    void delay(int from, int to, long delayUs) {
        extraUs.put(new Route(from, to), delayUs);
    }

    /** Ends all network faults. */
    void calmDown() {
        cut.clear();
        extraUs.clear();
        unordered = false;
        stallsHolds = false;
    }

    boolean isConnected(int one, int other) {
        return !cut.containsKey(new Route(one, other)) && !cut.containsKey(new Route(other, one));
    }

    /** Whether the sender takes its link for open. */
    boolean isOpen(int from, int to) {
        return hearers.containsKey(to)
                && world.nowUs() - cut.getOrDefault(new Route(from, to), world.nowUs()) < READ_TIMEOUT_US;
    }

    /** Sends a frame with the sender's handshake. */
    void send(Hello from, int to, PeerFrame frame) {
        codec.encode(frame, output);
        byte[] bytes = output.take();
        if (frame instanceof Said said && !isCommon(said.message())) {
            world.note("node " + from.node() + " to " + to, said, bytes.length);
        }
        int copies = !unordered || !chance.oneIn(MISHAP) ? 1 : chance.oneIn(2) ? 2 : 0;
        long stallUs = stallsHolds && isHoldForMirror(frame) && chance.oneIn(2) ? chance.between(0L, 250_000L) : 0;
        for (int i = 0; i < copies; i++) {
            travel(from, new Route(from.node(), to), bytes, stallUs);
        }
    }

    /** A late one makes the ends of a cut lie far apart, or lets the holds of other leaders time out. */
    private static boolean isHoldForMirror(PeerFrame frame) {
        return frame instanceof PeerFrame.Note note
                && note.subject() == LOG_REQUEST
                && note.text().get(note.text().position() + Long.BYTES) == HOLD_FOR_MIRROR;
    }

    private static boolean isCommon(PeerMessage message) {
        return message instanceof AppendRequest || message instanceof AppendAnswer;
    }

    private void travel(Hello from, Route way, byte[] bytes, long stallUs) {
        long arrivalUs = world.nowUs()
                + stallUs
                + chance.delayUs(usualTravelUs)
                + bytes.length / 125
                + extraUs.getOrDefault(way, 0L);
        if (!unordered) {
            arrivalUs = Math.max(arrivalUs, lastArrivalUs.getOrDefault(way, 0L));
            lastArrivalUs.put(way, arrivalUs);
        }
        world.after(arrivalUs - world.nowUs(), () -> arrive(from, way, bytes));
    }

    private void arrive(Hello from, Route way, byte[] bytes) {
        Receiver hearer = hearers.get(way.to);
        if (hearer == null || cut.containsKey(way)) {
            totals.count("frames lost between nodes");
            return;
        }
        try {
            hearer.onFrame(from, codec.decode(ByteBuffer.wrap(bytes)));
        } catch (MalformedFrameException e) {
            throw new IllegalStateException("the codec cannot read what it wrote: " + e.getMessage(), e);
        }
    }
}
