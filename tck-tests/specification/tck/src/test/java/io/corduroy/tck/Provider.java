package io.corduroy.tck;

import static io.corduroy.tck.AdministeredObjects.PASSWORD;
import static io.corduroy.tck.AdministeredObjects.USER;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.login.PasswordHash;
import io.corduroy.server.login.Users;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import org.apache.activemq.artemis.core.config.Configuration;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.security.CheckType;
import org.apache.activemq.artemis.core.security.Role;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.apache.activemq.artemis.spi.core.security.ActiveMQSecurityManager;
import org.apache.activemq.broker.BrokerPlugin;
import org.apache.activemq.broker.BrokerService;
import org.apache.activemq.security.AuthenticationUser;
import org.apache.activemq.security.SimpleAuthenticationPlugin;
import org.jspecify.annotations.Nullable;

/** A client and the broker that it connects to. */
enum Provider {
    TCP,
    EMBEDDED,

    /** ActiveMQ Classic's client on Corduroy. */
    OPENWIRE,

    /** ActiveMQ Classic's client on its own broker. */
    CLASSIC,

    /** Qpid JMS on Corduroy. */
    AMQP,
    /** The same over WebSocket. */
    AMQPWS,

    /** Qpid JMS on Artemis. */
    ARTEMIS,

    /** Artemis' client on Corduroy. */
    CORE,

    /** Artemis' client on its own broker. */
    CORE_ON_ARTEMIS;

    /** A running broker, and the JNDI properties that lead to it. */
    record Broker(Properties jndi, AutoCloseable stop) {}

    boolean usesClassicClient() {
        return this == OPENWIRE || this == CLASSIC;
    }

    /** Starts an empty broker in memory. The same arguments give the same JNDI properties. */
    Broker start(Path folder, int port) throws Exception {
        String address = "127.0.0.1:" + port;
        return switch (this) {
            case TCP ->
                new Broker(
                        AdministeredObjects.ofCorduroy("corduroy://" + address),
                        node(folder, "listen.address=" + address));
            case EMBEDDED ->
                embedded("corduroy:embedded:?node.name=tck" + port + "&node.login.anonymous=true&node.login.users="
                        + users(folder));
            case OPENWIRE ->
                new Broker(
                        AdministeredObjects.ofClassic("tcp://" + address), node(folder, "openwire.address=" + address));
            case CLASSIC ->
                new Broker(AdministeredObjects.ofClassic("tcp://" + address), classic(folder, "tcp://" + address));
            case AMQP ->
                new Broker(AdministeredObjects.ofQpid("amqp://" + address), node(folder, "amqp.address=" + address));
            case AMQPWS ->
                new Broker(
                        AdministeredObjects.ofQpid("amqpws://" + address),
                        node(folder, "websocket.address=" + address));
            case ARTEMIS -> new Broker(AdministeredObjects.ofQpid("amqp://" + address), artemis(folder, address));
            case CORE ->
                new Broker(
                        AdministeredObjects.ofArtemis("tcp://" + address), node(folder, "artemis.address=" + address));
            case CORE_ON_ARTEMIS ->
                new Broker(AdministeredObjects.ofArtemis("tcp://" + address), artemis(folder, address));
        };
    }

    private static Node node(Path folder, String listener) throws IOException {
        Node node = Node.start(NodeConfig.defaults()
                .withAssignment("listen.address=127.0.0.1:0")
                .withAssignment(listener)
                .withAssignment("login.users=" + users(folder))
                .withAssignment("login.anonymous=true"));
        node.listen();
        return node;
    }

    /** The broker runs until its last connection closes. */
    private static Broker embedded(String url) throws JMSException {
        Connection keeper = new CorduroyConnectionFactory(url).createConnection();
        keeper.start();
        return new Broker(AdministeredObjects.ofCorduroy(url), keeper);
    }

    private static Path users(Path folder) throws IOException {
        Path file = folder.resolve("users");
        Users.none()
                .with(USER, PasswordHash.of(PASSWORD, 1, new SecureRandom()))
                .write(file);
        return file;
    }

    private static AutoCloseable classic(Path folder, String connector) throws Exception {
        SimpleAuthenticationPlugin logins =
                new SimpleAuthenticationPlugin(List.of(new AuthenticationUser(USER, PASSWORD, "users")));
        logins.setAnonymousAccessAllowed(true);
        BrokerService classic = new BrokerService();
        classic.setBrokerName(folder.getFileName().toString());
        classic.setPersistent(false);
        classic.setUseJmx(false);
        classic.setUseShutdownHook(false);
        classic.setDataDirectoryFile(folder.toFile());
        classic.setPlugins(new BrokerPlugin[] {logins});
        classic.addConnector(connector);
        classic.start();
        return classic::stop;
    }

    private static AutoCloseable artemis(Path folder, String address) throws Exception {
        Configuration config = new ConfigurationImpl()
                .setPersistenceEnabled(false)
                .setJMXManagementEnabled(false)
                .addAcceptorConfiguration(
                        "amqp",
                        "tcp://" + address + "?protocols=AMQP,CORE;useEpoll=false;remotingThreads=1;quietPeriod=0");
        config.setBrokerInstance(folder.toFile());
        EmbeddedActiveMQ artemis = new EmbeddedActiveMQ()
                .setConfiguration(config)
                .setSecurityManager(new ArtemisLogins())
                .start();
        return artemis::stop;
    }

    private static final class ArtemisLogins implements ActiveMQSecurityManager {
        @Override
        public boolean validateUser(@Nullable String user, @Nullable String password) {
            return user == null || (USER.equals(user) && PASSWORD.equals(password));
        }

        @Override
        public boolean validateUserAndRole(String user, String password, Set<Role> roles, CheckType type) {
            return true;
        }
    }
}
