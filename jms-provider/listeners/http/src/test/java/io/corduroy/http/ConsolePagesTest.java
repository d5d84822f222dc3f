package io.corduroy.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.transport.LocalPorts;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console's pages stay true as the server changes, and speak the operator's language. */
@Tag("full")
@Tag("ci")
class ConsolePagesTest {
    /** Fails the requests whose URL contains the argument, until {@code restore} is called. */
    private static final String INTERRUPT = """
            const [real, part] = [fetch, arguments[0]];
            window.fetch = (url, options) => url.includes(part) ? Promise.reject(new TypeError()) : real(url, options);
            window.restore = () => window.fetch = real;
            """;

    private static Browser browser;
    private TestNode node;

    @BeforeAll
    static void startBrowser() {
        browser = new Browser().withQuickUpdates();
        browser.driver.executeCdpCommand("Emulation.setTimezoneOverride", Map.of("timezoneId", "Asia/Kolkata"));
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

    @Test
    void aStreamThatIsOpenedDuringAnOutageRecovers(@TempDir Path directory) throws IOException {
        String[] settings = {
            "http.address=127.0.0.1:" + LocalPorts.reserve(),
            "node.partitions=1",
            "log.segment-size=8MiB",
            "node.data=" + directory
        };
        node.close();
        node = new TestNode(settings);
        node.ok("topic/create", "name", "events", "stream", true);
        node.ok("message/send", "kind", "topic", "name", "events", "text", "first event");
        browser.open(node, "topics").sees("events Stream");
        node.close();
        browser.open(node, "topic?name=events")
                .sees("The server is unreachable.")
                .misses("Create topic");

        node = new TestNode(settings);

        browser.sees("Offsets", "Add partitions", "first event").misses("unreachable");
    }

    @Test
    void messagesAndTracesRecoverFromAFailedRequest() {
        node.ok("queue/create", "name", "q");
        Object id = node.ok("message/send", "name", "q", "text", "first order").field("id");
        browser.open(node, "queues").sees("1–1 of 1").script(INTERRUPT, "message/");
        browser.press("q").sees("The server is unreachable.").script("restore()");

        browser.sees("first order").misses("unreachable").script(INTERRUPT, "message/");

        browser.open(node, "trace?id=" + id).sees("The server is unreachable.").script("restore()");
        browser.sees("Waiting").misses("unreachable");
    }

    @Test
    void theConsoleStartsOnceTheServerResponds() {
        Map<String, Object> added = browser.driver.executeCdpCommand(
                "Page.addScriptToEvaluateOnNewDocument",
                Map.of("source", "(function() {" + INTERRUPT + "})('session/open')"));
        browser.open(node, "queues").sees("The console is unavailable");
        browser.driver.executeCdpCommand("Page.removeScriptToEvaluateOnNewDocument", added);

        browser.script("restore()");

        browser.sees("There are no queues.");
    }

    @Test
    void anEmptyListShowsANewMessageAndAnyOtherOffersARefresh() throws IOException {
        node.ok("queue/create", "name", "q");
        node.ok("message/send", "name", "q", "delay-ms", 3_600_000);
        browser.open(node, "queue?name=q").sees("No messages to show.");
        String whileEmpty = browser.text();

        node.ok("message/send", "name", "q", "text", "first order");
        browser.sees("first order").misses("have changed");
        node.ok("message/send", "name", "q", "text", "second order");
        browser.sees("The messages have changed").screenshot("changed");

        assertThat(browser.text()).doesNotContain("second order");
        browser.press("Refresh").sees("second order").misses("have changed");
        assertThat(whileEmpty).contains("Tick “Delayed” to see 1 delayed message.");
    }

    @Test
    void aFullDestinationShowsItsLimitAndWhatHappensToSends() throws IOException {
        node.ok("queue/create", "name", "q", "max-messages", 2);
        node.ok("queue/create", "name", "wide", "max-messages", 1, "partitions", 3, "overflow", "block");
        node.ok("topic/create", "name", "t", "max-bytes", "1KiB", "overflow", "drop-oldest");
        node.ok("subscription/create", "topic", "t", "subscription", "audit", "shared", true);
        node.ok("message/send", "name", "q");
        node.ok("message/send", "name", "wide");
        node.ok("message/send", "kind", "topic", "name", "t", "text", "x".repeat(600));

        assertThat(browser.open(node, "queue?name=q").sees("Max messages\n2").text())
                .doesNotContain("Full");
        node.ok("message/send", "name", "q");
        browser.sees("Full", "Sends are refused").screenshot("full");
        browser.open(node, "queue?name=wide")
                .sees("Max messages per partition\n1", "A partition has reached its limit. Producers wait");
        browser.open(node, "topic?name=t").sees("Max bytes\n1KiB", "The oldest messages are dropped");
    }

    @Test
    void consumersAndProducersAreFoundByClientId() {
        try (JMSContext billing = node.jms("");
                JMSContext shipping = node.jms("")) {
            billing.setClientID("billing");
            shipping.setClientID("shipping");
            for (JMSContext jms : new JMSContext[] {billing, shipping}) {
                jms.createConsumer(jms.createQueue("in"));
                jms.createProducer().send(jms.createQueue("out"), "x");
            }

            for (String page : new String[] {"consumers", "producers"}) {
                browser.open(node, page).sees("All " + page, "1–2 of 2").type("search", "BILL");
                assertThat(browser.sees("1–1 of 1", "billing").text()).doesNotContain("shipping");
            }
        }
    }

    @Test
    void timesAreInUtcAndCanBePastedIntoAField() {
        node.ok("topic/create", "name", "s", "stream", true);
        node.ok("message/send", "kind", "topic", "name", "s", "text", "an event", "ttl-ms", 3_600_000);
        TestNode.Response sent = node.ok("message/browse", "kind", "topic", "name", "s");

        browser.open(node, "topic?name=s").sees(toSeconds(sent, "timestamp") + " UTC");

        browser.press("Inspect").sees(toSeconds(sent, "expires"));
        assertThat(browser.text()).doesNotContainPattern("\\dT\\d");
        browser.press("Close").type("from", "2999-01-01 00:00:00 UTC").press("Browse");
        browser.sees("No messages to show.");
    }

    private static String toSeconds(TestNode.Response browsed, String header) {
        return browsed.column(header).get(0).substring(0, 19).replace('T', ' ');
    }

    @Test
    void durationsAreShownAsPeopleWriteThem() {
        node.ok("queue/create", "name", "q");
        browser.open(node, "queues").sees("1–1 of 1").script("""
                const real = fetch;
                window.fetch = async (url, options) => {
                  const result = await (await real(url, options)).json();
                  if (url.includes('queue/stat')) result.rows[0]['oldest-ms'] = '5400000';
                  if (url.includes('queue/diagnose')) result.rows = [
                    {reason: 'held', detail: 'It has acknowledged nothing for 93784000 ms.'},
                    {reason: 'no-selector-matches', detail: "note = 'for 60000 ms'"}];
                  return Response.json(result);
                };
                """);

        browser.press("q").sees("Oldest\n1 h 30 min", "nothing for 1 d 2 h.", "note = 'for 60000 ms'");
    }

    @Test
    void aConnectionIsNamedByItsClientId() throws IOException {
        node.ok("queue/create", "name", "jobs");
        node.ok("message/send", "name", "jobs");
        try (JMSContext jms = node.jms("")) {
            jms.setClientID("<i>worker");
            JMSContext session = jms.createContext(JMSContext.CLIENT_ACKNOWLEDGE);
            try (session) {
                assertThat(session.createConsumer(session.createQueue("jobs")).receive(30_000))
                        .isNotNull();

                browser.open(node, "queue?name=jobs")
                        .sees("of connection <i>worker, which")
                        .screenshot("held");
                browser.press("<i>worker").sees("Consumers of connection <i>worker");
                browser.press("Disconnect").sees("Disconnect <i>worker");
            }
        }
    }

    @Test
    void backRestoresTheSearchTheOrderAndThePage() {
        node.ok("queue/create", "name", "other");
        IntStream.range(10, 40).forEach(n -> node.ok("queue/create", "name", "q" + n));
        IntStream.range(0, 30).forEach(n -> node.ok("message/send", "name", "q10", "text", "body " + n + "."));
        browser.open(node, "queues").type("search", "q").sees("1–25 of 30");
        browser.press("Name", "Name").sees("q39").press("Next").sees("26–30 of 30");
        browser.press("q10", "newest-first").sees("body 29.").press("Next").sees("Messages 26–30");
        browser.press("Topics").sees("There are no topics.");

        browser.driver.navigate().back();
        browser.sees("Messages 26–30", "body 0.");
        browser.driver.navigate().back();

        browser.sees("26–30 of 30", "q10");
        assertThat(browser.find("search").getDomProperty("value")).isEqualTo("q");
        assertThat(browser.script("return document.querySelector('[aria-sort=descending]').textContent"))
                .isEqualTo("Name");
        browser.press("Topics", "Queues").sees("1–25 of 31");
    }

    @Test
    void adviceNamesButtonsAndFieldsInsteadOfCommands() {
        node.ok("queue/create", "name", "q", "paused", true);

        browser.open(node, "queue?name=q").sees("The queue is paused; choose “Resume”.");

        browser.open(node, "connections").press("Disconnect many").sees("as shown by the Connections page");
        browser.press("Dry run").sees("specify “Of user”, “Address” or both");
        browser.open(node, "queue?name=corduroy queue resume").sees("\"corduroy queue resume\" does not exist");
    }
}
