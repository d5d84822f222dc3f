package io.corduroy.replication.wire;

import static io.corduroy.transport.codec.FrameInput.readSlice;
import static io.corduroy.transport.codec.FrameInput.readString;
import static io.corduroy.transport.codec.FrameInput.readVarint;
import static io.corduroy.transport.codec.FrameInput.readZigzag;

import io.corduroy.log.BadBatch;
import io.corduroy.log.CopiedFile;
import io.corduroy.log.RecordBatch;
import io.corduroy.replication.PeerMessage;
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
import io.corduroy.transport.codec.FrameCodec;
import io.corduroy.transport.codec.FrameOutput;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Codec for the peer frames that the package documentation describes. Encoding references batches; decoding copies and
 * validates them. Immutable and thread-safe.
 *
 * @param maxFrameBytes longer frames are refused in either direction
 */
public record PeerCodec(int maxFrameBytes) implements FrameCodec<PeerFrame> {
    private static final int HELLO = 1;
    private static final int VOTE_REQUEST = 2;
    private static final int VOTE_RESPONSE = 3;
    private static final int APPEND_REQUEST = 4;
    private static final int APPEND_RESPONSE = 5;
    private static final int TAKE_OVER = 6;
    private static final int NOTE = 7;
    private static final int COPY_OFFER = 8;
    private static final int COPY_REQUEST = 9;
    private static final int COPY_CHUNK = 10;
    private static final int REFUSED = 11;
    private static final int TAIL_REPORT = 12;

    private static final int PRE_VOTE = 1;
    private static final int GRANTED = 2;
    private static final int MATCHES = 1;
    private static final int COMPLETE = 1;

    private static final int MAX_NAME_BYTES = 255;
    private static final int MAX_TEXT_BYTES = 2000;
    private static final int MAX_BATCHES = 1 << 16;
    private static final int MAX_FILES = 1 << 20;
    private static final int MAX_VOTERS = 1 << 12;
    private static final int HEAD_BYTES = 64;

    @Override
    public int sizeOf(PeerFrame frame) {
        if (frame instanceof Note note) {
            return HEAD_BYTES + note.text().remaining();
        }
        PeerMessage message = frame instanceof Said said ? said.message() : null;
        if (message instanceof AppendRequest request) {
            return (int) (HEAD_BYTES + request.endPosition() - request.position());
        } else if (message instanceof CopyPart chunk) {
            return HEAD_BYTES + chunk.bytes().remaining();
        } else if (message instanceof TailReport report) {
            return HEAD_BYTES + Long.BYTES * report.voters().size();
        }
        return message instanceof CopyOffer offer
                ? HEAD_BYTES * (1 + offer.files().size())
                : HEAD_BYTES;
    }

    // Writing

    @Override
    public void encode(PeerFrame frame, FrameOutput out) {
        if (frame instanceof Hello hello) {
            out.writeByte(HELLO);
            writeRange(out, hello.release().protocol());
            writeRange(out, hello.release().levels());
            out.writeVarint(hello.level());
            out.writeString(hello.release().product());
            out.writeString(hello.cluster());
            out.writeVarint(hello.node());
            out.writeVarint(hello.partitions());
            out.writeLong(hello.incarnation());
            out.writeString(hello.address());
            out.writeLong(hello.clusterId());
        } else if (frame instanceof Said said) {
            write(said.partition(), said.message(), out);
        } else if (frame instanceof Note note) {
            out.writeByte(NOTE);
            out.writeVarint(note.subject());
            out.writeVarint(note.text().remaining());
            out.writePayload(note.text());
        } else if (frame instanceof Refused refused) {
            out.writeByte(REFUSED);
            out.writeString(refused.why());
        }
    }

    private static void write(int partition, PeerMessage message, FrameOutput out) {
        if (message instanceof VoteRequest request) {
            begin(VOTE_REQUEST, partition, message, out);
            out.writeByte(request.preVote() ? PRE_VOTE : 0);
            writeAll(out, request.lastEpoch(), request.endPosition(), request.released());
            out.writeLong(request.disk());
        } else if (message instanceof VoteAnswer response) {
            begin(VOTE_RESPONSE, partition, message, out);
            out.writeByte((response.preVote() ? PRE_VOTE : 0) | (response.granted() ? GRANTED : 0));
            writeAll(out, response.asked(), response.lastEpoch(), response.endPosition());
            out.writeLong(response.disk());
            out.writeLong(response.candidate());
        } else if (message instanceof AppendRequest request) {
            begin(APPEND_REQUEST, partition, message, out);
            writeAll(
                    out,
                    request.position(),
                    request.previousEpoch(),
                    request.commitPosition(),
                    request.fsyncedPosition());
            out.writeZigzag(request.sentNs());
            out.writeVarint(request.batches().size());
            for (RecordBatch batch : request.batches()) {
                out.writeVarint(batch.lengthBytes());
                out.writePayload(batch.bytes());
            }
        } else if (message instanceof AppendAnswer response) {
            begin(APPEND_RESPONSE, partition, message, out);
            out.writeByte(response.matches() ? MATCHES : 0);
            writeAll(
                    out,
                    response.matchPosition(),
                    response.fsyncedPosition(),
                    response.tryEpoch(),
                    response.tryPosition());
            out.writeZigzag(response.sentNs());
            out.writeLong(response.disk());
        } else if (message instanceof TailReport report) {
            begin(TAIL_REPORT, partition, message, out);
            out.writeLong(report.probe());
            writeAll(out, report.lastEpoch(), report.endPosition());
            out.writeByte(report.complete() ? COMPLETE : 0);
            out.writeVarint(report.voters().size());
            report.voters().forEach(node -> out.writeVarint(node));
        } else if (message instanceof TakeOver) {
            begin(TAKE_OVER, partition, message, out);
        } else if (message instanceof CopyOffer offer) {
            begin(COPY_OFFER, partition, message, out);
            writeAll(out, offer.copy(), offer.endPosition(), offer.files().size());
            for (CopiedFile file : offer.files()) {
                out.writeString(file.name());
                out.writeVarint(file.lengthBytes());
            }
        } else if (message instanceof CopyRequest request) {
            begin(COPY_REQUEST, partition, message, out);
            writeAll(out, request.copy(), request.file(), request.offset(), request.lengthBytes());
        } else if (message instanceof CopyPart chunk) {
            begin(COPY_CHUNK, partition, message, out);
            writeAll(
                    out,
                    chunk.copy(),
                    chunk.file(),
                    chunk.offset(),
                    chunk.bytes().remaining());
            out.writePayload(chunk.bytes());
        }
    }

    private static void begin(int type, int partition, PeerMessage message, FrameOutput out) {
        out.writeByte(type);
        out.writeVarint(partition);
        out.writeVarint(message.epoch());
    }

    private static void writeAll(FrameOutput out, long... values) {
        for (long value : values) {
            out.writeVarint(value);
        }
    }

    private static void writeRange(FrameOutput out, VersionRange versions) {
        writeAll(out, versions.oldest(), versions.newest());
    }

    // Reading

    @Override
    public PeerFrame decode(ByteBuffer in) throws MalformedFrameException {
        int type = in.get();
        PeerFrame frame = switch (type) {
            case HELLO -> readHello(in);
            case REFUSED -> new Refused(readString(in, MAX_TEXT_BYTES));
            case NOTE -> new Note(readVarint(in, Integer.MAX_VALUE), readNote(in));
            default -> new Said(readVarint(in, Integer.MAX_VALUE), read(type, readPosition(in), in));
        };
        if (in.hasRemaining() && type != HELLO && type != REFUSED) { // later versions may extend those two
            throw new MalformedFrameException(in.remaining() + " unexpected bytes after a frame of type " + type);
        }
        return frame;
    }

    private static Hello readHello(ByteBuffer in) throws MalformedFrameException {
        VersionRange protocol = readRange(in);
        VersionRange levels = readRange(in);
        int level = readVarint(in, Integer.MAX_VALUE);
        return new Hello(
                new Release(readString(in, MAX_NAME_BYTES), protocol, levels),
                level,
                readString(in, MAX_NAME_BYTES),
                readVarint(in, Integer.MAX_VALUE),
                readVarint(in, Integer.MAX_VALUE),
                in.getLong(),
                readString(in, MAX_NAME_BYTES),
                in.getLong());
    }

    private static VersionRange readRange(ByteBuffer in) throws MalformedFrameException {
        int oldest = readVarint(in, Integer.MAX_VALUE);
        int newest = readVarint(in, Integer.MAX_VALUE);
        if (newest < oldest) {
            throw new MalformedFrameException("invalid version range " + oldest + " to " + newest);
        }
        return new VersionRange(oldest, newest);
    }

    private static ByteBuffer readNote(ByteBuffer in) throws MalformedFrameException {
        return copyOf(readSlice(in, readVarint(in, Note.MAX_NOTE_BYTES)));
    }

    private static PeerMessage read(int type, long epoch, ByteBuffer in) throws MalformedFrameException {
        return switch (type) {
            case VOTE_REQUEST ->
                new VoteRequest(
                        epoch,
                        in.get() == PRE_VOTE,
                        readPosition(in),
                        readPosition(in),
                        readPosition(in),
                        in.getLong());
            case VOTE_RESPONSE -> {
                int flags = in.get();
                yield new VoteAnswer(
                        epoch,
                        readPosition(in),
                        (flags & PRE_VOTE) != 0,
                        (flags & GRANTED) != 0,
                        readPosition(in),
                        readPosition(in),
                        in.getLong(),
                        in.getLong());
            }
            case APPEND_REQUEST -> readAppend(epoch, in);
            case APPEND_RESPONSE ->
                new AppendAnswer(
                        epoch,
                        in.get() == MATCHES,
                        readPosition(in),
                        readPosition(in),
                        readPosition(in),
                        readPosition(in),
                        readZigzag(in),
                        in.getLong());
            case TAIL_REPORT ->
                new TailReport(
                        epoch, in.getLong(), readPosition(in), readPosition(in), in.get() == COMPLETE, readVoters(in));
            case TAKE_OVER -> new TakeOver(epoch);
            case COPY_OFFER -> readOffer(epoch, in);
            case COPY_REQUEST ->
                new CopyRequest(
                        epoch,
                        readPosition(in),
                        readVarint(in, Integer.MAX_VALUE),
                        readPosition(in),
                        readVarint(in, Integer.MAX_VALUE));
            case COPY_CHUNK ->
                new CopyPart(
                        epoch,
                        readPosition(in),
                        readVarint(in, Integer.MAX_VALUE),
                        readPosition(in),
                        copyOf(readSlice(in, readVarint(in, Integer.MAX_VALUE))));
            default -> throw new MalformedFrameException("unknown frame type " + type);
        };
    }

    private static AppendRequest readAppend(long epoch, ByteBuffer in) throws MalformedFrameException {
        long position = readPosition(in);
        long previousEpoch = readPosition(in);
        long commitPosition = readPosition(in);
        long fsyncedPosition = readPosition(in);
        long sentNs = readZigzag(in);
        List<RecordBatch> batches = new ArrayList<>();
        long next = position;
        for (int left = readVarint(in, MAX_BATCHES); left > 0; left--) {
            RecordBatch batch = readBatch(readSlice(in, readVarint(in, Integer.MAX_VALUE)));
            if (batch.position() != next) {
                throw new MalformedFrameException(batch + " does not follow position " + next);
            }
            next = batch.endPosition();
            batches.add(batch);
        }
        return new AppendRequest(epoch, position, previousEpoch, batches, commitPosition, fsyncedPosition, sentNs);
    }

    private static List<Integer> readVoters(ByteBuffer in) throws MalformedFrameException {
        List<Integer> voters = new ArrayList<>();
        for (int left = readVarint(in, MAX_VOTERS); left > 0; left--) {
            voters.add(readVarint(in, Integer.MAX_VALUE));
        }
        return voters;
    }

    private static CopyOffer readOffer(long epoch, ByteBuffer in) throws MalformedFrameException {
        long copy = readPosition(in);
        long endPosition = readPosition(in);
        List<CopiedFile> files = new ArrayList<>();
        for (int left = readVarint(in, MAX_FILES); left > 0; left--) {
            files.add(new CopiedFile(readString(in, MAX_NAME_BYTES), readPosition(in)));
        }
        return new CopyOffer(epoch, copy, endPosition, files);
    }

    private static ByteBuffer copyOf(ByteBuffer bytes) {
        return ByteBuffer.allocate(bytes.remaining()).put(bytes).flip();
    }

    private static RecordBatch readBatch(ByteBuffer bytes) throws MalformedFrameException {
        try {
            return RecordBatch.copyOf(bytes);
        } catch (BadBatch e) {
            throw new MalformedFrameException("received a corrupt batch: found " + e.getMessage(), e);
        }
    }

    /** An epoch or a position: neither is ever negative. */
    private static long readPosition(ByteBuffer in) throws MalformedFrameException {
        long value = readVarint(in);
        if (value < 0) {
            throw new MalformedFrameException("invalid epoch or position " + Long.toUnsignedString(value));
        }
        return value;
    }
}
