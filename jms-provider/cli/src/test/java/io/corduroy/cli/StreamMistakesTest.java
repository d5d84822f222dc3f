package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.server.EmbeddedBroker;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.InvalidSelectorException;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Mistakes with streams and replays are reported and leave nothing behind. */
@Tag("slow")
class StreamMistakesTest {
    private final EmbeddedBroker broker = EmbeddedBroker.inMemory(Map.of("node.partitions", "2"));
    private final Connection connection =
            new CorduroyConnectionFactory(broker.url() + "&routing=true").createConnection();
    private final Session session = connection.createSession();

    StreamMistakesTest() throws IOException, JMSException {}

    @AfterEach
    void close() throws JMSException {
        connection.close();
        broker.close();
    }

    private String run(int status, String line) {
        CommandRun run = CommandRun.of((line + " --url " + broker.url()).split(" ", -1));
        assertThat(run.status()).as(run.err()).isEqualTo(status);
        return run.out() + run.err();
    }

    private void send(Destination destination) throws JMSException {
        session.createProducer(destination).send(session.createTextMessage("sent"));
    }

    @Test
    void streamOptionsOnQueuesAndCompositesAreRefused() throws JMSException {
        run(0, "stream create s --partitions 2");

        for (Destination each : List.of(
                session.createQueue("s?stream.start=earliest"),
                session.createQueue("x,topic://s?stream.partition=1"),
                session.createTopic("x,s?stream.partition=0"))) {
            assertThatThrownBy(() -> send(each)).hasMessageContaining("stream options apply to a single topic");
            assertThatThrownBy(() -> session.createConsumer(each)).isInstanceOf(InvalidDestinationException.class);
        }
        assertThat(run(0, "queue list") + run(0, "topic list")).doesNotContain("?", "x,");
    }

    @Test
    void anEarlyProducerDoesNotTakeTheNameOfTheStream() throws JMSException {
        Topic topic = session.createTopic("s?stream.partition=1");
        assertThatThrownBy(() -> send(topic)).hasMessageContaining("corduroy stream create");

        run(0, "stream create s --partitions 2");
        send(topic);

        assertThat(run(0, "stream read s --partition 1 --count 1 --wait 30s --body-only"))
                .startsWith("sent");
    }

    @Test
    void selectorsOnThePositionAreRefused() {
        run(0, "stream create s");
        run(0, "subscription create s g --shared");

        for (String selector : List.of("JMS_CORDUROY_Offset>0", "JMS_CORDUROY_Partition=0")) {
            for (String name : List.of("s", "s?stream.start=earliest")) {
                assertThatThrownBy(() -> session.createConsumer(session.createTopic(name), selector))
                        .isInstanceOf(InvalidSelectorException.class);
            }
            for (String verb : List.of("create s h", "rewind s g --to earliest --yes")) {
                assertThat(run(2, "subscription " + verb + " --shared --selector " + selector))
                        .contains("cannot refer to");
            }
        }
    }

    @Test
    void aRefusedRewindSaysWhatToChange() throws JMSException {
        run(0, "stream create s --partitions 2");
        run(0, "subscription create s g --shared");
        send(session.createTopic("s?stream.partition=0"));

        assertThat(run(3, "subscription rewind s g --to 0 --yes")).contains("add --shared");
        assertThat(run(2, "subscription rewind s g --shared --to 1 --yes"))
                .contains("retained range of partition 1 of", "0 to 0");
    }

    @Test
    void aDryRunOfAForkNoticesThatTheNameIsTaken() {
        run(0, "queue create q");
        run(0, "queue fork q copy --dry-run");
        run(0, "queue fork q copy");

        assertThat(run(4, "queue fork q copy --dry-run")).contains("exists already");
    }
}
