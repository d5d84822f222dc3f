package io.corduroy.artemis.wire;

import io.corduroy.artemis.wire.CoreRequest.Xa.Step;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.util.Objects;

/** Decodes a client's packets. Later versions append fields, so bytes at the end of a packet are ignored. */
public final class CoreRequestReader {
    /** More than any valid name, so that a slightly longer one fails its request and not the connection. */
    private static final int MAX_NAME_CHARS = 8 << 10;

    private static final int MAX_FILTER_CHARS = 64 << 10;

    private CoreRequestReader() {}

    /** Takes a result of {@link PacketSplitter#read}. Messages share its bytes. */
    public static CoreRequest.Packet read(ByteBuffer packet) throws MalformedFrameException {
        CoreInput in = new CoreInput(packet);
        byte type = in.readByte();
        return new CoreRequest.Packet(in.readLong(), read(type, in));
    }

    /** Takes the two ends of a packet that was beyond the limit. */
    public static CoreRequest.Packet readOversized(ByteBuffer ends, int lengthBytes) throws MalformedFrameException {
        CoreInput in = new CoreInput(ends);
        byte type = in.readByte();
        long channel = in.readLong();
        long bytesAfterBody = (long) lengthBytes - in.readInt() - PacketSplitter.HEADER_BYTES;
        if (type != 71 && type != 73) {
            throw new MalformedFrameException("a packet has " + lengthBytes + " bytes; see gateway.max-message-size");
        }
        boolean last = bytesAfterBody > 1 + in.remaining(); // only the last chunk has the size of the plain body
        return new CoreRequest.Packet(
                channel, new CoreRequest.Oversized(type == 73, type == 71 || last, in.readBoolean(), in.readLong()));
    }

    private static CoreRequest read(byte type, CoreInput in) throws MalformedFrameException {
        return switch (type) {
            case 10 -> new CoreRequest.Ping(in.readLong());
            case 22 -> CoreRequest.Signal.CONFIRMED;
            case 30, -18 ->
                new CoreRequest.CreateSession(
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
            case 32 -> new CoreRequest.Reattach();
            case 35 -> new CoreRequest.DeleteQueue(name(in));
            case 39 -> xa(Step.INTERRUPTED, in);
            case 40 ->
                new CoreRequest.CreateConsumer(
                        in.readLong(),
                        name(in),
                        filter(in),
                        in.readBoolean(),
                        in.readBoolean(),
                        in.remaining() > 0 ? in.readInt() : 0);
            case 41, 81 -> new CoreRequest.Acknowledge(in.readLong(), in.readLong(), type == 81, in.readBoolean());
            case 42 -> new CoreRequest.Expired(in.readLong(), in.readLong());
            case 43 -> new CoreRequest.Commit(correlation(in));
            case 44 -> new CoreRequest.Rollback(in.readBoolean());
            case 45 -> new CoreRequest.QueryQueue(name(in));
            case 49 -> new CoreRequest.QueryAddress(name(in));
            case 51 -> xa(Step.START, in);
            case 52 -> flaggedXa(in, Step.END, Step.END_FAILED);
            case 53 -> flaggedXa(in, Step.COMMIT, Step.COMMIT_ONE_PHASE);
            case 54 -> xa(Step.PREPARE, in);
            case 56 -> xa(Step.ROLLBACK, in);
            case 57, 59 -> xa(Step.JOIN, in);
            case 58 -> new CoreRequest.Xa(Step.SUSPEND, null, 0);
            case 60 -> xa(Step.FORGET, in);
            case 61 -> new CoreRequest.Xa(Step.RECOVER, null, 0);
            case 63 -> new CoreRequest.Xa(Step.SET_TIMEOUT, null, in.readInt());
            case 65 -> new CoreRequest.Xa(Step.GET_TIMEOUT, null, 0);
            case 67 -> CoreRequest.Signal.START;
            case 68 -> CoreRequest.Signal.STOP;
            case 69 -> CoreRequest.Signal.CLOSE;
            case 70 -> new CoreRequest.ConsumerCredit(in.readLong(), in.readInt());
            case 71 -> new CoreRequest.Send(CoreWireMessage.read(in), in.readBoolean(), correlation(in));
            case 72 -> new CoreRequest.SendLarge(CoreWireMessage.readHead(in, ByteBuffer.allocate(0)));
            case 73 -> chunk(in);
            case 74 -> new CoreRequest.CloseConsumer(in.readLong());
            case 78 -> new CoreRequest.ForceDelivery(in.readLong(), in.readLong());
            case 79 -> new CoreRequest.ProducerCredit(in.readInt(), name(in));
            case 105, 106 ->
                new CoreRequest.Metadata(
                        limited(in.readString(), MAX_NAME_CHARS),
                        limited(in.readString(), MAX_NAME_CHARS),
                        type == 106,
                        in.readBoolean());
            case 113 -> new CoreRequest.SubscribeTopology(in.readBoolean(), in.readInt());
            case -4 -> new CoreRequest.CheckFailover(nullableString(in));
            case -11 -> address(in);
            case -12 -> queue(in);
            case -13 -> sharedQueue(in);
            case 34, 36, 104, 112 -> throw new MalformedFrameException(CoreResponse.TOO_OLD);
            case 111, 115, 125, 127, -2, -6, -16 ->
                throw new MalformedFrameException(
                        "an Artemis broker cannot join, replicate or federate with Corduroy; use \"corduroy migrate\"");
            default -> throw new MalformedFrameException("the packet type " + type + " is not supported");
        };
    }

    private static CoreInput skipString(CoreInput in) throws MalformedFrameException {
        in.readString();
        return in;
    }

    private static String nullableString(CoreInput in) throws MalformedFrameException {
        return Objects.requireNonNullElse(in.readNullableString(), "");
    }

    private static String name(CoreInput in) throws MalformedFrameException {
        return limited(in.readText(), MAX_NAME_CHARS);
    }

    static String nullableName(CoreInput in) throws MalformedFrameException {
        return in.readBoolean() ? name(in) : "";
    }

    private static String filter(CoreInput in) throws MalformedFrameException {
        return in.readBoolean() ? limited(in.readText(), MAX_FILTER_CHARS) : "";
    }

    private static String limited(String text, int maxChars) throws MalformedFrameException {
        if (text.length() > maxChars) {
            throw new MalformedFrameException(
                    "a name or filter has " + text.length() + " characters, and the limit is " + maxChars);
        }
        return text;
    }

    private static long correlation(CoreInput in) throws MalformedFrameException {
        return in.remaining() >= Long.BYTES ? in.readLong() : CoreRequest.UNCORRELATED;
    }

    private static CoreRequest chunk(CoreInput in) throws MalformedFrameException {
        ByteBuffer bytes = in.readSized();
        boolean last = !in.readBoolean();
        in.slice(last ? Long.BYTES : 0); // the size of the plain body
        return new CoreRequest.SendChunk(bytes, last, in.readBoolean(), correlation(in));
    }

    private static CoreRequest.Xa xa(Step step, CoreInput in) throws MalformedFrameException {
        int format = in.readInt();
        byte[] qualifier = in.readArray();
        byte[] global = in.readArray();
        try {
            return new CoreRequest.Xa(step, new BranchId(format, global, qualifier), 0);
        } catch (IllegalArgumentException e) {
            return new CoreRequest.Xa(step, null, 0);
        }
    }

    private static CoreRequest flaggedXa(CoreInput in, Step plain, Step flagged) throws MalformedFrameException {
        CoreRequest.Xa call = xa(plain, in);
        return in.readBoolean() ? new CoreRequest.Xa(flagged, call.branch(), 0) : call;
    }

    private static CoreRequest address(CoreInput in) throws MalformedFrameException {
        String address = name(in);
        ByteBuffer types = in.readSized();
        boolean multicast = false;
        while (types.hasRemaining()) {
            multicast |= RoutingKind.of(types.get()) == RoutingKind.MULTICAST;
        }
        return new CoreRequest.CreateAddress(address, multicast, in.readBoolean(), in.readBoolean());
    }

    private static CoreRequest queue(CoreInput in) throws MalformedFrameException {
        String address = name(in);
        String queue = name(in);
        String filter = filter(in);
        boolean durable = in.readBoolean();
        boolean temporary = in.readBoolean();
        boolean awaited = in.readBoolean();
        boolean automatic = in.readBoolean();
        RoutingKind routing = RoutingKind.of(in.readByte());
        QueueOptions options = new QueueOptions(in);
        options.add("max-consumers", in.readInt(), -1);
        options.add("purge-on-no-consumers", in.readBoolean(), false);
        return new CoreRequest.CreateQueue(
                address, queue, filter, routing, durable, temporary, false, automatic, options.readRest(), awaited);
    }

    private static CoreRequest sharedQueue(CoreInput in) throws MalformedFrameException {
        String address = name(in);
        String queue = name(in);
        String filter = filter(in);
        boolean durable = in.readBoolean();
        RoutingKind routing = RoutingKind.of(in.readByte());
        boolean awaited = in.readBoolean();
        QueueOptions options = new QueueOptions(in);
        options.readInt("max-consumers", -1);
        options.readFlag("purge-on-no-consumers", false);
        return new CoreRequest.CreateQueue(
                address, queue, filter, routing, durable, false, true, false, options.readRest(), awaited);
    }
}
