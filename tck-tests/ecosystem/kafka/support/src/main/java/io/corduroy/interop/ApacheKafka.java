package io.corduroy.interop;

import io.corduroy.harness.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kafka.Kafka;
import kafka.tools.StorageTool;
import org.apache.kafka.common.Uuid;

/** A single Apache Kafka node in a child process, in the version on the class path of the test. */
public final class ApacheKafka {
    private ApacheKafka() {}

    /** Starts a node that uses the port and the next one. Clients wait for it by retrying. */
    public static Program start(Path directory, int port, String... overrides) throws IOException {
        Path settings = Files.writeString(
                directory.resolve("kafka.properties"), """
                process.roles=broker,controller
                node.id=1
                listeners=PLAINTEXT://127.0.0.1:%1$d,CONTROLLER://127.0.0.1:%2$d
                controller.quorum.bootstrap.servers=127.0.0.1:%2$d
                controller.listener.names=CONTROLLER
                log.dirs=kafka-data
                offsets.topic.replication.factor=1
                offsets.topic.num.partitions=1
                transaction.state.log.replication.factor=1
                transaction.state.log.min.isr=1
                transaction.state.log.num.partitions=1
                group.initial.rebalance.delay.ms=0
                log.cleaner.backoff.ms=200
                log.cleaner.dedupe.buffer.size=2000000
                """.formatted(port, port + 1) + String.join("\n", overrides));
        return new Program(
                directory,
                "kafka",
                Program.java("-cp", System.getProperty("java.class.path"), ApacheKafka.class.getName()),
                settings);
    }

    /** Formats the storage and runs the node. */
    public static void main(String[] args) {
        String[] format = {"format", "--cluster-id=" + Uuid.randomUuid(), "--config", args[0], "--standalone"};
        if (StorageTool.execute(format, System.out) != 0) {
            throw new IllegalStateException("cannot format the storage named in " + args[0]);
        }
        Kafka.main(args);
    }
}
