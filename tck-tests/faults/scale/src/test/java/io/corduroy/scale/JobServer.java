package io.corduroy.scale;

import io.corduroy.client.AdminConnection;
import io.corduroy.harness.AmqpClient;
import io.corduroy.harness.Sizes;
import io.corduroy.harness.StompClient;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.activemq.ActiveMQConnectionFactory;

/** A server process with a small heap and all queueing protocols, and clients that end with it. A job's text begins with its number. */
final class JobServer implements AutoCloseable {
    /** Small, so that a client which does not read soon leaves data in the server. */
    private static final int RECEIVE_BUFFER_BYTES = 16 << 10;

    final Stage stage;

    private final InetSocketAddress address =
            new InetSocketAddress(InetAddress.getLoopbackAddress(), LocalPorts.reserve());
    private final int openWirePort = LocalPorts.reserve();
    private final List<AutoCloseable> clients = new CopyOnWriteArrayList<>();

    JobServer(int heapMib) throws IOException {
        List<String> jvm = new ArrayList<>(List.of("-Xmx" + heapMib + "m"));
        if (!Sizes.areFull()) {
            jvm.add("-XX:TieredStopAtLevel=1");
        }
        stage = new Stage(
                "jobs",
                jvm,
                "openwire.address=127.0.0.1:" + openWirePort,
                "amqp.address=127.0.0.1:" + address.getPort(),
                "stomp.address=127.0.0.1:" + address.getPort(),
                "amqp.idle-timeout=0"); // the test's client has no heartbeats
        stage.server.start();
    }

    static int numberOf(String job) {
        return Integer.parseInt(job.substring(0, job.indexOf(' ')));
    }

    /** Sends to a queue, or to the topic of a name that begins with {@code /topic/}. */
    void fill(String name, int jobs, int bytes) {
        try (JMSContext context = stage.factory().createContext(JMSContext.SESSION_TRANSACTED)) {
            Destination to = name.startsWith("/topic/")
                    ? context.createTopic(name.substring("/topic/".length()))
                    : context.createQueue(name);
            JMSProducer producer = context.createProducer();
            String padding = " " + "x".repeat(bytes);
            for (int job = 0; job < jobs; job++) {
                producer.send(to, job + padding);
                if (job % 1_000 == 999) {
                    context.commit();
                }
            }
            context.commit();
        }
    }

    List<Map<String, String>> administer(AdminVerb verb, Map<String, String> arguments) throws JMSException {
        try (Connection connection = stage.factory().createConnection()) {
            return ((AdminConnection) connection).administer(verb, arguments);
        }
    }

    int stat(String queue, String column) throws JMSException {
        return Integer.parseInt(
                administer(AdminVerb.QUEUE_STAT, Map.of("name", queue)).get(0).get(column));
    }

    String log() throws IOException {
        return Files.readString(stage.server.log());
    }

    Connection own() throws JMSException {
        return closedAtTheEnd(stage.factory().createConnection());
    }

    Connection classic(String options) throws JMSException {
        return closedAtTheEnd(
                new ActiveMQConnectionFactory("tcp://127.0.0.1:" + openWirePort + options).createConnection());
    }

    AmqpClient amqp() throws IOException {
        return closedAtTheEnd(new AmqpClient(address)).logIn();
    }

    StompClient stomp() throws IOException {
        Socket socket = closedAtTheEnd(new Socket());
        socket.setReceiveBufferSize(RECEIVE_BUFFER_BYTES);
        socket.connect(address);
        return new StompClient(socket).connect("1.2");
    }

    private <C extends AutoCloseable> C closedAtTheEnd(C client) {
        clients.add(client);
        return client;
    }

    @Override
    public void close() throws IOException {
        try (stage) {
            for (AutoCloseable client : clients) {
                client.close();
            }
        } catch (Exception e) {
            throw new IOException("a client could not be closed", e);
        }
    }
}
