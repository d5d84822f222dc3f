package io.corduroy.interop.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.harness.Program;
import io.corduroy.harness.Tools;
import io.corduroy.interop.Checkout;
import io.corduroy.interop.Cluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs the programs in the {@code examples} folder as the manual does. */
@Tag("full")
class LanguageExamplesTest {
    @Test
    void pythonReadsJmsOrdersAndContinuesWhereItStopped(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        List<String> python = Tools.python(Checkout.example("read_orders.py"), "confluent_kafka");
        List<String> printed = new ArrayList<>();
        try (Cluster cluster = new Cluster(directory, 1)) {
            cluster.createStream("orders", 4);
            try (Program sender = cluster.jmsExample("SendOrders.java", "orders", 1000)) {
                sender.finish();
            }
            for (int count : List.of(10, 990)) {
                try (Program reader = new Program(directory, "python", python, cluster.bootstrap(), "orders", count)) {
                    printed.addAll(reader.finish());
                }
            }
        }

        assertThat(printed)
                .containsExactlyInAnyOrderElementsOf(IntStream.range(0, 1000)
                        .mapToObj(id -> "customer-" + id % 100 + (id % 2 == 0 ? " north " : " south ") + (500 + id))
                        .toList());
    }

    @Test
    void jmsListenerSelectsPaymentsFromNodeByHeader(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        List<String> node = Tools.node(Checkout.example("send-payments.js"), Checkout.example("package.json"));
        List<String> cards = IntStream.range(0, 1000)
                .filter(id -> id % 2 == 0)
                .mapToObj(id -> "customer-" + id % 100 + " {\"order\":" + id + "}")
                .toList();
        List<String> expected = new ArrayList<>(cards);
        try (Cluster cluster = new Cluster(directory, 1)) {
            cluster.createStream("payments", 4);
            sendPayments(directory, node, cluster);
            try (Program listener = cluster.jmsExample("PaymentListener.java", "payments")) {
                Await.until(
                        "the listener has the retained payments",
                        () -> listener.output().size() >= expected.size());
                sendPayments(directory, node, cluster);
                expected.addAll(cards);
                Await.until(
                        "the listener has the new payments",
                        () -> listener.output().size() >= expected.size());
                listener.stop();

                assertThat(listener.output()).containsExactlyInAnyOrderElementsOf(expected);
            }
        }
    }

    private static void sendPayments(Path directory, List<String> node, Cluster cluster) throws Exception {
        try (Program sender = new Program(directory, "node", node, cluster.bootstrap(), "payments", 1000)) {
            sender.finish();
        }
    }
}
