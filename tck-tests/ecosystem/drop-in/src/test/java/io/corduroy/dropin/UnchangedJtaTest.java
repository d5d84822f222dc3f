package io.corduroy.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSException;
import jakarta.jms.TextMessage;
import jakarta.transaction.TransactionManager;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.messaginghub.pooled.jms.JmsPoolXAConnectionFactory;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.jms.listener.SessionAwareMessageListener;
import org.springframework.transaction.jta.JtaTransactionManager;

/** Spring's listeners in Narayana's transactions, with two pools of Classic's or Artemis' client on different nodes. */
@Tag("full")
@ParameterizedClass
@MethodSource(Target.ALL)
class UnchangedJtaTest {
    private static final List<String> TEXTS = Target.numbers(30);

    private final TransactionManager manager = Narayana.manager();
    private final Target broker;

    UnchangedJtaTest(Target broker) {
        this.broker = broker;
    }

    private JmsPoolXAConnectionFactory pool(String url) {
        JmsPoolXAConnectionFactory pool = new JmsPoolXAConnectionFactory();
        pool.setConnectionFactory(broker.client().xaFactory(url));
        pool.setTransactionManager(manager);
        return pool;
    }

    /** On those brokers the second connection joins the first one's branch; on Corduroy it gets its own. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void movesEachMessageOnceThoughSomeFail(boolean twoConnections) throws JMSException {
        JmsPoolXAConnectionFactory from = pool(broker.failoverUrl());
        JmsPoolXAConnectionFactory to = twoConnections ? pool(broker.url(2)) : from;
        Set<String> failed = ConcurrentHashMap.newKeySet();
        DefaultMessageListenerContainer container = new DefaultMessageListenerContainer();
        container.setConnectionFactory(from);
        container.setDestinationName("in");
        container.setTransactionManager(new JtaTransactionManager(manager));
        container.setConcurrentConsumers(3);
        container.setMessageListener((SessionAwareMessageListener<TextMessage>) (message, session) -> {
            String text = message.getText();
            new JmsTemplate(to).convertAndSend("out", text);
            if (text.endsWith("7") && failed.add(text)) {
                throw new IllegalStateException("on purpose: " + text);
            }
        });
        container.afterPropertiesSet();
        JmsTemplate sender = new JmsTemplate(broker.client().factory(broker.url(3)));
        TEXTS.forEach(text -> sender.convertAndSend("in", text));

        try {
            container.start();
            assertThat(broker.drain("out", TEXTS.size())).containsExactlyInAnyOrderElementsOf(TEXTS);
        } finally {
            container.shutdown();
            from.stop();
            to.stop();
        }

        assertThat(failed).hasSize(3);
        assertThat(broker.drain("in", 0)).isEmpty();
    }
}
