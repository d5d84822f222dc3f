package io.corduroy.endurance;

import io.corduroy.harness.Await;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Writes to a lasting stream with a new producer in each round, and reads it with a lasting consumer. Every other round
 * has a transaction. The others use a new stream and a new group.
 */
final class KafkaApplication implements Application {
    private static final String STREAM = "kafka";
    private static final Duration POLL = Duration.ofMillis(500);

    private final Ledger ledger;
    private final Map<String, Object> common;
    private final KafkaConsumer<String, String> lasting;

    KafkaApplication(SecuredCluster cluster, Ledger ledger) throws JMSException {
        this.ledger = ledger;
        common = Map.of(
                "bootstrap.servers",
                cluster.addresses("", "kafka"),
                "security.protocol",
                "SASL_SSL",
                "ssl.truststore.location",
                cluster.keyStore().toString(),
                "ssl.truststore.password",
                SecuredCluster.PASSWORD,
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"%s\" password=\"%s\";"
                        .formatted(SecuredCluster.USER, SecuredCluster.PASSWORD),
                "metric.reporters",
                "");
        cluster.administer(
                AdminVerb.TOPIC_CREATE,
                Map.of("name", STREAM, "stream", "true", "partitions", "3", "retention-size", "256KiB"));
        lasting = subscribe(STREAM, "consumer");
    }

    /** The group has the stream's name. */
    private KafkaConsumer<String, String> subscribe(String stream, String protocol) {
        Map<String, Object> config = new HashMap<>(common);
        config.put("group.id", stream);
        config.put("group.protocol", protocol);
        config.put("auto.offset.reset", "earliest");
        config.put("isolation.level", "read_committed");
        KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(stream));
        return consumer;
    }

    @Override
    public String name() {
        return STREAM;
    }

    @Override
    public void round(int number) throws Exception {
        catchUp();
        Map<String, Object> config = new HashMap<>(common);
        boolean transacted = number % 2 == 0;
        if (transacted) {
            config.put("transactional.id", STREAM);
        }
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            if (transacted) {
                transact(producer, number % 3 > 0);
            } else {
                ledger.send(name(), bodies -> send(producer, STREAM, bodies));
                echo(producer, SCRATCH + name() + number, number % 4 == 1 ? "classic" : "consumer");
            }
        }
    }

    private void transact(KafkaProducer<String, String> producer, boolean commits) throws Exception {
        producer.initTransactions();
        ledger.sendInTransaction(name(), commits, bodies -> {
            producer.beginTransaction();
            send(producer, STREAM, bodies);
            if (commits) {
                producer.commitTransaction();
            } else {
                producer.abortTransaction();
            }
        });
    }

    private void echo(KafkaProducer<String, String> producer, String stream, String protocol) throws Exception {
        send(producer, stream, List.of("echo"));
        try (KafkaConsumer<String, String> consumer = subscribe(stream, protocol)) {
            if (!Await.atMost(30_000, () -> !consumer.poll(POLL).isEmpty())) {
                throw new IOException("no record from " + stream);
            }
        }
    }

    private static void send(KafkaProducer<String, String> producer, String stream, List<String> bodies)
            throws Exception {
        for (String body : bodies) {
            producer.send(new ProducerRecord<>(stream, Integer.toString(body.hashCode()), body))
                    .get();
        }
    }

    @Override
    public void catchUp() {
        for (var records = lasting.poll(POLL); !records.isEmpty(); records = lasting.poll(POLL)) {
            records.forEach(each -> ledger.received(each.value()));
        }
    }

    @Override
    public void close() {
        lasting.close();
    }
}
