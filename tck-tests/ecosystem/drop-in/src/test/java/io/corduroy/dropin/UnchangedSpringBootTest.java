package io.corduroy.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSException;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.jms.activemq.ActiveMQAutoConfiguration;
import org.springframework.boot.autoconfigure.jms.artemis.ArtemisAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.connection.JmsTransactionManager;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** Applications of Spring Boot's ActiveMQ and Artemis starters, with each kind of connection factory that they configure. */
@Tag("full")
@ParameterizedClass
@MethodSource(Target.ALL)
class UnchangedSpringBootTest {
    private static final List<String> TEXTS = Target.numbers(30);

    private final Target broker;

    UnchangedSpringBootTest(Target broker) {
        this.broker = broker;
    }

    @EnableAutoConfiguration
    static class Client {}

    @EnableAutoConfiguration
    static class Service {
        final Set<String> failed = ConcurrentHashMap.newKeySet();

        @JmsListener(destination = "questions", concurrency = "2")
        String answer(String question) {
            return "re " + question;
        }

        /** The send is part of the listener's transaction. */
        @JmsListener(destination = "orders", concurrency = "3")
        void ship(String order, Session session) throws JMSException {
            try (var producer = session.createProducer(session.createQueue("shipped"))) {
                producer.send(session.createTextMessage(order));
            }
            if (order.endsWith("7") && failed.add(order)) {
                throw new IllegalStateException("on purpose: " + order);
            }
        }
    }

    private ConfigurableApplicationContext start(Class<?> application, String url, String factory) {
        boolean classic = broker.client() == Target.Client.CLASSIC;
        String starter = classic ? "spring.activemq" : "spring.artemis";
        Class<?> other = classic ? ArtemisAutoConfiguration.class : ActiveMQAutoConfiguration.class;
        return new SpringApplicationBuilder(application)
                .properties(
                        "spring.main.banner-mode=off",
                        "spring.autoconfigure.exclude=" + other.getName(),
                        "spring.artemis.mode=native",
                        starter + ".broker-url=" + url,
                        starter + ".pool.enabled=" + factory.equals("JmsPool"),
                        "spring.jms.cache.enabled=" + factory.equals("Caching"),
                        "spring.jms.template.receive-timeout=" + Target.WAIT_MS)
                .run();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Caching", "JmsPool", "ActiveMQ"})
    void runsUnchanged(String factory) throws JMSException {
        try (var client = start(Client.class, broker.failoverUrl(), factory);
                var service = start(Service.class, broker.url(2), factory)) {
            JmsTemplate template = client.getBean(JmsTemplate.class);
            assertThat(template.getConnectionFactory().getClass().getSimpleName())
                    .startsWith(factory);

            sendsBrowsesAndReceives(template, "plain." + factory);
            getsReplies(template);
            commitsAndRollsBack(template, "transacted." + factory);

            TEXTS.forEach(text -> template.convertAndSend("orders", text));
            assertThat(broker.drain("shipped", TEXTS.size())).containsExactlyInAnyOrderElementsOf(TEXTS);
            assertThat(service.getBean(Service.class).failed).hasSize(3);
        }
        assertThat(broker.drain("orders", 0)).isEmpty();
    }

    private static void sendsBrowsesAndReceives(JmsTemplate template, String queue) throws JMSException {
        TEXTS.forEach(text -> template.convertAndSend(queue, text));

        int browsed = template.browse(
                queue,
                (session, browser) -> Collections.list((Enumeration<?>) browser.getEnumeration())
                        .size());

        assertThat(browsed).isEqualTo(TEXTS.size());
        for (String text : TEXTS) {
            TextMessage message = (TextMessage) template.receive(queue);
            assertThat(message.getText()).isEqualTo(text);
            assertThat(message.getJMSRedelivered()).as("redelivery of " + text).isFalse();
        }
    }

    private static void getsReplies(JmsTemplate template) throws JMSException {
        for (String text : TEXTS) {
            TextMessage reply =
                    (TextMessage) template.sendAndReceive("questions", session -> session.createTextMessage(text));
            assertThat(reply.getText()).isEqualTo("re " + text);
        }
    }

    private void commitsAndRollsBack(JmsTemplate template, String queue) throws JMSException {
        TransactionTemplate transaction =
                new TransactionTemplate(new JmsTransactionManager(template.getConnectionFactory()));
        List<String> copies = List.of(queue + ".a", queue + ".b", queue + ".c");
        template.convertAndSend(queue, "once");

        for (boolean commits : List.of(false, true)) {
            transaction.executeWithoutResult(status -> {
                Object text = template.receiveAndConvert(queue);
                copies.forEach(copy -> template.convertAndSend(copy, text));
                if (!commits) {
                    status.setRollbackOnly();
                }
            });
        }

        for (String copy : copies) {
            assertThat(broker.drain(copy, 1)).containsExactly("once");
        }
        assertThat(broker.drain(queue, 0)).isEmpty();
    }
}
