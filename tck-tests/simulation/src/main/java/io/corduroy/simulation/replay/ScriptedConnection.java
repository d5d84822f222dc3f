package io.corduroy.simulation.replay;

import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.EngineConfig;
import io.corduroy.client.engine.EngineOutbox;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.ProducerIdentity;
import io.corduroy.protocol.LaneRange;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.simulation.network.LinkEnd;
import io.corduroy.simulation.network.SimulatedLink;
import io.corduroy.simulation.network.SimulatedNetwork;
import io.corduroy.simulation.world.Alarm;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A client engine on the simulated network, for a script with one consumer at a time. It reconnects for ever. */
final class ScriptedConnection implements EngineOutbox {
    final ClientEngine engine;
    final List<Delivery> unseen = new ArrayList<>();
    /** The open consumer, 0 if there is none. */
    int consumerId;

    private final World world;
    private final Chance faults;
    private final SimulatedNetwork network;
    private final IntConsumer attached;
    private final Map<Integer, SimulatedLink.Side> sides = new TreeMap<>();
    private @Nullable Alarm alarm;

    /** @param attached is told the partitions that the engine attaches to */
    ScriptedConnection(World world, SimulatedNetwork network, EngineConfig config, IntConsumer attached) {
        this.world = world;
        this.faults = world.chance("faults of " + config.instance());
        this.network = network;
        this.attached = attached;
        engine = new ClientEngine(
                config, this, world.chance("jitter of " + config.instance()).generator());
    }

    /** Calls the engine in a turn of its own. */
    Alarm after(long delayUs, Runnable call) {
        return world.after(delayUs, () -> {
            call.run();
            engine.onTurnEnd();
        });
    }

    @Override
    public void connect(int link, String address) {
        sides.put(link, network.connect(address, new LinkEnd() {
            @Override
            public void onOpened() {
                engine.onLinkOpened(link);
            }

            @Override
            public void onFrame(Frame frame) {
                engine.onFrame(link, (ServerFrame) frame, world.nowMs());
                engine.onTurnEnd();
                if (frame instanceof ServerFrame.Attached response) {
                    attached.accept(response.partition());
                }
            }

            @Override
            public void onClosed(String why) {
                sides.remove(link);
                engine.onLinkClosed(link, why, world.nowMs());
            }

            @Override
            public void onWritable() {}
        }));
    }

    @Override
    public void send(int link, ClientFrame frame) {
        Objects.requireNonNull(sides.get(link)).send(frame);
        boolean startsReplay = frame instanceof ClientFrame.Admin admin
                && "false".equals(admin.arguments().get("check"));
        if (startsReplay && faults.oneIn(4)) {
            world.after(faults.delayUs(faults.pick(List.of(500L, 2_000L, 10_000L))), world::inviteFault);
        }
    }

    @Override
    public void close(int link, String reason) {
        Objects.requireNonNull(sides.remove(link)).close(reason);
    }

    @Override
    public void closeAfter(int link, ClientFrame lastFrame) {
        send(link, lastFrame);
        close(link, "bye");
    }

    @Override
    public void wakeAt(long timeMs) {
        if (alarm != null) {
            alarm.cancel();
        }
        alarm = timeMs == Long.MAX_VALUE ? null : after(world.untilUs(timeMs), () -> engine.onTimer(world.nowMs()));
    }

    @Override
    public boolean deliver(Delivery delivery) {
        return delivery.consumerId() == consumerId && unseen.add(delivery);
    }

    @Override
    public List<LaneRange> drop(int consumer, Predicate<Delivery> which) {
        List<LaneRange> dropped = new ArrayList<>();
        unseen.removeIf(each -> each.consumerId() == consumer && which.test(each) && dropped.add(each.range()));
        return dropped;
    }

    @Override
    public List<LaneRange> revoke(int consumer, Predicate<Delivery> which) {
        return drop(consumer, which);
    }

    @Override
    public List<LaneRange> recall(int consumer, Predicate<Delivery> which) {
        return drop(consumer, which);
    }

    @Override
    public void onConsumerClosed(int consumer, Failure failure) {
        drop(consumer, any -> true);
    }

    @Override
    public void onConnectionFailed(Failure failure) {
        world.violated("a connection that reconnects for ever failed: " + failure);
    }

    @Override
    public void onWelcome(int link, ServerFrame.Welcome welcome) {}

    @Override
    public void onBrowsed(int consumer) {}

    @Override
    public void onProducerOpened(int sessionId, int partition, ProducerIdentity identity) {}

    @Override
    public void onInterrupted(String why) {}

    @Override
    public void onReconnected() {}
}
