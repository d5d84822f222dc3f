package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.harness.BrokerProcess;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The second release, which was built for streams without gaps, reads a compacted stream. */
@Timeout(1800)
@Tag("full")
final class ReleasedReaderTest {
    private static final int MESSAGES = 1_000;
    private static final long TIMEOUT_MS = 60_000;
    private static final List<Long> SURVIVORS = List.of(100L, 400L, 700L, 999L);

    private final Build current = Build.current();

    @TempDir
    Path directory;

    @Test
    void readersSubscriptionsAndBackupsSkipGaps() throws Exception {
        Build released = Release.SECOND.build();
        try (BrokerProcess server = current.server(directory)) {
            server.start();
            current.corduroy("stream", "create", "s", "--compact", "true", "--url", server.url())
                    .succeeded();
            try (JMSContext context = released.client(server.url()).createContext(JMSContext.SESSION_TRANSACTED)) {
                for (long offset = 0; offset < MESSAGES; offset++) {
                    context.createProducer()
                            .setProperty("JMSXGroupID", offset % 300 == 100 ? "key " + offset : "replaced")
                            .send(context.createTopic("s"), Long.toString(offset));
                }
                context.commit();
                Await.until("the stream is compacted", TIMEOUT_MS, () -> {
                    try (JMSConsumer reader = reader(context, "earliest")) {
                        return receive(reader, 2).equals(SURVIVORS.subList(0, 2))
                                && receive(reader, 2).equals(SURVIVORS.subList(2, 4));
                    } finally {
                        context.commit();
                    }
                });

                JMSConsumer fromGap = reader(context, "101");
                assertThat(receive(fromGap, 3)).isEqualTo(SURVIVORS.subList(1, 4));
                context.rollback();
                assertThat(receive(fromGap, 3)).isEqualTo(SURVIVORS.subList(1, 4));
                JMSConsumer group =
                        context.createSharedDurableConsumer(context.createTopic("s?stream.start=earliest"), "group");
                assertThat(receive(group, 4)).isEqualTo(SURVIVORS);
                context.commit();
            }
            released.corduroy("backup", "copy", "--url", server.url()).succeeded();
        }
        try (BrokerProcess restored = current.server(directory.resolve("backups/copy"))) {
            restored.start();
            assertThat(released.corduroy(
                                    "stream",
                                    "read",
                                    "s",
                                    "--body-only",
                                    "--count",
                                    "4",
                                    "--wait",
                                    "1m",
                                    "--url",
                                    restored.url())
                            .succeeded()
                            .lines())
                    .containsExactly("100", "400", "700", "999");
        }
    }

    private static JMSConsumer reader(JMSContext context, String start) {
        return context.createConsumer(context.createTopic("s?stream.start=" + start));
    }

    private static List<Long> receive(JMSConsumer consumer, int count) throws JMSException {
        List<Long> offsets = new ArrayList<>();
        while (offsets.size() < count) {
            Message message = consumer.receive(TIMEOUT_MS);
            assertThat(message).as("the message after %s", offsets).isNotNull();
            long offset = message.getLongProperty("JMS_CORDUROY_Offset");
            assertThat(message.getBody(String.class)).isEqualTo(Long.toString(offset));
            offsets.add(offset);
        }
        return offsets;
    }
}
