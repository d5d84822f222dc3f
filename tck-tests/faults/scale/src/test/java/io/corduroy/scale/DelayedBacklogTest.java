package io.corduroy.scale;

import static io.corduroy.scale.Stage.mib;
import static io.corduroy.scale.Stage.say;
import static io.corduroy.scale.Stage.size;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.Connection;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.nio.file.Files;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Delayed messages on a 256 MiB heap survive a kill, and arrive once each, by due time and not before it. */
@Timeout(value = 2, unit = TimeUnit.HOURS)
@Tag("slow")
class DelayedBacklogTest {
    private static final int COUNT = size("delayed", 40_000);
    /** At full size, long enough for none to be due before the restart. */
    private static final int DELAY_MS = 1_000 * size("delayed.seconds", 2);

    @Test
    void withOneDelay() throws Exception {
        run(1);
    }

    @Test
    @Tag("full")
    void withRandomDelays() throws Exception {
        run(DELAY_MS / 2);
    }

    @Test
    @Tag("full")
    void theyAreListedAndDeletedWhileAnotherQueueIsServed() throws Exception {
        try (Stage stage = new Stage("delayed", List.of("-Xmx256m", "-XX:+UseSerialGC"))) {
            stage.server.start();
            send(stage, 86_400_000, size("delayed.spread-ms", 1));
            try (AdminConnection admin = (AdminConnection) stage.factory().createConnection()) {
                Session session = admin.createSession();
                assertThat(besideSends(stage, "listing", () -> {
                            int count = 0;
                            for (Iterator<Message> all = admin.browseDelayed(
                                                    session, session.createQueue("delayed"), "")
                                            .asIterator();
                                    all.hasNext();
                                    all.next()) {
                                count++;
                            }
                            return count;
                        }))
                        .isEqualTo(COUNT);
                assertThat(besideSends(
                                stage,
                                "searching",
                                () -> purge(admin, Map.of("name", "delayed", "selector", "JMSType = 'none'"))))
                        .isZero();
                assertThat(besideSends(stage, "purging", () -> purge(admin, Map.of("name", "delayed"))))
                        .isEqualTo(COUNT);
            }
            stage.passed();
        }
    }

    private static int purge(AdminConnection admin, Map<String, String> arguments) throws JMSException {
        return Integer.parseInt(
                admin.administer(AdminVerb.MESSAGE_PURGE, arguments).get(0).get("affected"));
    }

    /** Reports how long sends to another queue take meanwhile. */
    private static int besideSends(Stage stage, String what, Callable<Integer> work) throws Exception {
        FutureTask<Integer> task = new FutureTask<>(work);
        try (JMSContext jms = stage.factory().createContext()) {
            jms.createProducer().send(jms.createQueue("other"), "first");
            long beginNs = System.nanoTime();
            long longestNs = 0;
            int sends = 0;
            new Thread(task).start();
            for (; !task.isDone(); sends++) {
                long sentNs = System.nanoTime();
                jms.createProducer().send(jms.createQueue("other"), "next");
                longestNs = Math.max(longestNs, System.nanoTime() - sentNs);
            }
            say(
                    "%s took %d ms; the slowest of %d sends took %d ms",
                    what, (System.nanoTime() - beginNs) / 1_000_000, sends, longestNs / 1_000_000);
        }
        return task.get();
    }

    private static void run(int spreadMs) throws Exception {
        try (Stage stage = new Stage("delayed", List.of("-Xmx256m", "-XX:+UseSerialGC"))) {
            stage.server.start();
            long beginMs = System.currentTimeMillis();
            send(stage, DELAY_MS, spreadMs);
            if (COUNT >= 1_000_000) {
                say(
                        "%d sent in %d ms, heap %d MiB",
                        COUNT, System.currentTimeMillis() - beginMs, mib(stage.heapBytes()));
            }

            stage.server.kill();
            say("restarted in %d ms", stage.server.start());

            receive(stage);
            assertThat(Files.readString(stage.server.log())).doesNotContain("OutOfMemoryError");
            stage.passed();
        }
    }

    private static void send(Stage stage, long delayMs, int spreadMs) throws JMSException {
        Random random = new Random(1);
        try (Connection connection = stage.factory().createConnection()) {
            Session session = connection.createSession(Session.SESSION_TRANSACTED);
            MessageProducer producer = session.createProducer(session.createQueue("delayed"));
            NumberedMessages letters = new NumberedMessages(session, producer, 100);
            for (int number = 0; number < COUNT; number++) {
                producer.setDeliveryDelay(delayMs + random.nextInt(spreadMs));
                producer.send(letters.letter(number));
                if (number % 1_000 == 999) {
                    session.commit();
                }
            }
            session.commit();
        }
    }

    private static void receive(Stage stage) throws JMSException {
        try (Connection connection = stage.factory().createConnection()) {
            connection.start();
            Session session = connection.createSession(Session.DUPS_OK_ACKNOWLEDGE);
            MessageConsumer consumer = session.createConsumer(session.createQueue("delayed"));
            BitSet seen = new BitSet(COUNT);
            long lastDueMs = 0;
            long lastNumber = -1;
            long latestMs = 0;
            for (int i = 0; i < COUNT; i++) {
                Message letter = consumer.receive(2L * DELAY_MS + 60_000);
                if (letter == null) {
                    throw new AssertionError("only " + i + " of " + COUNT + " messages arrived");
                }
                long number = NumberedMessages.numberOf(letter);
                long dueMs = letter.getJMSDeliveryTime();
                long lateMs = System.currentTimeMillis() - dueMs;
                if (lateMs < 0 || dueMs < lastDueMs || (dueMs == lastDueMs && number < lastNumber)) {
                    throw new AssertionError("message " + number + ", due at " + dueMs + ", came " + lateMs
                            + " ms late, after " + lastNumber + ", due at " + lastDueMs);
                }
                seen.set((int) number);
                lastDueMs = dueMs;
                lastNumber = number;
                latestMs = Math.max(latestMs, lateMs);
            }
            say("%d received in order, at most %d ms after they were due", COUNT, latestMs);
            assertThat(seen.cardinality()).isEqualTo(COUNT);
            assertThat(consumer.receiveNoWait()).isNull();
        }
    }
}
