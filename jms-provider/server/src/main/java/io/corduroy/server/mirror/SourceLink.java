package io.corduroy.server.mirror;

import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.Heartbeat;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.mirror.MirrorRequest;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.ProtocolVersion;
import io.corduroy.server.text.Printable;
import io.corduroy.transport.CloseReason;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.loop.Loop;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** One link to a node of the source: logs in, sends heartbeats, and reports its events on the loop. */
public final class SourceLink {

    private static final int HEARTBEAT_MS = 1_000;

    /** A long-distance link stalls more often than one within a site. */
    private static final int MIN_SILENCE_MS = 10_000;

    /** What happens on a link. {@link Closed} is the last event. */
    public sealed interface Event {}

    public record Opened(MetadataImage image) implements Event {}

    public record Response(long requestId, ByteBuffer bytes) implements Event {}

    public record Refusal(long requestId, ErrorCode code, String text) implements Event {}

    /**
     * The link has ended.
     *
     * @param code the source's reason, or {@link ErrorCode#INTERNAL} if it gave none
     */
    public record Closed(ErrorCode code, String text) implements Event {}

    private final Link<Frame> link;

    /** Starts to connect. */
    public SourceLink(MirrorSource source, String address, Loop loop, Consumer<Event> events) throws IOException {
        ClientFrame.Hello hello = new ClientFrame.Hello(
                ProtocolVersion.OLDEST,
                ProtocolVersion.NEWEST,
                new ClientInstanceId(
                        ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE),
                        ThreadLocalRandom.current().nextLong()),
                "",
                source.user(),
                source.password(),
                HEARTBEAT_MS,
                false,
                MirrorRequest.PRODUCT);
        link = source.dial(loop, address, hello, login -> new Handler(address, login, events));
    }

    /** Any thread. */
    public void send(long requestId, MirrorRequest request) {
        link.send(new ClientFrame.MirrorCall(requestId, request.encode()));
    }

    /** Any thread. */
    public void close(String reason) {
        link.close(reason);
    }

    /** Closes after the requests that were sent. Any thread. */
    public void leave() {
        link.closeAfter(new ClientFrame.Bye(), "the mirror has stopped");
    }

    private static final class Handler implements LinkHandler<Frame> {
        private final String address;
        private final Supplier<ClientFrame.Hello> hello;
        private final Consumer<Event> events;
        private ErrorCode code = ErrorCode.INTERNAL;

        Handler(String address, Supplier<ClientFrame.Hello> hello, Consumer<Event> events) {
            this.address = address;
            this.hello = hello;
            this.events = events;
        }

        @Override
        public void onOpen(Link<Frame> link) {
            link.send(hello.get());
        }

        @Override
        public void onFrame(Link<Frame> link, Frame frame) {
            if (frame instanceof ServerFrame.MirrorReply reply) {
                ByteBuffer copy = ByteBuffer.allocate(reply.response().remaining());
                events.accept(new Response(
                        reply.requestId(),
                        copy.put(reply.response().duplicate()).flip()));
            } else if (frame instanceof ServerFrame.Failed failed) {
                events.accept(new Refusal(failed.requestId(), failed.code(), Printable.line(failed.text())));
            } else if (frame instanceof ServerFrame.Welcome welcome) {
                link.raiseFrameLimit();
                link.setReadIdle(Math.max(MIN_SILENCE_MS, Heartbeat.MISSED_AT_MOST * welcome.heartbeatMs()));
                link.lowerWriteIdle(
                        welcome.heartbeatMs() == 0 ? HEARTBEAT_MS : Math.min(HEARTBEAT_MS, welcome.heartbeatMs()));
                events.accept(new Opened(welcome.image()));
            } else if (frame instanceof ServerFrame.Refused refused) {
                code = refused.code();
                link.close(refused.text());
            }
        }

        @Override
        public void onIdle(Link<Frame> link) {
            link.send(Heartbeat.INSTANCE);
        }

        @Override
        public void onClosed(Link<Frame> link, CloseReason reason) {
            events.accept(new Closed(code, address + ": " + Printable.line(reason.text())));
        }
    }
}
