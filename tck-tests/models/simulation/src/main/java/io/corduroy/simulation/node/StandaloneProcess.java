package io.corduroy.simulation.node;

import io.corduroy.broker.PartitionEngine;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.storage.Storage;
import io.corduroy.metadata.PartitionCounts;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.destination.MetadataImage.PartitionInfo;
import io.corduroy.server.admin.InternalClients;
import io.corduroy.server.link.ClientAcceptor;
import io.corduroy.server.link.LinkContext;
import io.corduroy.server.partition.DiskThreads;
import io.corduroy.server.partition.MirrorGateway;
import io.corduroy.server.partition.PartitionAcceptor;
import io.corduroy.server.partition.PartitionRouter;
import io.corduroy.server.partition.PartitionRunner;
import io.corduroy.server.partition.PartitionRunner.PartitionIdentity;
import io.corduroy.simulation.network.SimulatedNetwork;
import io.corduroy.simulation.process.SimulatedProcess;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import io.corduroy.transport.loop.Cancellable;
import io.corduroy.transport.loop.Loop;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One incarnation of a standalone server: the real partition runners, acceptor and internal clients on simulated threads. It
 * starts and adds partitions in the order of the real server, without blocking.
 */
public abstract class StandaloneProcess extends SimulatedProcess {

    private static final long POLL_US = 10_000;

    protected final PartitionRouter router;
    protected final List<PartitionRunner> runners = new ArrayList<>();
    private final NodeSettings settings;
    private final Chance chance;
    private final DiskThreads disks;
    private final List<PartitionAcceptor> doors = new ArrayList<>();
    private final List<CompletableFuture<PartitionIdentity>> starts = new ArrayList<>();
    private MetadataImage image = new MetadataImage(0, List.of());
    private @Nullable ClientAcceptor acceptor;

    /** A partition's engine, and the handler that links call. */
    public record Partition(PartitionEngine engine, PartitionAcceptor door) {}

    protected StandaloneProcess(World world, NodeSettings settings, Chance chance, PartitionCounts counts) {
        super(world);
        this.settings = settings;
        this.chance = chance;
        disks = startThreads(chance.between(1, 3));
        router = new PartitionRouter(counts.hashModulus(), Optional.empty());
        router.grow(counts);
    }

    /** Creates the engine of a partition whose logs are open. */
    protected abstract Partition create(PartitionRunner runner, OpenedLog opened, PartitionLog transientLog);

    /** A partition could not be opened, or has stopped. */
    protected abstract void onFailed(Throwable why);

    /** Runs the end of a partition's turn, in which its engine flushes, applies and dispatches. */
    protected void endTurn(int partition, Runnable end) {
        end.run();
    }

    /** Recovers the partitions up to a number, and continues when all are ready. */
    protected final void startUpTo(int total, Storage storage, Runnable next) {
        while (runners.size() < total) {
            int number = runners.size() + 1;
            PartitionRunner runner =
                    new PartitionRunner(number, new PartitionLoop(number), disks, router, world::nowMs);
            runners.add(runner);
            runner.setServing(isListening());
            try {
                starts.add(recover(runner, storage));
            } catch (IOException e) {
                onFailed(e);
                return;
            }
        }
        await(() -> starts.stream().allMatch(start -> start.isDone() && !start.isCompletedExceptionally()), next);
    }

    private CompletableFuture<PartitionIdentity> recover(PartitionRunner runner, Storage storage) throws IOException {
        OpenedLog opened = PartitionLog.open(storage.directory("partition-" + runner.number()), settings.log());
        Partition partition = create(runner, opened, settings.openTransientLog(storage, runner.number()));
        partition.engine.recover(opened, newId(), world.nowMs());
        doors.add(partition.door);
        var unused = runner.whenFailed().thenAccept(this::onFailed);
        return runner.start(partition.engine, opened.log());
    }

    /** Begins to accept clients. */
    protected final void listen(SimulatedNetwork network, String address) {
        image = currentImage();
        ClientAcceptor opened =
                settings.acceptor(1, () -> image, Optional::empty, LinkContext.ClusterAcceptor.NONE, doors);
        acceptor = opened;
        opened.serveMirrors(new MirrorGateway(router, this::newId));
        useInternalClients(new InternalClients(1, loopFor(0), opened, this::newId), router);
        network.listen(address, side -> accept(side, opened));
        runners.forEach(runner -> runner.setServing(true));
    }

    protected final boolean isListening() {
        return acceptor != null;
    }

    protected final ClientAcceptor acceptor() {
        return Objects.requireNonNull(acceptor, "the server is still starting");
    }

    /** Tells the clients which partitions are active now. */
    protected final void announcePartitions() {
        image = currentImage();
        acceptor().tell(image);
    }

    private MetadataImage currentImage() {
        PartitionCounts counts = router.counts();
        List<PartitionInfo> active = new ArrayList<>();
        for (int number = 1; number <= counts.active(); number++) {
            PartitionIdentity ready = starts.get(number - 1).join();
            active.add(new PartitionInfo(number, 1, "", ready.epoch(), ready.logId()));
        }
        return new MetadataImage(1L + counts.active() - counts.hashModulus(), active, counts.hashModulus());
    }

    /** Continues once a condition holds, for which the real server would block. */
    protected final void await(BooleanSupplier condition, Runnable next) {
        after(POLL_US, () -> run(condition.getAsBoolean() ? next : () -> await(condition, next)));
    }

    private long newId() {
        return chance.between(1, Long.MAX_VALUE - 1);
    }

    /** Kills the process and breaks its links. */
    public final void die(boolean power) {
        markDead();
        breakLinks(power);
    }

    // Threads

    @Override
    protected final long nowNs() {
        return world.nowUs() * 1_000;
    }

    /** A due timer is set again until the turn ends, so it is a little late: it would spin during a stall. */
    @Override
    protected final long worldUs(long ms) {
        return ms * 1_000 + 500;
    }

    @Override
    protected long turnUs() {
        return chance.delayUs(settings.usualTurnUs());
    }

    @Override
    protected final long diskTakesUs() {
        return chance.delayUs(settings.usualFlushUs());
    }

    /** One partition's view of the loop that it shares with others. */
    private final class PartitionLoop implements Loop {
        private final int partition;
        private final Loop shared;

        PartitionLoop(int partition) {
            this.partition = partition;
            shared = loopFor(partition - 1);
        }

        @Override
        public void atEndOfTurn(Runnable task) {
            shared.atEndOfTurn(() -> endTurn(partition, task));
        }

        @Override
        public boolean inLoop() {
            return shared.inLoop();
        }

        @Override
        public void execute(Runnable task) {
            shared.execute(task);
        }

        @Override
        public Cancellable schedule(long delayMs, Runnable task) {
            return shared.schedule(delayMs, task);
        }

        @Override
        public long nowNs() {
            return shared.nowNs();
        }
    }
}
