package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** A server with three partitions, and the command line pointed at it. */
@NullMarked
@SuppressWarnings("NullAway.Init")
public // set by JUnit
abstract class TransferFixture {
    static Node node;
    public static String url;
    static Connection connection;
    public static Session session;

    @TempDir
    public Path directory;

    @BeforeAll
    static void start() throws Exception {
        node = Node.start(NodeConfig.parse("test", "node.partitions: 3\nlisten.address: 127.0.0.1:0"));
        url = node.listen();
        connection = new CorduroyConnectionFactory(url + "?deserialization=io.corduroy.cli.*&compression=lz4")
                .createConnection();
        connection.start();
        session = connection.createSession(Session.DUPS_OK_ACKNOWLEDGE);
    }

    @AfterAll
    static void stop() throws JMSException {
        connection.close();
        node.close();
    }

    /** Runs a command, checks its exit status, and returns all that it printed. */
    public static String run(int status, Object... arguments) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        int actual = Main.commandLine(arguments[0].toString())
                .setOut(out)
                .setErr(out)
                .execute(Stream.concat(Stream.of(arguments).map(Object::toString), Stream.of("--url", url))
                        .toArray(String[]::new));
        assertThat(actual).as(text.toString()).isEqualTo(status);
        return text.toString();
    }

    public static long depth(String queue) throws JMSException {
        return Long.parseLong(((AdminConnection) connection)
                .administer(AdminVerb.QUEUE_STAT, Map.of("name", queue))
                .get(0)
                .get("messages"));
    }

    public static void assertHasSamples(String queue, int count) throws JMSException {
        assertThat(depth(queue)).isEqualTo(count);
        try (MessageConsumer consumer = session.createConsumer(session.createQueue(queue))) {
            for (int n = 0; n < count; n++) {
                Samples.verify(consumer.receive(60_000), n);
            }
        }
    }
}
