package io.corduroy.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.PartitionSet;
import io.corduroy.protocol.destination.QueueLayout;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.apache.kafka.clients.producer.internals.BuiltInPartitioner;
import org.junit.jupiter.api.Test;

class KeyPlacementTest {

    @Test
    void aJmsGroupAndAKafkaKeyMeetInOnePartition() {
        DestinationName stream = new DestinationName(DestinationName.Kind.TOPIC, "events");
        Random random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            int[] codePoints =
                    random.ints(1 + i % 17, 32, i % 2 == 0 ? 127 : 0x3000).toArray();
            String key = new String(codePoints, 0, codePoints.length);
            int count = 1 + random.nextInt(PartitionSet.MOST);

            assertThat(QueueLayout.queuePartitionOfKey(stream, key, count))
                    .as(key)
                    .isEqualTo(BuiltInPartitioner.partitionForKey(key.getBytes(StandardCharsets.UTF_8), count));
        }
    }
}
