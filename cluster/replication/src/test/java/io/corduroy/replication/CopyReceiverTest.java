package io.corduroy.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.log.CopiedFile;
import io.corduroy.log.LogConfig;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.replication.PeerMessage.CopyOffer;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CopyReceiverTest {
    private final Queue<ReplicaOutbox.DiskWork> work = new ArrayDeque<>();
    private final ReplicaOutbox outbox = (ReplicaOutbox) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {ReplicaOutbox.class}, (proxy, method, arguments) -> {
                work.add((ReplicaOutbox.DiskWork) arguments[0]);
                return null;
            });

    @ParameterizedTest
    @CsvSource({"checkpoint-0000000001, true", "invalid, true", "invalid, false"})
    void aCopyThatIsCancelledOrFailsAtItsStartMakesWayForTheNext(String file, boolean cancelled) throws IOException {
        ReplicaConfig config = new ReplicaConfig(80, 10, 4096, 1024, 0, 1, false, ReplicaTuning.DEFAULTS);
        OpenedLog opened = PartitionLog.open(new SimulatedDisk(1).storage(), LogConfig.durable());
        opened.restore(entry -> {});
        opened.replay(batch -> {});
        ReplicaLog local =
                new ReplicaLog(opened.log(), LogHistory.begin(Membership.of(0, 1, 2)), new SafetyRules(), config);
        CopyOffer offer = new CopyOffer(1, 1, 100, List.of(new CopiedFile(file, 100)));
        CopyReceiver fetching = new CopyReceiver(1, offer, local, config, outbox, 0);

        if (cancelled) {
            fetching.stop();
        }
        while (!work.isEmpty()) {
            work.remove().run().run();
        }

        assertThat(fetching.isOver(Long.MAX_VALUE)).isTrue();
    }
}
