package io.corduroy.server.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.broker.PartitionEngine;
import io.corduroy.broker.ReplicationStatus;
import io.corduroy.log.LogConfig;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.MemoryStorage;
import io.corduroy.log.storage.Storage;
import io.corduroy.server.heap.Heap;
import io.corduroy.server.metrics.StallSnapshot;
import io.corduroy.server.metrics.StallStage;
import io.corduroy.transport.loop.Loops;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A partition reports a delay under the stage that caused it. A busy machine may add others. */
class StallStagesTest {

    private static final long DELAY_MS = 30;

    private final Loops loops = Loops.start("test", 1);
    private final DiskThreads disks = DiskThreads.start("test", Heap.ofProcess());
    private final PartitionRouter router = new PartitionRouter(1, Optional.empty());
    private final PartitionRunner runner =
            new PartitionRunner(1, loops.next(), disks, router, System::currentTimeMillis);
    private final Quorum quorum = new Quorum();
    private volatile boolean slowFsyncs;

    @AfterEach
    void close() {
        loops.close();
        disks.close();
    }

    @Test
    void aLongTurnIsTheEventLoops() throws Exception {
        lead();

        inTurn(engine -> delay());

        assertThat(stalled()).contains(StallStage.EVENT_LOOP);
    }

    @Test
    void aSlowFsyncIsTheDisks() throws Exception {
        slowFsyncs = true;

        lead();

        assertThat(stalled()).containsAnyOf(StallStage.FSYNC, StallStage.SEGMENT_PREPARATION);
    }

    @Test
    void aLateCommitIsTheReplicas() throws Exception {
        PartitionLog log = lead();
        Consumer<PartitionEngine> commit = engine -> {
            quorum.commitPosition = log.writtenPosition();
            engine.onCommitted(System.currentTimeMillis());
        };
        inTurn(commit);
        quorum.level = 2; // the leader records this
        inTurn(engine -> {});
        awaitFsync();

        delay();
        inTurn(commit);

        assertThat(stalled()).contains(StallStage.REPLICATION);
    }

    /** Returns when the leader has fsynced its first record. */
    private PartitionLog lead() throws Exception {
        Storage storage = MemoryStorage.create("test", 1L << 30);
        OpenedLog log = PartitionLog.openReplica(
                slowed(Storage.class, storage.directory("log")),
                LogConfig.durable().withSegmentBytes(8 << 20, 8 << 20));
        OpenedLog transients = PartitionLog.open(storage.directory("transient"), LogConfig.transientLog());
        transients.replay(batch -> {});
        BrokerConfig config = BrokerConfig.builder().maxMessageBytes(1 << 20).build();
        PartitionEngine engine = new PartitionEngine(1, config, log.log(), transients.log(), runner, quorum);
        engine.follow(log, history -> {}, batch -> {}, 0);
        runner.loop().execute(() -> {
            runner.follow(engine, log.log(), quorum);
            log.log().beginEpoch(1);
            runner.let(elected -> elected.lead(7, 0));
        });
        awaitFsync();
        return log.log();
    }

    private void awaitFsync() throws InterruptedException {
        assertThat(quorum.flushes.tryAcquire(1, TimeUnit.MINUTES)).isTrue();
    }

    private <T> T slowed(Class<T> type, Object target) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (slowFsyncs
                            && method.getName().equals("fsync")
                            && Thread.currentThread().getName().contains("-flush-")) {
                        delay();
                    }
                    try {
                        Object result = method.invoke(target, arguments);
                        return result instanceof LogFile ? slowed(LogFile.class, result) : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }

    private static void delay() {
        long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(DELAY_MS);
        while (endNs - System.nanoTime() > 0) {
            LockSupport.parkNanos(endNs - System.nanoTime());
        }
    }

    private void inTurn(Consumer<PartitionEngine> step) throws InterruptedException {
        CountDownLatch ended = new CountDownLatch(1);
        runner.loop().execute(() -> {
            runner.let(step);
            runner.loop().atEndOfTurn(ended::countDown);
        });
        assertThat(ended.await(1, TimeUnit.MINUTES)).isTrue();
    }

    private List<StallStage> stalled() {
        return router.stalls().snapshot(System.nanoTime()).stream()
                .filter(each -> each.totalMs() >= DELAY_MS)
                .map(StallSnapshot::stage)
                .toList();
    }

    private static final class Quorum implements ReplicationStatus, ReplicaRole {
        final Semaphore flushes = new Semaphore(0);
        volatile int level = 1;
        long commitPosition;

        @Override
        public void onTurnEnding(PartitionEngine running) {}

        @Override
        public void onTurnEnd(PartitionEngine running) {}

        @Override
        public void onFlushed(PartitionEngine running) {
            flushes.release();
        }

        @Override
        public boolean isServing() {
            return false;
        }

        @Override
        public long commitPosition() {
            return commitPosition;
        }

        @Override
        public int level() {
            return level;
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
