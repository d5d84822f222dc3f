package io.corduroy.simulation.node;

import io.corduroy.broker.PartitionMessage;
import io.corduroy.broker.PartitionShell;
import io.corduroy.broker.port.Forwarder;
import io.corduroy.broker.port.LogKind;
import io.corduroy.log.CheckpointTask;
import io.corduroy.log.FlushTask;
import io.corduroy.log.MaintenanceTask;
import io.corduroy.log.ReadTask;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.KafkaBatchDecoder;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.partition.ClientLogin;
import io.corduroy.server.partition.ClientPort;
import io.corduroy.server.partition.PartitionAcceptor;
import io.corduroy.server.partition.PartitionRunner;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.script.Stage;
import io.corduroy.simulation.world.World;
import io.corduroy.transport.loop.Loop;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Stands between the server's runner of a partition and its two callers, the links and the engine. It shows the client traffic to
 * a {@link DispatchChecker}, and lets a {@link Mutant} change it.
 */
public abstract class WatchedPartition implements PartitionAcceptor, PartitionShell {

    private static final int[] SLICE_SIZES = {2_048, 3, 2_048, 8, 20};

    public final int number;
    protected final World world;
    protected final Totals totals;
    protected final PartitionRunner runner;
    protected final PassFaults passes;
    protected final Set<ClientInstanceId> attached = new TreeSet<>();
    private final Mutant mutant;
    private final InPlaceReads fetches;
    private final IdentityHashMap<ClientPort, Port> ports = new IdentityHashMap<>();

    /** Frames that the engine has sent and that have not reached a port: a cut holds them. */
    private final Set<ServerFrame> underWay = Collections.newSetFromMap(new IdentityHashMap<>());

    private long framesSent;

    protected WatchedPartition(World world, Totals totals, PartitionRunner runner, Mutant mutant) {
        this.world = world;
        this.totals = totals;
        this.runner = runner;
        this.mutant = mutant;
        number = runner.number();
        fetches = new InPlaceReads(totals);
        passes = new PassFaults(world, totals);
    }

    /** The dispatch checker; null while the partition serves no clients on this node. */
    protected abstract @Nullable DispatchChecker watch();

    /** The partition has responded to a client's attach. */
    protected abstract void onClientHere(ClientInstanceId client);

    /** The partition has lost an attached client. */
    protected abstract void onClientAway(ClientInstanceId client);

    /** A message arrives from the outbox of another partition. */
    protected abstract void onForwarded(ClientFrame.Send send);

    /** Takes a message of the engine to another partition. */
    protected abstract void route(int partition, PartitionMessage message);

    /** Whether clients learn that the partition has detached them; false only for a mutant. */
    protected boolean sendsClientsAway() {
        return true;
    }

    /** Why it has stopped, if it has. */
    public final Optional<Throwable> failure() {
        return runner.failure();
    }

    // Calls from links

    @Override
    public int number() {
        return number;
    }

    @Override
    public Loop loop() {
        return runner.loop();
    }

    @Override
    public void connect(ClientLogin client, ClientPort port) {
        Port watched = new Port(client.instance(), port);
        ports.put(port, watched);
        runner.connect(client, watched);
        DispatchChecker watch = watch();
        if (watch != null) {
            watch.onConnected(client.instance(), client.resumable());
        }
    }

    @Override
    public void execute(ClientInstanceId client, ClientFrame.Command command) {
        DispatchChecker watch = watch();
        if (watch != null) {
            watch.onCommand(client, command);
            if (command instanceof ClientFrame.Send send && send.isForwarded()) {
                onForwarded(send);
            }
            if (command instanceof ClientFrame.Prepare) {
                totals.count("parts to prepare");
            }
        }
        mutant.onCommand(
                command,
                heard -> runner.execute(client, fetches.onCommand(client, StoredBatches.attachTo(heard))),
                response -> runner.send(client, response));
    }

    @Override
    public void onWritable(ClientInstanceId client) {
        runner.onWritable(client);
    }

    @Override
    public void disconnect(ClientInstanceId client, ClientPort port, boolean orderly) {
        Port watched = Objects.requireNonNull(ports.remove(port));
        DispatchChecker watch = watch();
        if (watch != null) {
            watch.onDisconnected(client, orderly);
        }
        if (attached.remove(client)) {
            onClientAway(client);
        }
        if (orderly || mutant.hearsOfLostLinks()) {
            runner.disconnect(client, watched, orderly);
        }
    }

    private void check(ClientInstanceId client, ServerFrame frame) {
        DispatchChecker watch = watch();
        if (watch != null && !Stage.isRevocable(client, frame)) {
            watch.onSend(client, frame);
        }
    }

    /** A client as the partition sees it. */
    private final class Port implements ClientPort {
        private final ClientInstanceId client;
        private final ClientPort port;

        Port(ClientInstanceId client, ClientPort port) {
            this.client = client;
            this.port = port;
        }

        @Override
        public void send(ServerFrame frame) {
            if (frame instanceof ServerFrame.Attached) {
                watch(); // the first frame of an epoch clears the set
                attached.add(client);
                onClientHere(client);
            }
            framesSent++;
            boolean isChecked = underWay.remove(frame);
            mutant.onFrame(fetches.onResponse(client, frame), heard -> {
                if (!isChecked) {
                    check(client, heard);
                }
                port.send(heard);
            });
        }

        @Override
        public boolean isWritable() {
            return port.isWritable();
        }

        @Override
        public void pauseReading(int partition) {
            port.pauseReading(partition);
        }

        @Override
        public void resumeReading(int partition) {
            port.resumeReading(partition);
        }

        @Override
        public void refuse(ErrorCode code, String reason) {
            if (sendsClientsAway()) {
                port.refuse(code, reason);
            }
        }

        @Override
        public void onFarewell(int partition) {
            port.onFarewell(partition);
        }
    }

    // Calls from the engine

    @Override
    public Optional<Forwarder> forwarder() {
        return runner.forwarder();
    }

    @Override
    public void submitFlush(LogKind log, FlushTask task) {
        if (task.fsyncs()) {
            totals.count("fsyncs of logs");
        }
        runner.submitFlush(log, task);
    }

    @Override
    public Optional<KafkaBatchDecoder> kafkaDecoder() {
        return StoredBatches.DECODER;
    }

    @Override
    public void submitRead(LogKind log, ReadTask task) {
        totals.count(task.decodes() ? "Kafka batches decoded" : "reads");
        runner.submitRead(log, task);
    }

    @Override
    public void submitCheckpoint(CheckpointTask task) {
        totals.count("checkpoints");
        runner.submitCheckpoint(task);
    }

    @Override
    public void submitMaintenance(LogKind log, MaintenanceTask task) {
        runner.submitMaintenance(log, task);
    }

    /** A frame is checked when the engine sends it. A cut may then delay it, as the network may. */
    @Override
    public void send(ClientInstanceId client, ServerFrame frame) {
        long before = framesSent;
        runner.send(client, frame);
        if (framesSent == before && ports.values().stream().anyMatch(port -> port.client.equals(client))) {
            underWay.add(frame);
            check(client, frame);
        }
    }

    @Override
    public void toPartition(int partition, PartitionMessage message) {
        totals.count("messages between partitions");
        route(partition, message);
    }

    @Override
    public int partitionOf(DestinationName destination) {
        return runner.partitionOf(destination);
    }

    @Override
    public boolean isOutOfSpace() {
        return runner.isOutOfSpace();
    }

    @Override
    public long mirrorKeepBytes() {
        return runner.mirrorKeepBytes();
    }

    @Override
    public int partitionCount() {
        return runner.partitionCount();
    }

    @Override
    public int hashModulus() {
        return runner.hashModulus();
    }

    @Override
    public int createdPartitionCount() {
        return runner.createdPartitionCount();
    }

    @Override
    public boolean isWritable(ClientInstanceId client) {
        return runner.isWritable(client);
    }

    @Override
    public long monotonicMs(long wallClockMs) {
        return runner.monotonicMs(wallClockMs);
    }

    @Override
    public void wakeAt(long timeMs) {
        runner.wakeAt(timeMs);
    }

    @Override
    public void continueSoon() {
        runner.continueSoon();
    }

    @Override
    public void pauseCommands(boolean paused) {
        runner.pauseCommands(paused);
    }

    @Override
    public void pauseCommands(ClientInstanceId client, boolean paused) {
        runner.pauseCommands(client, paused);
    }

    /** Three seeds in five use tiny slices, so that faults and other clients get between the slices of ordinary requests. */
    @Override
    public int messagesPerSlice() {
        return SLICE_SIZES[Math.floorMod(world.seed(), SLICE_SIZES.length)];
    }

    @Override
    public int standaloneLevel() {
        return world.clusterLevel();
    }

    @Override
    public long servingSinceMs() {
        return runner.servingSinceMs();
    }

    @Override
    public void failed(Throwable why) {
        runner.failed(why);
    }
}
