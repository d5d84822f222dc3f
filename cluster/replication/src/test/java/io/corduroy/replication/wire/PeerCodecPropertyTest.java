package io.corduroy.replication.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.log.CopiedFile;
import io.corduroy.log.Durability;
import io.corduroy.log.LogConfig;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.RecordBatch;
import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.replication.PeerMessage.AppendAnswer;
import io.corduroy.replication.PeerMessage.AppendRequest;
import io.corduroy.replication.PeerMessage.CopyOffer;
import io.corduroy.replication.PeerMessage.CopyPart;
import io.corduroy.replication.PeerMessage.CopyRequest;
import io.corduroy.replication.PeerMessage.TailReport;
import io.corduroy.replication.PeerMessage.TakeOver;
import io.corduroy.replication.PeerMessage.VoteAnswer;
import io.corduroy.replication.PeerMessage.VoteRequest;
import io.corduroy.replication.Release;
import io.corduroy.replication.VersionRange;
import io.corduroy.replication.wire.PeerFrame.Hello;
import io.corduroy.replication.wire.PeerFrame.Note;
import io.corduroy.replication.wire.PeerFrame.Refused;
import io.corduroy.replication.wire.PeerFrame.Said;
import io.corduroy.transport.codec.FrameOutput;
import io.corduroy.transport.codec.MalformedFrameException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;

@Tag("slow")
class PeerCodecPropertyTest {
    private static final PeerCodec CODEC = new PeerCodec(1 << 20);

    @Property(tries = 300)
    void readsWhatItWrote(@ForAll long seed) throws Exception {
        PeerFrame frame = frame(new Random(seed));

        PeerFrame read = CODEC.decode(ByteBuffer.wrap(encode(frame)));

        assertThat(read.toString()).isEqualTo(frame.toString());
        assertThat(encode(read)).isEqualTo(encode(frame));
    }

    @Property(tries = 2000)
    void refusesWhatWasDamagedOnTheWayOrReadsAnotherFrame(@ForAll long seed) throws Exception {
        Random random = new Random(seed);
        byte[] bytes = encode(frame(random));
        int at = random.nextInt(bytes.length);
        bytes[at] ^= (byte) (1 << random.nextInt(8));
        int length = random.nextBoolean() ? bytes.length : random.nextInt(bytes.length);

        try {
            assertThat(CODEC.decode(ByteBuffer.wrap(bytes, 0, length))).isNotNull();
        } catch (MalformedFrameException | BufferUnderflowException e) {
            assertThat(e).isNotNull(); // the link ends with either
        }
    }

    private static PeerFrame frame(Random random) throws IOException {
        long a = random.nextLong() >>> (1 + random.nextInt(62));
        long b = random.nextLong() >>> (1 + random.nextInt(62));
        long c = random.nextLong() >>> (1 + random.nextInt(62));
        boolean flag = random.nextBoolean();
        return switch (random.nextInt(12)) {
            case 10 -> new Said(0, new TailReport(a, random.nextLong(), b, c, flag, List.of(1, random.nextInt(999))));
            case 0 -> hello(random, "cluster " + a, "host:" + c, b);
            case 9 -> new Refused("node " + a + " is at work already");
            case 1 -> new Said(3, new VoteRequest(a, flag, b, c, a, random.nextLong()));
            case 2 -> new Said(3, new VoteAnswer(a, b, flag, random.nextBoolean(), c, a, random.nextLong(), b));
            case 3 -> new Said(random.nextInt(1000), new AppendAnswer(a, flag, b, c, a, b, random.nextLong(), b));
            case 4 -> new Said(1, new TakeOver(a));
            case 5 -> new Said(1, new CopyOffer(a, b, c, List.of(new CopiedFile("x" + a, b), new CopiedFile("", 0))));
            case 6 -> new Said(1, new CopyRequest(a, b, random.nextInt(9), c, random.nextInt(1 << 20)));
            case 7 -> new Said(1, new CopyPart(a, b, random.nextInt(9), c, ByteBuffer.allocate(random.nextInt(500))));
            case 8 -> new Note(random.nextInt(9), ByteBuffer.allocate(random.nextInt(300)));
            default -> {
                List<RecordBatch> batches = batches(random);
                yield new Said(2, new AppendRequest(a, 0, b, batches, c, a, random.nextLong()));
            }
        };
    }

    private static Hello hello(Random random, String cluster, String address, long identity) {
        VersionRange protocol = new VersionRange(random.nextInt(3), 3 + random.nextInt(200));
        VersionRange levels = new VersionRange(random.nextInt(3), 3 + random.nextInt(200));
        Release release = new Release("1." + random.nextInt(9), protocol, levels);
        return new Hello(
                release,
                random.nextInt(100),
                cluster,
                random.nextInt(100),
                random.nextInt(100),
                identity,
                address,
                ~identity);
    }

    private static List<RecordBatch> batches(Random random) throws IOException {
        OpenedLog opened = PartitionLog.open(
                new SimulatedDisk(1).storage(),
                LogConfig.durable().withMaxBatchBytes(4 << 10, 8 << 10).withSegmentBytes(64 << 10, 64 << 10));
        opened.replay(batch -> {});
        PartitionLog log = opened.log();
        log.beginEpoch(1);
        List<RecordBatch> batches = new ArrayList<>();
        for (int left = random.nextInt(4); left > 0; left--) {
            long position = log.endPosition();
            log.append(1, ByteBuffer.allocate(random.nextInt(500)), Durability.FSYNCED);
            log.sealForRead();
            batches.add(log.reader().cached(position));
        }
        return batches;
    }

    static byte[] encode(PeerFrame frame) {
        Bytes out = new Bytes();
        CODEC.encode(frame, out);
        return out.bytes.toByteArray();
    }

    private static final class Bytes implements FrameOutput {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        @Override
        public void writeByte(int value) {
            bytes.write(value);
        }

        @Override
        public void writeShort(int value) {
            writeBytes(ByteBuffer.allocate(2).putShort((short) value).array());
        }

        @Override
        public void writeInt(int value) {
            writeBytes(ByteBuffer.allocate(4).putInt(value).array());
        }

        @Override
        public void writeLong(long value) {
            writeBytes(ByteBuffer.allocate(8).putLong(value).array());
        }

        @Override
        public void writeBytes(byte[] source, int offset, int length) {
            bytes.write(source, offset, length);
        }

        @Override
        public void writePayload(ByteBuffer payload) {
            byte[] copy = new byte[payload.remaining()];
            payload.get(payload.position(), copy);
            writeBytes(copy);
        }
    }
}
