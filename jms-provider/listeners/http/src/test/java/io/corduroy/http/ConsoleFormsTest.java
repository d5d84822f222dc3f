package io.corduroy.http;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console's forms say beforehand what an action may and will do, and show an error where it can be seen. */
@Tag("full")
@Tag("ci")
class ConsoleFormsTest {
    /** The name of the field beside the error, "form" if there is none, or "unseen". */
    private static final String PLACE_OF_ERROR = """
            const error = document.querySelector('dialog .error:not(:empty)');
            if (!error) return 'none';
            const {x, y, width, height} = error.getBoundingClientRect();
            if (document.elementFromPoint(x + width / 2, y + height / 2) !== error) return 'unseen';
            return error.closest('.field')?.querySelector('[aria-invalid=true]:focus').name ?? 'form';
            """;

    private static final String ENABLED_ACTIONS = """
            const scope = document.querySelector('dialog') ?? document.querySelector('main');
            return [...scope.querySelectorAll('button:not(th *, [aria-disabled=true])')]
                .filter(button => button.checkVisibility()).map(button => button.textContent).join();
            """;

    private static Browser browser;
    private TestNode node;

    @BeforeAll
    static void startBrowser() {
        browser = new Browser().withQuickUpdates();
    }

    @AfterAll
    static void stopBrowser() {
        browser.close();
    }

    @BeforeEach
    void start() throws IOException {
        node = new TestNode();
    }

    @AfterEach
    void stop() {
        browser.driver.get("about:blank");
        node.close();
        assertThat(browser.errors()).isEmpty();
    }

    private static void awaitResult(String script, String expected) {
        TestNode.await(
                () -> expected + " instead of " + browser.script(script) + " in:\n" + browser.text(),
                () -> browser.script(script).equals(expected));
    }

    @Test
    void anErrorIsShownBesideItsField() throws IOException {
        node.ok("queue/create", "name", "q");
        node.ok("message/send", "name", "q");

        browser.open(node, "queue?name=q").sees("Oldest").press("Settings").type("max-messages", "10k");
        browser.keys("\n");
        awaitResult(PLACE_OF_ERROR, "max-messages");
        browser.screenshot("field-error").type("max-messages", "10").type("partitions", "2");
        browser.keys("\n");
        awaitResult(PLACE_OF_ERROR, "form");

        browser.press("Close", "Send", "More options").type("priority", "11").press("More options", "Send");
        awaitResult(PLACE_OF_ERROR, "priority");
        browser.type("priority", "1").type("properties", "{").press("Send");
        awaitResult(PLACE_OF_ERROR, "properties");

        browser.press("Close", "Move").type("to", "nowhere").press("Move");
        awaitResult(PLACE_OF_ERROR, "to");
        node.ok("queue/create", "name", "nowhere");
        browser.type("selector", "a = ").press("Move");
        awaitResult(PLACE_OF_ERROR, "selector");
    }

    @Test
    void aPurgeCountsWithTheTypedSelectorAndSaysWhyHeldMessagesStay() throws IOException {
        node.ok("queue/create", "name", "q");
        IntStream.range(0, 5).forEach(n -> node.ok("message/send", "name", "q", "properties", Map.of("n", n)));
        node.ok("message/send", "name", "q", "properties", Map.of("n", 5), "delay-ms", 3_600_000);
        try (JMSContext jms = node.jms("");
                JMSContext session = jms.createContext(JMSContext.CLIENT_ACKNOWLEDGE)) {
            assertThat(session.createConsumer(session.createQueue("q"), "n = 0").receive(30_000))
                    .isNotNull();

            browser.open(node, "queue?name=q").type("filter", "n > 2").press("Purge");
            browser.sees("Would purge 3 messages.").screenshot("purge");
            assertThat(node.stat("q", "messages")).isEqualTo("6");
            browser.press("confirm", "Purge").sees("Purged 3 messages.");

            browser.type("filter", "n < 9").press("Purge").sees("Would purge 2 messages.");
            browser.type("selector", "n = 0").misses("Would purge").press("Dry run");
            browser.sees("Would purge 0 messages.", "Consumers hold 1 message, which stays");
            browser.press("confirm", "Purge").sees("Purged 0 messages. Consumers hold 1 message, which stays");
            assertThat(node.stat("q", "messages")).isEqualTo("3");
        }
    }

    @Test
    void actionsAreDisabledWithoutTheirRight(@TempDir Path directory) throws IOException {
        node.close();
        node = new TestNode(TestNode.users(directory, "root", "ann"), "login.superusers=root");
        node.user = "root";
        for (String queue : List.of("orders", "own")) {
            node.ok("queue/create", "name", queue);
            node.ok("message/send", "name", queue, "text", "an order");
        }
        node.ok("topic/create", "name", "events", "stream", true);
        node.ok("subscription/create", "topic", "events", "subscription", "audit", "shared", true);
        node.ok("topic/create", "name", "news");
        node.ok("topic/bind", "topic", "news", "queue", "own");
        node.ok("group/reset", "group", "billing", "topic", "events", "position", "earliest");
        node.ok("acl/grant", "principal", "user:ann", "rights", "monitor");
        node.ok("acl/grant", "principal", "user:ann", "rights", "browse", "on", "*");
        node.ok("acl/enable");

        browser.open(node, "queue?name=orders").type("user", "ann").type("password", TestNode.PASSWORD);
        browser.press("Sign in").sees("an order").press("Select this page");
        awaitResult(ENABLED_ACTIONS, "Settings,Browse,Inspect");
        browser.press("Purge")
                .sees("the manage right on queue \"orders\" is required")
                .screenshot("read-only");
        assertThat(browser.script("return document.querySelector('dialog')")).isEqualTo("null");
        browser.press("Inspect");
        awaitResult(ENABLED_ACTIONS, "Close,Download");
        browser.press("Close", "Settings");
        awaitResult(ENABLED_ACTIONS, "Cancel");
        for (String[] page : new String[][] {
            {"queues", "1–2 of 2", ""},
            {"topics", "events", ""},
            {"topic?name=events", "audit", "Settings,Browse"},
            {"subscription?topic=events&subscription=audit", "Oldest", "Browse"},
            {"group?name=billing", "events\t0", ""},
            {"connections", "Rates by user", ""},
            {"nodes", "Segments", ""},
            {"access", "Access rules", ""}
        }) {
            browser.open(node, page[0]).sees(page[1]);
            awaitResult(ENABLED_ACTIONS, page[2]);
        }

        browser.open(node, "queue?name=own").sees("Unbind");
        node.ok("acl/grant", "principal", "user:ann", "rights", "manage", "on", "queue:own");
        awaitResult(ENABLED_ACTIONS, "Move,Retry,Purge,Rewind,Fork,Pause,Settings,Delete,Browse,Inspect");
    }

    @Test
    void theDryRunOfARetryCountsWhatFits() throws IOException {
        node.ok("queue/create", "name", "DLQ");
        List<String> queues = List.of("few", "small");
        for (String queue : queues) {
            node.ok("queue/create", "name", queue, "max-deliveries", 1);
            try (JMSContext jms = node.jms("");
                    JMSContext failing = jms.createContext(JMSContext.SESSION_TRANSACTED)) {
                JMSConsumer consumer = failing.createConsumer(jms.createQueue(queue));
                for (int length : new int[] {3_000, 3_000, 3_000, 100}) {
                    node.ok("message/send", "name", queue, "text", "x".repeat(length));
                    assertThat(consumer.receive(30_000)).isNotNull();
                    failing.rollback();
                }
            }
        }
        TestNode.await(() -> "dead letters", () -> node.stat("DLQ", "messages").equals("8"));
        node.ok("queue/alter", "name", "few", "max-messages", 3);
        node.ok("queue/alter", "name", "small", "max-bytes", 8_000);

        browser.open(node, "queue?name=DLQ").press("Retry", "dry-run", "Retry");

        browser.sees("Would retry 5 messages.", "few\t3\t1", "small\t2\t2").screenshot("retry-limit");
        assertThat(node.stat("DLQ", "messages")).isEqualTo("8");
        browser.press("dry-run", "Retry").sees("Retried 5 messages.", "few\t3\t1", "small\t2\t2");
    }

    @Test
    void aPropertyHasTheTypeThatWasTyped() {
        node.ok("queue/create", "name", "q");

        browser.open(node, "queue?name=q").press("Send");
        browser.type("properties", "{\"price\": 10.0, \"count\": 10}").press("Send", "Inspect");

        browser.sees("price\n10.0 Double", "count\n10 Integer").press("Close", "Send");
        browser.type("properties", "{\"id\": 9007199254740993}").press("Send").sees("Messages 1–2");
        assertThat(node.ok("message/browse", "name", "q", "selector", "id = 9007199254740993")
                        .rows())
                .hasSize(1);
    }
}
