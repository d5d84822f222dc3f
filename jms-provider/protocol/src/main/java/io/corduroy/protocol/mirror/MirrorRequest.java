package io.corduroy.protocol.mirror;

import io.corduroy.protocol.field.FieldInput;
import io.corduroy.protocol.field.FieldOutput;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A mirror's request. It is encoded as its number and its fields, in {@link FieldOutput}'s format. Unless a request says
 * otherwise, its response is empty. No request depends on the link that carries it.
 */
public sealed interface MirrorRequest {

    /** The product in a mirror's Hello. A fenced node refuses every other, so that clients try their next address. */
    String PRODUCT = "corduroy mirror";

    /** The most that {@link Fetch} and {@link ReadFile} ask for. */
    int MAX_READ_BYTES = 256 << 10;

    ByteBuffer encode();

    /**
     * Takes a {@link Cut}, which is the response. The source pins the logs in which the mirror cannot continue.
     *
     * @param mirror a random positive ID
     * @param positions the mirror's last cut, partition 1 first; empty before its first
     */
    record TakeCut(long mirror, List<Long> positions) implements MirrorRequest {
        public TakeCut {
            positions = List.copyOf(positions);
            require(mirror > 0 && positions.stream().allMatch(position -> position >= 0), "mirror ID or position");
        }

        /** The mirror's position in a log; 0 if it has none. */
        public long positionOf(int partition) {
            return partition <= positions.size() ? positions.get(partition - 1) : 0;
        }

        @Override
        public ByteBuffer encode() {
            return begin(1).longNumber(mirror)
                    .list(positions, FieldOutput::longNumber)
                    .finish();
        }
    }

    /** Reads committed bytes of a log. The response has exactly those bytes. */
    record Fetch(int partition, long position, int lengthBytes) implements MirrorRequest {
        public Fetch {
            requireRange(position, lengthBytes);
        }

        @Override
        public ByteBuffer encode() {
            return begin(2).number(partition)
                    .longNumber(position)
                    .number(lengthBytes)
                    .finish();
        }
    }

    /** Lists the files of a pinned log. The response is a list of a name and a length of eight bytes each. */
    record ListFiles(long cut, int partition) implements MirrorRequest {
        @Override
        public ByteBuffer encode() {
            return begin(3).longNumber(cut).number(partition).finish();
        }
    }

    /** Reads from a file of a pinned log, by its index in the list. The response has the bytes. */
    record ReadFile(long cut, int partition, int file, long offset, int lengthBytes) implements MirrorRequest {
        public ReadFile {
            requireRange(offset, lengthBytes);
        }

        @Override
        public ByteBuffer encode() {
            return begin(4).longNumber(cut)
                    .number(partition)
                    .number(file)
                    .longNumber(offset)
                    .number(lengthBytes)
                    .finish();
        }
    }

    /** Unpins the logs of a cut. */
    record Release(long cut) implements MirrorRequest {
        @Override
        public ByteBuffer encode() {
            return begin(5).longNumber(cut).finish();
        }
    }

    /** Fences every partition, unless a switch is decided. Each attempt may be sent only once; see {@link Fence}. */
    record BeginSwitch(long attempt) implements MirrorRequest {
        public BeginSwitch {
            require(Fence.isAttempt(attempt), "attempt");
        }

        @Override
        public ByteBuffer encode() {
            return begin(6).longNumber(attempt).finish();
        }
    }

    /** Makes a fence final, unless it has changed. The mirror may then serve clients. */
    record DecideSwitch(long attempt) implements MirrorRequest {
        public DecideSwitch {
            require(Fence.isAttempt(attempt), "attempt");
        }

        @Override
        public ByteBuffer encode() {
            return begin(7).longNumber(attempt).finish();
        }
    }

    /**
     * Lifts the fence of every partition.
     *
     * @param force also if the switch is decided
     */
    record Unfence(boolean force) implements MirrorRequest {
        @Override
        public ByteBuffer encode() {
            return begin(8).number(force ? 1 : 0).finish();
        }
    }

    /**
     * Reads a request that fills the rest of a buffer.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    static MirrorRequest decode(ByteBuffer encoded) {
        ByteBuffer bytes = encoded.slice();
        FieldInput in = new FieldInput(bytes, "a mirror request");
        int number = in.number();
        MirrorRequest request = switch (number) {
            case 1 -> new TakeCut(in.longNumber(), in.list(in::longNumber));
            case 2 -> new Fetch(in.number(), in.longNumber(), in.number());
            case 3 -> new ListFiles(in.longNumber(), in.number());
            case 4 -> new ReadFile(in.longNumber(), in.number(), in.number(), in.longNumber(), in.number());
            case 5 -> new Release(in.longNumber());
            case 6 -> new BeginSwitch(in.longNumber());
            case 7 -> new DecideSwitch(in.longNumber());
            case 8 -> new Unfence(in.number() != 0);
            default -> throw new IllegalArgumentException("unknown mirror request " + number);
        };
        require(!bytes.hasRemaining(), "length");
        return request;
    }

    private static FieldOutput begin(int number) {
        return new FieldOutput().number(number);
    }

    private static void requireRange(long start, int lengthBytes) {
        require(
                start >= 0 && start <= Long.MAX_VALUE / 2 && lengthBytes > 0 && lengthBytes <= MAX_READ_BYTES,
                "range; the limit is " + MAX_READ_BYTES + " bytes");
    }

    private static void require(boolean condition, String what) {
        if (!condition) {
            throw new IllegalArgumentException("a mirror request has an invalid " + what);
        }
    }
}
