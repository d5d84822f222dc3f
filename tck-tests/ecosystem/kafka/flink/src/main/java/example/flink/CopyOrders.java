package example.flink;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.serialization.SimpleStringSchema;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.kafka.sink.KafkaRecordSerializationSchema;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.connector.kafka.sink.TransactionNamingStrategy;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/** Copies {@code orders} to {@code order-copies} exactly once. It resumes from its newest checkpoint. */
public final class CopyOrders {
    private CopyOrders() {}

    /** Takes the bootstrap address, the checkpoint directory and how to name transactions. Runs until it is stopped. */
    public static void main(String[] args) throws Exception {
        if (args.length != 3) {
            System.err.println("usage: CopyOrders BOOTSTRAP CHECKPOINT_DIRECTORY INCREMENTING|POOLING");
            System.exit(2);
        }
        KafkaSource<String> orders = KafkaSource.<String>builder()
                .setBootstrapServers(args[0])
                .setTopics("orders")
                .setGroupId("copies")
                .setValueOnlyDeserializer(new SimpleStringSchema())
                .build();
        KafkaSink<String> copies = KafkaSink.<String>builder()
                .setBootstrapServers(args[0])
                .setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE)
                .setTransactionalIdPrefix("copies")
                .setTransactionNamingStrategy(TransactionNamingStrategy.valueOf(args[2]))
                .setRecordSerializer(KafkaRecordSerializationSchema.<String>builder()
                        .setTopic("order-copies")
                        .setKeySerializationSchema(new SimpleStringSchema())
                        .setValueSerializationSchema(new SimpleStringSchema())
                        .build())
                .build();

        Path checkpoints = Files.createDirectories(Path.of(args[1]));
        Configuration settings = new Configuration();
        settings.setString("execution.checkpointing.interval", "2s");
        settings.setString("execution.checkpointing.dir", checkpoints.toUri().toString());
        settings.setString("execution.checkpointing.externalized-checkpoint-retention", "RETAIN_ON_CANCELLATION");
        newest(checkpoints)
                .ifPresent(found -> settings.setString(
                        "execution.state-recovery.path", found.toUri().toString()));

        StreamExecutionEnvironment flink = LocalFlink.create(settings);
        flink.fromSource(orders, WatermarkStrategy.noWatermarks(), "orders").sinkTo(copies);
        flink.execute("copy orders");
    }

    /** A complete checkpoint is a directory JOB/chk-NUMBER with a metadata file. Numbers continue across jobs. */
    private static Optional<Path> newest(Path checkpoints) throws IOException {
        try (Stream<Path> found = Files.find(checkpoints, 2, (path, any) -> Files.exists(path.resolve("_metadata")))) {
            return found.max(Comparator.comparingLong(
                    path -> Long.parseLong(path.getFileName().toString().substring("chk-".length()))));
        }
    }
}
