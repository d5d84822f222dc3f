package io.corduroy.simulation.cluster;

import io.corduroy.broker.LogName;
import io.corduroy.broker.PartitionEngine;
import io.corduroy.broker.PartitionMessage;
import io.corduroy.broker.PartitionShell;
import io.corduroy.broker.Replication;
import io.corduroy.broker.port.Forwarder;
import io.corduroy.log.CheckpointTask;
import io.corduroy.log.CorruptLogException;
import io.corduroy.log.FlushTask;
import io.corduroy.log.MaintenanceTask;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.ReadTask;
import io.corduroy.log.storage.Storage;
import io.corduroy.protocol.ClientInstanceId;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.KafkaBatchDecoder;
import io.corduroy.replication.PeerMessage;
import io.corduroy.server.cluster.Cluster;
import io.corduroy.server.disk.DiskStalledException;
import io.corduroy.server.partition.ClientLogin;
import io.corduroy.server.partition.ClientPort;
import io.corduroy.server.partition.PartitionDoor;
import io.corduroy.server.partition.PartitionRunner;
import io.corduroy.simulation.history.TestMessage;
import io.corduroy.simulation.node.DispatchChecker;
import io.corduroy.simulation.node.InPlaceReads;
import io.corduroy.simulation.node.NodeSettings;
import io.corduroy.simulation.node.PartitionFinalCheck;
import io.corduroy.simulation.node.PassFaults;
import io.corduroy.simulation.node.SimulatedPartition;
import io.corduroy.simulation.node.StoredBatches;
import io.corduroy.simulation.script.Stage;
import io.corduroy.transport.Loop;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Wraps a node's partition to observe its client traffic, its log and its replica. */
final class WatchedPartition implements PartitionDoor {

    private static final int SAMPLED_DESTINATIONS = 100;

    final MachineProcess process;
    final int number;
    private final SimulatedCluster cluster;
    private final PartitionRunner runner;
    private final PassFaults passes;
    private final InPlaceReads fetches;
    private final IdentityHashMap<ClientPort, Port> ports = new IdentityHashMap<>();

    /** Frames that the engine has sent and that have not reached a port: a cut holds them. */
    private final Set<ServerFrame> underWay = Collections.newSetFromMap(new IdentityHashMap<>());

    private long framesSent;
    private final TreeSet<ClientInstanceId> attached = new TreeSet<>();

    // The latest opening.
    private @Nullable Opening opening;

    /** An opened log and engine, with the positions that have been checked. */
    static final class Opening {
        final PartitionEngine engine;
        final PartitionLog log;
        final Replication replica;
        long fsyncedPosition = -1;
        long commitPosition;
        long appliedPosition;
        long judgedPosition;
        long hashedPosition = -1;

        @Nullable
        DispatchChecker watch;

        Opening(PartitionEngine engine, PartitionLog log, Replication replica) {
            this.engine = engine;
            this.log = log;
            this.replica = replica;
            judgedPosition = log.appliedPosition();
        }

        /** Whether the replica is open; false before it starts and after it resigns. */
        boolean isAtWork() {
            return replica.commitPosition() > 0;
        }

        /** Whether the log ends at a position and is fully applied. */
        boolean hasAll(long endPosition) {
            return log.endPosition() == endPosition && log.appliedPosition() == endPosition;
        }

        /** Whether this is the partition's leader, or believes so. */
        boolean leads() {
            return engine.isLeading() && isAtWork();
        }
    }

    WatchedPartition(MachineProcess process, PartitionRunner runner) {
        this.process = process;
        this.runner = runner;
        this.number = runner.number();
        this.cluster = process.machine.cluster;
        fetches = new InPlaceReads(cluster.totals());
        passes = new PassFaults(process.world, cluster.totals());
    }

    /** Opens the logs as the server does, with smaller sizes. */
    Cluster.Opened open(Storage storage, Replication replication) throws IOException {
        NodeSettings settings = cluster.settings;
        process.onLongWork("partition " + number + " is opened");
        try {
            OpenedLog opened = PartitionLog.openReplica(storage.directory("partition-" + number), settings.log());
            OpenedLog transients = PartitionLog.open(storage.directory("transient-" + number), settings.transientLog());
            transients.replay(batch -> {});
            PartitionEngine engine = new PartitionEngine(
                    number,
                    settings.broker(),
                    opened.log(),
                    transients.log(),
                    new Shell(),
                    cluster.mutant.replication(new LevelLimit(replication, process.world), opened.log()));
            opening = new Opening(engine, opened.log(), replication);
            return new Cluster.Opened(opened, engine);
        } catch (IOException e) {
            if (e instanceof CorruptLogException
                    && cluster.bitRot.equals(Optional.of(new BitRot(process.machine, number)))) {
                cluster.totals().count("logs too damaged to open");
            } else {
                process.onFailed("partition " + number + " cannot be opened", e);
            }
            throw e;
        }
    }

    /** As if its loop had given up reading an index page. */
    void failForAStalledRead() {
        runner.loop()
                .execute(() -> runner.let(engine -> {
                    throw new UncheckedIOException(new DiskStalledException());
                }));
    }

    /** Why it has stopped, if it has. */
    Optional<Throwable> failure() {
        return runner.failure();
    }

    /** A message of its replica, after the mutant has changed it. */
    PeerMessage said(PeerMessage right) {
        Opening present = opening;
        return present == null ? right : cluster.mutant.said(right, present.log);
    }

    @Nullable
    Opening opening() {
        return opening;
    }

    /** The dispatch checker of this epoch; null unless this node leads. */
    private @Nullable DispatchChecker watch() {
        Opening present = opening;
        if (present == null || !present.leads()) {
            return null;
        }
        if (present.watch == null) {
            attached.clear();
            present.watch = cluster.onNewEpoch(this, present.engine.state().epoch());
        }
        return present.watch;
    }

    /** Detects the start of an epoch. */
    void look() {
        watch();
    }

    void lookForCompaction() {
        if (opening != null && opening.leads()) {
            passes.look(opening.engine.state());
        }
    }

    /** Samples the metrics, as a server does for every replica. A sample can start disk reads. */
    void sampleMetrics() {
        var unused = runner.snapshot(SAMPLED_DESTINATIONS)
                .thenRun(() -> cluster.totals().count("metrics samples"));
    }

    /** This leader, for the final checks. */
    PartitionFinalCheck atRest() {
        Opening present = Objects.requireNonNull(opening);
        return new PartitionFinalCheck(
                process.world, cluster.totals(), number, present.engine, present.log, attached::contains);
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
                cluster.ledger.forwarded(
                        TestMessage.numberOf(send.message()),
                        number,
                        Objects.requireNonNull(opening).engine.state().epoch());
            }
            if (command instanceof ClientFrame.Prepare) {
                cluster.totals().count("parts to prepare");
            }
        }
        runner.execute(client, fetches.onCommand(client, StoredBatches.attachTo(command)));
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
            cluster.onClientAway(client, this);
        }
        runner.disconnect(client, watched, orderly);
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
                cluster.onClientHere(client, WatchedPartition.this);
            }
            framesSent++;
            if (!underWay.remove(frame)) {
                check(client, frame);
            }
            port.send(fetches.onResponse(client, frame));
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
            if (cluster.mutant.sendsClientsAway()) {
                port.refuse(code, reason);
            }
        }

        @Override
        public void onFarewell(int partition) {
            port.onFarewell(partition);
        }
    }

    /** Describes the replica, for violation messages. */
    String describe() {
        Opening present = opening;
        return process
                + (present == null || !present.isAtWork()
                        ? " has no replica"
                        : (present.leads() ? " leads" : " follows") + " from " + present.log.appliedPosition() + " to "
                                + present.log.endPosition());
    }

    @Override
    public String toString() {
        return process + ", partition " + number;
    }

    /** Forwards the engine's effects, and observes its messages to other partitions. */
    private final class Shell implements PartitionShell {
        @Override
        public Optional<Forwarder> forwarder() {
            return runner.forwarder();
        }

        @Override
        public void submitFlush(LogName log, FlushTask task) {
            if (task.forces()) {
                cluster.totals().count("fsyncs of logs");
            }
            runner.submitFlush(log, task);
        }

        @Override
        public Optional<KafkaBatchDecoder> kafkaDecoder() {
            return StoredBatches.DECODER;
        }

        @Override
        public void submitRead(LogName log, ReadTask task) {
            cluster.totals().count(task.decodes() ? "Kafka batches decoded" : "reads");
            runner.submitRead(log, task);
        }

        @Override
        public void submitCheckpoint(CheckpointTask task) {
            cluster.totals().count("checkpoints");
            runner.submitCheckpoint(task);
        }

        @Override
        public void submitMaintenance(LogName log, MaintenanceTask task) {
            runner.submitMaintenance(log, task);
        }

        /** A frame is checked when the engine sends it. A cut may then delay it, as the network may. */
        @Override
        public void send(ClientInstanceId client, ServerFrame frame) {
            if (frame instanceof ServerFrame.Deliver) {
                cluster.judge.onDeliver(WatchedPartition.this, Objects.requireNonNull(opening));
            }
            long before = framesSent;
            runner.send(client, frame);
            if (framesSent == before && ports.values().stream().anyMatch(port -> port.client.equals(client))) {
                underWay.add(frame);
                check(client, frame);
            }
        }

        @Override
        public void toPartition(int partition, PartitionMessage message) {
            cluster.totals().count("messages between partitions");
            if (message instanceof PartitionMessage.TellOutcome told) {
                cluster.onOutcome(partition, told.transaction());
            }
            runner.toPartition(partition, message);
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

        @Override
        public int messagesPerSlice() {
            return SimulatedPartition.sliceSizeFor(process.world.seed());
        }

        @Override
        public void failed(Throwable why) {
            runner.failed(why);
        }
    }
}
