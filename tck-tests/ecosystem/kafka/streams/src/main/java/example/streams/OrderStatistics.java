package example.streams;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.TimeWindows;

/**
 * Reads the streams {@code orders} and {@code payments}, and writes exactly once to {@code order-counts},
 * {@code revenue} and {@code paid-orders}.
 */
public final class OrderStatistics {
    static final Duration WINDOW = Duration.ofSeconds(10);

    private static final Duration DAY = Duration.ofDays(1);
    private static final ObjectMapper JSON = new ObjectMapper();

    private OrderStatistics() {}

    /** Takes the bootstrap address and the state directory, and runs until it is stopped. */
    public static void main(String[] args) throws InterruptedException {
        if (args.length != 2) {
            System.err.println("usage: OrderStatistics BOOTSTRAP STATE_DIRECTORY");
            System.exit(2);
        }
        StreamsConfig config = new StreamsConfig(Map.of(
                "application.id",
                "statistics",
                "bootstrap.servers",
                args[0],
                "state.dir",
                args[1],
                "processing.guarantee",
                "exactly_once_v2",
                "default.key.serde",
                Serdes.StringSerde.class,
                "default.value.serde",
                Serdes.StringSerde.class));
        KafkaStreams streams = new KafkaStreams(topology(), config);
        CountDownLatch failed = new CountDownLatch(1);
        streams.setStateListener((state, previous) -> {
            if (state == KafkaStreams.State.ERROR) {
                failed.countDown();
            }
        });
        Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
        streams.start();
        failed.await();
        System.exit(1);
    }

    private static Topology topology() {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> orders = builder.stream("orders"); // The key is JMSXGroupID: the customer.
        KStream<String, String> payments = builder.stream("payments");

        orders.groupByKey()
                .count(Materialized.as("counts"))
                .toStream()
                .mapValues(count -> count.toString())
                .to("order-counts");

        orders.groupByKey()
                .windowedBy(TimeWindows.ofSizeAndGrace(WINDOW, DAY)) // By JMSTimestamp.
                .aggregate(
                        () -> 0L,
                        (customer, order, cents) -> cents + Long.parseLong(field(order, "cents")),
                        Materialized.with(Serdes.String(), Serdes.Long()))
                .toStream()
                .map((key, cents) ->
                        KeyValue.pair(key.key() + " " + key.window().startTime(), cents.toString()))
                .to("revenue");

        orders.selectKey((customer, order) -> field(order, "id"))
                .join(
                        payments.selectKey((customer, payment) -> field(payment, "order")),
                        (order, payment) -> field(order, "cents"),
                        JoinWindows.ofTimeDifferenceAndGrace(DAY, DAY))
                .to("paid-orders");
        return builder.build();
    }

    private static String field(String json, String name) {
        try {
            return JSON.readTree(json).required(name).asText();
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("not JSON: " + json, e);
        }
    }
}
