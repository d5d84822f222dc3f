package io.corduroy.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.harness.ClusterBuilder;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.XAJMSContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** Every action of the console, by mouse and by keyboard. Screenshots go to {@code target/screenshots}. */
@Tag("full")
class ConsoleTest {
    private static Browser browser;
    private TestNode node;

    @BeforeAll
    static void startBrowser() {
        browser = new Browser();
    }

    @AfterAll
    static void stopBrowser() {
        browser.close();
    }

    @BeforeEach
    void start() throws IOException {
        node = new TestNode();
        browser.input = Browser.Input.MOUSE;
    }

    @AfterEach
    void stop() {
        browser.driver.get("about:blank");
        node.close();
        assertThat(browser.errors()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    @Tag("ci")
    void managesAQueue(Browser.Input input) throws IOException {
        browser.input = input;
        browser.open(node, "")
                .sees("There are no queues.")
                .press("Queues", "Create queue")
                .type("name", "orders")
                .press("More options")
                .type("partitions", "x")
                .press("Create queue")
                .sees("\"x\"");
        browser.type("partitions", "2")
                .press("Create queue")
                .sees("Created orders.")
                .press("orders")
                .sees("Empty");
        assertThat(node.stat("orders", "partitions")).isEqualTo("2");

        browser.press("Send")
                .type("text", "hello")
                .type("properties", "{\"n\":1}")
                .screenshot("send")
                .press("Send")
                .sees("Sent ID:", "hello", "No consumer");
        assertThat(node.ok("message/browse", "name", "orders", "selector", "n = 1")
                        .column("text"))
                .containsExactly("hello");
        browser.press("Pause", "Pause").sees("Paused orders.");
        assertThat(node.stat("orders", "paused")).isEqualTo("true");
        browser.press("Resume", "Resume").sees("Resumed orders.");
        assertThat(node.stat("orders", "paused")).isEqualTo("false");
        browser.press("Settings").type("max-messages", "77").press("Save").sees("Saved");
        assertThat(node.stat("orders", "max-messages")).isEqualTo("77");

        browser.press("Purge", "Purge").keys(Keys.ESCAPE); // not confirmed
        assertThat(browser.script("return document.activeElement.textContent")).isEqualTo("Purge");
        browser.press("Purge", "confirm", "Cancel");
        assertThat(node.stat("orders", "messages")).isEqualTo("1");
        browser.press("Delete", "force", "confirm", "Delete").sees("Deleted orders.", "There are no queues.");
    }

    @ParameterizedTest
    @EnumSource
    void movesRetriesAndPurgesDeadLetters(Browser.Input input) throws IOException {
        browser.input = input;
        node.ok("queue/create", "name", "orders", "max-deliveries", 1);
        node.ok("queue/create", "name", "parked");
        IntStream.range(0, 8)
                .forEach(n ->
                        node.ok("message/send", "name", "orders", "text", "order " + n, "properties", Map.of("n", n)));
        try (JMSContext jms = node.jms("");
                JMSContext failing = jms.createContext(JMSContext.SESSION_TRANSACTED)) {
            JMSConsumer consumer = failing.createConsumer(jms.createQueue("orders"));
            for (int n = 0; n < 8; n++) {
                assertThat(consumer.receive(30_000)).isNotNull();
                failing.rollback();
            }
        }
        TestNode.await(
                () -> "dead letters",
                () -> node.ok("queue/list", "pattern", "DLQ").column("messages").contains("8"));

        browser.open(node, "queue?name=DLQ")
                .sees("Messages 1–8")
                .screenshot("queue")
                .press("Inspect")
                .sees("DELIVERIES_USED_UP", "Integer")
                .screenshot("message")
                .press("Close");
        browser.press("Inspect", "Retry", "Retry").sees("Retried 1 message.", "Messages 1–7");
        browser.press("Inspect", "Move").type("to", "parked").press("Move").sees("Moved 1 message.", "Messages 1–6");
        browser.press("Inspect", "Purge", "confirm", "Purge").sees("Purged 1 message.", "Messages 1–5");
        browser.press("Retry")
                .type("limit", "1")
                .press("dry-run", "Retry")
                .sees("Would retry 1 message.")
                .screenshot("retry")
                .press("dry-run", "Retry")
                .sees("Messages 1–4");
        browser.press("Move")
                .type("to", "parked")
                .type("selector", "n = 5")
                .press("Move")
                .sees("Messages 1–3");
        browser.type("filter", "n > 5")
                .press("Browse")
                .sees("Messages 1–2")
                .press("Purge", "confirm", "Purge")
                .sees("Purged 2 messages.");

        assertThat(node.ok("message/browse", "name", "orders").column("text")).containsExactly("order 0", "order 3");
        assertThat(node.ok("message/browse", "name", "parked").column("text")).containsExactly("order 1", "order 5");
        assertThat(node.ok("message/browse", "name", "DLQ").column("text")).containsExactly("order 4");
    }

    @ParameterizedTest
    @EnumSource
    void searchesSortsAndPages(Browser.Input input) {
        browser.input = input;
        IntStream.range(10, 40).forEach(n -> node.ok("queue/create", "name", "q" + n));
        IntStream.range(0, 30).forEach(n -> node.ok("message/send", "name", "q39", "text", "body " + n));

        browser.open(node, "queues")
                .sees("1–25 of 30")
                .press("Next")
                .sees("26–30 of 30", "q39")
                .press("Previous")
                .sees("q10");
        browser.press("Messages")
                .sees("1–25 of 30", "q39")
                .type("search", "Q39")
                .sees("1–1 of 1")
                .press("q39");
        browser.sees("Messages 1–25")
                .press("Next")
                .sees("Messages 26–30", "body 29")
                .press("Previous")
                .sees("body 0");
    }

    @ParameterizedTest
    @EnumSource
    void managesATopic(Browser.Input input) throws IOException {
        browser.input = input;
        browser.open(node, "")
                .press("Topics", "Create topic")
                .type("name", "news")
                .press("Create topic")
                .sees("Created news.");
        browser.press("news", "Subscribe")
                .type("subscription", "audit")
                .press("shared", "Subscribe")
                .sees("Created audit.");
        browser.press("Send")
                .type("text", "headline")
                .press("Send")
                .sees("Sent ID:", "headline")
                .screenshot("topic");
        assertThat(node.ok("subscription/list").column("messages")).containsExactly("1");
        browser.press("Settings").type("max-messages", "77").press("Save").sees("Saved");
        assertThat(node.ok("topic/stat", "name", "news").column("max-messages")).containsExactly("77");
        browser.press("Unsubscribe", "confirm", "Unsubscribe").sees("Deleted audit.", "There are no subscriptions.");
        browser.press("Delete", "confirm", "Delete").sees("There are no topics.");
    }

    @ParameterizedTest
    @EnumSource
    void explainsAStuckQueueAndDisconnectsItsConsumer(Browser.Input input) throws IOException {
        browser.input = input;
        node.ok("queue/create", "name", "jobs");
        node.ok("message/send", "name", "jobs", "text", "slow job");
        try (JMSContext jms =
                new CorduroyConnectionFactory(node.brokerUrl).createContext(JMSContext.CLIENT_ACKNOWLEDGE)) {
            jms.setClientID("<i>worker</i>");
            jms.createConsumer(jms.createQueue("jobs"), "region = '<b>'");
            browser.open(node, "queue?name=jobs").sees("No selector matches", "region = '<b>'");
            assertThat(jms.createConsumer(jms.createQueue("jobs")).receive(30_000))
                    .isNotNull();
            node.ok("message/send", "name", "jobs", "delay-ms", 600_000);
            browser.sees("Held by consumer", "Delayed 1 message")
                    .press("<i>worker</i>")
                    .sees("Consumers of connection <i>worker</i>")
                    .press("jobs");
            browser.press("Browse")
                    .sees("No messages to show.")
                    .press("retained")
                    .sees("slow job")
                    .screenshot("stuck");

            browser.press("Consumers").sees("1–2 of 2").press("<i>worker</i>").sees("Consumers of connection", "jobs");
            browser.press("Connections")
                    .sees("1–1 of 1")
                    .screenshot("connections")
                    .press("Disconnect", "confirm", "Disconnect")
                    .sees("Closed the connection.", "No client is connected.");
            assertThat(node.stat("jobs", "in-flight")).isEqualTo("0");
        }
    }

    @ParameterizedTest
    @EnumSource
    void decidesInDoubtTransactions(Browser.Input input) throws Exception {
        browser.input = input;
        browser.open(node, "").press("Transactions");
        for (String decision : List.of("Commit", "Roll back")) {
            try (XAJMSContext jms = new CorduroyXAConnectionFactory(node.brokerUrl).createXAContext()) {
                Xid xid = new NamedXid(decision);
                jms.getXAResource().start(xid, XAResource.TMNOFLAGS);
                jms.createProducer().send(jms.createQueue("payments"), decision);
                jms.getXAResource().end(xid, XAResource.TMSUCCESS);
                jms.getXAResource().prepare(xid);
            }
            browser.sees("Prepared")
                    .screenshot("transactions")
                    .press(decision, "confirm", decision)
                    .sees("The branch is");
            browser.press("Forget", "confirm", "Forget").sees("Forgot", "No transaction is open");
        }
        assertThat(node.ok("message/browse", "name", "payments").column("text")).containsExactly("Commit");
    }

    @ParameterizedTest
    @EnumSource
    @Tag("ci")
    void signsInAndOutAndShowsDenials(Browser.Input input, @TempDir Path directory) throws IOException {
        browser.input = input;
        try (TestNode secured = new TestNode(TestNode.users(directory, "root", "ann"), "login.superusers=root")) {
            secured.user = "root";
            secured.ok("queue/create", "name", "orders");
            secured.ok("acl/grant", "principal", "user:ann", "rights", "browse", "on", "queue:orders");
            secured.ok("acl/enable");

            browser.open(secured, "")
                    .type("user", "ann")
                    .type("password", "x")
                    .press("Sign in")
                    .sees("wrong user name")
                    .screenshot("sign-in");
            browser.type("password", TestNode.PASSWORD).press("Sign in").sees("ann on node");
            browser.driver.navigate().refresh();
            secured.user = "ann";
            browser.press("orders").sees("No messages to show.").screenshot("denied");
            TestNode.await(
                    () -> "a disabled Send", () -> browser.find("Send").getDomAttribute("aria-disabled") != null);
            browser.press("Send")
                    .sees(secured.post("message/send", "name", "orders")
                            .field("message")
                            .toString());
            browser.press("Sign out").sees("Password");
            assertThat(browser.script("return sessionStorage.length")).isEqualTo("0");
        }
    }

    @ParameterizedTest
    @EnumSource
    void managesACluster(Browser.Input input, @TempDir Path directory) throws IOException {
        browser.input = input;
        ClusterBuilder cluster = new ClusterBuilder(directory, 3);
        try (TestNode first = new TestNode(cluster.settings(1));
                TestNode second = new TestNode(cluster.settings(2))) {
            try (TestNode third = new TestNode(cluster.settings(3))) {
                List.of(first, second, third).forEach(each -> each.awaitReadiness(200));
                browser.open(first, "")
                        .press("All replicas in sync", "Drain node 2", "Drain")
                        .sees("Draining node 2.", "Stop draining");
                assertThat(first.ok("cluster/status").column("presence").get(1)).contains("draining");
                browser.press("Stop draining", "Stop draining")
                        .sees("can lead")
                        .press("Rebalance", "Rebalance")
                        .sees("Rebalancing has started.");
            }
            browser.sees("Offline", "Under replicated")
                    .screenshot("cluster")
                    .press("Overview")
                    .sees("partitions under-replicated", "Node 3: node-unreachable", "Start the node")
                    .screenshot("problems");
        }
    }

    @ParameterizedTest
    @EnumSource
    void showsThePartitionsThatDependOnOneZone(Browser.Input input, @TempDir Path directory) throws IOException {
        browser.input = input;
        ClusterBuilder cluster = new ClusterBuilder(directory, 3);
        try (TestNode first = new TestNode(cluster.settings(1, "node.zone=east"));
                TestNode second = new TestNode(cluster.settings(2, "node.zone=east"));
                TestNode third = new TestNode(cluster.settings(3, "node.zone=west"))) {
            List.of(first, second, third).forEach(each -> each.awaitReadiness(200));
            browser.open(first, "")
                    .press("4 partitions would not survive the loss of a zone")
                    .sees("Needs east", "0 1 2 3")
                    .press("Set leader zone")
                    .type("zone", "west")
                    .press("Set leader zone")
                    .sees("Leader zone\nwest")
                    .screenshot("zones");
            TestNode.await(
                    () -> "the metric",
                    () -> first.get("/metrics")
                            .text()
                            .lines()
                            .anyMatch(line -> line.matches("corduroy_node_zone_risk_partitions\\S* 4(\\.0)?")));
        }
    }

    @ParameterizedTest
    @EnumSource
    void liveUpdatesCanBeStoppedAndReportAnOutage(Browser.Input input) {
        browser.input = input;
        browser.open(node, "").sees("No problems").press("live", "Nodes").sees("standalone node", "Segments");
        node.close();

        browser.driver.executeAsyncScript("setTimeout(arguments[0], 3000)");

        assertThat(browser.text()).doesNotContain("unreachable");
        browser.press("live").sees("The server is unreachable.");
        browser.input = Browser.Input.KEYBOARD;
        assertThat(browser.press("Skip to content").script("return document.activeElement.tagName"))
                .isEqualTo("H1");
    }

    @ParameterizedTest
    @EnumSource
    void aReplacedControlIsLookedUpAgain(Browser.Input input) {
        browser.input = input;
        WebElement replaced = browser.open(node, "").sees("Longest queues").find("Topics");
        browser.script("arguments[0].replaceWith(arguments[0].cloneNode(true))", replaced);

        assertThat(browser.activate(replaced)).isFalse();
        browser.press("Topics").sees("There are no topics.");
    }

    @Test
    void theOverviewLeavesOutInternalQueues() throws IOException {
        for (String name : List.of("corduroy.transfer.1", "corduroy.orders")) {
            node.ok("queue/create", "name", name);
        }

        assertThat(browser.open(node, "").sees("corduroy.orders").text()).doesNotContain("corduroy.transfer");
        browser.press("Queues").sees("corduroy.transfer.1");
    }

    @Test
    @Tag("ci")
    void namesAndBodiesStayText() throws IOException {
        String markup = "<img src=x onerror=document.title=1>\"'</td><script>document.title=1</script>";
        for (String name :
                List.of(markup, "a/../b?c=d&e#f%20+ *", "__proto__", "w".repeat(200), "x" + (char) 0x202e + "y")) {
            String shown = name.replace(String.valueOf((char) 0x202e), "\\u202e");
            node.ok("queue/create", "name", name);
            node.ok("message/send", "name", name, "text", markup, "type", markup, "properties", Map.of(markup, markup));

            browser.open(node, "queues").press(shown, "Inspect").sees(markup + " String");

            assertThat(browser.script("return document.querySelector('pre').textContent"))
                    .isEqualTo(markup);
            assertThat(browser.script("return document.querySelectorAll('body img, body script').length"))
                    .as("only the logo")
                    .isEqualTo("1");
            assertThat(browser.driver.getTitle()).isEqualTo(shown + " · Corduroy");
            browser.press("Purge", "confirm", "Purge").sees("No messages to show.");
            assertThat(node.stat(name, "messages")).isEqualTo("0");
        }
        browser.press("Queues").sees("1–5 of 5").screenshot("hostile");
    }

    @Test
    void theOverviewChartsTraffic() throws IOException {
        List<String> queues = List.of("orders", "payments", "shipping.labels", "email.outbound", "invoices");
        Random random = new Random(1);
        try (JMSContext jms = node.jms("")) {
            queues.subList(0, 3)
                    .forEach(name -> jms.createConsumer(jms.createQueue(name)).setMessageListener(message -> {}));
            try (JMSContext sender = node.jms("")) {
                browser.open(node, "");
                TestNode.await(() -> "twelve samples", () -> {
                    random.ints(random.nextInt(60), 0, 8)
                            .forEach(i -> sender.createProducer()
                                    .send(sender.createQueue(queues.get(i % 5)), "x".repeat(300)));
                    return browser.script("return document.querySelector('polyline')?.points.length >= 12")
                            .equals("true");
                });
            }
            assertThat(browser.screenshot("overview").text())
                    .containsPattern("In [1-9]")
                    .containsPattern("Out [1-9]")
                    .contains(queues);

            browser.driver.executeCdpCommand(
                    "Emulation.setEmulatedMedia",
                    Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", "dark"))));
            browser.driver.executeCdpCommand(
                    "Emulation.setDeviceMetricsOverride",
                    Map.of("width", 390, "height", 900, "deviceScaleFactor", 1, "mobile", false));
            assertThat(browser.screenshot("narrow-dark")
                            .script("return document.documentElement.scrollWidth <= innerWidth"))
                    .isEqualTo("true");
        } finally {
            browser.driver.executeCdpCommand("Emulation.setEmulatedMedia", Map.of());
            browser.driver.executeCdpCommand("Emulation.clearDeviceMetricsOverride", Map.of());
        }
    }

    private record NamedXid(String name) implements Xid {
        @Override
        public int getFormatId() {
            return 1;
        }

        @Override
        public byte[] getGlobalTransactionId() {
            return name.getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public byte[] getBranchQualifier() {
            return new byte[] {1};
        }
    }
}
