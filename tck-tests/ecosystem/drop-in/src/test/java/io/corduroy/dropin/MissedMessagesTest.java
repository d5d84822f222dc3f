package io.corduroy.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyTopic;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.messaginghub.pooled.jms.JmsPoolConnectionFactory;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.listener.AbstractMessageListenerContainer;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.jms.listener.SimpleMessageListenerContainer;

/** Spring and pooled-jms close a connection that reports missed messages. Their subscribers must come back. */
@Tag("slow")
class MissedMessagesTest {
    private final String address = "127.0.0.1:" + LocalPorts.reserve();
    private final NodeConfig config = NodeConfig.defaults().withAssignment("listen.address=" + address);
    private final CorduroyConnectionFactory factory = new CorduroyConnectionFactory("corduroy://" + address);
    private final CompletableFuture<JMSException> told = new CompletableFuture<>();

    @Test
    void onACachingFactory() throws Exception {
        CachingConnectionFactory caching = new CachingConnectionFactory(factory);
        caching.setExceptionListener(told::complete);
        try {
            assertRecovers(pollingContainer(), caching);
        } finally {
            caching.destroy();
        }
    }

    @Test
    void onAPool() throws Exception {
        JmsPoolConnectionFactory pool = new JmsPoolConnectionFactory();
        pool.setConnectionFactory(factory);
        DefaultMessageListenerContainer container = pollingContainer();
        container.setExceptionListener(told::complete);
        try {
            assertRecovers(container, pool);
        } finally {
            pool.stop();
        }
    }

    @Test
    void inASimpleContainer() throws Exception {
        SimpleMessageListenerContainer container = new SimpleMessageListenerContainer();
        container.setExceptionListener(told::complete);
        assertRecovers(container, factory);
    }

    private static DefaultMessageListenerContainer pollingContainer() {
        DefaultMessageListenerContainer container = new DefaultMessageListenerContainer();
        container.setRecoveryInterval(50);
        container.setReceiveTimeout(100);
        return container;
    }

    private void assertRecovers(AbstractMessageListenerContainer container, ConnectionFactory wrapper)
            throws Exception {
        container.setConnectionFactory(wrapper);
        container.setDestination(new CorduroyTopic("prices"));
        BlockingQueue<Message> received = new LinkedBlockingQueue<>();
        container.setMessageListener((MessageListener) received::add);
        try (Node first = Node.start(config)) {
            first.listen();
            container.afterPropertiesSet();
            container.start();
            publishUntilReceived("before", received);
        }
        try (Node second = Node.start(config)) {
            second.listen();
            try {
                assertThat(told.get()).isNotNull();
                publishUntilReceived("after", received);
            } finally {
                container.shutdown();
            }
        }
    }

    private void publishUntilReceived(String text, BlockingQueue<Message> received) throws Exception {
        try (JMSContext context = factory.createContext()) {
            Message next;
            do {
                context.createProducer().send(context.createTopic("prices"), text);
                next = received.poll(50, TimeUnit.MILLISECONDS);
            } while (next == null || !text.equals(next.getBody(String.class)));
        }
    }
}
