package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.LongSummaryStatistics;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A few bytes of log can change every index page of a compacted stream, and a changed page stays in memory until a checkpoint. */
@Tag("slow")
class CompactedMemoryTest {
    private static final int PAGE_ENTRIES = 4_096;
    private static final int PAGE_BYTES = 16 * PAGE_ENTRIES;
    private static final int PAGES = 24;

    private static final BrokerConfig TWO_PAGES = BrokerConfig.builder()
            .memoryBytes(4 << 20)
            .laneMemoryBytes(2 * PAGE_BYTES)
            .build();

    @Test
    void aFollowerThatCatchesUpOnAPassWaitsForItsCheckpoints() {
        TestPartition leader = new TestPartition();
        leader.messagesPerSlice = 32;
        leader.checking = false;
        TestPartition follower = TestPartition.following(2);
        follower.checking = false;
        follower.engine.resizeMemory(TWO_PAGES);
        follower.copy(leader);
        leader.crash();
        KeyedStream stream = new KeyedStream(leader);
        for (int first = 0; first < PAGES * PAGE_ENTRIES; first += 1_024) {
            stream.append(IntStream.range(first, first + 1_024)
                    .mapToObj(key -> key + "=old")
                    .toArray(String[]::new));
            follower.copy(leader);
        }
        stream.append(IntStream.range(0, PAGES)
                .mapToObj(page -> page * PAGE_ENTRIES + "=new")
                .toArray(String[]::new));
        stream.alter("compact", "true");
        stream.run(12);
        assertThat(stream.destination().traffic().compacted()).isEqualTo(PAGES);

        follower.receive(leader);
        follower.settle();
        LongSummaryStatistics usedBytes = new LongSummaryStatistics();
        follower.afterTurn =
                () -> usedBytes.accept(follower.engine.state().laneMemory().usedBytes());
        follower.copy(leader);

        assertThat(usedBytes.getMax()).isLessThan(PAGES / 2 * PAGE_BYTES);
        assertThat(follower.engine.state().stateHash())
                .isEqualTo(leader.engine.state().stateHash());
    }

    @Test
    void theAbortOfARecordOnEveryPageWaitsForASlowCheckpoint() {
        TransactionalClient.Logs logs = new TransactionalClient.Logs();
        TestPartition partition = logs.data;
        partition.checking = false;
        partition.engine.resizeMemory(TWO_PAGES);
        TransactionalClient.createStream(TestClient.attached(partition), TestClient.NEWS);
        KeyedStream stream = new KeyedStream(partition);
        TransactionalClient producer =
                new TransactionalClient(logs, "tx").init().begin();
        String[] plain = Collections.nCopies(1_024, "key=value").toArray(String[]::new);
        for (int page = 0; page < PAGES; page++) {
            producer.send("aborted");
            IntStream.range(0, PAGE_ENTRIES / plain.length).forEach(i -> stream.append(plain));
        }
        LongSummaryStatistics usedBytes = new LongSummaryStatistics();
        partition.afterTurn =
                () -> usedBytes.accept(partition.engine.state().laneMemory().usedBytes());
        partition.holdsCheckpoints = true;

        producer.abort();

        assertThat(usedBytes.getMax()).isLessThan(PAGES / 2 * PAGE_BYTES);
        partition.holdsCheckpoints = false;
        partition.releaseMaintenance();
        stream.run(5);
        assertThat(stream.destination().stableOffset())
                .isEqualTo(stream.destination().endOffset());
        assertThat(stream.destination().retainedCount()).isEqualTo(PAGES * PAGE_ENTRIES);
    }

    @Test
    void relocationWaitsForASlowCheckpoint() {
        TestPartition partition = new TestPartition(TWO_PAGES);
        partition.checking = false;
        KeyedStream stream = new KeyedStream(partition, "compact", "true");
        for (int first = 0; first < 2 * PAGES * PAGE_ENTRIES; first += 1_024) {
            stream.append(IntStream.range(first, first + 1_024)
                    .mapToObj(offset -> offset / 3 + "=" + "x".repeat(30))
                    .toArray(String[]::new));
        }
        LongSummaryStatistics usedBytes = new LongSummaryStatistics();
        partition.afterTurn = () -> {
            partition.holdsCheckpoints = stream.destination().uncompactedCount() == 0;
            if (partition.holdsCheckpoints) {
                usedBytes.accept(partition.engine.state().laneMemory().usedBytes());
            }
        };

        stream.run(30);
        assertThat(partition.holdsCheckpoints).isTrue();
        assertThat(usedBytes.getMax()).isLessThan(PAGES / 2 * PAGE_BYTES);

        long held = partition.log.endPosition();
        partition.afterTurn = () -> {};
        partition.releaseMaintenance();
        stream.run(5);
        assertThat(partition.log.endPosition()).as("relocation continues").isGreaterThan(held);
    }
}
