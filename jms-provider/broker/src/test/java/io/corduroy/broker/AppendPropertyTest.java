package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame.Appended;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Pipelining producers retry through lost requests, power cuts and failovers. */
class AppendPropertyTest {
    private static final int PRODUCERS = 3;
    private static final int IN_FLIGHT = 5;

    private record Batch(int producer, int sequence, List<String> texts) {}

    private final List<Batch> unconfirmed = new ArrayList<>();
    private final Map<Batch, Long> offsets = new HashMap<>();
    private final Map<Long, Batch> requests = new HashMap<>();
    private final int[] sequences = new int[PRODUCERS];

    /** Its log batches are shorter than most appended batches. */
    private TestPartition partition =
            new TestPartition(BrokerConfig.defaults(), TestPartition.SMALL.withMaxBatchBytes(128, 256 << 10), 1);

    private StreamAppender appender = new StreamAppender(partition);

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("seeds", 6)).map(i -> Long.getLong("first", 1) + i);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyBatchIsStoredOnceAndWholeAtItsConfirmedOffset(long seed) {
        Random random = new Random(seed);
        partition.checking = false;
        for (int step = 0; step < 200; step++) {
            int choice = random.nextInt(100);
            if (choice < 45) {
                produce(random);
            } else if (choice < 60) {
                unconfirmed.forEach(this::send);
            } else if (choice < 95) {
                partition.turn();
                if (partition.waitingTasks() > 0) {
                    partition.runOneTask();
                }
            } else if (choice < 97) {
                partition.engine.checkpoint();
            } else {
                fail(random);
            }
            collect();
        }
        unconfirmed.forEach(this::send);
        partition.settle();
        collect();

        List<String> stored = appender.readAll();
        assertThat(unconfirmed).isEmpty();
        assertThat(stored).hasSize(Arrays.stream(sequences).sum());
        offsets.forEach(
                (batch, offset) -> assertThat(stored.subList(offset.intValue(), offset.intValue() + batch.texts.size()))
                        .isEqualTo(batch.texts));
        for (int producer = 0; producer < PRODUCERS; producer++) {
            String prefix = producer + ":";
            assertThat(stored)
                    .filteredOn(text -> text.startsWith(prefix))
                    .isEqualTo(texts(producer, 0, sequences[producer]));
        }
        partition.engine.assertInvariants();
        partition.crash();
        partition.assertRebuilt();
    }

    private void produce(Random random) {
        int producer = random.nextInt(PRODUCERS);
        List<Batch> own =
                unconfirmed.stream().filter(each -> each.producer == producer).toList();
        long confirmedLater = offsets.keySet().stream()
                .filter(each -> !own.isEmpty() && each.producer == producer && each.sequence > own.get(0).sequence)
                .count();
        if (own.size() + confirmedLater < IN_FLIGHT) {
            Batch batch = new Batch(
                    producer, sequences[producer], texts(producer, sequences[producer], 1 + random.nextInt(20)));
            sequences[producer] += batch.texts.size();
            unconfirmed.add(batch);
            if (random.nextInt(8) > 0) {
                send(batch);
            }
        }
    }

    private static List<String> texts(int producer, int first, int count) {
        return IntStream.range(first, first + count)
                .mapToObj(i -> producer + ":" + i)
                .toList();
    }

    private void send(Batch batch) {
        ClientFrame.Append append = appender.batch(batch.producer, 0, batch.sequence, batch.texts);
        requests.put(append.requestId(), batch);
        appender.client.tell(append);
    }

    private void fail(Random random) {
        if (random.nextBoolean()) {
            partition.crash();
        } else {
            partition = Failover.from(partition, random);
        }
        appender = new StreamAppender(partition);
        Set<String> stored = new HashSet<>(appender.readAll());
        for (Batch batch : unconfirmed) {
            assertThat(batch.texts.stream().map(stored::contains).distinct())
                    .as("all or none of %s", batch)
                    .hasSize(1);
        }
    }

    private void collect() {
        for (Appended response : appender.client.all(Appended.class)) {
            Batch batch = Objects.requireNonNull(requests.remove(response.requestId()));
            if (response.baseOffset() >= 0) {
                unconfirmed.remove(batch);
                assertThat(offsets.computeIfAbsent(batch, first -> response.baseOffset()))
                        .isEqualTo(response.baseOffset());
            }
        }
        appender.client.received.clear();
    }
}
