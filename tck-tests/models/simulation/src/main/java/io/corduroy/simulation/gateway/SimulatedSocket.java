package io.corduroy.simulation.gateway;

import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import io.corduroy.transport.CloseReason;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.budget.BufferBudget;
import io.corduroy.transport.budget.DispatchRoom;
import io.corduroy.transport.loop.Loop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** A client's socket, as the gateway sees it. Frames travel as objects, in order, and queue up while the client does not read. */
final class SimulatedSocket<F> implements Link<F> {
    private static final long TRAVEL_US = 200;
    private static final int HIGH_WATER_BYTES = 64 << 10;

    private record Queued<F>(F frame, List<Consumer<WriteOutcome>> listeners) {}

    private final World world;
    private final Chance chance;
    private final GatewayProcess process;
    private final Client<F> client;
    private final LinkHandler<F> handler;
    private final DispatchRoom room;
    private final ArrayDeque<Queued<F>> queue = new ArrayDeque<>();
    private final ArrayDeque<F> arrived = new ArrayDeque<>();
    private final ArrayDeque<Runnable> unread = new ArrayDeque<>();
    private long queuedBytes;
    private long bufferedBytes;
    private boolean blocked;
    private boolean clientReads = true;
    private long upUs;
    private long downUs;
    private boolean paused;
    private boolean cut;
    private boolean open = true;

    /** The other end. */
    interface Client<F> {
        /** The gateway has written a frame, which may never arrive. */
        void onWritten(F frame);

        void onFrame(F frame);

        /** The room that a frame takes in the buffers. */
        default int sizeOf(F frame) {
            return 0;
        }

        /** How much the operating systems take while the client does not read. */
        default int bufferBytes() {
            return Integer.MAX_VALUE;
        }

        void onClosed();
    }

    @SuppressWarnings("this-escape") // the handler only keeps the link
    SimulatedSocket(
            World world,
            Chance chance,
            GatewayProcess process,
            Client<F> client,
            Function<Link<F>, LinkHandler<F>> acceptor) {
        this.world = world;
        this.chance = chance;
        this.process = process;
        this.client = client;
        room = new DispatchRoom(process.buffers(), process::schedule, this::reportWritable, bytes -> {});
        handler = acceptor.apply(this);
        up(() -> handler.onOpen(this));
    }

    // The client's side

    void write(F frame) {
        world.note("client", frame, 0);
        up(() -> handler.onFrame(this, frame));
    }

    void setClientReads(boolean reads) {
        clientReads = reads;
        passToClient();
    }

    private void passToClient() {
        while (clientReads && !arrived.isEmpty()) {
            bufferedBytes -= client.sizeOf(arrived.element());
            client.onFrame(arrived.remove());
        }
        if (!queue.isEmpty()) {
            process.execute(this::flush);
        }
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

    private void down(Consumer<Client<F>> event) {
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
    public void send(F frame) {
        if (open) {
            queue.add(new Queued<>(frame, new ArrayList<>(0)));
            charge(client.sizeOf(frame));
            if (queue.size() == 1) {
                flush();
            }
            blocked |= queuedBytes > (room.isScarce() ? BufferBudget.FREE_BYTES : HIGH_WATER_BYTES);
        }
    }

    private void charge(long bytes) {
        queuedBytes += bytes;
        process.buffers().chargeOutput(bytes);
    }

    private void flush() {
        while (!queue.isEmpty() && bufferedBytes < client.bufferBytes()) {
            Queued<F> next = queue.remove();
            bufferedBytes += client.sizeOf(next.frame);
            charge(-client.sizeOf(next.frame));
            world.note("gateway", next.frame, 0);
            client.onWritten(next.frame);
            down(end -> {
                arrived.add(next.frame);
                passToClient();
            });
            next.listeners.forEach(each -> each.accept(WriteOutcome.WRITTEN));
        }
        if (blocked && queuedBytes <= BufferBudget.FREE_BYTES) {
            blocked = false;
            process.execute(this::reportWritable);
        }
    }

    private void reportWritable() {
        if (isWritable()) {
            handler.onWritable(this);
        }
    }

    @Override
    public void whenWritten(Runnable action) {
        whenWriteEnds(outcome -> action.run());
    }

    @Override
    public void whenWriteEnds(Consumer<WriteOutcome> listener) {
        if (queue.isEmpty() || !process.mutant.awaitsWrites()) {
            listener.accept(open ? WriteOutcome.WRITTEN : WriteOutcome.DROPPED);
        } else {
            queue.getLast().listeners.add(listener);
        }
    }

    @Override
    public DispatchRoom dispatchRoom() {
        return room;
    }

    @Override
    public boolean isWritable() {
        return open && !blocked;
    }

    @Override
    public void pauseReading() {
        paused = true;
        process.stage.totals.count("sockets paused");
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
            charge(-queuedBytes);
            while (!queue.isEmpty()) {
                queue.remove().listeners.forEach(each -> each.accept(WriteOutcome.DROPPED));
            }
            down(Client::onClosed);
            process.execute(() -> handler.onClosed(this, new CloseReason(CloseReason.Kind.LOCAL, reason)));
        }
    }

    @Override
    public void closeAfter(F last, String reason) {
        send(last);
        close(reason);
    }
}
