package io.corduroy.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.ClusterBuilder;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.server.admin.AdminAuthorizer;
import io.corduroy.server.admin.AdminAuthorizer.Caller;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSProducer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opens the pages of 10,000 queues and of a backlog of one million messages, and prints how long each takes. */
@Tag("full")
@Tag("measurement")
class ConsoleScaleTest {
    private static final String NEXT =
            "[...document.querySelectorAll('button')].find(e => e.textContent === 'Next').click()";

    @Test
    void onOneNode(@TempDir Path directory) throws IOException {
        try (TestNode node = new TestNode("node.data=" + directory)) {
            measure("one node", node);
        }
    }

    @Test
    void inACluster(@TempDir Path directory) throws IOException {
        ClusterBuilder cluster = new ClusterBuilder(directory, 3);
        try (TestNode first = new TestNode(cluster.settings(1));
                TestNode second = new TestNode(cluster.settings(2));
                TestNode third = new TestNode(cluster.settings(3))) {
            List.of(first, second, third).forEach(each -> each.awaitReadiness(200));
            measure("three nodes", first);
        }
    }

    private static void measure(String setup, TestNode node) {
        fill(node);
        try (Browser browser = new Browser()) {
            browser.open(node, "transactions").sees("No transaction");
            for (int run = 1; run <= 3; run++) {
                System.out.printf(
                        "%s, run %d, ms: queues %s, next %s, search %s; backlog %s, next %s%n",
                        setup,
                        run,
                        time(browser, "location.hash = 'queues'", "1–25 of 10,000"),
                        time(browser, NEXT, "26–50 of 10,000"),
                        time(
                                browser,
                                "const e = document.querySelector('[name=search]'); e.value = 'q999'; e.dispatchEvent(new Event('input'))",
                                "1–11 of 11"),
                        time(browser, "location.hash = 'queue?name=q0'", "1,000,000", "Messages 1–25", "No consumer"),
                        time(browser, NEXT, "Messages 26–50"));
            }
            browser.type("filter", "n = 999999").press("Browse");
            TestNode.await(browser::text, () -> {
                if (browser.text().contains("No match so far")) {
                    browser.script(NEXT);
                }
                return browser.text().contains("message 999999");
            });
            assertThat(browser.errors()).isEmpty();
        }
    }

    private static void fill(TestNode node) {
        Caller caller = new Caller(AdminAuthorizer.Source.JMX, "", "");
        for (int first = 0; first < 10_000; first += 100) {
            List<PendingResult<List<Map<String, String>>>> batch = new ArrayList<>();
            for (int i = 0; i < 100; i++) {
                batch.add(new PendingResult<>());
                node.node
                        .administration()
                        .execute(
                                caller,
                                new AdminRequest(AdminVerb.QUEUE_CREATE, Map.of("name", "q" + (first + i))),
                                batch.get(i));
            }
            batch.forEach(created -> created.await(Duration.ofMinutes(1)));
        }
        try (JMSContext jms = node.jms("");
                JMSContext transacted = jms.createContext(JMSContext.SESSION_TRANSACTED)) {
            JMSProducer producer = transacted.createProducer();
            for (int n = 1; n <= 1_000_000; n++) {
                producer.setProperty("n", n).send(jms.createQueue("q0"), "message " + n);
                if (n % 5_000 == 0) {
                    transacted.commit();
                }
            }
        }
    }

    /** Milliseconds from an action to the first frame that shows all texts. Fails if they never appear. */
    private static String time(Browser browser, String action, String... texts) {
        return String.valueOf(browser.driver.executeAsyncScript("""
                const [texts, done] = arguments;
                const start = performance.now();
                const check = () => texts.every(text => document.body.textContent.includes(text))
                    ? done(Math.round(performance.now() - start)) : requestAnimationFrame(check);
                requestAnimationFrame(check);
                """ + action, List.of(texts)));
    }
}
