package io.corduroy.server.link;

import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.Heartbeat;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ProtocolVersion;
import io.corduroy.transport.CloseReason;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import java.nio.ByteBuffer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** A client of frames, without a client's sense: it says what a test tells it to say. */
public final class RawClient implements LinkHandler<Frame> {

    private static final Frame END = new ClientFrame.Bye();

    private final BlockingQueue<Frame> frames = new LinkedBlockingQueue<>();
    private final Link<Frame> link;
    private volatile String closeReason = "";

    /** Connects by what a transport offers. */
    public RawClient(Function<LinkHandler<Frame>, Link<Frame>> connector) {
        link = connector.apply(this);
    }

    /** A Hello that a server should like. */
    public static ClientFrame.Hello hello(long instance, String clientId) {
        return new ClientFrame.Hello(
                1,
                ProtocolVersion.NEWEST,
                new ClientInstanceId(7, instance),
                clientId,
                "",
                "",
                0,
                true,
                "raw-" + instance);
    }

    /** A persistent message of producer 1. */
    public static ClientFrame.Send send(int partition, long producer, long sequence, int destination, String text) {
        return new ClientFrame.Send(
                partition,
                producer,
                sequence,
                destination,
                0,
                true,
                false,
                4,
                0,
                0,
                0,
                "",
                0,
                Origin.HERE,
                ByteBuffer.wrap(text.getBytes(java.nio.charset.StandardCharsets.UTF_8)),
                false);
    }

    /** Says something. */
    public void say(Frame frame) {
        link.send(frame);
    }

    /** The next frame of a kind; heartbeats are skipped, anything else fails. */
    public <T extends Frame> T expect(Class<T> type) throws InterruptedException {
        Frame frame = next();
        if (!type.isInstance(frame)) {
            throw new AssertionError("expected " + type.getSimpleName() + ", got " + frame + " " + closeReason);
        }
        return type.cast(frame);
    }

    /** Waits for the end of the link, skipping earlier frames. */
    public void expectEnd() throws InterruptedException {
        while (next() != END) {
            // skip
        }
    }

    /** Waits for the end of the link; anything but heartbeats before it fails. */
    public void expectEndWithoutRefusal() throws InterruptedException {
        Frame frame = next();
        if (frame != END) {
            throw new AssertionError("expected the end of the link, got " + frame);
        }
    }

    /** Why the link ended. */
    public String closeReason() {
        return closeReason;
    }

    /** The link itself. */
    public Link<Frame> link() {
        return link;
    }

    private Frame next() throws InterruptedException {
        while (true) {
            Frame frame = frames.poll(5, TimeUnit.MINUTES);
            if (frame == null) {
                throw new AssertionError("the server says nothing");
            }
            if (!(frame instanceof Heartbeat)) {
                return frame;
            }
        }
    }

    @Override
    public void onOpen(Link<Frame> opened) {
        opened.raiseFrameLimit();
    }

    @Override
    public void onFrame(Link<Frame> from, Frame frame) {
        frames.add(frame instanceof ServerFrame.Deliver delivery ? withOwnBytes(delivery) : frame);
    }

    /** A payload is valid only during the call. */
    private static ServerFrame.Deliver withOwnBytes(ServerFrame.Deliver frame) {
        ByteBuffer copy = ByteBuffer.allocate(frame.message().remaining());
        return new ServerFrame.Deliver(
                frame.partition(),
                frame.consumerId(),
                frame.lane(),
                frame.sequence(),
                frame.deliveryCount(),
                frame.producer(),
                frame.producerSequence(),
                frame.timestampMs(),
                frame.expirationMs(),
                frame.deliveryTimeMs(),
                frame.bodyBytes(),
                frame.chunks(),
                frame.origin(),
                copy.put(frame.message().duplicate()).flip(),
                frame.sentLane(),
                frame.fromStream(),
                false);
    }

    @Override
    public void onClosed(Link<Frame> from, CloseReason reason) {
        closeReason = reason.toString();
        frames.add(END);
    }
}
