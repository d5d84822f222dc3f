package io.corduroy.simulation.script;

import io.corduroy.client.engine.EngineConfig;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ProtocolVersion;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.network.SimulatedNetwork;
import io.corduroy.simulation.world.World;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.function.ToLongFunction;

/** What the scripted workloads of a run share. */
public final class Stage {
    /** The clients of workloads are numbered apart from the main applications, and those with a user name apart again. */
    private static final long FIRST_ANONYMOUS = 1L << 20;

    private static final long FIRST_NAMED = 2L << 20;

    public final World world;
    public final Totals totals;
    public final SimulatedNetwork network;
    public final List<String> addresses;
    private final ObjIntConsumer<ClientInstanceId> attached;
    private final ToLongFunction<String> clocks;
    private int connections;

    /**
     * Begins without connections.
     *
     * @param clocks the monotonic clock of the node at an address
     * @param attached receives the partitions that a client attaches to
     */
    public Stage(
            World world,
            Totals totals,
            SimulatedNetwork network,
            List<String> addresses,
            ToLongFunction<String> clocks,
            ObjIntConsumer<ClientInstanceId> attached) {
        this.clocks = clocks;
        this.world = world;
        this.totals = totals;
        this.network = network;
        this.addresses = addresses;
        this.attached = attached;
    }

    /**
     * Whether a frame is a delivery to a user whose rights can be revoked. A revocation frees deliveries without any frame
     * if the link is down, so an observer of frames cannot tell who holds them. {@link MessageModel} judges them.
     */
    public static boolean isRevocable(ClientInstanceId client, ServerFrame frame) {
        return frame instanceof ServerFrame.Deliver && !client.isInternal() && client.low() >= FIRST_NAMED;
    }

    /** The monotonic clock of the node at an address. */
    public long clockOf(String address) {
        return clocks.applyAsLong(address);
    }

    /** Tells the checkers that a client of its own engine has attached to a partition. */
    public void onAttached(ClientInstanceId instance, int partition) {
        attached.accept(instance, partition);
    }

    /** The identity of another client of a user, empty for anonymous. */
    public ClientInstanceId newInstance(String user) {
        return new ClientInstanceId(world.seed(), (user.isEmpty() ? FIRST_ANONYMOUS : FIRST_NAMED) + ++connections);
    }

    /** Connects as a user, empty for anonymous, however long that takes. Session 1 is open, and deliveries are started. */
    public void connect(String user, Consumer<ScriptedConnection> next) {
        connect(user, addresses, -1, next);
    }

    /** The same with only some addresses, and a limit on reconnecting; -1 is none. */
    public void connect(String user, List<String> known, long reconnectTimeoutMs, Consumer<ScriptedConnection> next) {
        connect(user, known, reconnectTimeoutMs, ProtocolVersion.NEWEST, next);
    }

    /** Connects anonymously with an older protocol version. */
    public void connectWith(int protocolVersion, Consumer<ScriptedConnection> next) {
        connect("", addresses, -1, protocolVersion, next);
    }

    private void connect(
            String user,
            List<String> known,
            long reconnectTimeoutMs,
            int protocolVersion,
            Consumer<ScriptedConnection> next) {
        ClientInstanceId instance = newInstance(user);
        EngineConfig config =
                new EngineConfig(instance, known, "", user, "", 0, true, "simulated", 3, reconnectTimeoutMs, 10, 1_000);
        ScriptedConnection connection =
                new ScriptedConnection(world, network, config, partition -> attached.accept(instance, partition));
        connection.protocolVersion = protocolVersion;
        connection.engine.openSession(ScriptedConnection.SESSION);
        connection.engine.open(
                world.nowMs(),
                connection.then(
                        open -> {
                            connection.engine.start();
                            next.accept(connection);
                        },
                        failure -> connect(user, known, reconnectTimeoutMs, protocolVersion, next)));
    }

    /** Whether a single node has run without a crash so far, so that non-persistent messages cannot have been lost. */
    public boolean hasKeptItsMemory() {
        return addresses.size() == 1 && totals.of("kills") + totals.of("power cuts") == 0;
    }
}
