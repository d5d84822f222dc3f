package io.corduroy.broker.state.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.record.Varints;
import io.corduroy.broker.tuning.Tuning;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class ItemWriterTest {

    @Test
    void itemsWithLongTextsTakeLittleMoreHeapThanTheirBytes() {
        ItemWriter writer = new ItemWriter(1, Tuning.DEFAULTS) {};
        String name = "s".repeat(65_000);

        for (int i = 0; i < 100; i++) {
            writer.begin(ItemType.SUBSCRIPTION, 3 * name.length());
            Varints.putString(writer.out, name);
        }

        List<ByteBuffer> entries = writer.takeEntries();
        assertThat(entries.stream().mapToLong(ByteBuffer::capacity).sum()).isBetween(6_500_000L, 9_000_000L);
    }
}
