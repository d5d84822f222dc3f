package io.corduroy.simulation.cluster;

import io.corduroy.broker.PartitionEngine;
import io.corduroy.broker.PartitionMessage;
import io.corduroy.broker.ReplicationStatus;
import io.corduroy.log.CorruptLogException;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.storage.Storage;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.replication.PeerMessage;
import io.corduroy.server.cluster.Cluster;
import io.corduroy.server.disk.DiskStalledException;
import io.corduroy.server.partition.PartitionRunner;
import io.corduroy.simulation.history.TestMessage;
import io.corduroy.simulation.node.DispatchChecker;
import io.corduroy.simulation.node.Mutant;
import io.corduroy.simulation.node.NodeSettings;
import io.corduroy.simulation.node.PartitionFinalCheck;
import io.corduroy.simulation.node.WatchedPartition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A partition on a node of a cluster, whose log and replica are observed too. */
final class WatchedReplica extends WatchedPartition {

    private static final int SAMPLED_DESTINATIONS = 100;

    final MachineProcess process;
    private final SimulatedCluster cluster;

    // The latest opening.
    private @Nullable Opening opening;

    /** An opened log and engine, with the positions that have been checked. */
    static final class Opening {
        final PartitionEngine engine;
        final PartitionLog log;
        final ReplicationStatus replica;
        long fsyncedPosition = -1;
        long commitPosition;
        long appliedPosition;
        long judgedPosition;
        long hashedPosition = -1;

        @Nullable
        DispatchChecker watch;

        Opening(PartitionEngine engine, PartitionLog log, ReplicationStatus replica) {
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

    WatchedReplica(MachineProcess process, PartitionRunner runner) {
        super(process.machine.world, process.machine.cluster.totals(), runner, Mutant.NONE);
        this.process = process;
        this.cluster = process.machine.cluster;
    }

    /** Opens the logs as the server does, with smaller sizes. */
    Cluster.Opened open(Storage storage, ReplicationStatus replication) throws IOException {
        NodeSettings settings = cluster.settings;
        process.onLongWork("partition " + number + " is opened");
        try {
            OpenedLog opened = PartitionLog.openReplica(storage.directory("partition-" + number), settings.log());
            PartitionEngine engine = new PartitionEngine(
                    number,
                    settings.broker(),
                    opened.log(),
                    settings.openTransientLog(storage, number),
                    this,
                    cluster.mutant.replication(new LevelLimit(replication, world), opened.log()));
            opening = new Opening(engine, opened.log(), replication);
            return new Cluster.Opened(opened, engine);
        } catch (IOException e) {
            if (e instanceof CorruptLogException
                    && cluster.bitRot.equals(Optional.of(new BitRot(process.machine, number)))) {
                totals.count("logs too damaged to open");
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
    @Override
    protected @Nullable DispatchChecker watch() {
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
        var unused = runner.snapshot(SAMPLED_DESTINATIONS).thenRun(() -> totals.count("metrics samples"));
    }

    /** This leader, for the final checks. */
    PartitionFinalCheck atRest() {
        Opening present = Objects.requireNonNull(opening);
        return new PartitionFinalCheck(world, totals, number, present.engine, present.log, attached::contains);
    }

    @Override
    protected void onClientHere(ClientInstanceId client) {
        cluster.onClientHere(client, this);
    }

    @Override
    protected void onClientAway(ClientInstanceId client) {
        cluster.onClientAway(client, this);
    }

    @Override
    protected void onForwarded(ClientFrame.Send send) {
        cluster.ledger.forwarded(
                TestMessage.numberOf(send.message()),
                number,
                Objects.requireNonNull(opening).engine.state().epoch());
    }

    @Override
    protected boolean sendsClientsAway() {
        return cluster.mutant.sendsClientsAway();
    }

    @Override
    protected void route(int partition, PartitionMessage message) {
        if (message instanceof PartitionMessage.TellOutcome told) {
            cluster.onOutcome(partition, told.transaction());
        }
        runner.toPartition(partition, message);
    }

    @Override
    public void send(ClientInstanceId client, ServerFrame frame) {
        if (frame instanceof ServerFrame.Deliver) {
            cluster.judge.onDeliver(this, Objects.requireNonNull(opening));
        }
        super.send(client, frame);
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
}
