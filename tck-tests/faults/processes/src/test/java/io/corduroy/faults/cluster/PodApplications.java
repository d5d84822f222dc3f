package io.corduroy.faults.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.faults.QueuesByPartition;
import io.corduroy.harness.Await;
import io.corduroy.harness.Delay;
import io.corduroy.protocol.AdminVerb;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The JMS and Kafka traffic of {@link Pods}, and its operator. Each line of input has a number and a command; the response begins
 * with that number.
 */
public final class PodApplications {
    private static final int PER_SECOND = 4;

    private final String trusted;
    private final List<SteadyLoad> queues = new ArrayList<>();
    private @Nullable KafkaLoad kafka;

    private PodApplications(String trusted) {
        this.trusted = trusted;
    }

    /** Takes the file with the nodes' certificate. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        PodApplications applications = new PodApplications(arguments[0]);
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            List<String> words = List.of(line.split(" ", -1));
            try {
                System.out.println(
                        words.get(0) + " ok " + applications.run(words.get(1), words.subList(2, words.size())));
            } catch (AssertionError | RuntimeException e) {
                System.out.println(words.get(0) + " failed " + e.toString().replace('\n', ' '));
            }
        }
    }

    private String run(String command, List<String> addresses) throws InterruptedException {
        return switch (command) {
            case "whole" -> awaitWhole(addresses);
            case "leader" ->
                "" + Leaders.byPartition(List.of(url(addresses.get(0)))).get(1);
            case "begin" -> begin();
            case "progress" -> awaitProgress(Objects.requireNonNull(kafka));
            case "verify" -> verify(Objects.requireNonNull(kafka));
            default -> throw new IllegalArgumentException("unknown command " + command);
        };
    }

    private String url(String hosts) {
        return "corduroy+ssl://" + hosts + "?tls.trustedCertificates=" + trusted + "&user=" + Pods.USER + "&password="
                + Pods.PASSWORD;
    }

    private static String names(int port) {
        return Pods.NODES.stream().map(node -> Pods.name(node) + ":" + port).collect(Collectors.joining(","));
    }

    /** Waits until each node lists all nodes as present and without a problem. */
    private String awaitWhole(List<String> addresses) {
        for (String address : addresses) {
            Await.until("the node at " + address + " reports a whole cluster", () -> {
                long healthy = Leaders.ask(List.of(url(address)), AdminVerb.CLUSTER_STATUS).stream()
                        .filter(row -> "here".equals(row.get("presence")) && "".equals(row.get("problems")))
                        .count();
                Delay.forMs(healthy == addresses.size() ? 0 : 500); // each look opens a connection
                return healthy == addresses.size();
            });
        }
        return "";
    }

    /** Kafka's default timeouts would hide a failover behind 30 s of waiting for a silent node. */
    private String begin() throws InterruptedException {
        for (String queue : new QueuesByPartition(Pods.NODES.size()).onEach("orders")) {
            queues.add(new SteadyLoad(url(names(9750)) + "&reconnectTimeoutMs=-1", queue, PER_SECOND));
        }
        String login =
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"%s\" password=\"%s\";";
        kafka = new KafkaLoad(
                Map.of(
                        "bootstrap.servers",
                        names(9093),
                        "security.protocol",
                        "SASL_SSL",
                        "sasl.mechanism",
                        "PLAIN",
                        "sasl.jaas.config",
                        login.formatted(Pods.USER, Pods.PASSWORD),
                        "ssl.truststore.type",
                        "PEM",
                        "ssl.truststore.location",
                        trusted,
                        "request.timeout.ms",
                        3_000,
                        "socket.connection.setup.timeout.ms",
                        2_000,
                        "socket.connection.setup.timeout.max.ms",
                        2_000),
                Pods.NODES.size());
        return "";
    }

    /** Returns how many milliseconds JMS and Kafka each took to deliver, on every partition, a message that is sent from now on. */
    private String awaitProgress(KafkaLoad records) {
        long beganNs = System.nanoTime();
        List<Long> begun = queues.stream().map(load -> load.sent() + 1).toList();
        long begunInKafka = records.sent() + 1;
        long[] tookMs = {-1, -1};
        Await.until("every partition delivers", () -> {
            assertThat(records.faults()).isEmpty();
            queues.forEach(load -> assertThat(load.faults()).isEmpty());
            long nowMs = (System.nanoTime() - beganNs) / 1_000_000;
            if (tookMs[0] < 0
                    && IntStream.range(0, queues.size())
                            .allMatch(i -> queues.get(i).received() > begun.get(i))) {
                tookMs[0] = nowMs;
            }
            if (tookMs[1] < 0 && records.received() > begunInKafka) {
                tookMs[1] = nowMs;
            }
            return tookMs[0] >= 0 && tookMs[1] >= 0;
        });
        return "JMS " + tookMs[0] + " ms, Kafka " + tookMs[1] + " ms";
    }

    private String verify(KafkaLoad records) throws InterruptedException {
        queues.forEach(SteadyLoad::close);
        records.stop();
        Await.until(
                "all Kafka records arrive",
                () -> records.received() >= records.sent() || !records.faults().isEmpty());
        assertThat(records.faults()).isEmpty();
        assertThat(queues).allSatisfy(load -> {
            assertThat(load.faults()).isEmpty();
            assertThat(load.received()).isEqualTo(load.sent());
        });
        return queues.stream().mapToLong(SteadyLoad::received).sum() + " JMS messages and "
                + records.received() * Pods.NODES.size() + " Kafka records arrived once and in order";
    }
}
