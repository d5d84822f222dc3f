package io.corduroy.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.server.EmbeddedBroker;
import jakarta.jms.Connection;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

class OpenWireAndKafkaTest {
    @Test
    void keysHeadersAndBodiesPassBothWaysOnAStream() throws Exception {
        try (EmbeddedBroker broker = EmbeddedBroker.inMemory(
                        Map.of("openwire.address", "127.0.0.1:0", "kafka.address", "127.0.0.1:0"));
                Connection connection = new ActiveMQConnectionFactory(
                                "tcp://" + broker.openWireAddress().orElseThrow())
                        .createConnection();
                var producer = new KafkaProducer<>(settings(broker), new StringSerializer(), new StringSerializer());
                var consumer =
                        new KafkaConsumer<>(settings(broker), new StringDeserializer(), new StringDeserializer())) {
            assertThat(producer.partitionsFor("events")).hasSize(1);
            connection.start();
            Session session = connection.createSession();
            Topic topic = session.createTopic("events");
            MessageConsumer subscriber = session.createConsumer(topic);
            ProducerRecord<String, String> record = new ProducerRecord<>("events", "k1", "from Kafka");
            record.headers().add("region", "eu".getBytes(UTF_8));
            producer.send(record).get();
            Message sent = session.createTextMessage("from OpenWire é😀");
            sent.setStringProperty("JMSXGroupID", "k2");
            sent.setStringProperty("region", "us");
            session.createProducer(topic).send(sent);

            Message received = subscriber.receive(60_000);
            assertThat(received.getBody(byte[].class)).asString(UTF_8).isEqualTo("from Kafka");
            assertThat(received.getStringProperty("JMSXGroupID")).isEqualTo("k1");
            assertThat(received.getStringProperty("region")).isEqualTo("eu");
            assertThat(subscriber.receive(60_000).getJMSMessageID()).isEqualTo(sent.getJMSMessageID());
            TopicPartition partition = new TopicPartition("events", 0);
            consumer.assign(List.of(partition));
            consumer.seek(partition, 1);
            ConsumerRecord<String, String> read =
                    consumer.poll(Duration.ofMinutes(1)).iterator().next();
            assertThat(List.of(read.key(), read.value())).containsExactly("k2", "from OpenWire é😀");
            assertThat(read.headers().lastHeader("region").value())
                    .asString(UTF_8)
                    .isEqualTo("us");
        }
    }

    private static Map<String, Object> settings(EmbeddedBroker broker) {
        return Map.of("bootstrap.servers", broker.kafkaAddress().orElseThrow());
    }
}
