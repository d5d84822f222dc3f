package io.corduroy.simulation.application;

import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.EngineConfig;
import io.corduroy.client.engine.EngineOutbox;
import io.corduroy.client.engine.EngineTuning;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Gap;
import io.corduroy.client.engine.ProducerIdentity;
import io.corduroy.client.engine.ReceiptRoute;
import io.corduroy.client.engine.SendRuns;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.simulation.history.Ledger;
import io.corduroy.simulation.network.LinkEnd;
import io.corduroy.simulation.network.SimulatedLink;
import io.corduroy.simulation.network.SimulatedNetwork;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.Ingredient;
import io.corduroy.simulation.world.ScheduledEvent;
import io.corduroy.simulation.world.Sizes;
import io.corduroy.simulation.world.Tunings;
import io.corduroy.simulation.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One connection of a simulated application: the shell around a real client engine, with randomly acting sessions. */
public final class SimulatedClient {

    private static final long TURN_US = 50;
    private static final long LONGEST_RUN_US = 4_000_000;
    private static final long LONGEST_STOP_US = 7_000_000;
    private static final long LONGEST_BLOCK_US = 100_000;

    final World world;
    final Ledger ledger;
    final NodeView node;
    final ClientEngine engine;
    final EngineConfig config;
    final Chance chance;
    final String name;
    final ReplyAddresses replyAddresses;
    /** Decides when it stops waiting at a full queue, as a gateway or an application with a send timeout does. */
    private final Chance impatience;

    private final SimulatedNetwork network;
    private final InterruptionCheck interruptions;
    private final List<SimulatedSession> sessions = new ArrayList<>();
    private final TreeMap<Integer, Inbox> inboxes = new TreeMap<>();
    private final TreeMap<Integer, SimulatedLink.Side> sides = new TreeMap<>();
    private final Freezer freezer;
    private @Nullable ScheduledEvent alarm;
    private boolean turnScheduled;
    private boolean open;
    private boolean gone;
    private int lastSessionId;
    private boolean calm;
    private int lastConsumer;
    /** The consumer number in the latest delivery frame. */
    private int lastWireId;

    /** By partition: the broker incarnation that it last attached to. */
    private final TreeMap<Integer, Long> lives = new TreeMap<>();

    private int resumptions;

    private final SendRuns runs;

    SimulatedClient(
            World world,
            SimulatedNetwork network,
            Ledger ledger,
            NodeView node,
            EngineConfig config,
            String name,
            ReplyAddresses replyAddresses) {
        this.world = world;
        this.network = network;
        this.ledger = ledger;
        this.node = node;
        this.config = config;
        ledger.connecting(config.instance(), config.clientId());
        this.name = name;
        this.replyAddresses = replyAddresses;
        chance = world.chance(name);
        impatience = world.chance(name + " impatience");
        freezer = new Freezer(world, name, sides);
        interruptions = new InterruptionCheck(world, name);
        engine = new ClientEngine(
                config, new Outbox(), world.chance(name + " jitter").generator());
        EngineTuning tuning = Tunings.engine(world.thresholds());
        engine.tune(tuning);
        runs = new SendRuns(this::write, tuning);
    }

    /** Connects, then lets the sessions work. */
    public void start() {
        call(() -> engine.open(
                world.nowMs(),
                Completion.of(
                        done -> {
                            open = true;
                            world.after(0, () -> call(engine::start));
                            Chance stops = world.chance(name + " stops");
                            if (stops.oneIn(4) && world.has(Ingredient.CONNECTION_STOPS)) {
                                stopLater(stops);
                            }
                            Chance freezes = world.chance(name + " freezes");
                            if (freezes.oneIn(4) && world.has(Ingredient.FROZEN_CLIENTS)) {
                                freezeLater(freezes);
                            }
                            sessions.forEach(SimulatedSession::begin);
                        },
                        this::onEnd)));
    }

    /** Stops the connection now and then. Its sessions may still take what has arrived, as a listener that is running does. */
    private void stopLater(Chance stops) {
        world.after(stops.between(1L, LONGEST_RUN_US), () -> {
            if (gone || calm) {
                return;
            }
            ledger.totals().count("connections stopped");
            call(engine::stop);
            long durationUs = stops.between(0L, stops.oneIn(3) ? LONGEST_STOP_US : 20 * TURN_US);
            world.after(durationUs, () -> {
                call(engine::start);
                stopLater(stops);
            });
        });
    }

    /** Freezes the process between two turns now and then, for a second or for up to five minutes. */
    private void freezeLater(Chance freezes) {
        world.after(freezes.between(1L, LONGEST_RUN_US), () -> {
            if (gone || calm) {
                return;
            }
            if (turnScheduled) {
                freezeLater(freezes);
                return;
            }
            boolean idle = engine.isSettled();
            ledger.totals().count(idle ? "idle clients frozen" : "busy clients frozen");
            freezer.freeze(idle);
            world.after(1_000_000 * freezes.between(1L, freezes.pick(List.of(2L, 20L, 300L))), () -> {
                freezer.thaw();
                freezeLater(freezes);
            });
        });
    }

    /** Adds a session; call before {@link #start}. */
    public void add(SimulatedSession session) {
        sessions.add(session);
        engine.openSession(session.id());
    }

    int nextSessionId() {
        return ++lastSessionId;
    }

    /** Whether the connection is closed, lost for good, or its process dead. */
    public boolean isGone() {
        return gone;
    }

    public boolean isOpen() {
        return open && !gone;
    }

    /** The broker incarnation that this client last attached to on a partition. It may have ended since. */
    long life(int partition) {
        return lives.getOrDefault(partition, 0L);
    }

    /** How often it has resumed on any partition. */
    int resumptions() {
        return resumptions;
    }

    void thaw() {
        freezer.thaw();
    }

    /** Kills the process, without notifying the broker. */
    public void kill() {
        world.note("killed", name, name.hashCode());
        gone = true;
        sides.values().forEach(side -> side.vanish(false));
        forgetSubscriptions();
    }

    /** Closes the connection, even during an operation. */
    public void close() {
        freezer.thaw();
        world.note("closes", name, name.hashCode());
        call(engine::close);
        gone = true;
        forgetSubscriptions();
    }

    /** From now on sessions finish what they have begun, send nothing more, and only consume. */
    public void calmDown() {
        calm = true;
        freezer.thaw();
        if (open) {
            call(engine::start);
        }
        sessions.forEach(SimulatedSession::calmDown);
    }

    /** Whether no session waits for anything that is still to come from the broker. */
    public boolean isIdle() {
        return gone || (!interruptions.isInterrupted() && sessions.stream().allMatch(SimulatedSession::isIdle));
    }

    public List<SimulatedSession> sessions() {
        return sessions;
    }

    /** If the process is frozen, runs an action when it continues and returns true. */
    boolean defersUntilThawed(Runnable action) {
        return freezer.holdsCall(action);
    }

    /** Calls into the engine, unless the process is gone, and ends the turn a little later. */
    void call(Runnable action) {
        if (gone || freezer.holdsCall(() -> call(action))) {
            return;
        }
        if (!turnScheduled) {
            engine.onTurnStart(world.nowMs());
        }
        action.run();
        if (!turnScheduled) {
            turnScheduled = true;
            world.after(chance.delayUs(TURN_US), () -> {
                turnScheduled = false;
                if (!gone) {
                    engine.onTurnEnd();
                    runs.flush();
                }
            });
        }
    }

    private void giveUpCommits() {
        Failure why = Failure.refused(ErrorCode.RESOURCE_EXHAUSTED, "the send timeout has passed");
        if (!calm) {
            sessions.forEach(session -> engine.giveUpCommit(session.id(), why));
        }
    }

    private SimulatedLink.Side sideOf(int link) {
        SimulatedLink.Side side = sides.get(link);
        if (side == null) {
            throw new IllegalStateException(name + " uses link " + link + ", but has " + sides.keySet());
        }
        return side;
    }

    private void write(ClientFrame frame, int link) {
        if (frame instanceof ClientFrame.SendRun) {
            ledger.totals().count("runs of sends");
        } else if (frame instanceof ClientFrame.ExceedLimit) {
            ledger.totals().count("sends stored beyond a limit");
        }
        if (frame instanceof ClientFrame.Send || frame instanceof ClientFrame.SendRun) {
            freezer.onSend(link);
        }
        sideOf(link).send(frame);
    }

    /** Sends a receipt past the engine, if that allows it. */
    boolean sendReceipt(Delivery delivery) {
        Optional<ReceiptRoute> route = engine.receiptRouteOf(delivery);
        route.ifPresent(open -> write(open.receiptOf(delivery), open.link()));
        return route.isPresent();
    }

    int nextConsumerId() {
        return ++lastConsumer;
    }

    void register(Inbox inbox) {
        inboxes.put(inbox.consumerId, inbox);
    }

    private Inbox inbox(int consumerId) {
        Inbox inbox = inboxes.get(consumerId);
        if (inbox == null) {
            throw new IllegalStateException(name + " never had a consumer " + consumerId);
        }
        return inbox;
    }

    /** Whether the broker may have redelivered this client's messages to others without its knowledge. */
    boolean isCutOff(int partition) {
        return node.mayHaveExpired(config.instance(), partition);
    }

    private void onEnd(Failure failure) {
        if (!gone) {
            world.note("connection ended", name + ": " + failure, name.hashCode());
            gone = true;
            ledger.totals().count("connections lost for good");
            forgetSubscriptions();
        }
    }

    private void forgetSubscriptions() {
        for (Inbox inbox : inboxes.values()) {
            if (!inbox.subscription.outlivesItsClient()) {
                ledger.ended(inbox.subscription, inbox.name);
            }
        }
    }

    /** Carries out the engine's effects. */
    private final class Outbox implements EngineOutbox {
        @Override
        public boolean mustStoreBlockedSends() {
            if (impatience.oneIn(8)) {
                world.after(impatience.between(0L, LONGEST_BLOCK_US), () -> call(engine::storeBlockedSends));
            } else if (impatience.oneIn(8)) {
                world.after(impatience.between(0L, LONGEST_BLOCK_US), () -> call(SimulatedClient.this::giveUpCommits));
            }
            return impatience.oneIn(8);
        }

        @Override
        public void connect(int link, String address) {
            sides.put(link, network.connect(address, new ClientEnd(link)));
        }

        @Override
        public void send(int link, ClientFrame frame) {
            runs.send(link, frame, frame instanceof ClientFrame.Send);
        }

        @Override
        public void onWelcome(int link, ServerFrame.Welcome welcome) {
            ledger.totals().count("links");
        }

        @Override
        public void close(int link, String reason) {
            runs.flush();
            sideOf(link).close(reason);
            sides.remove(link);
        }

        @Override
        public void closeAfter(int link, ClientFrame lastFrame) {
            runs.flush();
            sideOf(link).send(lastFrame);
            sideOf(link).close("bye");
            sides.remove(link);
        }

        @Override
        public void wakeAt(long timeMs) {
            if (alarm != null) {
                alarm.cancel();
            }
            if (timeMs != Long.MAX_VALUE) {
                alarm = world.after(world.untilUs(timeMs), () -> call(() -> engine.onTimer(world.nowMs())));
            }
        }

        @Override
        public boolean deliver(Delivery delivery) {
            Inbox inbox = inbox(delivery.consumerId());
            ledger.reassignments().onReceivedAs(config.instance(), delivery.consumerId(), lastWireId);
            if (delivery.fromStream()) {
                ledger.offsets().delivered(inbox.subscription, delivery);
            }
            if (!inbox.accepts()) {
                return false;
            }
            if (!inbox.subscription.isDurable() && !delivery.readByOffset()) {
                interruptions.onNonDurableDelivery(delivery, life(delivery.partition()));
            }
            inbox.pulling = false;
            inbox.add(delivery, life(delivery.partition()));
            if (inbox.unseenCount() == Sizes.PREFETCH / 2 + 1) { // the window doubles
                ledger.totals().count("receive windows of the default prefetch");
            }
            inbox.owner.wake();
            return true;
        }

        @Override
        public List<LaneRange> revoke(int consumerId, Predicate<Delivery> which) {
            Inbox inbox = inbox(consumerId);
            ledger.totals().count("revocations");
            if (!inbox.subscription.outlivesItsClient()) {
                ledger.ended(inbox.subscription, inbox.name);
            }
            return inbox.dropUnseen(which);
        }

        @Override
        public List<LaneRange> drop(int consumerId, Predicate<Delivery> which) {
            List<LaneRange> dropped = inbox(consumerId).dropUnseen(which);
            ledger.totals().add("dropped for a new epoch", dropped.size());
            return dropped;
        }

        @Override
        public List<LaneRange> recall(int consumerId, Predicate<Delivery> which) {
            ledger.totals().count("recalls");
            world.after(0, () -> call(() -> engine.wanted(consumerId)));
            return inbox(consumerId).dropUnseen(which);
        }

        @Override
        public long bufferedBytes(int consumerId) {
            return inbox(consumerId).unseenBytes();
        }

        @Override
        public void onBrowsed(int consumerId) {
            inbox(consumerId).owner.onBrowsed(consumerId);
        }

        @Override
        public void onConsumerClosed(int consumerId, Failure failure) {
            Inbox inbox = inbox(consumerId);
            inbox.state = Inbox.State.CLOSED;
            inbox.dropUnseen();
            ledger.totals().count("consumers closed by the broker");
            world.note("consumer closed", name + " " + consumerId + ": " + failure, consumerId);
            if (!inbox.subscription.outlivesItsClient()) {
                ledger.ended(inbox.subscription, inbox.name);
            }
        }

        @Override
        public boolean forgetRoutes(int partition) {
            sessions.forEach(session -> session.sender.forgetRoutes(partition));
            return true;
        }

        @Override
        public void onProducerOpened(int sessionId, int partition, ProducerIdentity identity) {
            world.note("producer", identity, identity.number());
            ledger.onProducerOpened(identity.toString(), name + "/" + sessionId);
        }

        @Override
        public void onInterrupted(String why) {
            ledger.totals().count("interruptions");
        }

        @Override
        public void onReconnected() {
            ledger.totals().count("reconnections");
        }

        @Override
        public void onServiceInterrupted(String why) {
            interruptions.onReported(true);
        }

        @Override
        public void onServiceResumed() {
            interruptions.onReported(false);
        }

        @Override
        public void onGap(Gap gap) {
            interruptions.onGap(gap);
        }

        @Override
        public void onConnectionFailed(Failure failure) {
            onEnd(failure);
        }
    }

    /** Passes the network events of one link to the engine. */
    private final class ClientEnd implements LinkEnd {
        private final int link;

        ClientEnd(int link) {
            this.link = link;
        }

        @Override
        public void onOpened() {
            freezer.onLinkEvent(() -> call(() -> engine.onLinkOpened(link)));
        }

        @Override
        public void onFrame(Frame frame) {
            if (frame instanceof ServerFrame response) {
                if (response instanceof ServerFrame.Deliver deliver) {
                    lastWireId = deliver.consumerId();
                }
                if (response instanceof ServerFrame.Attached attached && sides.containsKey(link)) {
                    resumptions += lives.containsKey(attached.partition()) ? 1 : 0;
                    long life = node.incarnation(attached.partition(), attached.epoch());
                    lives.merge(attached.partition(), life, Math::max); // a former leader may respond late
                }
                call(() -> engine.onFrame(link, response, world.nowMs()));
                if (response instanceof ServerFrame.Attached attached) {
                    node.onAttached(config.instance(), attached.partition());
                }
            } else {
                world.violated("the node sent " + frame + " to " + name);
            }
        }

        @Override
        public void onClosed(String why) {
            freezer.onLinkEvent(() -> {
                runs.flush();
                sides.remove(link);
                call(() -> engine.onLinkClosed(link, why, world.nowMs()));
            });
        }

        @Override
        public void onWritable() {
            // The engine bounds what it sends by windows, not by the link.
        }
    }
}
