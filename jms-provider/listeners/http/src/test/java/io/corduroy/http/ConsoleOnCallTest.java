package io.corduroy.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.ClusterBuilder;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Dimension;

/** Delayed messages, selections, the history of charts, and the layout on a laptop. */
@Tag("full")
class ConsoleOnCallTest {
    private static final String LONG = "com.example.logistics.warehouse.shipment_confirmations.europe_west.v2";

    private static final String CUT_OFF = """
            return [document.documentElement, ...document.querySelectorAll('body *')]
                .filter(e => e instanceof HTMLElement && !e.matches('input') && e.clientWidth > 0 && e.scrollWidth > e.clientWidth + 1)
                .map(e => `${location.hash} ${e.tagName} +${e.scrollWidth - e.clientWidth}px ${e.textContent.slice(0, 30)}`).join();
            """;

    private Browser browser;
    private TestNode node;

    @BeforeEach
    void start() throws IOException {
        node = new TestNode();
        browser = new Browser();
        browser.driver.manage().window().setSize(new Dimension(1366, 1400));
    }

    @AfterEach
    void stop() {
        List<String> errors = browser.errors();
        browser.close();
        node.close();
        assertThat(errors).isEmpty();
    }

    @Test
    void selectedMessagesAreDeliveredMovedAndPurged() throws IOException {
        node.ok("queue/create", "name", "held");
        try (JMSContext jms = node.jms("")) {
            for (int n = 0; n < 30; n++) {
                jms.createProducer().setDeliveryDelay(3_600_000).send(jms.createQueue("q"), "reminder " + n);
            }
        }
        List<String> ids = node.ok("message/browse", "name", "q", "delayed", true, "count", 30)
                .column("id");

        browser.open(node, "queue?name=q")
                .sees("No messages to show.")
                .press("show-delayed")
                .sees("Due", "reminder 0");
        browser.press("Select " + ids.get(1), "Next", "Select " + ids.get(27))
                .sees("2 messages selected")
                .screenshot("delayed");
        browser.press("Deliver now selected", "Deliver now").sees("Delivered 2 messages.", "Messages 1–25");
        assertThat(node.ok("message/browse", "name", "q").column("id")).containsExactly(ids.get(1), ids.get(27));

        browser.press("Select this page", "Move selected")
                .type("to", "held")
                .press("Move")
                .sees("Moved 25 messages.");
        browser.press("Purge", "confirm", "Purge").sees("Purged 3 messages.", "No messages to show.");
        browser.press("show-delayed", "Select " + ids.get(27), "Purge selected", "confirm", "Purge")
                .sees("Purged 1 message.");
        assertThat(node.ok("message/browse", "name", "q").column("id")).containsExactly(ids.get(1));
    }

    @Test
    void aSubscriptionHasTheMessagePanelsOfAQueue() throws IOException {
        node.ok("topic/create", "name", "prices");
        node.ok("subscription/create", "topic", "prices", "subscription", "in/voices", "client-id", "billing");
        node.ok("message/send", "kind", "topic", "name", "prices", "text", "first price");

        browser.open(node, "topic?name=prices").sees("in/voices").press("Open");
        browser.sees("subscription:prices/billing/in%2Fvoices", "first price", "No consumer");
        browser.press("Pause", "Pause").sees("The subscription is paused");
        browser.press("Purge", "confirm", "Purge").sees("Purged 1 message.", "No messages to show.");
    }

    @Test
    void chartsOpenWithTheHistory() throws IOException {
        browser.open(node, "queues").sees("All queues").script("""
                const rows = Array.from({length: 360}, (_, i) =>
                    ({'age-ms': (360 - i) * 60000, messages: i % 100, sent: i * i, acknowledged: 300 * i}));
                const real = fetch;
                window.fetch = async (url, options) => url.includes('node/history') ? Response.json({rows}) : real(url, options);
                """);

        browser.press("Overview").sees("6 h ago").screenshot("history");

        assertThat(browser.press("recent").text()).doesNotContain("6 h ago");
    }

    @Test
    void theNodesOfAClusterFitToo(@TempDir Path directory) throws IOException {
        ClusterBuilder cluster = new ClusterBuilder(directory, 3);
        try (TestNode first = new TestNode(cluster.settings(1, "node.zone=europe-west4-a"));
                TestNode second = new TestNode(cluster.settings(2, "node.zone=europe-west4-b"));
                TestNode third = new TestNode(cluster.settings(3, "node.zone=europe-west4-b"))) {
            List.of(first, second, third).forEach(each -> each.awaitReadiness(200));
            browser.open(first, "nodes").sees("europe-west4-b", " free of ");
            TestNode.await(browser::text, () -> !browser.text().contains("Loading…"));

            assertThat(browser.screenshot("1366-cluster").script(CUT_OFF)).isEmpty();
        }
    }

    @Test
    void nothingIsCutOffAt1366Pixels() throws IOException {
        node.ok("topic/create", "name", LONG, "stream", true);
        node.ok("group/reset", "group", LONG, "position", "earliest", "topic", LONG);
        try (JMSContext named = node.jms("");
                JMSContext unnamed = node.jms("")) {
            named.setClientID("shipment_service_7d9f8b6c5d_x2k4q_connection_12");
            named.createDurableConsumer(
                    named.createTopic(LONG), LONG, "warehouse_identifier = 'ROTTERDAM_MAASVLAKTE'", false);
            unnamed.createConsumer(unnamed.createQueue(LONG), "warehouse_identifier = 'ROTTERDAM_MAASVLAKTE'");
            node.ok("topic/bind", "topic", LONG, "queue", LONG);
            named.createProducer()
                    .send(named.createQueue(LONG), "x".repeat(300))
                    .send(named.createTopic(LONG), "x".repeat(300));
            try (JMSContext open = named.createContext(JMSContext.SESSION_TRANSACTED)) {
                open.createProducer().send(open.createQueue(LONG), "uncommitted");
                List<String> pages =
                        new ArrayList<>(List.of("queue?name=" + LONG, "topic?name=" + LONG, "group?name=" + LONG));
                pages.addAll(List.of(browser.open(node, "")
                        .sees("Overview")
                        .script("return [...document.querySelectorAll('nav a')].map(a => a.hash.slice(1)).join()")
                        .split(",", -1)));
                List<String> cutOff = new ArrayList<>();
                for (String page : pages) {
                    browser.script("document.querySelector('main').textContent = 'Loading…'");
                    browser.open(node, page);
                    TestNode.await(browser::text, () -> !browser.text().contains("Loading…"));
                    cutOff.add(browser.screenshot("1366-" + page.split("[?]", -1)[0])
                            .script(CUT_OFF));
                }
                assertThat(cutOff).containsOnly("");
            }
        }
    }
}
