package io.corduroy.simulation.gateway;

import io.corduroy.openwire.wire.Command;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import io.corduroy.transport.CloseReason;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.Loop;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import java.util.function.Function;

/** A client's socket, as the gateway sees it. Commands travel as objects, in order. */
final class SimulatedSocket implements Link<Command> {
    private static final long TRAVEL_US = 200;

    private final World world;
    private final Chance chance;
    private final GatewayProcess process;
    private final Client client;
    private final LinkHandler<Command> handler;
    private final ArrayDeque<Runnable> unread = new ArrayDeque<>();
    private long upUs;
    private long downUs;
    private boolean paused;
    private boolean cut;
    private boolean open = true;

    /** The other end. */
    interface Client {
        /** The gateway has written a command, which may never arrive. */
        void onWritten(Command command);

        void onCommand(Command command);

        void onClosed();
    }

    @SuppressWarnings("this-escape") // the handler only keeps the link
    SimulatedSocket(
            World world,
            Chance chance,
            GatewayProcess process,
            Client client,
            Function<Link<Command>, LinkHandler<Command>> acceptor) {
        this.world = world;
        this.chance = chance;
        this.process = process;
        this.client = client;
        handler = acceptor.apply(this);
        up(() -> handler.onOpen(this));
    }

    // The client's side

    void write(Command command) {
        world.note("client", command, 0);
        up(() -> handler.onFrame(this, command));
    }

    void closeByClient() {
        up(() -> close("the client has closed the socket"));
    }

    /** Nothing arrives any more. The gateway notices that only after a while. */
    void cut(long noticedUs) {
        cut = true;
        world.after(noticedUs, () -> process.execute(() -> close("silence")));
    }

    private void up(Runnable event) {
        upUs = Math.max(upUs, world.nowUs() + chance.delayUs(TRAVEL_US));
        world.after(upUs - world.nowUs(), () -> {
            if (!cut) {
                unread.add(event);
                process.execute(this::read);
            }
        });
    }

    private void read() {
        while (open && !paused && !unread.isEmpty()) {
            unread.remove().run();
        }
    }

    private void down(Consumer<Client> event) {
        downUs = Math.max(downUs, world.nowUs() + chance.delayUs(TRAVEL_US));
        world.after(downUs - world.nowUs(), () -> {
            if (!cut) {
                event.accept(client);
            }
        });
    }

    // The gateway's side

    @Override
    public Loop loop() {
        return process;
    }

    @Override
    public String peer() {
        return "simulated";
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public void send(Command command) {
        if (open) {
            world.note("gateway", command, 0);
            client.onWritten(command);
            down(end -> end.onCommand(command));
        }
    }

    @Override
    public boolean isWritable() {
        return open;
    }

    @Override
    public void pauseReading() {
        paused = true;
    }

    @Override
    public void resumeReading() {
        paused = false;
        process.execute(this::read);
    }

    @Override
    public void raiseFrameLimit() {}

    @Override
    public void setReadIdle(int silenceMs) {}

    @Override
    public void close(String reason) {
        if (open) {
            open = false;
            world.note("socket closed", reason, 0);
            down(Client::onClosed);
            process.execute(() -> handler.onClosed(this, new CloseReason(CloseReason.Kind.LOCAL, reason)));
        }
    }

    @Override
    public void closeAfter(Command last, String reason) {
        send(last);
        close(reason);
    }
}
