package io.corduroy.kafka;

import io.corduroy.server.EmbeddedBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** An embedded broker with a Kafka listener on a free port, and clients for it. The caller closes the clients. */
public final class TestBroker implements AutoCloseable {

    private final EmbeddedBroker broker;

    private TestBroker(EmbeddedBroker broker) {
        this.broker = broker;
    }

    public static TestBroker start(Map<String, String> settings) throws IOException {
        return new TestBroker(EmbeddedBroker.inMemory(withListener(settings)));
    }

    public static TestBroker start(Path directory, Map<String, String> settings) throws IOException {
        return new TestBroker(EmbeddedBroker.onDirectory(directory, withListener(settings)));
    }

    private static Map<String, String> withListener(Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.putIfAbsent("kafka.address", "127.0.0.1:0");
        all.putIfAbsent("kafka.initial-rebalance-delay", "0s");
        all.putIfAbsent("kafka.group-heartbeat-interval", "50ms");
        return all;
    }

    public String bootstrap() {
        return broker.kafkaAddress().orElseThrow();
    }

    public String jmsUrl() {
        return broker.url();
    }

    /** Each option is {@code name=value}. */
    public KafkaProducer<byte[], byte[]> producer(String... options) {
        return new KafkaProducer<>(config(options), new ByteArraySerializer(), new ByteArraySerializer());
    }

    /** Starts at the earliest offset. Closing waits for a fetch, so fetches are short by default. */
    public KafkaConsumer<byte[], byte[]> consumer(String... options) {
        Map<String, Object> config = config(options);
        config.putIfAbsent("auto.offset.reset", "earliest");
        config.putIfAbsent("fetch.max.wait.ms", "20");
        return new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    public Admin admin(String... options) {
        return Admin.create(config(options));
    }

    private Map<String, Object> config(String... options) {
        Map<String, Object> config = new HashMap<>(
                Map.of("bootstrap.servers", bootstrap(), "retry.backoff.ms", "10", "metric.reporters", ""));
        for (String option : options) {
            String[] pair = option.split("=", 2);
            config.put(pair[0], pair[1]);
        }
        return config;
    }

    @Override
    public void close() {
        broker.close();
    }
}
