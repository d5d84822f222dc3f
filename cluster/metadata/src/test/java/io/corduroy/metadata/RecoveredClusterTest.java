package io.corduroy.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.log.CheckpointTask;
import io.corduroy.log.FlushTask;
import io.corduroy.log.LogConfig;
import io.corduroy.log.MaintenanceTask;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.ReadTask;
import io.corduroy.log.ReceivedCopy;
import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.replication.Membership;
import io.corduroy.replication.PeerMessage;
import io.corduroy.replication.Release;
import io.corduroy.replication.ReplicaConfig;
import io.corduroy.replication.ReplicaTuning;
import io.corduroy.replication.StoredVote;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Partition 0 on two nodes, one of which is all that is left of a cluster. Time is virtual, disks and links do at once what they are asked for. */
class RecoveredClusterTest {
    private static final long MS = 1_000_000L;
    private static final int TICK_MS = 25;
    private static final LogConfig LOG = LogConfig.durable()
            .withMaxBatchBytes(512, 1024)
            .withSegmentBytes(16_384, 8192)
            .withSpares(2, 2, 2048)
            .withCacheBytes(4096, 4096);
    /** Sends one batch after the other, so that every state between them can be seen. */
    private static final ReplicaConfig ONE_BY_ONE =
            new ReplicaConfig(800 * MS, 100 * MS, 1 << 20, 1, 1 << 20, 64 << 20, false, ReplicaTuning.DEFAULTS);

    private final Map<Integer, Member> members = new TreeMap<>();
    private final Deque<Step> steps = new ArrayDeque<>();
    private long nowMs;

    private interface Step {
        void run() throws IOException;
    }

    /** A node, as far as partition 0 is concerned. */
    private final class Member implements MetadataReplica.Outbox {
        private final int number;
        private final SimulatedDisk disk;
        private final List<ClusterImage> images = new ArrayList<>();
        private StoredVote vote;
        private MetadataReplica replica;

        Member(int number, SimulatedDisk disk, StoredVote vote) throws IOException {
            this.number = number;
            this.disk = disk;
            this.vote = vote;
            replica = open();
            members.put(number, this);
        }

        private MetadataReplica open() throws IOException {
            OpenedLog opened = PartitionLog.open(disk.storage(), LOG);
            return new MetadataReplica(
                    number, ONE_BY_ONE, opened, Membership.of(1, 2), Map.of(), vote, this, nowMs * MS);
        }

        Report report() {
            return new Report(
                    number,
                    number,
                    false,
                    "",
                    "",
                    List.of(),
                    Release.present("test"),
                    Map.of(),
                    "",
                    DiskCondition.HEALTHY,
                    true);
        }

        /** Does something later, unless its log is another one by then. */
        private void later(Step step) {
            MetadataReplica asking = replica;
            steps.add(() -> {
                if (asking == replica) {
                    step.run();
                }
            });
        }

        @Override
        public void send(int node, PeerMessage message) {
            Member to = members.get(node);
            if (to != null) {
                steps.add(() -> to.replica.onMessage(number, message, nowMs, nowMs * MS));
            }
        }

        @Override
        public void save(StoredVote next) {
            vote = next;
            later(() -> replica.onSaved(next, nowMs, nowMs * MS));
        }

        @Override
        public void flush(FlushTask task) {
            later(() -> replica.onFlushed(task.run(), nowMs, nowMs * MS));
        }

        @Override
        public void checkpoint(CheckpointTask task) {
            later(() -> replica.onCheckpointed(task.run()));
        }

        @Override
        public void maintain(MaintenanceTask task) {
            later(() -> replica.onMaintained(task.run()));
        }

        @Override
        public void read(ReadTask task) {
            later(() -> {
                replica.log().reader().onRead(task.run());
                replica.onRead(task, nowMs, nowMs * MS);
            });
        }

        @Override
        public void run(DiskWork work) {
            later(() -> work.run().run());
        }

        @Override
        public void replace(ReceivedCopy copy) {
            later(() -> {
                replica.log().close();
                copy.install();
                replica = open();
                images.add(replica.image());
            });
        }

        @Override
        public void onImage(ClusterImage image) {
            images.add(image);
        }

        @Override
        public void onOutdated(long votedEpoch) {
            replica.onOutdated(votedEpoch);
        }

        @Override
        public void onBetter(int node) {}
    }

    private void run(int durationMs) throws IOException {
        for (long endMs = nowMs + durationMs; nowMs < endMs; nowMs += TICK_MS) {
            for (Member member : members.values()) {
                member.replica.onView(List.copyOf(members.keySet()), nowMs, nowMs * MS);
                members.values().forEach(other -> member.replica.onReport(other.report(), nowMs, nowMs * MS));
            }
            for (Step step = steps.poll(); step != null; step = steps.poll()) {
                step.run();
            }
        }
    }

    private static OfflineImage delayed(SimulatedDisk disk) {
        try {
            return new OfflineImage(1, PartitionLog.open(disk.storage(), LOG));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void whoJoinsLearnsNothingOfTheClusterThatWas() throws IOException {
        SimulatedDisk left = new SimulatedDisk(1);
        delayed(left).claim(1, PartitionCounts.of(3), 4711, 0, 0);
        assertThat(delayed(left).image().id()).isEqualTo(4711);
        StoredVote vote = delayed(left).claim(1, PartitionCounts.of(3), 99, 1_000, 0);
        Member first = new Member(1, left, vote);
        run(2_000);

        Member second = new Member(2, new SimulatedDisk(2), StoredVote.first(98));
        run(5_000);

        assertThat(second.images).isNotEmpty().allMatch(image -> image.id() == 4712);
        assertThat(second.replica.image().records())
                .isEqualTo(first.replica.image().records());
        assertThat(second.replica.image().nodes()).containsOnlyKeys(1, 2);
    }
}
