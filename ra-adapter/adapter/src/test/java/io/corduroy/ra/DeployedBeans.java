package io.corduroy.ra;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.ra.inbound.CorduroyActivationSpec;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.naming.Context;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.slf4j.LoggerFactory;

/** A server with JNDI, the adapter and a new broker, for tests that deploy beans by their properties. */
abstract class DeployedBeans {
    static final String URL = "corduroy:embedded:?node.name=beans&node.id=7106";
    static final String QUEUE = "destinationType=jakarta.jms.Queue";
    static final String TOPIC = "destinationType=jakarta.jms.Topic";

    final TestServer server = new TestServer();
    final CorduroyResourceAdapter adapter = new CorduroyResourceAdapter();
    final JMSContext outside = new CorduroyConnectionFactory(URL).createContext();
    final BlockingQueue<String> seen = new LinkedBlockingQueue<>();

    private final BlockingQueue<String> log = new LinkedBlockingQueue<>();
    private final Logger logger = (Logger) LoggerFactory.getLogger("io.corduroy.ra");
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            log.add(event.getFormattedMessage());
        }
    };

    @BeforeEach
    final void start() throws Exception {
        System.setProperty(Context.INITIAL_CONTEXT_FACTORY, TestNaming.class.getName());
        appender.start();
        logger.setLevel(Level.INFO);
        logger.addAppender(appender);
        adapter.setUrl(URL);
        adapter.start(server);
    }

    @AfterEach
    final void stop() throws InterruptedException {
        adapter.stop();
        server.close();
        assertThat(server.awaitIdle()).isTrue();
        outside.close();
        logger.detachAppender(appender);
        logger.setLevel(null);
        TestNaming.BOUND.clear();
        System.clearProperty(Context.INITIAL_CONTEXT_FACTORY);
    }

    /** Deploys a bean that records its messages, and returns the action that undeploys it. */
    final Runnable deploy(String... properties) throws Exception {
        return deploy(new TestServer.Bean(true, message -> seen.add(text(message))), properties);
    }

    final Runnable deploy(MessageEndpointFactory bean, String... properties) throws Exception {
        CorduroyActivationSpec spec = spec(properties);
        TestNaming.IN_APPLICATION.set(true);
        try {
            adapter.endpointActivation(bean, spec);
        } finally {
            TestNaming.IN_APPLICATION.remove();
        }
        return () -> adapter.endpointDeactivation(bean, spec);
    }

    static CorduroyActivationSpec spec(String... properties) throws Exception {
        CorduroyActivationSpec spec = new CorduroyActivationSpec();
        spec.setReconnectIntervalMs(10);
        for (String property : properties) {
            String[] parts = property.split("=", 2);
            String name = "set" + Character.toUpperCase(parts[0].charAt(0)) + parts[0].substring(1);
            Method setter = Stream.of(CorduroyActivationSpec.class.getMethods())
                    .filter(each -> each.getName().equals(name))
                    .findAny()
                    .orElseThrow();
            Class<?> type = setter.getParameterTypes()[0];
            setter.invoke(
                    spec,
                    type == String.class
                            ? parts[1]
                            : type.getMethod("valueOf", String.class).invoke(null, parts[1]));
        }
        return spec;
    }

    static String text(Message message) {
        try {
            return message.getBody(String.class);
        } catch (JMSException e) {
            throw new IllegalStateException(e);
        }
    }

    final void send(String queue, String text) {
        outside.createProducer().send(outside.createQueue(queue), text);
    }

    final void publish(String topic, String text) {
        outside.createProducer().send(outside.createTopic(topic), text);
    }

    final String next() throws InterruptedException {
        return String.valueOf(seen.poll(60, TimeUnit.SECONDS));
    }

    final List<String> logged(String part) {
        return log.stream().filter(line -> line.contains(part)).toList();
    }

    /** Skips the adapter's log up to a line with this text, and returns that line. */
    final String awaitLog(String part) throws InterruptedException {
        while (true) {
            String line = log.poll(60, TimeUnit.SECONDS);
            assertThat(line).as(part).isNotNull();
            if (line.contains(part)) {
                return line;
            }
        }
    }
}
