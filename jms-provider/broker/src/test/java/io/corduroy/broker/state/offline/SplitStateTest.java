package io.corduroy.broker.state.offline;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.lane.LaneMemory;
import io.corduroy.broker.limit.MemoryLimits;
import io.corduroy.broker.record.BatchRecord;
import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.record.RecordWriter;
import io.corduroy.broker.record.SplitRecord;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.StateReader;
import io.corduroy.broker.state.checkpoint.ItemWriter;
import io.corduroy.broker.state.kafka.ProducerStates;
import io.corduroy.broker.state.message.LiveRecordCounter;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.log.LogConfig;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.MetadataImage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The SPLIT record and its checkpoint items. Their bytes never change. */
class SplitStateTest {
    private static final String SPLIT = "5b0203ac02";
    private static final String ELSEWHERE = "5c01000161";
    private static final DestinationName QUEUE = new DestinationName(DestinationName.Kind.QUEUE, "a");
    private static final DestinationName WIDE = new DestinationName(DestinationName.Kind.TOPIC, "wide");
    private static final SplitRecord SECOND = new SplitRecord(2, 3, 300);
    private static final SplitRecord HOME = new SplitRecord(MetadataImage.partitionOf(QUEUE, 3), 3, 300);

    private final RecordWriter write = new RecordWriter();

    private static PartitionState empty() {
        LiveRecordCounter ignored = new LiveRecordCounter() {
            @Override
            public void addLive(long batchPosition) {}

            @Override
            public void removeLive(long batchPosition) {}
        };
        return new PartitionState(ignored, ignored, LaneMemory.unlimited());
    }

    private PartitionState restored() {
        PartitionState state = empty();
        state.preview(write.partitionCreated(7));
        state.preview(write.levelRaised(ClusterLevel.L6));
        state.preview(write.destinationCreated(QUEUE, 0, Map.of("delete-after-idle", "1h")));
        state.preview(write.restored(1_700_000_000_000L));
        return state;
    }

    private PartitionState after(SplitRecord split) {
        PartitionState state = restored();
        state.preview(write.split(split));
        return state;
    }

    private static ByteBuffer bytes(String hex) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(hex));
    }

    @Test
    void theRecordAndItsItemsKeepTheirFormat() {
        PartitionState read = empty();
        ItemWriter items = new ItemWriter(6, Tuning.DEFAULTS) {};

        new StateReader(read).accept(bytes(SPLIT + ELSEWHERE));
        after(SECOND).split().write(items);

        assertThat(write.split(SECOND)).isEqualTo(bytes(SPLIT));
        assertThat(items.takeEntries()).containsExactly(bytes(SPLIT + ELSEWHERE));
        assertThat(read.split().position()).isEqualTo(300);
        assertThat(read.split().nameOf(1)).isEqualTo(QUEUE);
    }

    @Test
    void anIdleTimeSurvivesTheCheckpoint() throws IOException {
        PartitionState read = empty();

        after(HOME).snapshot().writeTo(new StateReader(read)::accept);

        assertThat(read.nextWithIdleTime(0)).isNotNull();
    }

    @Test
    void kafkaProducersTakeRoomOnlyWhereTheirStreamIs() {
        DestinationName stream = new DestinationName(DestinationName.Kind.TOPIC, "s");
        DestinationName deleted = new DestinationName(DestinationName.Kind.TOPIC, "deleted");
        for (long packedBytes : new long[] {0, 4_000}) {
            for (int partition = 1; partition <= 3; partition++) {
                PartitionState state = restored();
                state.preview(write.destinationCreated(stream, 0, Map.of("stream", "true", "layout", "1,2@1")));
                state.preview(write.destinationCreated(
                        stream.withQueuePartition(1), 0, Map.of("stream", "true", "layout", "1,2@1")));
                ProducerStates producers = state.batches().producers();
                LongFunction<BatchRecord> batchOf =
                        id -> new BatchRecord(2, 1, id, 0, 0, 20, false, false, 0, packedBytes);
                for (int id = 1; id <= 20; id++) {
                    producers.onStored(stream, batchOf.apply(id), id, 0);
                    producers.onStored(stream.withQueuePartition(1), batchOf.apply(id), id, 0);
                }
                producers.onStored(deleted, batchOf.apply(1), 5, 0);

                state.preview(write.split(new SplitRecord(partition, 3, 300)));

                assertThat(producers.hasRoomFor(deleted, batchOf.apply(21), 0)).isEqualTo(partition == 3);
                assertThat(producers.offsetOf(deleted, batchOf.apply(1))).isEqualTo(5);
                if (partition < 3) {
                    assertThat(producers.offsetOf(stream.withQueuePartition(partition - 1), batchOf.apply(7)))
                            .isEqualTo(7);
                }
            }
        }
    }

    /** Has a stream with 60 partitions, which a split into three logs spreads evenly. */
    private PartitionState withWideStream() {
        PartitionState state = restored();
        Map<String, String> settings = Map.of("stream", "true", "layout", "1,2,3,".repeat(19) + "1,2,3@1");
        for (int queuePartition = 0; queuePartition < 60; queuePartition++) {
            state.preview(write.destinationCreated(WIDE.withQueuePartition(queuePartition), 0, settings));
        }
        return state;
    }

    private static BatchRecord batchOf(long producer, long limitBytes) {
        return new BatchRecord(2, 1, producer, 0, 0, 20, false, false, 0, limitBytes);
    }

    @Test
    void kafkaProducersTakeNoRoomForStreamPartitionsOnOtherLogs() {
        PartitionState state = withWideStream();
        ProducerStates producers = state.batches().producers();
        for (int queuePartition = 0; queuePartition < 60; queuePartition++) {
            producers.onStored(WIDE.withQueuePartition(queuePartition), batchOf(100 + queuePartition, 90_000), 0, 0);
            for (int id = 1; id <= 30; id++) {
                producers.onStored(WIDE.withQueuePartition(queuePartition), batchOf(id, 90_000), id, 0);
            }
        }
        assertThat(producers.hasRoomFor(WIDE, batchOf(99, 90_000), 0)).isTrue();

        state.preview(write.split(SECOND));

        assertThat(producers.hasRoomFor(WIDE.withQueuePartition(1), batchOf(99, 30_000), 0))
                .isTrue();
        assertThat(producers.size()).isEqualTo(30 + 20);
        for (int queuePartition = 0; queuePartition < 60; queuePartition++) {
            assertThat(producers.offsetOf(WIDE.withQueuePartition(queuePartition), batchOf(7, 30_000)))
                    .isEqualTo(queuePartition % 3 == 1 ? 7 : -1);
        }
    }

    @Test
    void activeKafkaProducersBeyondTheSmallerLimitAreReported() {
        PartitionState state = withWideStream();
        ProducerStates producers = state.batches().producers();
        for (int id = 1; id <= 7_000; id++) {
            producers.onStored(WIDE, batchOf(id, 6 << 20), id, 0);
        }

        assertThat(MemoryLimits.reachedBy(1, 96 << 20, state)).isEmpty();
        assertThat(MemoryLimits.reachedBy(1, 32 << 20, state))
                .singleElement()
                .asString()
                .contains("idempotent producers");

        producers.onStored(WIDE, batchOf(7_001, 6 << 20), 7_001, ProducerStates.PROTECTED_MS);
        assertThat(MemoryLimits.reachedBy(1, 32 << 20, state))
                .as("idle producers give way")
                .isEmpty();
    }

    @Test
    void verificationNamesWhatIsMissingOrSurplus() {
        SplitInventory plan = new SplitInventory(restored());

        assertThat(plan.firstDifference(HOME, new SplitInventory(after(HOME)))).isEmpty();
        assertThat(plan.firstDifference(HOME, new SplitInventory(after(SECOND))))
                .hasValue(QUEUE.toString());
        assertThat(plan.firstDifference(SECOND, new SplitInventory(after(HOME))))
                .hasValue(QUEUE.toString());
    }

    @Test
    void aPromotedCutTellsTheLogsOfASplitApart() throws IOException {
        PartitionLog log = PartitionLog.open(new SimulatedDisk(1).storage(), LogConfig.transientLog())
                .log();
        List<OfflineLog> site = Stream.of(HOME, SECOND)
                .map(each -> new OfflineLog(after(each), log, Optional.empty()))
                .toList();
        long nowMs = 1_800_000_000_000L;

        PromotedCut cut = PromotedCut.of(site, Set.of(), nowMs);

        assertThat(cut.isOf(site)).isTrue();
        for (OfflineLog each : site) {
            long next = each.state.batchProducer() + 1;
            assertThat(cut.log(7, next).nextProducer()).isEqualTo(next);
            each.state.preview(write.restored(nowMs));
        }
        assertThat(cut.log(7, 5).lacks(5, 1)).as("from before the split").isFalse();
        assertThat(cut.isOf(site)).isFalse();
    }
}
