package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.cli.command.ExitCode;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that name messages by the addresses that {@code message peek} shows. */
@Tag("slow")
class ChosenMessagesTest {
    private static final Pattern ADDRESS = Pattern.compile("\\d+:\\d+:\\d+:[0-9a-f]{8}(:delayed)?");

    private final Node node = Node.start(NodeConfig.parse("test", "node.partitions: 2\nlisten.address: 127.0.0.1:0"));
    private final String url = node.listen();

    ChosenMessagesTest() throws IOException {}

    @AfterEach
    void stop() {
        node.close();
    }

    private CommandRun run(String line) {
        return CommandRun.of((line + " --url " + url).split(" ", -1));
    }

    private String must(String line) {
        CommandRun run = run(line);
        assertThat(run.status()).as("%s: %s", line, run.err()).isZero();
        return run.out();
    }

    /** The addresses in the rows that contain a text. */
    private List<String> addresses(String peek, String text) {
        return must("message peek " + peek + " --count 100")
                .lines()
                .filter(line -> line.contains(text))
                .flatMap(line -> ADDRESS.matcher(line).results())
                .map(found -> found.group())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"purge dead", "move dead shipping", "retry dead"})
    void ofTwoMessagesWithOneIdOnlyTheNamedOneIsTaken(String action) {
        must("queue create dead");
        must("topic create orders");
        for (String queue : List.of("billing", "shipping")) {
            must("queue create " + queue + " --max-deliveries 1 --dead-letter-queue dead");
            must("topic bind orders " + queue);
        }
        must("message send topic:orders --text order");
        for (String queue : List.of("billing", "shipping")) {
            try (JMSContext context = new CorduroyConnectionFactory(url).createContext(JMSContext.SESSION_TRANSACTED)) {
                context.createConsumer(context.createQueue(queue)).receive();
                context.rollback();
            }
            Await.until("a dead letter", () -> must("message peek dead").contains("queue://" + queue));
        }
        assertThat(addresses("dead", "queue://shipping")).hasSize(1);
        String command = "message " + action + " --messages "
                + addresses("dead", "queue://shipping").get(0);

        must(command);

        assertThat(must("message peek dead")).contains("queue://billing").doesNotContain("queue://shipping");
        assertThat(run(command).status()).isEqualTo(ExitCode.NOT_FOUND);
        assertThat(must("message peek dead")).contains("queue://billing");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--partitions 2", "--partitions 4 --layout 1,2,1,2"})
    void eachPartitionOfAQueueTakesOnlyItsOwn(String layout) {
        must("queue create wide " + layout);
        try (JMSContext context = new CorduroyConnectionFactory(url).createContext()) {
            for (int i = 0; i < 40; i++) {
                context.createProducer()
                        .setProperty("JMSXGroupID", "group" + i)
                        .send(context.createQueue("wide"), i % 3 == 0 ? "chosen" : "stays");
            }
        }

        must("message purge wide --messages " + String.join(",", addresses("wide", "chosen")));

        assertThat(addresses("wide", "chosen")).isEmpty();
        assertThat(addresses("wide", "stays")).hasSize(26);
    }

    @Test
    void delayedMessagesHaveAddressesOfTheirOwn() {
        try (JMSContext context = new CorduroyConnectionFactory(url).createContext()) {
            for (String text : List.of("purged", "delivered", "stays")) {
                context.createProducer().setDeliveryDelay(3_600_000).send(context.createQueue("q"), text);
            }
            context.createProducer().send(context.createQueue("q"), "available");
        }

        must("message purge q --messages " + String.join(",", addresses("q --delayed", "purged")));
        must("message deliver q --messages " + String.join(",", addresses("q --delayed", "delivered")));

        assertThat(must("message peek q --delayed")).contains("stays").doesNotContain("purged", "delivered");
        assertThat(must("message peek q")).contains("available", "delivered").doesNotContain("purged");
    }

    @Test
    void anAddressDoesNotNameTheMessageThatTakesItsPlace() {
        must("message send q --text old");
        List<String> old = addresses("q", "old");
        must("queue delete q --force");
        must("message send q --text new");

        assertThat(run("message purge q --messages " + String.join(",", old)).status())
                .isEqualTo(ExitCode.NOT_FOUND);
        assertThat(run("message purge q --messages=").status()).isEqualTo(ExitCode.USAGE);
        assertThat(run("message purge q --messages 0:99:0:00000000").status()).isEqualTo(ExitCode.USAGE);
        assertThat(must("message peek q")).contains("new");
    }

    @Test
    void aSelectorWithAnotherBrokersNamesIsTranslatedOrRefused() {
        must("message send orders --text usual");
        must("message send orders --text urgent --priority 9");

        CommandRun refused = run("message purge orders --selector AMQSize>0");
        must("message purge orders --selector AMQPriority>4");

        assertThat(refused.err()).contains("AMQSize", "no value");
        assertThat(run("subscription create news large --shared --selector AMQSize>0")
                        .err())
                .contains("no value");
        assertThat(must("message peek orders")).contains("usual").doesNotContain("urgent");
    }
}
