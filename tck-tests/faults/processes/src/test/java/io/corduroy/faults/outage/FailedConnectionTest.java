package io.corduroy.faults.outage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyXAConnectionFactory;
import jakarta.jms.CompletionListener;
import jakarta.jms.ConnectionConsumer;
import jakarta.jms.DeliveryMode;
import jakarta.jms.ExceptionListener;
import jakarta.jms.IllegalStateRuntimeException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.QueueBrowser;
import jakarta.jms.QueueReceiver;
import jakarta.jms.QueueSender;
import jakarta.jms.QueueSession;
import jakarta.jms.ServerSessionPool;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import jakarta.jms.Topic;
import jakarta.jms.TopicPublisher;
import jakarta.jms.TopicSession;
import jakarta.jms.TopicSubscriber;
import jakarta.jms.XAConnection;
import jakarta.jms.XAQueueConnection;
import jakarta.jms.XAQueueSession;
import jakarta.jms.XASession;
import jakarta.jms.XATopicConnection;
import jakarta.jms.XATopicSession;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls every method of the API, found by reflection, on the objects of a connection that has failed permanently. */
class FailedConnectionTest extends OutageFixture {
    /** They declare no exception, or only lead to another object. */
    private static final Set<String> LOCAL =
            Set.of("run", "getXAResource", "getContext", "getQueueName", "getTopicName", "toString");

    private final Topic topic = directSession.createTopic(name);
    private final Message message = directSession.createTextMessage("after");
    private final List<Target> targets = new ArrayList<>();
    private final List<CompletableFuture<JMSException>> failures = new ArrayList<>();

    private record Target(String mode, Class<?> type, Object object) {}

    FailedConnectionTest() throws IOException, JMSException {}

    @Test
    void everyCallThrowsAndCloseSucceeds() throws Exception {
        CorduroyXAConnectionFactory factory = new CorduroyXAConnectionFactory(patientUrl(proxy, "prefetch=1"));
        factory.setReconnectTimeoutMs(0);
        XAConnection connection = started(factory.createXAConnection());
        connection.setExceptionListener(expectFailure());
        for (int mode : new int[] {0, 1, 2, 3, 4, 101}) {
            addSession("mode " + mode, connection.createSession(mode));
            addContext("mode " + mode, factory.createContext(mode));
        }
        XASession xa = connection.createXASession();
        addSession("XA", xa);
        add("XA", xa, XAQueueSession.class, XATopicSession.class);
        addContext("XA", factory.createXAContext());
        add(
                "",
                connection.createConnectionConsumer(topic, "1 = 0", stub(ServerSessionPool.class), 1),
                ConnectionConsumer.class);
        add("", connection, XAQueueConnection.class, XATopicConnection.class);
        XAResource resource = xa.getXAResource();
        resource.start(new Branch(1), XAResource.TMNOFLAGS);
        xa.createProducer(queue).send(message);

        proxy.refuse();
        failures.forEach(CompletableFuture::join);

        Map<String, String> outcomes = new TreeMap<>();
        for (Target target : targets) {
            for (Method method : target.type().getMethods()) {
                if (needsConnection(method)) {
                    outcomes.put(target.mode() + ": " + method, outcomeOf(method, target.object()));
                }
            }
        }
        assertThat(outcomes).hasSizeGreaterThan(1_500);
        outcomes.values().removeIf("CONNECTION_LOST"::equals);
        assertThat(outcomes).isEmpty();
        resource.end(new Branch(1), XAResource.TMSUCCESS);
        assertThatThrownBy(() -> resource.commit(new Branch(1), true)).isInstanceOf(XAException.class);
        assertThatThrownBy(() -> resource.start(new Branch(2), XAResource.TMNOFLAGS))
                .hasFieldOrPropertyWithValue("errorCode", XAException.XAER_RMFAIL);
        for (Target target : targets) {
            if (target.object() instanceof AutoCloseable closeable) {
                closeable.close();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"sendWindow=1", "sendWindow=1&reconnectSendTimeoutMs=60000"})
    void aSendThatIsWaitingWhenTheConnectionFailsThrows(String options) throws Exception {
        CorduroyConnectionFactory factory = new CorduroyConnectionFactory(patientUrl(proxy, options));
        factory.setReconnectTimeoutMs(300);
        MessageProducer producer =
                started(factory.createConnection()).createSession().createProducer(queue);
        producer.setDeliveryMode(DeliveryMode.NON_PERSISTENT);
        producer.send(message);
        proxy.hold();
        producer.send(message); // fills the window

        proxy.refuse();

        assertThatThrownBy(() -> producer.send(message)).hasFieldOrPropertyWithValue("errorCode", "CONNECTION_LOST");
    }

    private void addSession(String mode, Session session) throws JMSException {
        for (int delivery : new int[] {DeliveryMode.PERSISTENT, DeliveryMode.NON_PERSISTENT}) {
            MessageProducer bound = session.createProducer(queue);
            MessageProducer anonymous = session.createProducer(null);
            bound.setDeliveryMode(delivery);
            anonymous.setDeliveryMode(delivery);
            bound.send(message); // later sends need not wait for the broker
            anonymous.send(topic, message);
            add(mode + ", delivery " + delivery, bound, QueueSender.class, TopicPublisher.class);
            add(mode + ", anonymous, delivery " + delivery, anonymous, QueueSender.class, TopicPublisher.class);
        }
        TemporaryQueue own = session.createTemporaryQueue();
        directSession.createProducer(own).send(message);
        MessageConsumer consumer = session.createConsumer(own);
        add(mode, consumer.receive(), Message.class);
        add(mode, consumer, QueueReceiver.class, TopicSubscriber.class);
        add(mode, own, TemporaryQueue.class);
        add(mode, session.createTemporaryTopic(), TemporaryTopic.class);
        add(mode, session.createBrowser(queue), QueueBrowser.class);
        add(mode, session, QueueSession.class, TopicSession.class);
    }

    private void addContext(String mode, JMSContext context) {
        context.setExceptionListener(expectFailure());
        for (int delivery : new int[] {DeliveryMode.PERSISTENT, DeliveryMode.NON_PERSISTENT}) {
            String how = mode + ", delivery " + delivery;
            add(how, context.createProducer().setDeliveryMode(delivery).send(queue, "before"), JMSProducer.class);
            add(
                    how + ", async",
                    context.createProducer().setDeliveryMode(delivery).setAsync(stub(CompletionListener.class)),
                    JMSProducer.class);
        }
        add(mode, context.createConsumer(topic), JMSConsumer.class);
        add(mode, context, JMSContext.class);
    }

    private void add(String mode, Object object, Class<?>... types) {
        Stream.of(types).forEach(type -> targets.add(new Target(mode, type, object)));
    }

    private ExceptionListener expectFailure() {
        CompletableFuture<JMSException> failure = new CompletableFuture<>();
        failures.add(failure);
        return failure::complete;
    }

    /** Messages and JMSProducers hold values, which stay accessible after a close too. */
    private static boolean needsConnection(Method method) {
        String called = method.getName();
        return (method.getDeclaringClass() == Message.class || method.getDeclaringClass() == JMSProducer.class)
                ? called.equals("acknowledge") || called.equals("send")
                : !called.equals("close") && !LOCAL.contains(called);
    }

    private String outcomeOf(Method method, Object object) throws IllegalAccessException {
        try {
            method.invoke(
                    object,
                    Stream.of(method.getParameterTypes()).map(this::argument).toArray());
            return "returned";
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof jakarta.jms.IllegalStateException checked) {
                return checked.getErrorCode();
            }
            return e.getCause() instanceof IllegalStateRuntimeException unchecked
                    ? unchecked.getErrorCode()
                    : String.valueOf(e.getCause());
        }
    }

    private Object argument(Class<?> type) {
        return Stream.<Object>of("text", 1, 1L, false, new byte[1], Map.of(), String.class, queue, topic, message)
                .filter(MethodType.methodType(type).wrap().returnType()::isInstance)
                .findFirst()
                .orElseGet(() -> stub(type));
    }

    private static <T> T stub(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> null));
    }

    private record Branch(int getFormatId) implements Xid {
        @Override
        public byte[] getGlobalTransactionId() {
            return new byte[] {1};
        }

        @Override
        public byte[] getBranchQualifier() {
            return new byte[] {1};
        }
    }
}
