package io.corduroy.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.ra.inbound.CorduroyActivationSpec;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.TextMessage;
import jakarta.jms.Topic;
import jakarta.jms.XAJMSContext;
import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.InvalidPropertyException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.transaction.xa.XAResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages for message-driven beans (Jakarta Connectors 2.1, 13; Jakarta Messaging 3.1, 13). */
@Tag("slow")
class InboundTest {
    private static final String URL = "corduroy:embedded:";

    private final TestServer server = new TestServer();
    private final CorduroyResourceAdapter adapter = new CorduroyResourceAdapter();
    private final JMSContext application = new CorduroyConnectionFactory(URL).createContext();
    private final Queue orders = application.createQueue("orders");
    private final BlockingQueue<String> seen = new LinkedBlockingQueue<>();

    @BeforeEach
    void start() throws Exception {
        adapter.setUrl(URL);
        adapter.start(server);
    }

    @AfterEach
    void stop() {
        adapter.stop();
        application.close();
        server.close();
    }

    private static CorduroyActivationSpec of(Class<?> type, String name) {
        CorduroyActivationSpec spec = new CorduroyActivationSpec();
        spec.setDestination(name);
        spec.setDestinationType(type.getName());
        return spec;
    }

    private static String text(Message message) {
        try {
            return ((TextMessage) message).getText() + (message.getJMSRedelivered() ? " again" : "");
        } catch (JMSException e) {
            throw new IllegalStateException(e);
        }
    }

    private String next() throws InterruptedException {
        return String.valueOf(seen.poll(30, TimeUnit.SECONDS));
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void await(CyclicBarrier barrier) {
        try {
            barrier.await();
        } catch (InterruptedException | BrokenBarrierException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Map<String, String> administer(AdminVerb verb, Map<String, String> arguments) throws JMSException {
        try (AdminConnection connection = (AdminConnection) new CorduroyConnectionFactory(URL).createConnection()) {
            List<Map<String, String>> rows = connection.administer(verb, arguments);
            return rows.isEmpty() ? Map.of() : rows.get(0);
        }
    }

    private TestServer.Bean failingOnce(boolean transacted) {
        AtomicBoolean first = new AtomicBoolean(true);
        return new TestServer.Bean(transacted, message -> {
            seen.add(text(message));
            if (first.getAndSet(false)) {
                throw new IllegalStateException("the first time");
            }
        });
    }

    @Test
    void aMessageWhoseTransactionTimedOutWaitsForTheNextOne() throws Exception {
        AtomicInteger transactions = new AtomicInteger();
        TestServer.Bean bean = new TestServer.Bean(true, message -> seen.add(text(message)))
                .timingOut(() -> transactions.incrementAndGet() == 1);
        adapter.endpointActivation(bean, of(Queue.class, "orders"));

        application.createProducer().send(orders, "a");

        assertThat(next()).isEqualTo("a");
        assertThat(transactions).hasValue(2);
    }

    @Test
    void aMessageIsConsumedIfTheBeansTransactionIsCommitted() throws Exception {
        application.createProducer().send(orders, "1");
        TestServer.Bean bean = failingOnce(true);
        CorduroyActivationSpec spec = of(Queue.class, "orders");

        adapter.endpointActivation(bean, spec);

        assertThat(next()).isEqualTo("1");
        assertThat(next()).isEqualTo("1 again");
        adapter.endpointDeactivation(bean, spec);
        try (JMSContext other = new CorduroyConnectionFactory(URL).createContext()) {
            assertThat(other.createBrowser(orders).getEnumeration().hasMoreElements())
                    .isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aServerWithoutAThreadGetsTheMessageAgainOverTheSameConnection(boolean withError) throws Exception {
        server.refusesWithError = withError;
        CorduroyActivationSpec spec = of(Queue.class, "orders");
        spec.setMaxSessions(1);
        spec.setReconnectIntervalMs(Integer.MAX_VALUE);
        adapter.endpointActivation(new TestServer.Bean(true, message -> seen.add(text(message))), spec);
        application.createProducer().send(orders, "1");
        assertThat(next()).isEqualTo("1");

        server.refusals.set(2);
        application.createProducer().send(orders, "2");

        assertThat(next()).startsWith("2");
    }

    @ParameterizedTest
    @EnumSource
    void whatABeanHasFailedOnComesAgainWhateverTheServerDoes(TestServer.OnFailure server) throws Exception {
        application.createProducer().send(orders, "1");

        adapter.endpointActivation(failingOnce(true).on(server), of(Queue.class, "orders"));

        assertThat(next()).isEqualTo("1");
        assertThat(next()).isEqualTo("1 again");
    }

    /** As classes are missing that a server has closed already. */
    @Test
    void whatABeanHasFailedOnWithAnErrorComesAgain() throws Exception {
        AtomicBoolean first = new AtomicBoolean(true);
        application.createProducer().send(orders, "1");

        adapter.endpointActivation(
                new TestServer.Bean(true, message -> {
                    seen.add(text(message));
                    if (first.getAndSet(false)) {
                        throw new NoClassDefFoundError("Order");
                    }
                }),
                of(Queue.class, "orders"));

        assertThat(next()).isEqualTo("1");
        assertThat(next()).isEqualTo("1 again");
    }

    @Test
    void withoutATransactionWhatTheBeanThrowsBringsTheMessageAgain() throws Exception {
        application.createProducer().send(orders, "1");
        adapter.endpointActivation(failingOnce(false), of(Queue.class, "orders"));

        assertThat(next()).isEqualTo("1");
        assertThat(next()).isEqualTo("1 again");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBeanThatIsNotActiveMissesNothingOfItsDurableSubscription(boolean hasClientId) throws Exception {
        Topic news = application.createTopic("news");
        CorduroyActivationSpec spec = of(Topic.class, "news");
        spec.setSubscriptionDurability("Durable");
        spec.setSubscriptionName("reader");
        spec.setClientId(hasClientId ? "server 1" : null);
        TestServer.Bean bean = new TestServer.Bean(true, message -> seen.add(text(message)));
        adapter.endpointActivation(bean, spec);
        while (seen.isEmpty()) { // it subscribes some time
            application.createProducer().send(news, "first");
            seen.offer(String.valueOf(seen.poll(100, TimeUnit.MILLISECONDS)));
            seen.remove("null");
        }

        adapter.endpointDeactivation(bean, spec);
        application.createProducer().send(news, "second");
        adapter.endpointActivation(bean, spec);

        String last = next();
        while (last.startsWith("first")) {
            last = next();
        }
        assertThat(last).isEqualTo("second");
    }

    @Test
    void recoveryAndSessionsAreOneResourceManagerInBothDirections() throws Exception {
        XAResource recovery = adapter.getXAResources(new ActivationSpec[] {of(Queue.class, "orders")})[0];
        try (XAJMSContext context = new CorduroyXAConnectionFactory(URL).createXAContext()) {
            XAResource session = context.getXAResource();

            assertThat(recovery.isSameRM(session)).isTrue();
            assertThat(session.isSameRM(recovery)).isTrue();
        }
    }

    @Test
    void noMoreMessagesAreFetchedAheadThanTheBeanWants() throws Exception {
        CountDownLatch working = new CountDownLatch(1);
        CorduroyActivationSpec spec = of(Queue.class, "orders");
        spec.setPrefetch(1);
        spec.setMaxSessions(1);
        for (int i = 0; i < 10; i++) {
            application.createProducer().send(orders, "order " + i);
        }

        adapter.endpointActivation(
                new TestServer.Bean(true, message -> {
                    seen.add(text(message));
                    await(working);
                }),
                spec);

        assertThat(next()).isEqualTo("order 0");
        Map<String, String> metrics = administer(AdminVerb.QUEUE_STAT, Map.of("name", "orders"));
        working.countDown();
        assertThat(Integer.parseInt(metrics.get("in-flight"))).isBetween(1, 3); // in work, next to it, and ahead
    }

    @Test
    void sessionsThatHaveNothingToDoAreClosed() throws Exception {
        CyclicBarrier both = new CyclicBarrier(2);
        TestServer.Bean bean = new TestServer.Bean(true, message -> {
            await(both);
            seen.add(text(message));
        });
        CorduroyActivationSpec spec = of(Queue.class, "orders");
        spec.setSessionIdleMs(50);
        adapter.endpointActivation(bean, spec);
        application.createProducer().send(orders, "1").send(orders, "2");
        assertThat(List.of(next(), next())).containsExactlyInAnyOrder("1", "2");

        assertThat(bean.released().tryAcquire(2, 30, TimeUnit.SECONDS)).isTrue();

        application.createProducer().send(orders, "3").send(orders, "4");
        assertThat(List.of(next(), next())).containsExactlyInAnyOrder("3", "4");
    }

    @Test
    void whatABeanNeverCompletesGoesWhereItsQueueSays() throws Exception {
        administer(
                AdminVerb.QUEUE_CREATE,
                Map.of("name", "fragile", "max-deliveries", "3", "dead-letter-queue", "fragile.failed"));
        application.createProducer().send(application.createQueue("fragile"), "1");

        adapter.endpointActivation(
                new TestServer.Bean(true, message -> {
                    seen.add(text(message));
                    throw new IllegalStateException("every time");
                }),
                of(Queue.class, "fragile"));

        Message dead = application
                .createConsumer(application.createQueue("fragile.failed"))
                .receive(30_000);
        assertThat(dead.getStringProperty("JMS_CORDUROY_OriginalDestination")).isEqualTo("queue://fragile");
        assertThat(dead.getStringProperty("JMS_CORDUROY_MoveReason")).isEqualTo("DELIVERIES_USED_UP");
        assertThat(seen).containsExactly("1", "1 again", "1 again");
    }

    @Test
    void whileABeanFailsWhateverItGetsTheRestIsLeftWhereItIs() throws Exception {
        int messages = 100;
        for (int i = 0; i < messages; i++) {
            application.createProducer().send(orders, "order " + i);
        }
        CorduroyActivationSpec spec = of(Queue.class, "orders");
        spec.setLongestPauseMs(10_000);
        spec.setMaxDeliveries(30);
        spec.setDeadLetterQueue("outage.failed");
        long backNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(1_500);

        adapter.endpointActivation(
                new TestServer.Bean(true, message -> {
                    if (System.nanoTime() - backNs < 0) {
                        throw new IllegalStateException("the database is away");
                    }
                    seen.add(text(message).replace(" again", ""));
                }),
                spec);

        for (int i = 0; i < messages; i++) {
            assertThat(next()).startsWith("order ");
        }
        assertThat(application
                        .createBrowser(application.createQueue("outage.failed"))
                        .getEnumeration()
                        .hasMoreElements())
                .isFalse();
    }

    @Test
    void aBlockingRedeliveryDelayKeepsTheOrder() throws Exception {
        int messages = 100;
        for (int i = 0; i < messages; i++) {
            application.createProducer().send(orders, String.valueOf(i));
        }
        CorduroyActivationSpec spec = of(Queue.class, "orders");
        spec.setMaxSessions(1);
        spec.setRedeliveryDelayMs(100L);
        spec.setRedeliveryBlocking(true);

        adapter.endpointActivation(
                new TestServer.Bean(true, message -> {
                    seen.add(text(message));
                    if (text(message).equals("0")) {
                        throw new IllegalStateException("the first attempt fails");
                    }
                }),
                spec);

        assertThat(next()).isEqualTo("0");
        assertThat(next()).isEqualTo("0 again");
        for (int i = 1; i < messages; i++) {
            assertThat(next()).isEqualTo(String.valueOf(i));
        }
    }

    @Test
    void whatABeanSaysOfRedeliveryHoldsOverItsQueue() throws Exception {
        administer(
                AdminVerb.QUEUE_CREATE,
                Map.of("name", "delicate", "max-deliveries", "1", "dead-letter-queue", "delicate.failed"));
        application.createProducer().send(application.createQueue("delicate"), "1");
        CorduroyActivationSpec spec = of(Queue.class, "delicate");
        spec.setMaxDeliveries(2);
        spec.setRedeliveryDelayMs(200L);
        spec.setDeadLetterQueue("bean.failed");
        BlockingQueue<Long> timesNs = new LinkedBlockingQueue<>();

        adapter.endpointActivation(
                new TestServer.Bean(true, message -> {
                    timesNs.add(System.nanoTime());
                    seen.add(text(message));
                    throw new IllegalStateException("every time");
                }),
                spec);

        Message dead = application
                .createConsumer(application.createQueue("bean.failed"))
                .receive(30_000);
        assertThat(dead.getBody(String.class)).isEqualTo("1");
        assertThat(seen).containsExactly("1", "1 again");
        long firstNs = timesNs.remove();
        assertThat(timesNs.remove() - firstNs).isGreaterThan(TimeUnit.MILLISECONDS.toNanos(190));
    }

    @Test
    void whatIsWrongIsSaidByName() {
        CorduroyActivationSpec spec = new CorduroyActivationSpec();
        spec.setPrefetch(-1);
        spec.setSessionIdleMs(0);
        spec.setLongestPauseMs(-1);
        spec.setAcknowledgeMode("never");
        spec.setMaxSessions(0);
        spec.setMaxDeliveries(0);
        spec.setRedeliveryBackoff(0.5);

        assertThatThrownBy(() -> adapter.endpointActivation(failingOnce(true), spec))
                .isInstanceOf(InvalidPropertyException.class)
                .hasMessageContainingAll(
                        "destinationLookup: set this JNDI name",
                        "acknowledgeMode: is \"never\", expected Auto-acknowledge",
                        "maxSessions: is 0, expected 1 or more",
                        "maxDeliveries: option maxDeliveries is \"0\", expected a number from 1 to",
                        "redeliveryBackoff: option redeliveryBackoff is \"0.5\", expected a number from 1.0 to",
                        "prefetch: option prefetch is \"-1\", expected a number from 0 to",
                        "longestPauseMs: is -1, expected 0 or more",
                        "sessionIdleMs: is 0, expected 1 or more");
    }
}
