package io.corduroy.scale;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Prints how long a rewind and a trace of a consumed backlog take, and what its fork adds to the disk. */
@Tag("full")
class ReplayTest {
    private static final int MESSAGES = Stage.size("replayed", 200_000);
    private static final int BODY_BYTES = 1_024;

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void rewindsForksAndTracesAConsumedBacklog() throws Exception {
        try (Stage stage = new Stage("replay", List.of("-Xmx512m"))) {
            stage.server.start();
            administer(stage, AdminVerb.QUEUE_CREATE, Map.of("name", "orders", "retention-time", "1d"));
            fill(stage);
            String middle = consumeAll(stage, "orders", System.nanoTime());
            long before = storedBytes(stage);
            long logBefore = logBytes(stage);

            long startNs = System.nanoTime();
            assertThat(administer(stage, AdminVerb.MESSAGE_TRACE, Map.of("id", middle)))
                    .map(row -> row.get("event"))
                    .containsExactly("sent", "acknowledged", "retained");
            Stage.say("trace in %d MiB after a restart: %d ms", Stage.mib(before), msSince(startNs));

            startNs = System.nanoTime();
            administer(stage, AdminVerb.QUEUE_FORK, Map.of("name", "orders", "new", "copy", "from", "earliest"));
            Stage.say("fork of %d messages: %d ms", MESSAGES, msSince(startNs));
            long added = storedBytes(stage) - before;
            Stage.say(
                    "the fork adds %d bytes to the log; with checkpoints %d KiB, %.2f %% of the disk",
                    logBytes(stage) - logBefore, added >> 10, 100.0 * added / before);
            assertThat(added).isLessThan(before / 50);

            startNs = System.nanoTime();
            administer(stage, AdminVerb.QUEUE_REWIND, Map.of("name", "orders", "to", "earliest"));
            Stage.say("rewind of %d messages: %d ms; the next line includes it", MESSAGES, msSince(startNs));
            assertThat(consumeAll(stage, "orders", startNs)).isEqualTo(middle);
            assertThat(consumeAll(stage, "copy", System.nanoTime())).isEqualTo(middle);
            stage.passed();
        }
    }

    private static void fill(Stage stage) throws Exception {
        try (Connection connection = stage.factory().createConnection()) {
            Session session = connection.createSession();
            Queue queue = session.createQueue("orders");
            NumberedMessages letters = new NumberedMessages(session, session.createProducer(null), BODY_BYTES);
            for (int number = 0; number < MESSAGES; number++) {
                letters.send(queue, number);
            }
            letters.awaitAll();
        }
    }

    /** Returns the ID of the message in the middle. */
    private static String consumeAll(Stage stage, String queue, long startNs) throws JMSException {
        try (Connection connection = stage.factory().createConnection()) {
            connection.start();
            Session session = connection.createSession(Session.DUPS_OK_ACKNOWLEDGE);
            MessageConsumer consumer = session.createConsumer(session.createQueue(queue));
            String middle = "";
            for (int number = 0; number < MESSAGES; number++) {
                Message letter = consumer.receive(60_000);
                assertThat(NumberedMessages.numberOf(letter)).isEqualTo(number);
                if (number == 0) {
                    Stage.say("first message of %s after %d ms", queue, msSince(startNs));
                } else if (number == MESSAGES / 2) {
                    middle = letter.getJMSMessageID();
                }
            }
            assertThat(consumer.receiveNoWait()).isNull();
            Stage.say("all of %s after %d ms", queue, msSince(startNs));
            return middle;
        }
    }

    /** The log's length, since segments are preallocated, plus the checkpoint files after two restarts have renewed them. */
    private static long storedBytes(Stage stage) throws Exception {
        for (int restart = 0; restart < 2; restart++) {
            stage.server.terminate(60_000);
            stage.server.start();
        }

        try (Stream<Path> files = Files.walk(stage.data)) {
            return logBytes(stage)
                    + files.filter(file -> file.getFileName().toString().matches("checkpoint-.*|reserve"))
                            .mapToLong(file -> file.toFile().length())
                            .sum();
        }
    }

    private static long logBytes(Stage stage) throws JMSException {
        return Long.parseLong(
                administer(stage, AdminVerb.NODE_STAT, Map.of()).get(0).getOrDefault("end-position", ""));
    }

    private static List<Map<String, String>> administer(Stage stage, AdminVerb verb, Map<String, String> arguments)
            throws JMSException {
        try (Connection connection = stage.factory().createConnection()) {
            return ((AdminConnection) connection).administer(verb, arguments);
        }
    }

    private static long msSince(long startNs) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
    }
}
