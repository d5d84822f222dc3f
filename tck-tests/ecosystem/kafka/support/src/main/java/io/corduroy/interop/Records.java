package io.corduroy.interop;

import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes a test's input with a Java producer. */
public final class Records {
    private Records() {}

    /** Returns when every record is acknowledged. */
    public static void send(String bootstrap, Stream<ProducerRecord<String, String>> records) throws Exception {
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", bootstrap),
                new StringSerializer(),
                new StringSerializer())) {
            List<Future<RecordMetadata>> sends = records.map(producer::send).toList();
            for (Future<RecordMetadata> send : sends) {
                send.get();
            }
        }
    }
}
