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
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** This build reads a stream that a release has compacted. */
@Timeout(1800)
@Tag("full")
final class ReleasedCompactionTest {
    private static final int MESSAGES = 1_000;
    private static final long TIMEOUT_MS = 60_000;
    private static final List<Long> SURVIVORS = List.of(100L, 400L, 700L, 999L);

    private final Build current = Build.current();

    @TempDir
    Path directory;

    static Stream<Release> releasesThatCompact() {
        return Release.testedFromLevel(3);
    }

    @ParameterizedTest
    @MethodSource("releasesThatCompact")
    void theSurvivorsKeepTheirOffsets(Release release) throws Exception {
        Build released = release.build();
        try (BrokerProcess server = released.server(directory.resolve("data"))) {
            server.start();
            released.corduroy("stream", "create", "s", "--compact", "true", "--url", server.url())
                    .succeeded();
            try (JMSContext context = released.client(server.url()).createContext(JMSContext.SESSION_TRANSACTED)) {
                for (long offset = 0; offset < MESSAGES; offset++) {
                    context.createProducer()
                            .setProperty("JMSXGroupID", offset % 300 == 100 ? "key " + offset : "replaced")
                            .send(context.createTopic("s"), Long.toString(offset));
                }
                context.commit();
                Await.until("the stream is compacted", () -> {
                    try (JMSConsumer reader = reader(context, "earliest")) {
                        return receive(reader, SURVIVORS.size()).equals(SURVIVORS);
                    } finally {
                        context.commit();
                    }
                });
            }
            server.kill();

            server.useJar(current.jar());
            server.start();

            try (JMSContext context = current.client(server.url()).createContext()) {
                assertThat(receive(reader(context, "earliest"), 4)).isEqualTo(SURVIVORS);
                assertThat(receive(reader(context, "101"), 3)).isEqualTo(SURVIVORS.subList(1, 4));
            }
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
