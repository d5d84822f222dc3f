package io.corduroy.broker.state.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.record.BatchRecord;
import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.checkpoint.ItemType;
import io.corduroy.broker.state.checkpoint.ItemWriter;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.group.GroupOffset;
import io.corduroy.protocol.group.GroupWriter;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The packed forms hold what plain maps would, also for extreme numbers and through a checkpoint. */
class PackedStatePropertyTest {
    private final Random random = new Random(Long.getLong("seed", 1));

    @Test
    void offsetsEqualAMap() {
        Map<GroupOffset.Key, GroupOffset> model = new TreeMap<>();
        PackedOffsets packed = PackedOffsets.NONE;
        for (int step = 0; step < 300; step++) {
            List<GroupOffset> given =
                    Stream.generate(this::offset).limit(random.nextInt(30)).toList();
            Map<GroupOffset.Key, GroupOffset> known = new TreeMap<>();
            given.forEach(each -> known.computeIfAbsent(each.key(), model::get));
            assertThat(packed.find(given)).isEqualTo(known);
            if (random.nextBoolean()) {
                given.forEach(each -> model.put(each.key(), each));
                packed = packed.with(given);
            } else {
                given.forEach(each -> model.remove(each.key()));
                packed = packed.without(given);
            }

            ByteBuffer item = ByteBuffer.allocate(1 + packed.heapBytes());
            packed.write(item);
            PackedOffsets read = PackedOffsets.read(item.flip());
            assertThat(read).isEqualTo(packed);
            packed = read;
            assertThat(packed.all()).isEqualTo(List.copyOf(model.values()));
            assertThat(packed.encodedBytes())
                    .isEqualTo(model.values().stream()
                            .mapToInt(GroupWriter::sizeOf)
                            .sum());
        }
    }

    private GroupOffset offset() {
        int partition = random.nextInt(20) == 0 ? Integer.MAX_VALUE + random.nextInt(2) : random.nextInt(140) - 2;
        return new GroupOffset(text(), partition, text(), number(), text(), number(), (int) number());
    }

    private String text() {
        return List.of("", "a", "€uro").get(random.nextInt(3));
    }

    private long number() {
        return random.nextBoolean() ? random.nextInt(2) - 1 : random.nextLong() >> random.nextInt(64);
    }

    @Test
    void aProducerRowEqualsAMap() {
        Map<Integer, RecentBatches> model = new TreeMap<>();
        ProducerRow row = ProducerRow.empty(new ProducerRow.Key(1, 2), 3, 4);
        for (int step = 0; step < 4_000; step++) {
            int share = random.nextInt(QueueLayout.MAX_QUEUE_PARTITIONS);
            RecentBatches old = model.get(share);
            assertThat(row.get(share)).isEqualTo(old);
            int sequence = old == null ? Integer.MAX_VALUE - 100_000 : old.nextSequence();
            int epoch = random.nextInt(20) == 0 ? 0 : Integer.MAX_VALUE;
            BatchRecord batch =
                    new BatchRecord(1, 1 + random.nextInt(65_534), 1, epoch, sequence, 1, false, false, 3, 1);
            RecentBatches next = RecentBatches.after(old, batch, number() & Long.MAX_VALUE, number());
            model.put(share, next);
            row = readBack(row.with(share, next));
            assertThat(row.usedMs).isEqualTo(next.usedMs());
        }
        assertThat(row.key).isEqualTo(new ProducerRow.Key(1, 2));
        assertThat(row.owner).isEqualTo(3);
    }

    private static ProducerRow readBack(ProducerRow row) {
        ItemWriter items = new ItemWriter(ItemType.VERSION, Tuning.DEFAULTS) {};
        row.write(items);
        ByteBuffer item = items.takeEntries().get(0);
        assertThat(Varints.getInt(item)).isEqualTo(ItemType.PRODUCER_ROW);
        return ProducerRow.read(item);
    }
}
