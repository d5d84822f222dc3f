package io.corduroy.simulation.script;

import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.EngineConfig;
import io.corduroy.client.engine.EngineOutbox;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.ProducerIdentity;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.ProtocolVersion;
import io.corduroy.simulation.network.LinkEnd;
import io.corduroy.simulation.network.SimulatedLink;
import io.corduroy.simulation.network.SimulatedNetwork;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.ScheduledEvent;
import io.corduroy.simulation.world.Tunings;
import io.corduroy.simulation.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A client engine on the simulated network, for a script with one consumer at a time. */
public final class ScriptedConnection implements EngineOutbox {
    /** The session that scripts send and receive in. */
    public static final int SESSION = 1;

    private static final long RETRY_US = 200_000;
    private static final String NOWHERE = "nowhere";

    public final ClientEngine engine;
    public final String name;
    public final Chance chance;
    public final List<Delivery> unseen = new ArrayList<>();
    /** The open consumer, 0 if there is none. */
    public int consumerId;

    /** The address of the node that has last attached it to a partition. */
    public String attachedAt = "";

    /** The newest protocol version that it offers. */
    int protocolVersion = ProtocolVersion.NEWEST;

    private final World world;
    private final Chance faults;
    private final SimulatedNetwork network;
    private final IntConsumer attached;
    private final Map<Integer, SimulatedLink.Side> sides = new TreeMap<>();
    private @Nullable ScheduledEvent alarm;
    private Listener listener = new Listener() {};
    private Consumer<Failure> failed;
    private boolean dead;
    private boolean cutOff;
    private final Map<Integer, Long> epochs = new TreeMap<>();
    private boolean expired;

    /** Is called from within the engine. */
    public interface Listener {
        /** A delivery was added to the unseen ones. */
        default void onArrival() {}

        default void onConsumerClosed(int consumerId, Failure failure) {}

        /** The broker may have given the consumer's messages to others. */
        default void onRevoked() {}

        /** A script that keeps routes to movable topics must forget them. */
        default void forgetRoutes(int partition) {}
    }

    /**
     * A connection that is not open yet.
     *
     * @param attached receives the partitions that the engine attaches to
     */
    public ScriptedConnection(World world, SimulatedNetwork network, EngineConfig config, IntConsumer attached) {
        this.world = world;
        this.faults = world.chance("faults of " + config.instance());
        this.network = network;
        this.attached = attached;
        name = config.instance().toString();
        chance = world.chance("script of " + name);
        failed = failure -> world.violated("a connection that reconnects for ever failed: " + failure);
        engine = new ClientEngine(
                config, this, world.chance("jitter of " + config.instance()).generator());
        engine.tune(Tunings.engine(world.thresholds()));
    }

    public void listen(Listener newListener) {
        listener = newListener;
    }

    /** For a connection that may give up reconnecting; otherwise that is a violation. */
    public void whenFailed(Consumer<Failure> action) {
        failed = action;
    }

    public long nowMs() {
        return world.nowMs();
    }

    /** Whether a partition has ever dropped this client for staying away too long. */
    public boolean hasExpired() {
        return expired;
    }

    /** The epoch in which a partition has last attached it; 0 if none has. */
    public long epochOf(int partition) {
        return epochs.getOrDefault(partition, 0L);
    }

    /** While it is cut off, it cannot open a link. */
    public void setCutOff(boolean value) {
        cutOff = value;
    }

    /** Kills the process; none of its events run afterwards. */
    public void kill() {
        dead = true;
        sides.values().forEach(side -> side.vanish(false));
    }

    /** Calls the engine in a turn of its own. */
    public ScheduledEvent after(long delayUs, Runnable call) {
        return world.after(delayUs, () -> {
            if (!dead) {
                call.run();
            }
            if (!dead) {
                engine.onTurnEnd();
            }
        });
    }

    /** Continues a script in a later turn, after a pause if the step has failed. */
    public <T> Completion<T> then(Consumer<T> next, Consumer<Failure> otherwise) {
        return Completion.of(
                result -> after(chance.between(1L, 5_000L), () -> next.accept(result)),
                failure -> after(RETRY_US, () -> otherwise.accept(failure)));
    }

    @Override
    public void connect(int link, String address) {
        sides.put(link, network.connect(cutOff ? NOWHERE : address, new LinkEnd() {
            @Override
            public void onOpened() {
                engine.onLinkOpened(link);
            }

            @Override
            public void onFrame(Frame frame) {
                if (frame instanceof ServerFrame.Attached response) {
                    expired |= epochs.put(response.partition(), response.epoch()) != null && !response.known();
                }
                engine.onFrame(link, (ServerFrame) frame, world.nowMs());
                engine.onTurnEnd();
                if (frame instanceof ServerFrame.Attached response) {
                    attachedAt = address;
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
        Objects.requireNonNull(sides.get(link)).send(frame instanceof ClientFrame.Hello hello ? offer(hello) : frame);
        boolean startsReplay = frame instanceof ClientFrame.Admin admin
                && "false".equals(admin.arguments().get("check"));
        if (startsReplay && faults.oneIn(4)) {
            world.after(faults.delayUs(faults.pick(List.of(500L, 2_000L, 10_000L))), world::inviteFault);
        }
    }

    private ClientFrame.Hello offer(ClientFrame.Hello hello) {
        return new ClientFrame.Hello(
                hello.minVersion(),
                protocolVersion,
                hello.instance(),
                hello.clientId(),
                hello.user(),
                hello.password(),
                hello.heartbeatMs(),
                hello.resumable(),
                hello.product());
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
        if (delivery.consumerId() != consumerId) {
            return false;
        }
        unseen.add(delivery);
        listener.onArrival();
        return true;
    }

    @Override
    public List<LaneRange> drop(int consumer, Predicate<Delivery> which) {
        List<LaneRange> dropped = new ArrayList<>();
        unseen.removeIf(each -> each.consumerId() == consumer && which.test(each) && dropped.add(each.range()));
        return dropped;
    }

    @Override
    public long bufferedBytes(int consumer) {
        return unseen.stream()
                .filter(each -> each.consumerId() == consumer)
                .mapToLong(Delivery::sizeBytes)
                .sum();
    }

    @Override
    public List<LaneRange> revoke(int consumer, Predicate<Delivery> which) {
        listener.onRevoked();
        return drop(consumer, which);
    }

    @Override
    public List<LaneRange> recall(int consumer, Predicate<Delivery> which) {
        after(0, () -> engine.wanted(consumer));
        return drop(consumer, which);
    }

    @Override
    public void onConsumerClosed(int consumer, Failure failure) {
        drop(consumer, any -> true);
        listener.onConsumerClosed(consumer, failure);
    }

    @Override
    public boolean forgetRoutes(int partition) {
        listener.forgetRoutes(partition);
        return true;
    }

    @Override
    public void onConnectionFailed(Failure failure) {
        failed.accept(failure);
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
