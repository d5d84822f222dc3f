package io.corduroy.server.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.broker.PartitionEngine;
import io.corduroy.broker.port.Forwarder;
import io.corduroy.log.LogConfig;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.storage.MemoryStorage;
import io.corduroy.log.storage.Storage;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ProtocolVersion;
import io.corduroy.server.heap.Heap;
import io.corduroy.transport.loop.Loops;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each scenario is one task of the partition's loop, so the hold cannot time out. */
class BackupHoldTest {
    private static final ClientLogin CLIENT = new ClientLogin(
            new ClientInstanceId(1, 2), "", "", "", false, true, "test", "peer", ProtocolVersion.NEWEST, Set.of());

    private final Loops loops = Loops.start("test", 1);
    private final DiskThreads disks = DiskThreads.start("test", Heap.ofProcess());
    private final PartitionRouter router = new PartitionRouter(1, Optional.empty());
    private final PartitionRunner runner =
            new PartitionRunner(1, loops.next(), disks, router, System::currentTimeMillis);
    private final List<String> calls = new CopyOnWriteArrayList<>();

    @BeforeEach
    void start() throws Exception {
        Storage storage = MemoryStorage.create("test", 1L << 30);
        OpenedLog log =
                PartitionLog.open(storage.directory("log"), LogConfig.durable().withSegmentBytes(8 << 20, 8 << 20));
        OpenedLog transients = PartitionLog.open(storage.directory("transient"), LogConfig.transientLog());
        transients.replay(batch -> {});
        PartitionEngine engine = new PartitionEngine(
                1, BrokerConfig.builder().maxMessageBytes(1 << 20).build(), log.log(), transients.log(), runner);
        engine.recover(log, 7, System.currentTimeMillis());
        runner.start(engine, log.log()).get(1, TimeUnit.MINUTES);
    }

    @AfterEach
    void stop() {
        loops.close();
        disks.close();
    }

    @Test
    void aHeldFrameDoesNotReachTheClientsNextLink() throws Exception {
        duringHold(() -> {
            runner.connect(CLIENT, recording("old", ClientPort.class));
            runner.send(CLIENT.instance(), new ServerFrame.Done(1, 1));
            runner.connect(CLIENT, recording("new", ClientPort.class));
        });

        assertThat(calls).containsExactly("end", "old send");
    }

    @Test
    void heldFramesPrecedeARedirection() throws Exception {
        duringHold(() -> {
            runner.connect(CLIENT, recording("port", ClientPort.class));
            runner.send(CLIENT.instance(), new ServerFrame.Done(1, 1));
            runner.abdicate("another node leads");
        });

        assertThat(calls).containsExactly("port send", "port refuse", "end");
    }

    @Test
    void requestsToOtherPartitionsAreHeld() throws Exception {
        router.forwardWith(recording("forwarder", Forwarder.class));

        duringHold(() -> runner.forwarder()
                .orElseThrow()
                .openQueuePartitions(new DestinationName(DestinationName.Kind.QUEUE, "orders"), reply -> {}));

        assertThat(calls).containsExactly("end", "forwarder openQueuePartitions");
    }

    private void duringHold(Runnable scenario) throws Exception {
        FutureTask<Boolean> task = new FutureTask<>(() -> {
            runner.backupHold.begin(1);
            scenario.run();
            calls.add("end");
            return runner.backupHold.end(1);
        });
        runner.loop().execute(task);
        task.get(1, TimeUnit.MINUTES);
    }

    private <T> T recording(String name, Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (Set.of("send", "refuse", "openQueuePartitions").contains(method.getName())) {
                        calls.add(name + " " + method.getName());
                    }
                    return true;
                }));
    }
}
