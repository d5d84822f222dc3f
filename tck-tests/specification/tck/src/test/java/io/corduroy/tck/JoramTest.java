package io.corduroy.tck;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** JORAM's JMS 1.1 tests, in ActiveMQ's port to Jakarta Messaging. */
@Tag("full")
class JoramTest {
    private static final List<String> CLASSES = Stream.of(
                    "connection.ConnectionTest",
                    "connection.TopicConnectionTest",
                    "message.MessageBodyTest",
                    "message.MessageDefaultTest",
                    "message.MessageTypeTest",
                    "message.headers.MessageHeaderTest",
                    "message.properties.JMSXPropertyTest",
                    "message.properties.MessagePropertyConversionTest",
                    "message.properties.MessagePropertyTest",
                    "queue.QueueBrowserTest",
                    "queue.TemporaryQueueTest",
                    "selector.SelectorSyntaxTest",
                    "selector.SelectorTest",
                    "session.QueueSessionTest",
                    "session.SessionTest",
                    "session.TopicSessionTest",
                    "session.UnifiedSessionTest",
                    "topic.TemporaryTopicTest")
            .map(JoramAdmin.TESTS::concat)
            .toList();

    @Test
    void passesOverOpenWire(@TempDir Path folder) throws Exception {
        new TckHarness(new TckClasses(List.of(), CLASSES), folder).judge(Provider.OPENWIRE);
    }

    @Test
    void passesOverAmqp(@TempDir Path folder) throws Exception {
        new TckHarness(new TckClasses(List.of(), CLASSES), folder).judge(Provider.AMQP);
    }

    @Test
    void passesOverCore(@TempDir Path folder) throws Exception {
        new TckHarness(new TckClasses(List.of(), CLASSES), folder).judge(Provider.CORE);
    }

    @Test
    void passesOverAmqpOnWebSocket(@TempDir Path folder) throws Exception {
        new TckHarness(new TckClasses(List.of(), CLASSES), folder).judge(Provider.AMQPWS);
    }
}
