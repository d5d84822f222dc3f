package io.corduroy.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/** Records from Kafka producers in wildcard subscriptions, consumer queues, rewinds and forks. */
class RoutedRecordsTest {
    private static final String TOPIC = "VirtualTopic.t";
    private static final String QUEUE = "Consumer.A." + TOPIC;
    private static final long[] TIMESTAMPS = {1_700_000_000_000L, 0, Long.MAX_VALUE, 1};

    @Test
    void recordsKeepTheirOrderIdsAndTimestampsOnEveryRoute() throws Exception {
        try (TestBroker broker = TestBroker.start(Map.of("node.partitions", "2"));
                Connection connection =
                        new CorduroyConnectionFactory(broker.jmsUrl() + "&routing=true").createConnection();
                KafkaProducer<byte[], byte[]> producer = broker.producer()) {
            AdminConnection admin = (AdminConnection) connection;
            admin.administer(AdminVerb.TOPIC_CREATE, Map.of("name", TOPIC, "stream", "true", "layout", "1,1"));
            admin.administer(AdminVerb.QUEUE_CREATE, Map.of("name", QUEUE, "layout", "2,2", "retention-time", "1h"));
            connection.start();
            Session session = connection.createSession();
            MessageConsumer wildcard = session.createConsumer(session.createTopic("VirtualTopic.>"));
            MessageConsumer durable = session.createSharedDurableConsumer(session.createTopic(TOPIC), "s");
            for (long timestamp : TIMESTAMPS) {
                producer.send(new ProducerRecord<>(TOPIC, 1, timestamp, new byte[] {-1}, new byte[] {7}))
                        .get();
            }

            List<String> ids = drain(wildcard);
            assertThat(ids).doesNotHaveDuplicates();
            assertThat(drain(durable)).isEqualTo(ids);
            assertThat(drain(session.createConsumer(session.createQueue(QUEUE))))
                    .isEqualTo(ids);

            admin.administer(AdminVerb.QUEUE_FORK, Map.of("name", QUEUE, "new", "fork", "from", "earliest"));
            admin.administer(AdminVerb.QUEUE_REWIND, Map.of("name", QUEUE, "to", ids.get(0)));
            admin.administer(
                    AdminVerb.SUBSCRIPTION_REWIND,
                    Map.of("topic", TOPIC, "subscription", "s", "shared", "true", "to", ids.get(0)));

            assertThat(drain(session.createConsumer(session.createQueue("fork"))))
                    .isEqualTo(ids);
            assertThat(drain(session.createConsumer(session.createQueue(QUEUE))))
                    .isEqualTo(ids);
            assertThat(drain(session.createSharedDurableConsumer(session.createTopic(TOPIC), "s")))
                    .isEqualTo(ids);
        }
    }

    @Test
    void aBindingFeedsAQueueWithTheCommittedRecordsThatItsSelectorAccepts() throws Exception {
        try (TestBroker broker = TestBroker.start(Map.of("node.partitions", "2"));
                Connection connection = new CorduroyConnectionFactory(broker.jmsUrl()).createConnection();
                KafkaProducer<byte[], byte[]> producer =
                        broker.producer("transactional.id=shop", "compression.type=gzip")) {
            AdminConnection admin = (AdminConnection) connection;
            admin.administer(AdminVerb.TOPIC_CREATE, Map.of("name", "orders", "stream", "true", "layout", "1,2"));
            admin.administer(AdminVerb.QUEUE_CREATE, Map.of("name", "billing"));
            admin.administer(
                    AdminVerb.TOPIC_BIND, Map.of("topic", "orders", "queue", "billing", "selector", "region = 'EU'"));
            connection.start();
            Session session = connection.createSession();
            producer.initTransactions();

            for (int partition = 0; partition < 2; partition++) {
                sendToRegions(producer, partition, 0);
                producer.abortTransaction();
                sendToRegions(producer, partition, 7);
                producer.commitTransaction();

                assertThat(drain(session.createConsumer(session.createQueue("billing"))))
                        .doesNotHaveDuplicates();
            }
        }
    }

    private static void sendToRegions(KafkaProducer<byte[], byte[]> producer, int partition, int body) {
        producer.beginTransaction();
        for (long timestamp : TIMESTAMPS) {
            for (String region : List.of("US", "EU")) {
                ProducerRecord<byte[], byte[]> record =
                        new ProducerRecord<>("orders", partition, timestamp, null, new byte[] {(byte) body});
                record.headers().add("region", region.getBytes(StandardCharsets.UTF_8));
                Future<?> unused = producer.send(record); // a failure fails the commit
            }
        }
        producer.flush();
    }

    private static List<String> drain(MessageConsumer consumer) throws JMSException {
        List<String> ids = new ArrayList<>();
        try (consumer) {
            for (long timestamp : TIMESTAMPS) {
                Message message = consumer.receive(20_000);
                assertThat(message).isNotNull();
                assertThat(message.getJMSTimestamp()).isEqualTo(timestamp);
                assertThat(message.getBody(byte[].class)).containsExactly(7);
                ids.add(message.getJMSMessageID());
            }
            assertThat(consumer.receiveNoWait()).isNull();
        }
        return ids;
    }
}
