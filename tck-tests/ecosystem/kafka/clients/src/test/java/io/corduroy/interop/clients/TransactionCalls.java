package io.corduroy.interop.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.corduroy.harness.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/**
 * Seeded, interleaved transactions. Kafka's markers take offsets and Corduroy has none, so the outcomes name records
 * by their values, and say whether each is at the offset that its producer was told.
 */
final class TransactionCalls {
    private static final String TOPIC = "transactions";
    private static final Set<TransactionState> DECIDED =
            Set.of(TransactionState.EMPTY, TransactionState.COMPLETE_COMMIT, TransactionState.COMPLETE_ABORT);

    private final Transcript transcript;
    private final Random random;
    private final Map<String, Long> offsets = new HashMap<>();
    private final Map<String, TopicPartition> undecidedAt = new HashMap<>();
    private final Set<String> aborted = new HashSet<>();

    TransactionCalls(Transcript transcript, long seed) {
        this.transcript = transcript;
        this.random = new Random(seed);
    }

    void run(int steps) throws Exception {
        transcript.create(TOPIC, 3);
        try (var committed = transcript.consumer(Map.of("isolation.level", "read_committed", "group.id", TOPIC));
                var uncommitted = transcript.consumer(Map.of());
                var plain = transcript.producer(Map.of("linger.ms", 0));
                Writer first = new Writer("first");
                Writer second = new Writer("second")) {
            for (int step = 0; step < steps; step++) {
                Writer writer = random.nextBoolean() ? first : second;
                TopicPartition partition = new TopicPartition(TOPIC, random.nextInt(2));
                String name = "transaction step " + step + " by " + writer.id + " on " + partition + ": ";
                String value = Integer.toString(step);
                switch (random.nextInt(16)) {
                    case 0, 1 -> transcript.call(name + "commit", () -> writer.end(true));
                    case 2 -> transcript.call(name + "abort", () -> writer.end(false));
                    case 3 -> writer.replace(name);
                    case 4 -> transcript.call(name + "send outside", () -> send(plain, partition, value));
                    case 5, 6 -> transcript.call(name + "read committed", () -> read(committed, partition));
                    case 7 -> {
                        transcript.call(
                                name + "read uncommitted",
                                () -> read(uncommitted, partition).stream()
                                        .filter(found -> !aborted.contains(found))
                                        .toList());
                    }
                    case 8, 9 -> {
                        OffsetAndMetadata offset = new OffsetAndMetadata(step, value);
                        transcript.run(
                                name + "send offsets",
                                () -> writer.sendOffsets(partition, offset, committed.groupMetadata()));
                    }
                    case 10 -> transcript.call(name + "group offsets", this::groupOffsets);
                    case 11 -> {
                        var offset = Map.of(partition, new OffsetAndMetadata(step, value));
                        transcript.run(name + "commit offsets outside", () -> committed.commitSync(offset));
                    }
                    default -> transcript.call(name + "send", () -> writer.write(partition, value));
                }
            }
            first.end(true);
            second.end(false);
            for (int index = 0; index < 2; index++) {
                TopicPartition partition = new TopicPartition(TOPIC, index);
                transcript.call("committed records of " + partition, () -> read(committed, partition));
            }
            transcript.call("committed offsets of transactions", this::groupOffsets);
            edges(first, committed, uncommitted);
        }
    }

    private void edges(
            Writer writer, KafkaConsumer<byte[], byte[]> committed, KafkaConsumer<byte[], byte[]> uncommitted)
            throws Exception {
        TopicPartition unused = new TopicPartition(TOPIC, 2);
        writer.write(unused, "kept");
        writer.sendOffsets(unused, new OffsetAndMetadata(1), committed.groupMetadata());
        transcript.call("Fetch an undecided offset", () -> committed.committed(Set.of(unused), Duration.ofMillis(150)));
        transcript.call("End offset within a transaction", () -> committed.endOffsets(Set.of(unused)));
        transcript.call(
                "Describe a transaction",
                () -> transcript.admin.describeTransactions(List.of(writer.id)).all().get().values().stream()
                        .map(found -> found.state() + " " + found.transactionTimeoutMs() + " "
                                + found.topicPartitions().contains(unused))
                        .toList());
        transcript.call(
                "List transactions",
                () -> transcript.admin.listTransactions().all().get().stream()
                        .map(found -> found.transactionalId() + " " + (found.state() == TransactionState.ONGOING))
                        .sorted()
                        .toList());
        transcript.call(
                "Describe producers",
                () ->
                        transcript
                                .admin
                                .describeProducers(List.of(unused))
                                .partitionResult(unused)
                                .get()
                                .activeProducers()
                                .stream()
                                .map(found -> found.lastSequence() + " " + found.currentTransactionStartOffset())
                                .toList());
        writer.end(true);
        transcript.call(
                "End offset after a transaction of one record",
                () -> List.copyOf(committed.endOffsets(Set.of(unused)).values()).get(0));
        writer.write(unused, "aborted");
        writer.end(false);
        transcript.call(
                "Read an aborted record with read_uncommitted",
                () -> read(uncommitted, unused).contains("aborted") ? "delivered" : "skipped");
        transcript.call(
                "Describe a missing transaction",
                () -> transcript
                        .admin
                        .describeTransactions(List.of("missing"))
                        .all()
                        .get());
        transcript.call(
                "Fence a producer",
                () -> transcript.admin.fenceProducers(List.of(writer.id)).all().get());
        for (int hours : List.of(1, 500)) {
            try (var producer = transcript.producer(
                    Map.of("transactional.id", "slow", "transaction.timeout.ms", hours * 3_600_000))) {
                transcript.run("Set a transaction timeout of " + hours + " h", producer::initTransactions);
            }
        }
    }

    /** Waits until the last stable offset is the first undecided record's, or else the end. */
    private void awaitStable(TopicPartition partition) throws Exception {
        long expected = undecidedAt.entrySet().stream()
                .filter(record -> record.getValue().equals(partition))
                .mapToLong(record -> offsets.getOrDefault(record.getKey(), -1L))
                .reduce(endOffset(partition, IsolationLevel.READ_UNCOMMITTED), Math::min);
        Await.until(
                partition + " is stable up to " + expected,
                () -> endOffset(partition, IsolationLevel.READ_COMMITTED) == expected);
    }

    private long endOffset(TopicPartition partition, IsolationLevel isolation) throws Exception {
        var ends =
                transcript.admin.listOffsets(Map.of(partition, OffsetSpec.latest()), new ListOffsetsOptions(isolation));
        return ends.partitionResult(partition).get().offset();
    }

    private Map<TopicPartition, OffsetAndMetadata> groupOffsets() throws Exception {
        return transcript
                .admin
                .listConsumerGroupOffsets(TOPIC)
                .partitionsToOffsetAndMetadata()
                .get();
    }

    private String send(KafkaProducer<byte[], byte[]> producer, TopicPartition partition, String value)
            throws Exception {
        var record = new ProducerRecord<byte[], byte[]>(TOPIC, partition.partition(), null, value.getBytes(UTF_8));
        offsets.put(value, producer.send(record).get().offset());
        return value;
    }

    private List<String> read(KafkaConsumer<byte[], byte[]> consumer, TopicPartition partition) {
        return Transcript.readToEnd(consumer, partition, 0).stream()
                .map(this::describe)
                .toList();
    }

    private String describe(ConsumerRecord<byte[], byte[]> record) {
        String value = new String(record.value(), UTF_8);
        return offsets.getOrDefault(value, -1L) == record.offset()
                ? value
                : value + " at the wrong offset " + record.offset();
    }

    /** The current producer of a transactional ID. */
    private final class Writer implements AutoCloseable {
        private final String id;
        private final List<String> undecided = new ArrayList<>();
        private KafkaProducer<byte[], byte[]> producer;
        private boolean open;

        Writer(String id) {
            this.id = id;
            this.producer = start(id);
        }

        String write(TopicPartition partition, String value) throws Exception {
            begin();
            undecided.add(value);
            undecidedAt.put(value, partition);
            return send(producer, partition, value);
        }

        void sendOffsets(TopicPartition partition, OffsetAndMetadata offset, ConsumerGroupMetadata group) {
            begin();
            producer.sendOffsetsToTransaction(Map.of(partition, offset), group);
        }

        List<String> end(boolean commit) throws Exception {
            begin();
            if (commit) {
                producer.commitTransaction();
            } else {
                producer.abortTransaction();
            }
            return decided(commit);
        }

        /** Starts a successor, which aborts the open transaction. The fenced producer then tries to commit it. */
        void replace(String name) throws Exception {
            try (var fenced = producer) {
                producer = start(id);
                if (open) {
                    transcript.run(name + "commit when fenced", fenced::commitTransaction);
                }
            }
            decided(false);
        }

        private void begin() {
            if (!open) {
                producer.beginTransaction();
                open = true;
            }
        }

        /** Both brokers can confirm the end of a transaction before consumers see its outcome. */
        private List<String> decided(boolean commit) throws Exception {
            Await.until(
                    "the transaction of " + id + " is complete",
                    () -> DECIDED.contains(transcript
                            .admin
                            .describeTransactions(List.of(id))
                            .description(id)
                            .get()
                            .state()));
            List<String> values = List.copyOf(undecided);
            if (!commit) {
                aborted.addAll(values);
            }
            for (TopicPartition partition :
                    values.stream().map(undecidedAt::remove).distinct().toList()) {
                awaitStable(partition);
            }
            undecided.clear();
            open = false;
            return values;
        }

        @Override
        public void close() {
            producer.close(Duration.ZERO);
        }
    }

    private KafkaProducer<byte[], byte[]> start(String id) {
        var producer = transcript.producer(Map.of(
                "transactional.id", id, "linger.ms", 0, "retry.backoff.ms", 5, "transaction.timeout.ms", 600_000));
        producer.initTransactions();
        return producer;
    }
}
