package example.flink;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.java.tuple.Tuple3;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.connector.kafka.source.enumerator.initializer.OffsetsInitializer;
import org.apache.flink.connector.kafka.source.reader.deserializer.KafkaRecordDeserializationSchema;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.windowing.assigners.GlobalWindows;
import org.apache.flink.util.Collector;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Prints each customer's number of orders and their sum in cents, up to the current end of a stream. */
public final class CustomerTotals {
    private CustomerTotals() {}

    /** Takes the bootstrap address and the stream. */
    public static void main(String[] args) throws Exception {
        if (args.length != 2) {
            System.err.println("usage: CustomerTotals BOOTSTRAP STREAM");
            System.exit(2);
        }
        KafkaSource<Tuple3<String, Long, Long>> orders = KafkaSource.<Tuple3<String, Long, Long>>builder()
                .setBootstrapServers(args[0])
                .setTopics(args[1])
                .setGroupId("totals")
                .setStartingOffsets(OffsetsInitializer.earliest())
                .setBounded(OffsetsInitializer.latest())
                .setDeserializer(new OrderSchema())
                .build();

        StreamExecutionEnvironment flink = LocalFlink.create(new Configuration());
        flink.fromSource(orders, WatermarkStrategy.noWatermarks(), "orders")
                .keyBy(order -> order.f0)
                .window(GlobalWindows.createWithEndOfStreamTrigger())
                .reduce((a, b) -> Tuple3.of(a.f0, a.f1 + b.f1, a.f2 + b.f2))
                .map(total -> total.f0 + " " + total.f1 + " " + total.f2)
                .print()
                .setParallelism(1);
        flink.execute("customer totals");
    }

    /** Reads an order as (customer, 1, cents). */
    private static final class OrderSchema implements KafkaRecordDeserializationSchema<Tuple3<String, Long, Long>> {
        private static final ObjectMapper JSON = new ObjectMapper();

        @Override
        public void deserialize(ConsumerRecord<byte[], byte[]> record, Collector<Tuple3<String, Long, Long>> out)
                throws IOException {
            long cents = JSON.readTree(record.value()).required("cents").asLong();
            out.collect(Tuple3.of(new String(record.key(), UTF_8), 1L, cents));
        }

        @Override
        public TypeInformation<Tuple3<String, Long, Long>> getProducedType() {
            return Types.TUPLE(Types.STRING, Types.LONG, Types.LONG);
        }
    }
}
