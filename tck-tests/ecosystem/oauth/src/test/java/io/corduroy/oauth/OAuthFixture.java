package io.corduroy.oauth;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.slf4j.LoggerFactory;

/** A provider and nodes that trust it. Every test fails if a log at any level, or an error, shows a token or the secret. */
abstract class OAuthFixture {
    /** So long that no test sees an expiry by accident. */
    static final long SKEW_S = 300;

    final Provider provider = new Provider();
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final Collection<String> shown = new ConcurrentLinkedQueue<>();
    private final Logger log = (Logger) LoggerFactory.getLogger("io.corduroy");

    @BeforeEach
    void captureLog() {
        AppenderBase<ILoggingEvent> capture = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                shown.add(event.getFormattedMessage() + ThrowableProxyUtil.asString(event.getThrowableProxy()));
            }
        };
        capture.start();
        ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).setLevel(Level.ERROR);
        log.setLevel(Level.TRACE);
        log.setAdditive(false);
        log.addAppender(capture);
    }

    @AfterEach
    void closeAndSearchForSecrets() throws Exception {
        try (provider) {
            while (!opened.isEmpty()) {
                opened.pop().close();
            }
        } finally {
            log.detachAndStopAllAppenders();
        }
        assertThat(shown).isNotEmpty().noneMatch(text -> text.contains("eyJ") || text.contains(Provider.SECRET));
    }

    <T extends AutoCloseable> T closing(T resource) {
        opened.push(resource);
        return resource;
    }

    /** What a user could see of an object, which is searched like the log. */
    String show(Object object) {
        StringWriter text = new StringWriter().append(String.valueOf(object));
        if (object instanceof Throwable failure) {
            failure.printStackTrace(new PrintWriter(text));
        }
        shown.add(text.toString());
        return text.toString();
    }

    List<String> logged(String text) {
        return shown.stream().filter(line -> line.contains(text)).toList();
    }

    record Server(Node node, String url) {}

    Server server(String... settings) throws IOException {
        NodeConfig config = NodeConfig.defaults()
                .withAssignment("listen.address=127.0.0.1:0")
                .withAssignment("http.address=127.0.0.1:0")
                .withAssignment("kafka.address=127.0.0.1:0")
                .withAssignment("log.segment-size=8MiB")
                .withAssignment("login.oauth.issuer=" + provider.issuer())
                .withAssignment("login.oauth.audience=corduroy")
                .withAssignment("login.oauth.clock-skew=" + SKEW_S + "s")
                .withAssignment("login.oauth.jwks-min-interval=10ms");
        for (String setting : settings) {
            config = config.withAssignment(setting);
        }
        Node node = closing(Node.start(config));
        return new Server(node, node.listen());
    }

    static void assertRoundTrip(Connection connection) throws JMSException {
        connection.start();
        try (Session session = connection.createSession()) {
            session.createProducer(session.createQueue("trip")).send(session.createTextMessage("hello"));
            assertThat(session.createConsumer(session.createQueue("trip"))
                            .receive()
                            .getBody(String.class))
                    .isEqualTo("hello");
        }
    }
}
