package io.corduroy.artemis.wire;

import io.corduroy.artemis.wire.Request.Xa.Step;
import io.corduroy.protocol.BranchId;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.util.Objects;

/** Decodes a client's packets. Later versions append fields, so bytes at the end of a packet are ignored. */
public final class RequestReader {
    /** More than any valid name, so that a slightly longer one fails its request and not the connection. */
    private static final int MAX_NAME_CHARS = 8 << 10;

    private static final int MAX_FILTER_CHARS = 64 << 10;

    private RequestReader() {}

    /** Takes a result of {@link PacketSplitter#read}. Messages share its bytes. */
    public static Request.Packet read(ByteBuffer packet) throws MalformedFrameException {
        WireInput in = new WireInput(packet);
        byte type = in.readByte();
        return new Request.Packet(in.readLong(), read(type, in));
    }

    /** Takes the two ends of a packet that was beyond the limit. */
    public static Request.Packet readOversized(ByteBuffer ends, int lengthBytes) throws MalformedFrameException {
        WireInput in = new WireInput(ends);
        byte type = in.readByte();
        long channel = in.readLong();
        long bytesAfterBody = (long) lengthBytes - in.readInt() - PacketSplitter.HEADER_BYTES;
        if (type != 71 && type != 73) {
            throw new MalformedFrameException("a packet has " + lengthBytes + " bytes; see gateway.max-message-size");
        }
        boolean last = bytesAfterBody > 1 + in.remaining(); // only the last chunk has the size of the plain body
        return new Request.Packet(
                channel, new Request.Oversized(type == 73, type == 71 || last, in.readBoolean(), in.readLong()));
    }

    private static Request read(byte type, WireInput in) throws MalformedFrameException {
        return switch (type) {
            case 10 -> new Request.Ping(in.readLong());
            case 22 -> Request.Signal.CONFIRMED;
            case 30, -18 ->
                new Request.CreateSession(
                        skipString(in).readLong(),
                        in.readInt(),
                        nullableString(in),
                        nullableString(in),
                        in.readInt(),
                        in.readBoolean(),
                        in.readBoolean(),
                        in.readBoolean(),
                        in.readInt(),
                        in.readBoolean(),
                        limited(nullableString(in), MAX_NAME_CHARS));
            case 32 -> new Request.Reattach();
            case 35 -> new Request.DeleteQueue(name(in));
            case 39 -> xa(Step.INTERRUPTED, in);
            case 40 ->
                new Request.CreateConsumer(
                        in.readLong(),
                        name(in),
                        filter(in),
                        in.readBoolean(),
                        in.readBoolean(),
                        in.remaining() > 0 ? in.readInt() : 0);
            case 41, 81 -> new Request.Acknowledge(in.readLong(), in.readLong(), type == 81, in.readBoolean());
            case 42 -> new Request.Expired(in.readLong(), in.readLong());
            case 43 -> new Request.Commit(correlation(in));
            case 44 -> new Request.Rollback(in.readBoolean());
            case 45 -> new Request.QueryQueue(name(in));
            case 49 -> new Request.QueryAddress(name(in));
            case 51 -> xa(Step.START, in);
            case 52 -> flaggedXa(in, Step.END, Step.END_FAILED);
            case 53 -> flaggedXa(in, Step.COMMIT, Step.COMMIT_ONE_PHASE);
            case 54 -> xa(Step.PREPARE, in);
            case 56 -> xa(Step.ROLLBACK, in);
            case 57, 59 -> xa(Step.JOIN, in);
            case 58 -> new Request.Xa(Step.SUSPEND, null, 0);
            case 60 -> xa(Step.FORGET, in);
            case 61 -> new Request.Xa(Step.RECOVER, null, 0);
            case 63 -> new Request.Xa(Step.SET_TIMEOUT, null, in.readInt());
            case 65 -> new Request.Xa(Step.GET_TIMEOUT, null, 0);
            case 67 -> Request.Signal.START;
            case 68 -> Request.Signal.STOP;
            case 69 -> Request.Signal.CLOSE;
            case 70 -> new Request.ConsumerCredit(in.readLong(), in.readInt());
            case 71 -> new Request.Send(WireMessage.read(in), in.readBoolean(), correlation(in));
            case 72 -> new Request.SendLarge(WireMessage.readHead(in, ByteBuffer.allocate(0)));
            case 73 -> chunk(in);
            case 74 -> new Request.CloseConsumer(in.readLong());
            case 78 -> new Request.ForceDelivery(in.readLong(), in.readLong());
            case 79 -> new Request.ProducerCredit(in.readInt(), name(in));
            case 105, 106 ->
                new Request.Metadata(
                        limited(in.readString(), MAX_NAME_CHARS),
                        limited(in.readString(), MAX_NAME_CHARS),
                        type == 106,
                        in.readBoolean());
            case 113 -> new Request.SubscribeTopology(in.readBoolean(), in.readInt());
            case -4 -> new Request.CheckFailover(nullableString(in));
            case -11 -> address(in);
            case -12 -> queue(in);
            case -13 -> sharedQueue(in);
            case 34, 36, 104, 112 -> throw new MalformedFrameException(Response.TOO_OLD);
            case 111, 115, 125, 127, -2, -6, -16 ->
                throw new MalformedFrameException(
                        "an Artemis broker cannot join, replicate or federate with Corduroy; use \"corduroy migrate\"");
            default -> throw new MalformedFrameException("the packet type " + type + " is not supported");
        };
    }

    private static WireInput skipString(WireInput in) throws MalformedFrameException {
        in.readString();
        return in;
    }

    private static String nullableString(WireInput in) throws MalformedFrameException {
        return Objects.requireNonNullElse(in.readNullableString(), "");
    }

    private static String name(WireInput in) throws MalformedFrameException {
        return limited(in.readText(), MAX_NAME_CHARS);
    }

    static String nullableName(WireInput in) throws MalformedFrameException {
        return in.readBoolean() ? name(in) : "";
    }

    private static String filter(WireInput in) throws MalformedFrameException {
        return in.readBoolean() ? limited(in.readText(), MAX_FILTER_CHARS) : "";
    }

    private static String limited(String text, int maxChars) throws MalformedFrameException {
        if (text.length() > maxChars) {
            throw new MalformedFrameException(
                    "a name or filter has " + text.length() + " characters, and the limit is " + maxChars);
        }
        return text;
    }

    private static long correlation(WireInput in) throws MalformedFrameException {
        return in.remaining() >= Long.BYTES ? in.readLong() : Request.UNCORRELATED;
    }

    private static Request chunk(WireInput in) throws MalformedFrameException {
        ByteBuffer bytes = in.readSized();
        boolean last = !in.readBoolean();
        in.slice(last ? Long.BYTES : 0); // the size of the plain body
        return new Request.SendChunk(bytes, last, in.readBoolean(), correlation(in));
    }

    private static Request.Xa xa(Step step, WireInput in) throws MalformedFrameException {
        int format = in.readInt();
        byte[] qualifier = in.readArray();
        byte[] global = in.readArray();
        try {
            return new Request.Xa(step, new BranchId(format, global, qualifier), 0);
        } catch (IllegalArgumentException e) {
            return new Request.Xa(step, null, 0);
        }
    }

    private static Request flaggedXa(WireInput in, Step plain, Step flagged) throws MalformedFrameException {
        Request.Xa call = xa(plain, in);
        return in.readBoolean() ? new Request.Xa(flagged, call.branch(), 0) : call;
    }

    private static Request address(WireInput in) throws MalformedFrameException {
        String address = name(in);
        ByteBuffer types = in.readSized();
        boolean multicast = false;
        while (types.hasRemaining()) {
            multicast |= Routing.of(types.get()) == Routing.MULTICAST;
        }
        return new Request.CreateAddress(address, multicast, in.readBoolean(), in.readBoolean());
    }

    private static Request queue(WireInput in) throws MalformedFrameException {
        String address = name(in);
        String queue = name(in);
        String filter = filter(in);
        boolean durable = in.readBoolean();
        boolean temporary = in.readBoolean();
        boolean awaited = in.readBoolean();
        boolean automatic = in.readBoolean();
        Routing routing = Routing.of(in.readByte());
        QueueOptions options = new QueueOptions(in);
        options.add("max-consumers", in.readInt(), -1);
        options.add("purge-on-no-consumers", in.readBoolean(), false);
        return new Request.CreateQueue(
                address, queue, filter, routing, durable, temporary, false, automatic, options.readRest(), awaited);
    }

    private static Request sharedQueue(WireInput in) throws MalformedFrameException {
        String address = name(in);
        String queue = name(in);
        String filter = filter(in);
        boolean durable = in.readBoolean();
        Routing routing = Routing.of(in.readByte());
        boolean awaited = in.readBoolean();
        QueueOptions options = new QueueOptions(in);
        options.readInt("max-consumers", -1);
        options.readFlag("purge-on-no-consumers", false);
        return new Request.CreateQueue(
                address, queue, filter, routing, durable, false, true, false, options.readRest(), awaited);
    }
}
