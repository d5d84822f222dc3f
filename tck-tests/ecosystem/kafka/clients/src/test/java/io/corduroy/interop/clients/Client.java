package io.corduroy.interop.clients;

import io.corduroy.harness.Program;
import io.corduroy.harness.Tools;
import io.corduroy.interop.Checkout;
import java.io.File;
import java.nio.file.Path;
import java.util.List;

/**
 * The Kafka clients under test, as programs that behave like kcat. They take {@code produce|consume BOOTSTRAP TOPIC}.
 * A producer reads {@code KEY VALUE} lines. A consumer joins the group named like the topic, prints such lines, reports
 * {@code assigned: [0] [3]} on standard error, and leaves on SIGTERM.
 *
 * <p>All settings are defaults, except that a partition without a committed offset is read from its start. A lost commit
 * therefore shows as duplicates.
 */
enum Client {
    JAVA_3,
    JAVA_4,
    KCAT,
    PYTHON,
    KAFKAJS;

    List<String> command() throws Exception {
        String classPath = System.getProperty("java.class.path");
        Path programs = Path.of("src/test/programs").toAbsolutePath();
        return switch (this) {
            case JAVA_3 ->
                Program.java(
                        "-Dmajor=3",
                        "-cp",
                        Path.of("target/dependency/kafka-clients-3.jar").toAbsolutePath()
                                + File.pathSeparator
                                + classPath,
                        JavaClient.class.getName());
            case JAVA_4 -> Program.java("-Dmajor=4", "-cp", classPath, JavaClient.class.getName());
            case KCAT -> Tools.kcat();
            case PYTHON -> Tools.python(programs.resolve("client.py"), "confluent_kafka");
            case KAFKAJS -> Tools.node(programs.resolve("client.js"), Checkout.example("package.json"));
        };
    }

    List<String> producerArguments(String bootstrap, String topic) {
        return this == KCAT
                ? List.of("-b", bootstrap, "-X", "enable.idempotence=true", "-P", "-t", topic, "-K", " ")
                : List.of("produce", bootstrap, topic);
    }

    List<String> consumerArguments(String bootstrap, String topic) {
        return this == KCAT
                ? List.of(
                        "-b", bootstrap, "-X", "auto.offset.reset=earliest", "-u", "-f", "%k %s\\n", "-G", topic, topic)
                : List.of("consume", bootstrap, topic);
    }
}
