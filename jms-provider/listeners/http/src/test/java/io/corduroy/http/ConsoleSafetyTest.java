package io.corduroy.http;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSContext;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;

/** The console acts on the rows that the user has chosen, and shows when its server is silent. */
@Tag("full")
@Tag("ci")
class ConsoleSafetyTest {
    /** Holds all requests until {@code release} is called. */
    private static final String HOLD = """
            const real = fetch;
            const released = new Promise(resolve => window.release = resolve);
            window.fetch = (...request) => released.then(() => real(...request));
            """;

    private final TestNode node = new TestNode();
    private final Browser browser = new Browser();

    ConsoleSafetyTest() throws IOException {}

    @AfterEach
    void stop() {
        List<String> errors = browser.errors();
        browser.close();
        node.close();
        assertThat(errors).isEmpty();
    }

    private List<String> origins() {
        return node.ok("message/browse", "name", "DLQ").column("origin");
    }

    private void activateInSecondRow(String control) {
        browser.activate(
                browser.driver.findElement(By.cssSelector("table[aria-label=Messages] tr:nth-child(2) " + control)));
    }

    @Test
    void ofRowsWithOneMessageIdOnlyTheChosenOneIsTaken() {
        node.ok("queue/create", "name", "DLQ");
        node.ok("queue/create", "name", "held");
        node.ok("topic/create", "name", "orders");
        List<String> queues = List.of("billing", "purged", "moved", "retried");
        for (String queue : queues) {
            node.ok("queue/create", "name", queue, "max-deliveries", 1);
            node.ok("topic/bind", "topic", "orders", "queue", queue);
        }
        node.ok("message/send", "kind", "topic", "name", "orders", "text", "order");
        for (String queue : queues) {
            try (JMSContext jms = node.jms("");
                    JMSContext work = jms.createContext(JMSContext.SESSION_TRANSACTED)) {
                work.createConsumer(work.createQueue(queue)).receive();
                work.rollback();
            }
            TestNode.await(() -> "a dead letter", () -> origins().contains("queue://" + queue));
        }
        browser.open(node, "queue?name=DLQ").sees("queue://retried");

        activateInSecondRow("input");
        browser.press("Purge selected", "confirm", "Purge").sees("Purged 1 message.");
        assertThat(origins()).containsExactly("queue://billing", "queue://moved", "queue://retried");

        TestNode.await(browser::text, () -> !browser.text().contains("queue://purged"));
        activateInSecondRow("button");
        browser.press("Move").type("to", "held").press("Move").sees("Moved 1 message.");
        assertThat(origins()).containsExactly("queue://billing", "queue://retried");

        TestNode.await(browser::text, () -> !browser.text().contains("queue://moved"));
        activateInSecondRow("button");
        browser.press("Retry", "Retry").sees("Retried 1 message.");
        assertThat(origins()).containsExactly("queue://billing");
        assertThat(node.stat("retried", "messages")).isEqualTo("1");
    }

    @Test
    void aRequestWithoutAResponseIsShown() throws IOException {
        browser.open(node, "overview").sees("No problems").script(HOLD);

        assertThat(browser.sees("The server has not responded")
                        .screenshot("silent")
                        .text())
                .doesNotContain("No problems");

        browser.script("release()");
        assertThat(browser.sees("No problems").text()).doesNotContain("has not responded");
    }

    @Test
    void aDialogShowsThatItsRequestHasNoResponse() {
        node.ok("queue/create", "name", "q");
        browser.open(node, "queue?name=q").press("live", "Purge", "confirm").script(HOLD);

        browser.press("Purge");

        TestNode.await(
                browser::text,
                () -> browser.script("return document.querySelector('dialog').innerText")
                        .contains("The server has not responded"));
        browser.script("release()");
        browser.sees("Purged 0 messages.");
    }

    @Test
    void anUnreachableServerDoesNotLookHealthy() {
        browser.open(node, "overview")
                .sees("No problems")
                .script("window.fetch = () => Promise.reject(new TypeError())");

        TestNode.await(browser::text, () -> !browser.text().contains("No problems"));
        browser.sees("The server is unreachable.");
    }
}
