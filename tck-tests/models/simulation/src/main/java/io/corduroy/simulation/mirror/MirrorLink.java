package io.corduroy.simulation.mirror;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.mirror.MirrorRequest;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.ProtocolVersion;
import io.corduroy.server.mirror.SourceLink;
import io.corduroy.simulation.network.LinkEnd;
import io.corduroy.simulation.network.SimulatedLink;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/** The twin of {@link SourceLink}, with a delay between the sites in each direction. */
final class MirrorLink implements LinkEnd {

    private final World world;
    private final Chance chance;
    private final long delayUs;
    private final Consumer<SourceLink.Event> events;
    private final SimulatedLink.Side side;
    private boolean closed;

    MirrorLink(
            Environment environment, Chance chance, String address, long delayUs, Consumer<SourceLink.Event> events) {
        this.world = environment.world();
        this.chance = chance;
        this.delayUs = delayUs;
        this.events = events;
        side = environment.network().connect(address, this);
    }

    void send(long requestId, MirrorRequest request) {
        world.note("mirror asks", request, requestId);
        world.after(delayUs, () -> side.send(new ClientFrame.MirrorCall(requestId, request.encode())));
    }

    /** Requests on their way still arrive. */
    void close(String reason) {
        world.after(delayUs, () -> side.close(reason));
        onClosed(reason);
    }

    /** The process has died. */
    void vanish(boolean machine) {
        world.after(chance.between(0L, delayUs), () -> side.vanish(machine));
    }

    @Override
    public void onOpened() {
        ClientInstanceId instance = new ClientInstanceId(chance.between(1, Long.MAX_VALUE - 1), 0);
        side.send(new ClientFrame.Hello(
                ProtocolVersion.OLDEST, ProtocolVersion.NEWEST, instance, "", "", "", 0, false, MirrorRequest.PRODUCT));
    }

    @Override
    public void onFrame(Frame frame) {
        if (frame instanceof ServerFrame.MirrorReply reply) {
            ByteBuffer copy = ByteBuffer.allocate(reply.response().remaining());
            report(new SourceLink.Response(
                    reply.requestId(), copy.put(reply.response().duplicate()).flip()));
        } else if (frame instanceof ServerFrame.Failed failed) {
            report(new SourceLink.Refusal(failed.requestId(), failed.code(), failed.text()));
        } else if (frame instanceof ServerFrame.Welcome welcome) {
            report(new SourceLink.Opened(welcome.image()));
        } else if (frame instanceof ServerFrame.Refused refused) {
            close(refused.text());
        }
    }

    @Override
    public void onClosed(String why) {
        report(new SourceLink.Closed(ErrorCode.INTERNAL, why));
        closed = true;
    }

    @Override
    public void onWritable() {}

    private void report(SourceLink.Event event) {
        if (!closed) {
            world.after(delayUs, () -> events.accept(event));
        }
    }
}
