package io.corduroy.server.listener;

import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.EngineConfig;
import io.corduroy.client.engine.EngineOutbox;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.Times;
import io.corduroy.server.partition.LoopTasks;
import io.corduroy.transport.loop.Cancellable;
import io.corduroy.transport.loop.Loop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a client engine inside a node, with node numbers as its addresses. On one loop. */
public abstract class EngineHost implements EngineOutbox {
    private static final Logger LOG = LoggerFactory.getLogger(EngineHost.class);

    /** Call it through {@link #run}. Payloads that it is given must never change, because partitions keep them. */
    public final ClientEngine engine;

    private final Loop loop;
    private final Dialer dialer;
    private final Map<Integer, EngineChannel> links = new HashMap<>();
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>(2);
    private final Runnable endTurn = this::endTurn;
    private final List<Runnable> whenDisconnected = new ArrayList<>();
    private Optional<Cancellable> timer = Optional.empty();
    private int unclosedLinks;
    private boolean running;
    private boolean turnEndAsked;

    /** Connects to nodes. */
    public interface Dialer {
        /**
         * Returns the channel to a node, which takes frames at once.
         *
         * @param client gets the node's frames and exactly one close, but nothing during this call
         */
        EngineChannel dial(int node, EngineChannel client);
    }

    @SuppressWarnings("this-escape") // the engine makes no call before it is opened
    protected EngineHost(EngineConfig config, Loop loop, Dialer dialer) {
        this.loop = loop;
        this.dialer = dialer;
        engine = new ClientEngine(
                config, this, new SplittableRandom(config.instance().low()));
    }

    /** The engine's monotonic clock. */
    public long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(loop.nowNs());
    }

    /** Runs a task that may call the engine: at once, or after the running task and those that wait for it. */
    public void run(Runnable task) {
        if (!turnEndAsked) {
            turnEndAsked = true;
            loop.atEndOfTurn(endTurn);
        }
        runInOrder(task);
    }

    private void endTurn() {
        turnEndAsked = false;
        runInOrder(engine::onTurnEnd);
    }

    private void runInOrder(Runnable task) {
        tasks.add(task);
        if (running) {
            return;
        }
        running = true;
        try {
            for (Runnable next = tasks.poll(); next != null; next = tasks.poll()) {
                try {
                    next.run();
                } catch (RuntimeException e) {
                    onBug(e);
                }
            }
        } finally {
            running = false;
        }
    }

    /** A task or the handling of a frame has thrown, so the engine's state is unknown. */
    protected void onBug(RuntimeException bug) {
        LOG.error("a client engine of this node failed", bug);
    }

    /** Closes all links without Bye and stops the timer, for an engine that cannot close itself any more. */
    public void abort(String reason) {
        List.copyOf(links.keySet()).forEach(link -> close(link, reason));
        wakeAt(Long.MAX_VALUE);
    }

    /** Lets partitions dispatch again after the client's socket was unwritable. */
    public void onWritable() {
        links.values().forEach(EngineChannel::onWritable);
    }

    /** Runs a task once no link is left. After {@link ClientEngine#close}, the client identifier is then free. */
    public void whenDisconnected(Runnable task) {
        if (unclosedLinks == 0) {
            run(task);
        } else {
            whenDisconnected.add(task);
        }
    }

    @Override
    public void connect(int link, String address) {
        links.put(link, dialer.dial(Integer.parseInt(address), new EngineChannel() {
            @Override
            public void send(Frame frame) {
                if (frame instanceof ServerFrame received && links.containsKey(link)) {
                    run(() -> engine.onFrame(link, received, nowMs()));
                }
            }

            @Override
            public void close(String reason) {
                run(() -> onClosed(link, reason));
            }
        }));
        unclosedLinks++;
        LoopTasks.queue(loop, () -> run(() -> engine.onLinkOpened(link)));
    }

    private void onClosed(int link, String reason) {
        unclosedLinks--;
        if (links.remove(link) != null) {
            engine.onLinkClosed(link, reason, nowMs());
        }
        if (unclosedLinks == 0) {
            tasks.addAll(whenDisconnected);
            whenDisconnected.clear();
        }
    }

    @Override
    public void send(int link, ClientFrame frame) {
        EngineChannel channel = links.get(link);
        if (channel != null) {
            channel.send(frame);
        }
    }

    @Override
    public void close(int link, String reason) {
        EngineChannel channel = links.remove(link);
        if (channel != null) {
            channel.close(reason);
        }
    }

    @Override
    public void closeAfter(int link, ClientFrame lastFrame) {
        EngineChannel channel = links.remove(link);
        if (channel != null) {
            channel.closeAfter(lastFrame, "the client is closed");
        }
    }

    @Override
    public void wakeAt(long timeMs) {
        timer.ifPresent(Cancellable::cancel);
        timer = timeMs == Long.MAX_VALUE
                ? Optional.empty()
                : Optional.of(loop.schedule(Times.until(nowMs(), timeMs), () -> run(() -> engine.onTimer(nowMs()))));
    }
}
