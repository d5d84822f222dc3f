package io.corduroy.http;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Resources, access rules, chart history and message bodies in the console. Names and bodies contain markup, which must stay text. */
@Tag("full")
class ConsoleInsightTest {
    private static Browser browser;

    @SuppressWarnings("NullAway.Init") // each test starts it with its own settings
    private TestNode node;

    @TempDir
    private Path directory;

    @BeforeAll
    static void startBrowser() {
        browser = new Browser();
    }

    @AfterAll
    static void stopBrowser() {
        browser.close();
    }

    @AfterEach
    void stop() {
        assertThat(browser.script("return document.querySelectorAll('main b, dialog b').length"))
                .isEqualTo("0");
        browser.input = Browser.Input.MOUSE;
        browser.driver.get("about:blank");
        node.close();
        assertThat(browser.errors()).isEmpty();
    }

    @Test
    void showsProducersAndDeletesIdleQueues() throws IOException {
        node = new TestNode();
        node.ok("queue/create", "name", "<b>unused");
        try (JMSContext jms = node.jms("")) {
            jms.setClientID("<b>shop");
            jms.createProducer().send(jms.createQueue("orders"), "x");

            browser.open(node, "producers")
                    .sees("All producers", "orders", "<b>shop", "corduroy")
                    .screenshot("producers");
            browser.press("orders").sees("Producers", "<b>shop");
            browser.press("Connections").sees("Rates by user", "Acked/s").screenshot("connections");
        }
        TestNode.await(
                () -> "two idle queues",
                () -> node.ok("queue/delete-idle", "pattern", "*", "idle", "1s", "dry-run", true)
                                .rows()
                                .size()
                        == 2);
        browser.press("Queues", "Delete idle queues")
                .type("pattern", "*")
                .type("idle", "1s")
                .press("Dry run")
                .sees("1 queue would be deleted: <b>unused. Idle but kept: 1.")
                .screenshot("idle")
                .press("confirm", "Delete idle queues")
                .sees("Deleted 1 queue.");
        assertThat(node.ok("queue/list").column("name")).containsExactly("orders");
    }

    @Test
    void bindsAndUnbindsAQueue() throws IOException {
        node = new TestNode();
        node.ok("topic/create", "name", "orders");
        node.ok("queue/create", "name", "<b>billing");

        browser.open(node, "topics")
                .press("orders", "Bind queue")
                .type("queue", "<b>billing")
                .type("selector", "region = '<b>'")
                .press("Bind queue")
                .sees("Bound <b>billing.", "region = '<b>'", "There are no subscriptions.")
                .screenshot("bindings");
        browser.press("<b>billing")
                .sees("In flight", "region = '<b>'")
                .press("Unbind", "confirm", "Unbind")
                .sees("There are no bindings.");

        assertThat(node.ok("topic/bindings").rows()).isEmpty();
    }

    @Test
    void showsDiskAndMemory() throws IOException {
        node = new TestNode("node.partitions=1", "node.data=" + directory.resolve("data"));

        browser.open(node, "nodes").sees("Disk and memory", " free of ");

        assertThat(browser.script("return document.querySelectorAll('meter').length"))
                .isEqualTo("2");
    }

    @ParameterizedTest
    @EnumSource
    void managesAccessRules(Browser.Input input) throws IOException {
        browser.input = input;
        node = new TestNode(TestNode.users(directory, "root", "<b>ann"), "login.superusers=root");
        node.user = "root";
        node.ok("acl/assign", "principal", "user:<b>ann", "role", "shop");
        node.ok("acl/limit", "principal", "user:*", "rate", 5);
        node.ok("acl/grant", "principal", "user:root", "rights", "monitor");
        browser.open(node, "access")
                .type("user", "root")
                .type("password", TestNode.PASSWORD)
                .press("Sign in")
                .sees("Not enforced", "root Superuser", "user:<b>ann\tHas role\tshop");

        browser.press("Grant to <b>ann")
                .type("rights", "send")
                .type("on", "queue:in")
                .press("Grant")
                .sees("user:<b>ann\tSend\tqueue:in");
        browser.press("Enforce rules", "confirm", "Enforce rules")
                .sees("Whatever is not granted")
                .screenshot("access");
        assertThat(node.ok("acl/status").column("enforcement")).containsExactly("on");

        for (String rule : new String[] {
            "send queue:in from user:<b>ann",
            "role shop from user:<b>ann",
            "rate 5 from user:*",
            "monitor from user:root"
        }) {
            browser.press("Remove " + rule, "Remove");
            TestNode.await(
                    () -> "the removal of " + rule,
                    () -> browser.script(
                                    "return !document.querySelector(`dialog, [aria-label='${arguments[0]}']`)",
                                    "Remove " + rule)
                            .equals("true"));
        }
        assertThat(node.ok("acl/list").rows()).isEmpty();
    }

    @Test
    void managesUsers() throws IOException {
        node = new TestNode(TestNode.users(directory, "root"));
        node.user = "root";
        browser.open(node, "access")
                .type("user", "root")
                .type("password", TestNode.PASSWORD)
                .press("Sign in")
                .sees("In the users file");

        browser.press("Add user")
                .type("name", "<b>shop")
                .press("field-generate", "Add user")
                .sees("Copy the password now")
                .press("Close")
                .sees("<b>shop", "In the cluster");
        browser.press("Disable <b>shop", "confirm", "Disable").sees("Disabled the user");
        assertThat(node.ok("user/list").column("disabled")).containsExactly("true", "false");
        browser.press("Remove <b>shop", "confirm", "Remove").sees("Removed the user");
        assertThat(node.ok("user/list").column("name")).containsExactly("root");
    }

    @Test
    void chartsSurviveAReload() throws IOException {
        node = new TestNode();
        node.ok("queue/create", "name", "q");
        String points = "return document.querySelector('figure:last-child polyline')?.points.length ?? 0";
        for (String page : new String[] {"overview", "queue?name=q"}) {
            browser.open(node, page).sees("Backlog");
            TestNode.await(() -> "three samples", () -> Integer.parseInt(browser.script(points)) >= 3);

            browser.driver.navigate().refresh();

            assertThat(Integer.parseInt(browser.sees("Backlog").script(points))).isGreaterThan(3);
        }
    }

    @Test
    void formatsJsonWithoutChangingItAndDownloadsTheNewestBody() throws IOException {
        node = new TestNode();
        String json = "{\"id\":12345678901234567890,\"2\":1.0,\"1\":[\"<b>a, \\\"{\\\"\",{}],\"id\":null}";
        node.ok("queue/create", "name", "q");
        IntStream.range(0, 30).forEach(n -> node.ok("message/send", "name", "q", "text", "old " + n));
        String id =
                node.ok("message/send", "name", "q", "text", json).field("id").toString();
        browser.driver.executeCdpCommand(
                "Browser.setDownloadBehavior", Map.of("behavior", "allow", "downloadPath", directory.toString()));

        browser.open(node, "queue?name=q")
                .sees("old 0")
                .press("newest-first")
                .sees("old 29")
                .press("Inspect " + id);

        browser.sees("""
                {
                  "id": 12345678901234567890,
                  "2": 1.0,
                  "1": [
                    "<b>a, \\"{\\"",
                    {}
                  ],
                  "id": null
                }""").screenshot("json");
        browser.press("format");
        assertThat(browser.script("return document.querySelector('pre').textContent"))
                .isEqualTo(json);
        browser.press("Download");
        Path file = directory.resolve(id.replace(':', '-') + ".json");
        TestNode.await(
                () -> "the download", () -> Files.exists(file) && file.toFile().length() > 0);
        assertThat(file).hasContent(json);
    }

    @Test
    void aQueueShowsWhatItHasDropped() throws IOException {
        node = new TestNode();
        node.ok("queue/create", "name", "q", "max-messages", 1, "overflow", "drop-oldest");
        IntStream.range(0, 3).forEach(n -> node.ok("message/send", "name", "q"));

        browser.open(node, "queue?name=q").sees("Dropped\n2");
    }

    @Test
    void aStreamShowsTheLagOfItsKafkaGroups() throws IOException {
        node = new TestNode("node.partitions=1");
        for (String stream : new String[] {"orders", "other"}) {
            node.ok("topic/create", "name", stream, "stream", true);
            IntStream.range(0, 5).forEach(n -> node.ok("message/send", "kind", "topic", "name", stream));
            node.ok("group/reset", "group", "<b>both", "topic", stream, "position", 1);
        }
        node.ok("group/reset", "group", "elsewhere", "topic", "other", "position", 0);

        browser.open(node, "topic?name=orders").sees("<b>both\tEmpty\t0\t4");

        assertThat(browser.text()).doesNotContain("elsewhere");
    }
}
