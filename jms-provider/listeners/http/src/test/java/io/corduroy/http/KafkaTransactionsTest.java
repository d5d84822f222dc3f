package io.corduroy.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.server.port.ListenerProtocol;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What operators see of Kafka transactions, and how they end one. */
@Tag("slow")
class KafkaTransactionsTest {

    @AutoClose
    private final TestNode node = new TestNode("kafka.address=127.0.0.1:0");

    KafkaTransactionsTest() throws IOException {}

    /** A producer that has written one record to the stream {@code orders} in a transaction. */
    static KafkaProducer<String, String> inTransaction(TestNode node, String transactionalId) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                node.node.address(ListenerProtocol.KAFKA).orElseThrow(),
                "transactional.id",
                transactionalId,
                "transaction.timeout.ms",
                3_600_000);
        var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        producer.initTransactions();
        producer.beginTransaction();
        assertThat(producer.send(new ProducerRecord<>("orders", transactionalId, "value")))
                .succeedsWithin(Duration.ofMinutes(1));
        return producer;
    }

    @Test
    void aRollbackFencesTheProducerAndReleasesTheRecordsBehindIt() throws JMSException {
        node.ok("topic/create", "name", "orders", "stream", true);
        try (var stuck = inTransaction(node, "stuck:1");
                var healthy = inTransaction(node, "healthy");
                JMSContext jms = node.jms("")) {
            JMSConsumer reader = jms.createConsumer(jms.createTopic("orders?stream.start=earliest"));
            healthy.commitTransaction();
            awaitMetrics(1, 1, 0);
            assertThat(metric("transaction_oldest_age_ms")).isPositive();
            assertThat(node.ok("transaction/list").rows())
                    .singleElement()
                    .satisfies(row -> assertThat(row)
                            .containsEntry("transaction", "kafka:stuck:1")
                            .containsEntry("state", "open")
                            .containsEntry("topics", "orders")
                            .containsKey("age-ms"));
            for (String verb : new String[] {"commit", "forget"}) {
                assertThat(node.post("transaction/" + verb, "branch", "kafka:stuck:1")
                                .text())
                        .contains("can only be rolled back");
            }
            assertThat(node.ok("transaction/rollback", "branch", "kafka:healthy")
                            .rows())
                    .isEmpty();

            assertThat(node.ok("transaction/rollback", "branch", "kafka:stuck:1")
                            .column("state"))
                    .containsExactly("rolled back");

            assertThat(reader.receive(60_000).getStringProperty("JMSXGroupID")).isEqualTo("healthy");
            assertThatThrownBy(stuck::commitTransaction).isInstanceOf(ProducerFencedException.class);
            awaitMetrics(0, 1, 1);
            assertThat(metric("transaction_oldest_age_ms")).isZero();
            assertThat(node.ok("transaction/list").rows()).isEmpty();
        }
    }

    private void awaitMetrics(int open, int commits, int aborts) {
        TestNode.await(
                () -> open + " open transactions in " + node.get("/metrics").text(),
                () -> metric("transactions") == open
                        && metric("transaction_commits_total") == commits
                        && metric("transaction_aborts_total") == aborts);
    }

    /** The sum over all log partitions. */
    private long metric(String name) {
        return node.get("/metrics")
                .text()
                .lines()
                .filter(line -> line.startsWith("corduroy_partition_kafka_" + name + "{"))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }
}
