package io.corduroy.interop.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.harness.Delay;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** A default, and so idempotent, producer and a group of three, with a record of what they were told. */
final class FailoverLoad implements AutoCloseable {
    static final String NAME = "orders";
    static final int KEYS = 60;

    /** A record and its place in the log. The values count up from 0 across all keys. */
    record Entry(int partition, long offset, String key, long value) {
        static Entry of(ConsumerRecord<String, String> record) {
            return new Entry(record.partition(), record.offset(), record.key(), Long.parseLong(record.value()));
        }
    }

    final AtomicLong sent = new AtomicLong();
    final Set<Entry> acknowledged = ConcurrentHashMap.newKeySet();
    final Set<Entry> consumed = ConcurrentHashMap.newKeySet();
    final AtomicLong deliveries = new AtomicLong();
    final Map<Integer, Long> committed = new ConcurrentHashMap<>();

    private final Map<Integer, Long> firstUnseen = new HashMap<>();
    private final List<Exception> failedSends = new CopyOnWriteArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> tasks = new ArrayList<>();
    private final String bootstrap;
    private volatile boolean producing = true;
    private volatile boolean consuming = true;

    FailoverLoad(String bootstrap) {
        this.bootstrap = bootstrap;
        tasks.add(threads.submit(this::produce));
        for (int member = 0; member < 3; member++) {
            tasks.add(threads.submit(this::consume));
        }
    }

    /** Waits for a condition, and fails at once if a client does. */
    void await(String description, Callable<Boolean> condition) throws Exception {
        Await.until(description, () -> {
            assertThat(failedSends).as("failed sends").isEmpty();
            for (Future<?> task : tasks) {
                if (task.isDone()) {
                    task.get();
                }
            }
            return condition.call();
        });
    }

    void drain() throws Exception {
        producing = false;
        await("every send is acknowledged", tasks.get(0)::isDone);
        await(
                "the group has committed every record",
                () -> committed.values().stream().mapToLong(Long::longValue).sum() >= sent.get());
        consuming = false;
        for (Future<?> task : tasks) {
            task.get();
        }
    }

    private void produce() {
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", bootstrap),
                new StringSerializer(),
                new StringSerializer())) {
            while (producing) {
                long value = sent.getAndIncrement();
                String key = "key-" + value % KEYS;
                var unused = producer.send(new ProducerRecord<>(NAME, key, Long.toString(value)), (stored, failure) -> {
                    if (failure == null) {
                        acknowledged.add(new Entry(stored.partition(), stored.offset(), key, value));
                    } else {
                        failedSends.add(failure);
                    }
                });
                Delay.forNs(500_000); // paces the producer
            }
        }
    }

    private void consume() {
        Map<String, Object> config = Map.of(
                "bootstrap.servers",
                bootstrap,
                "group.id",
                NAME,
                "auto.offset.reset",
                "earliest",
                "enable.auto.commit",
                false);
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(NAME));
            while (consuming) {
                Map<Integer, Long> committedBefore = Map.copyOf(committed);
                var records = consumer.poll(Duration.ofMillis(100));
                records.forEach(
                        record -> deliver(Entry.of(record), committedBefore.getOrDefault(record.partition(), 0L)));
                Map<TopicPartition, OffsetAndMetadata> positions = new HashMap<>();
                consumer.assignment()
                        .forEach(partition ->
                                positions.put(partition, new OffsetAndMetadata(consumer.position(partition))));
                try {
                    consumer.commitSync(positions);
                    positions.forEach((partition, position) ->
                            committed.merge(partition.partition(), position.offset(), Math::max));
                } catch (CommitFailedException | RebalanceInProgressException e) {
                    // The next poll rejoins the group, which then repeats the uncommitted records.
                }
                Delay.forMs(20); // paces the commits
            }
        }
    }

    private synchronized void deliver(Entry entry, long committedOffset) {
        assertThat(entry.offset())
                .as("%s neither repeats a committed record nor skips one", entry)
                .isBetween(committedOffset, firstUnseen.getOrDefault(entry.partition(), 0L));
        firstUnseen.merge(entry.partition(), entry.offset() + 1, Math::max);
        consumed.add(entry);
        deliveries.incrementAndGet();
    }

    @Override
    public void close() {
        producing = false;
        consuming = false;
        threads.shutdownNow();
    }
}
