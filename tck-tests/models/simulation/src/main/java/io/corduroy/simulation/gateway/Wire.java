package io.corduroy.simulation.gateway;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The protocol of a client under overload. Frames are decoded when they are written, and take effect when the client reads them. */
abstract class Wire<F> implements SimulatedSocket.Client<F> {
    static final Runnable NOTHING = () -> {};

    final OverloadWorkload run;
    final String name;

    private final int bufferBytes;
    private final ArrayDeque<Runnable> effects = new ArrayDeque<>();
    private @Nullable SimulatedSocket<F> socket;
    private @Nullable SlowWorker worker;
    private boolean reset;

    Wire(OverloadWorkload run, String name) {
        this.run = run;
        this.name = name;
        bufferBytes = run.world.chance("socket of " + name).pick(List.of(1_000, 8_000, 64_000));
    }

    abstract SimulatedSocket<F> connect();

    /** Logs in, and opens a consumer for the worker. */
    abstract void consume(String queue);

    abstract Runnable decode(F frame);

    /** Whether a response is missing for too long. */
    boolean isOverdue() {
        return false;
    }

    final void subscribe(String queue, SlowWorker consumer) {
        worker = consumer;
        consume(queue);
    }

    final SlowWorker worker() {
        return Objects.requireNonNull(worker);
    }

    private SimulatedSocket<F> socket() {
        if (socket == null) {
            socket = connect();
        }
        return socket;
    }

    final void write(F frame) {
        if (!reset) {
            socket().write(frame);
        }
    }

    final void setReading(boolean reads) {
        socket().setClientReads(reads && !reset);
    }

    /** Closes the socket without reading the rest. */
    final void reset() {
        reset = true;
        setReading(false);
        socket().closeByClient();
    }

    @Override
    public final int bufferBytes() {
        return bufferBytes;
    }

    @Override
    public final void onWritten(F frame) {
        effects.add(decode(frame));
    }

    @Override
    public final void onFrame(F frame) {
        effects.remove().run();
    }

    @Override
    public final void onClosed() {
        run.require(reset, name + " was disconnected");
    }
}
