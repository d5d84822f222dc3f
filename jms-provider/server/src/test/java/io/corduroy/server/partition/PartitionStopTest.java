package io.corduroy.server.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.broker.PartitionEngine;
import io.corduroy.broker.ReplicationStatus;
import io.corduroy.log.LogConfig;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.storage.MemoryStorage;
import io.corduroy.log.storage.Storage;
import io.corduroy.server.heap.Heap;
import io.corduroy.transport.loop.Loops;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A node can win an election while it shuts down, just before it closes the links to its peers. */
class PartitionStopTest {
    private final Loops loops = Loops.start("test", 1);
    private final DiskThreads disks = DiskThreads.start("test", Heap.ofProcess());
    private final PartitionRunner runner = new PartitionRunner(
            1, loops.next(), disks, new PartitionRouter(1, Optional.empty()), System::currentTimeMillis);

    @AfterEach
    void close() {
        loops.close();
        disks.close();
    }

    @Test
    void aLeaderThatCannotCommitHasStoppedOnceItStepsDown() throws Exception {
        Storage storage = MemoryStorage.create("test", 1L << 30);
        OpenedLog log = PartitionLog.openReplica(
                storage.directory("log"), LogConfig.durable().withSegmentBytes(8 << 20, 8 << 20));
        OpenedLog transients = PartitionLog.open(storage.directory("transient"), LogConfig.transientLog());
        transients.replay(batch -> {});
        BrokerConfig config = BrokerConfig.builder().maxMessageBytes(1 << 20).build();
        PartitionEngine engine = new PartitionEngine(1, config, log.log(), transients.log(), runner, new NoQuorum());
        engine.follow(log, history -> {}, batch -> {}, 0);
        onLoop(() -> {
            runner.follow(engine, log.log(), new NoQuorum());
            log.log().beginEpoch(1);
            runner.let(elected -> elected.lead(7, 0));
        });

        CompletableFuture<Void> stopped = runner.stop();
        onLoop(() -> {});
        assertThat(stopped).isNotDone();
        onLoop(() -> runner.abdicate("no response from a quorum"));

        assertThat(stopped).isCompleted();
    }

    private void onLoop(Runnable action) throws Exception {
        FutureTask<?> task = new FutureTask<>(action, null);
        runner.loop().execute(task);
        task.get(1, TimeUnit.MINUTES);
    }

    private static final class NoQuorum implements ReplicationStatus, ReplicaRole {
        @Override
        public void onTurnEnding(PartitionEngine running) {}

        @Override
        public void onTurnEnd(PartitionEngine running) {}

        @Override
        public void onFlushed(PartitionEngine running) {}

        @Override
        public boolean isServing() {
            return false;
        }

        @Override
        public long commitPosition() {
            return 0;
        }

        @Override
        public int level() {
            return 1;
        }

        @Override
        public boolean mayDispatch() {
            return false;
        }

        @Override
        public Optional<ByteBuffer> history(long appliedPosition, long firstPosition) {
            return Optional.empty();
        }
    }
}
