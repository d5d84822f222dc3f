package io.corduroy.interop.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.corduroy.harness.Await;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** The seeded updates and tombstones of a topic, and what remains of them once the broker has compacted it. */
final class CompactionCalls {
    private static final String TOPIC = "compacted";
    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);
    private static final TopicPartition ENDED = new TopicPartition("ended", 0);
    private static final long EPOCH_MS = 1_700_000_000_000L;

    private final Transcript transcript;
    private final Random random;
    private final Set<Integer> keys = new HashSet<>();
    private int sent;

    CompactionCalls(Transcript transcript, long seed) {
        this.transcript = transcript;
        this.random = new Random(seed);
    }

    /** Turns compaction on after the writes, so that the broker's first pass covers them all. */
    void write(int count) throws Exception {
        transcript.create(
                ENDED.topic(), 1, Map.of("cleanup.policy", "compact", "delete.retention.ms", "0", "segment.ms", "1"));
        try (var producer = transcript.producer(Map.of())) {
            producer.send(new ProducerRecord<>(ENDED.topic(), 0, EPOCH_MS, key(2), (byte[]) null))
                    .get();
        }
        transcript.create(TOPIC, 1);
        try (var producer = transcript.producer(Map.of())) {
            for (; sent < count; sent++) {
                int key = random.nextInt(count / 5 + 1);
                keys.add(key);
                byte[] value = random.nextInt(5) == 0 ? null : new byte[random.nextInt(2000)];
                var unused = producer.send(new ProducerRecord<>(TOPIC, 0, EPOCH_MS + sent * 10L, key(key), value));
            }
            producer.flush();
            // Kafka compacts only closed segments, and a timestamp that is a week later closes one.
            long later = EPOCH_MS + Duration.ofDays(8).toMillis();
            producer.send(new ProducerRecord<>(TOPIC, 0, later, "last".getBytes(UTF_8), new byte[0]))
                    .get();
        }
        AlterConfigOp compact =
                new AlterConfigOp(new ConfigEntry("cleanup.policy", "compact"), AlterConfigOp.OpType.SET);
        transcript
                .admin
                .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, TOPIC), List.of(compact)))
                .all()
                .get();
    }

    void read() throws Exception {
        try (var consumer = transcript.consumer(Map.of("auto.offset.reset", "none"));
                var producer = transcript.producer(Map.of())) {
            Await.until(
                    "the topic is compacted",
                    () -> Transcript.readToEnd(consumer, PARTITION, 0).size() <= keys.size() + 1);
            for (var record : Transcript.readToEnd(consumer, PARTITION, 0)) {
                transcript.call("compacted record " + record.offset(), () -> record);
            }
            transcript.call("Read an expired tombstone at the end", () -> Transcript.readToEnd(consumer, ENDED, 0));
            Set<TopicPartition> only = Set.of(PARTITION);
            transcript.call(
                    "Range of a compacted topic",
                    () -> List.of(consumer.beginningOffsets(only), consumer.endOffsets(only)));
            for (int step = 0; step < 5; step++) {
                int offset = random.nextInt(sent + 1);
                transcript.call(
                        "compacted read " + step + " at " + offset,
                        () -> Transcript.readToEnd(consumer, PARTITION, offset));
                transcript.call(
                        "compacted search " + step + " for " + offset,
                        () -> Optional.ofNullable(consumer.offsetsForTimes(Map.of(PARTITION, EPOCH_MS + offset * 10L))
                                        .get(PARTITION))
                                .map(found -> found.offset() + " at " + found.timestamp()));
            }
            transcript.call(
                    "Send no key to a compacted topic",
                    () -> producer.send(new ProducerRecord<>(TOPIC, new byte[1]))
                            .get());
            transcript.call("Delete records of a compacted topic", () -> transcript.deleteRecords(PARTITION, 1));
        }
    }

    /** Some keys are text and some binary. Key 0 is empty, which is not the same as absent. */
    private static byte[] key(int number) {
        if (number == 0) {
            return new byte[0];
        }
        return number % 2 == 0
                ? ("key-" + number).getBytes(UTF_8)
                : new byte[] {-1, (byte) (number >> 8), (byte) number};
    }
}
