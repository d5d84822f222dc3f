package io.corduroy.simulation.process;

import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.link.ClientAcceptor;
import io.corduroy.simulation.network.LinkEnd;
import io.corduroy.simulation.network.SimulatedLink;
import io.corduroy.transport.CloseReason;
import io.corduroy.transport.CloseReason.Kind;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.loop.Loop;

/** A node's end of an application's link, which adapts the simulated network to the real server. */
final class NodeLink implements Link<Frame>, LinkEnd {

    private final SimulatedProcess process;
    private final SimulatedLoop loop;
    private final SimulatedLink.Side side;
    private final LinkHandler<Frame> handler;
    private boolean open = true;
    private boolean paused;
    private boolean frozen;

    NodeLink(SimulatedProcess process, SimulatedLoop loop, SimulatedLink.Side side, ClientAcceptor acceptor) {
        this.process = process;
        this.loop = loop;
        this.side = side;
        this.handler = acceptor.acceptTcp(this);
    }

    // Network events

    @Override
    public void onOpened() {
        process.whenAwake(() -> loop.happen(() -> handler.onOpen(this)));
    }

    @Override
    public void onFrame(Frame frame) {
        if (open) {
            loop.happen(() -> {
                handler.onFrame(this, frame);
                handler.onTurnEnd(this);
            });
        }
    }

    @Override
    public void onWritable() {
        process.whenAwake(() -> {
            if (open) {
                loop.happen(() -> handler.onWritable(this));
            }
        });
    }

    @Override
    public void onClosed(String why) {
        process.whenAwake(() -> end(new CloseReason(Kind.PEER, why)));
    }

    private void end(CloseReason reason) {
        if (open) {
            open = false;
            process.forget(this);
            loop.execute(() -> handler.onClosed(this, reason));
        }
    }

    // Process faults

    void vanish(boolean machine) {
        side.vanish(machine);
    }

    /** Suspends or resumes the link with its process. Incoming frames wait in the network. */
    void freeze(boolean newFrozen) {
        frozen = newFrozen;
        side.pauseReading(paused || frozen);
        if (frozen) {
            side.fallSilent(() -> frozen);
        }
    }

    // Link

    @Override
    public Loop loop() {
        return loop;
    }

    @Override
    public String peer() {
        return "an application";
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public void send(Frame frame) {
        if (open) {
            side.send(frame);
        }
    }

    @Override
    public boolean isWritable() {
        return open && side.isWritable();
    }

    @Override
    public void pauseReading() {
        paused = true;
        side.pauseReading(true);
    }

    @Override
    public void resumeReading() {
        paused = false;
        side.pauseReading(frozen);
    }

    @Override
    public void raiseFrameLimit() {}

    @Override
    public void setReadIdle(int silenceMs) {}

    @Override
    public void close(String reason) {
        side.close(reason);
        end(new CloseReason(Kind.LOCAL, reason));
    }

    @Override
    public void closeAfter(Frame lastFrame, String reason) {
        if (lastFrame instanceof ServerFrame.Refused refused && refused.code() == ErrorCode.PROTOCOL) {
            process.world.violated("a client has broken the protocol: " + reason);
        }
        send(lastFrame);
        close(reason);
    }
}
