package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.state.selector.SelectorProgress.Verdict;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.login.Authentication;
import io.corduroy.server.login.Authenticator;
import io.corduroy.server.login.Authenticators;
import io.corduroy.server.login.Identity;
import io.corduroy.server.port.ListenerProtocol;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.artemis.jms.client.ActiveMQJMSConnectionFactory;
import org.apache.qpid.jms.JmsConnectionFactory;
import picocli.CommandLine;

/** A listening node on which every user's password is "secret", and everyone is in the group "staff". */
public final class SecuredNode implements AutoCloseable {
    public static final String PASSWORD = "secret";

    final Node node;
    public final String url;
    private final List<Connection> connections = new ArrayList<>();
    private final CommandLine commandLine = Main.commandLine(); // slow to build

    /** Leaves other passwords to the configured sources. */
    private record TestUsers(Authenticator configured) implements Authenticator {
        @Override
        public boolean acceptsTokens() {
            return configured.acceptsTokens();
        }

        @Override
        public CompletionStage<Verdict> authenticate(Login login) {
            return identify(login).thenApply(Authentication::verdict);
        }

        @Override
        public CompletionStage<Authentication> identify(Login login) {
            if (acceptsTokens() && !login.password().equals(PASSWORD)) {
                return configured.identify(login);
            }
            return CompletableFuture.completedFuture(
                    login.password().equals(PASSWORD)
                            ? Authentication.accepted(new Identity(login.user(), Set.of("staff")))
                            : Authentication.REJECTED);
        }
    }

    public SecuredNode(String... settings) throws IOException {
        this(NodeConfig.defaults(), settings);
    }

    SecuredNode(NodeConfig base, String... settings) throws IOException {
        NodeConfig usual =
                TestNodes.config(base, "listen.address=127.0.0.1:0", "node.partitions=3", "log.segment-size=8MiB");
        NodeConfig config = TestNodes.config(usual, settings);
        node = Node.start(config, new TestUsers(Authenticators.of(config)));
        url = node.listen();
    }

    /** Runs a command whose words are separated by spaces. */
    public CommandRun run(String user, String command) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        commandLine.setOut(new PrintWriter(out)).setErr(new PrintWriter(err));
        String login = command.startsWith("user ") // their --password is the new one
                ? "?user=" + URLEncoder.encode(user, StandardCharsets.UTF_8).replace("+", "%20") + "&password="
                        + PASSWORD
                : " --user " + user + " --password " + PASSWORD;
        int status = commandLine.execute((command + " --url " + url + login).split(" +", -1));
        return new CommandRun(status, out.toString(), err.toString());
    }

    /** Runs commands as the user "admin"; each must succeed. */
    public void administer(String... commands) {
        for (String command : commands) {
            CommandRun run = run("admin", command);
            assertThat(run.status()).as(command + ": " + run.err()).isZero();
        }
    }

    /** A started connection that is closed with the node. */
    public Connection connect(String user, String options) throws JMSException {
        return connect(user, PASSWORD, options);
    }

    Connection connect(String user, String password, String options) throws JMSException {
        return started(new CorduroyConnectionFactory(url + options).createConnection(user, password));
    }

    /** The same through ActiveMQ Classic's client. */
    Connection connectOpenWire(String user, String password) throws JMSException {
        String address = "tcp://" + node.address(ListenerProtocol.OPENWIRE).orElseThrow()
                + "?jms.watchTopicAdvisories=false&jms.clientID=" + UUID.randomUUID();
        return started(new ActiveMQConnectionFactory(address).createConnection(user, password));
    }

    /** The same through Qpid JMS. */
    Connection connectAmqp(String user, String password) throws JMSException {
        return connectQpid("amqp://" + node.address(ListenerProtocol.AMQP).orElseThrow(), user, password);
    }

    Connection connectQpid(String server, String user, String password) throws JMSException {
        String address = server + "?jms.clientID=" + UUID.randomUUID();
        return started(new JmsConnectionFactory(address).createConnection(user, password));
    }

    /** The same through Artemis' Core client. */
    Connection connectCore(String user, String password) throws JMSException {
        Connection connection = coreFactory().createConnection(user, password);
        connection.setClientID(UUID.randomUUID().toString());
        return started(connection);
    }

    ActiveMQJMSConnectionFactory coreFactory() {
        return new ActiveMQJMSConnectionFactory(
                "tcp://" + node.address(ListenerProtocol.ARTEMIS).orElseThrow());
    }

    static InetSocketAddress socketOf(String address) {
        return new InetSocketAddress(
                InetAddress.getLoopbackAddress(), URI.create("tcp://" + address).getPort());
    }

    private Connection started(Connection connection) throws JMSException {
        connections.add(connection);
        connection.start();
        return connection;
    }

    @Override
    public void close() throws JMSException {
        try (node) {
            for (Connection connection : connections) {
                connection.close();
            }
        }
    }
}
