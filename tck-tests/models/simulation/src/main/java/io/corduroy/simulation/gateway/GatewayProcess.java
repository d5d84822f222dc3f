package io.corduroy.simulation.gateway;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Nothing;
import io.corduroy.gateway.Gateway;
import io.corduroy.gateway.GatewayNode;
import io.corduroy.gateway.GatewayTuning;
import io.corduroy.gateway.StreamService;
import io.corduroy.openwire.OpenWireListener;
import io.corduroy.openwire.wire.Command;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.link.QueryHandlers;
import io.corduroy.server.listener.EngineChannel;
import io.corduroy.server.listener.OrderlyStop;
import io.corduroy.simulation.network.LinkEnd;
import io.corduroy.simulation.network.SimulatedLink;
import io.corduroy.simulation.script.Stage;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.ScheduledEvent;
import io.corduroy.simulation.world.Tunings;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.budget.BufferBudget;
import io.corduroy.transport.loop.Cancellable;
import io.corduroy.transport.loop.Loop;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One life of a node that runs a gateway and leads nothing. Its engines reach the broker over the simulated network, so a restart of
 * the broker is a leader change for them.
 */
final class GatewayProcess implements GatewayNode, Loop {

    private static final long TURN_US = 20;
    private static final long QUERY_US = 500;

    final Gateway gateway;
    final GatewayMutant mutant;

    final Stage stage;
    private final Chance chance;
    private final long heapBytes;
    private final GatewayTuning tuning;
    private final int number;
    private final Map<Integer, GatewayProcess> running;
    private final BufferBudget buffers;
    private final Map<Class<?>, Object> shared = new LinkedHashMap<>();
    private final Map<String, QueryHandlers.Handler> handlers = new HashMap<>();
    private final Function<Link<Command>, LinkHandler<Command>> acceptor;
    private final List<SimulatedSocket<?>> sockets = new ArrayList<>();
    private final List<SimulatedLink.Side> sides = new ArrayList<>();
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private final ArrayDeque<Runnable> atTheEnd = new ArrayDeque<>();
    /** What a message costs of the rate limit that all clients share; 0 for no limit. */
    long sendCostUs;

    private long paidUntilUs;
    private boolean turnScheduled;
    private boolean accepts = true;
    private boolean dead;

    /** @param running the latest life of each node */
    GatewayProcess(
            Stage stage,
            Chance chance,
            GatewayMutant mutant,
            int number,
            Map<Integer, GatewayProcess> running,
            long heapBytes) {
        this.heapBytes = heapBytes;
        tuning = Tunings.gateway(stage.world.thresholds());
        buffers = new BufferBudget(heapBytes / 8, mutant.limitsDispatch() ? heapBytes / 3 : Long.MAX_VALUE);
        this.stage = stage;
        this.chance = chance;
        this.mutant = mutant;
        this.number = number;
        this.running = running;
        gateway = new Gateway(this, "openwire");
        acceptor = OpenWireListener.acceptor(gateway);
    }

    Optional<SimulatedSocket<Command>> accept(SimulatedSocket.Client<Command> client) {
        return accepts ? Optional.of(connect(client, acceptor)) : Optional.empty();
    }

    SimulatedSocket<ByteBuffer> accept(SimulatedSocket.Client<ByteBuffer> client, StreamService service) {
        return connect(client, service.sockets(gateway));
    }

    private <F> SimulatedSocket<F> connect(
            SimulatedSocket.Client<F> client, Function<Link<F>, LinkHandler<F>> handlers) {
        SimulatedSocket<F> socket = new SimulatedSocket<>(stage.world, chance, this, client, handlers);
        sockets.add(socket);
        return socket;
    }

    /** Stops as a node does on SIGTERM, and then runs an action. */
    @SuppressWarnings("FutureReturnValueIgnored") // the callback only queues a task
    void stop(Runnable then) {
        accepts = false;
        CompletableFuture.allOf(shared.values().stream()
                        .filter(each -> each instanceof OrderlyStop && mutant.stopsInOrder())
                        .map(each -> ((OrderlyStop) each).stop().toCompletableFuture())
                        .toArray(CompletableFuture<?>[]::new))
                .thenRun(() -> execute(() -> {
                    kill();
                    then.run();
                }));
    }

    void kill() {
        accepts = false;
        dead = true;
        sockets.forEach(socket -> socket.close("the node has gone"));
        sides.stream().filter(side -> !side.isClosed()).forEach(side -> side.vanish(false));
    }

    boolean isServing() {
        return accepts;
    }

    // GatewayNode

    @Override
    public NodeConfig config() {
        return NodeConfig.defaults();
    }

    @Override
    public GatewayTuning tuning() {
        return tuning;
    }

    @Override
    public long heapBytes() {
        return heapBytes;
    }

    @Override
    public BufferBudget buffers() {
        return buffers;
    }

    @Override
    public long nowMs() {
        return stage.world.nowMs();
    }

    @Override
    public ClientInstanceId newInstance() {
        return stage.newInstance("");
    }

    @Override
    public int newSenderKey() {
        return chance.generator().nextInt();
    }

    @Override
    public int number() {
        return number;
    }

    @Override
    public Map<Integer, Boolean> otherNodes() {
        Map<Integer, Boolean> online = new TreeMap<>();
        running.forEach((node, process) -> online.put(node, !process.dead));
        online.remove(number);
        return online;
    }

    @Override
    public CompletionStage<List<Map<String, String>>> ask(int node, String name, Map<String, String> arguments) {
        CompletableFuture<List<Map<String, String>>> rows = new CompletableFuture<>();
        stage.world.after(chance.delayUs(QUERY_US), () -> {
            GatewayProcess other = Objects.requireNonNull(running.get(node));
            if (other.dead) {
                rows.completeExceptionally(new IOException("node " + node + " is down"));
            } else {
                stage.totals.count("queries between gateways");
                Objects.requireNonNull(other.handlers.get(name))
                        .response(arguments)
                        .thenAccept(rows::complete);
            }
        });
        return rows;
    }

    @Override
    public void serve(String name, QueryHandlers.Handler handler) {
        handlers.put(name, handler);
    }

    @Override
    public <T> T shared(Class<T> type, Supplier<T> first) {
        return type.cast(shared.computeIfAbsent(type, absent -> first.get()));
    }

    @Override
    public Account account(Link<?> socket, String protocol, String user, String password) {
        return new Account() {
            private long pausedUntilUs;

            @Override
            public CompletionStage<Optional<String>> authenticate() {
                return CompletableFuture.completedFuture(Optional.of(user));
            }

            @Override
            public void authorizeProducer(DestinationName destination, Completion<Nothing> completion) {
                completion.onDone(Nothing.NOTHING);
            }

            @Override
            public void chargeSend() {
                paidUntilUs = Math.max(paidUntilUs, stage.world.nowUs()) + sendCostUs;
                pausedUntilUs = paidUntilUs;
            }

            @Override
            public long throttleMs() {
                long pauseMs = Math.max(0, pausedUntilUs - stage.world.nowUs()) / 1_000;
                stage.totals.add("sends behind a rate limit", Long.signum(pauseMs));
                return pauseMs;
            }

            @Override
            public EngineChannel dial(int node, EngineChannel engine) {
                return new BrokerLink(engine);
            }
        };
    }

    /** An engine's link to the broker. It takes frames before it is open. */
    private final class BrokerLink implements EngineChannel, LinkEnd {
        private final EngineChannel engine;
        private final SimulatedLink.Side side;
        private final List<Runnable> beforeOpen = new ArrayList<>();
        private @Nullable ClientInstanceId instance;
        private boolean opened;
        private boolean ended;

        BrokerLink(EngineChannel engine) {
            this.engine = engine;
            side = stage.network.connect(stage.addresses.get(0), this);
            sides.removeIf(SimulatedLink.Side::isClosed);
            sides.add(side);
        }

        @Override
        public void send(Frame frame) {
            if (frame instanceof ClientFrame.Hello hello) {
                instance = hello.instance();
            } else if (frame instanceof ClientFrame.Suspend) {
                stage.totals.count("suspensions");
            }
            if (opened) {
                side.send(mutant.toBroker(frame));
            } else {
                beforeOpen.add(() -> send(frame));
            }
        }

        /** As between nodes, the engine hears of the close when the other side has handled all frames. */
        @Override
        public void closeAfter(Frame lastFrame, String reason) {
            send(lastFrame);
        }

        @Override
        public void close(String reason) {
            side.close(reason);
            execute(() -> onClosed(reason));
        }

        @Override
        public void onOpened() {
            opened = true;
            beforeOpen.forEach(Runnable::run);
        }

        @Override
        public void onFrame(Frame frame) {
            if (frame instanceof ServerFrame.Attached response) {
                stage.onAttached(Objects.requireNonNull(instance), response.partition());
            } else if (frame instanceof ServerFrame.Drained drained && drained.requestId() == 0) {
                stage.totals.count("announcements");
            }
            if (!dead) {
                engine.send(frame);
            }
        }

        @Override
        public void onClosed(String why) {
            if (!dead && !ended) {
                ended = true;
                engine.close(why);
            }
        }

        @Override
        public void onWritable() {}
    }

    // Loop

    @Override
    public boolean inLoop() {
        return true;
    }

    @Override
    public long nowNs() {
        return stage.world.nowUs() * 1_000;
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        endTurnSoon();
    }

    @Override
    public void atEndOfTurn(Runnable task) {
        atTheEnd.add(task);
        endTurnSoon();
    }

    @Override
    public Cancellable schedule(long delayMs, Runnable task) {
        boolean[] over = {false};
        ScheduledEvent alarm = stage.world.after(Math.min(delayMs, Integer.MAX_VALUE) * 1_000, () -> {
            over[0] = true;
            if (!dead) {
                task.run();
            }
        });
        return () -> {
            alarm.cancel();
            return !over[0];
        };
    }

    private void endTurnSoon() {
        if (!turnScheduled && !dead) {
            turnScheduled = true;
            stage.world.after(chance.delayUs(TURN_US), this::endTurn);
        }
    }

    private void endTurn() {
        turnScheduled = false;
        for (int left = tasks.size(); left > 0 && !dead; left--) {
            tasks.remove().run();
        }
        while (!atTheEnd.isEmpty() && !dead) {
            atTheEnd.remove().run();
        }
    }
}
