package io.corduroy.ra;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyQueue;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSException;
import jakarta.resource.spi.UnavailableException;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What one delivery holds up, and what it does not. */
@Tag("slow")
class BeanDeliveryTest extends DeployedBeans {

    private void sendGrouped(String group, String text) {
        outside.createProducer().setProperty("JMSXGroupID", group).send(new CorduroyQueue("jobs"), text);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aGroupWaitsForTheWholeTransactionAndOthersPass(boolean rollsBack) throws Exception {
        CompletableFuture<Void> database = new CompletableFuture<>();
        AtomicInteger completions = new AtomicInteger();
        deploy(
                new TestServer.Bean(true, message -> {
                            seen.add(text(message));
                            if (rollsBack && completions.get() == 0) {
                                throw new IllegalStateException("the first attempt fails");
                            }
                        })
                        .thenCompleting(() -> {
                            if (completions.getAndIncrement() == 0) {
                                seen.add("the broker's branch has ended");
                                database.join();
                            }
                        }),
                "destination=jobs",
                QUEUE,
                "maxSessions=2");
        try {
            sendGrouped("a", "a1");
            assertThat(List.of(next(), next())).containsExactly("a1", "the broker's branch has ended");

            sendGrouped("a", "a2");
            sendGrouped("b", "b1");

            assertThat(next()).isEqualTo("b1");
        } finally {
            database.complete(null);
        }
        assertThat(next()).isEqualTo(rollsBack ? "a1" : "a2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBeanThatDiscardsRedeliveriesCanGetThemUnmarked(boolean marks) throws Exception {
        AtomicInteger deliveries = new AtomicInteger();
        deploy(
                new TestServer.Bean(true, message -> {
                    if (deliveries.incrementAndGet() == 1) {
                        throw new IllegalStateException("the first attempt fails");
                    }
                    try {
                        seen.add(message.getJMSRedelivered() + " " + message.getIntProperty("JMSXDeliveryCount"));
                    } catch (JMSException e) {
                        seen.add(e.toString());
                    }
                }),
                "destination=orders",
                marks ? QUEUE : "markRedelivered=false");

        send("orders", "1");

        assertThat(next()).isEqualTo(marks + " 2");
    }

    @Test
    void aBeanConnectsAgainAfterTheClockIsSetBack() throws Exception {
        server.clockSetBackMs = 3_600_000;
        server.refusals.set(1);
        deploy(QUEUE, "destination=orders");

        send("orders", "1");

        assertThat(next()).isEqualTo("1");
    }

    @Test
    void aGroupLeavesAStoppingBeanOnlyAfterTheWholeTransaction() throws Exception {
        CompletableFuture<Void> database = new CompletableFuture<>();
        Thread undeploy = new Thread(deploy(
                new TestServer.Bean(true, message -> {}).thenCompleting(() -> {
                    seen.add("committed");
                    database.join();
                }),
                "destination=jobs",
                QUEUE,
                "stopTimeoutMs=600000"));
        sendGrouped("a", "a1");
        assertThat(next()).isEqualTo("committed");
        JMSConsumer otherServer = outside.createConsumer(new CorduroyQueue("jobs"));
        try {
            undeploy.start();
            while (undeploy.getState() != Thread.State.TIMED_WAITING) {
                LockSupport.parkNanos(1_000_000);
            }
            sendGrouped("a", "a2");

            assertThat(otherServer.receive(200)).isNull();
        } finally {
            database.complete(null);
        }
        assertThat(otherServer.receiveBody(String.class)).isEqualTo("a2");
        undeploy.join();
    }

    @Test
    void aServerWithFewerInstancesIsNotAskedForEachMessage() throws Exception {
        CompletableFuture<Void> refused = new CompletableFuture<>();
        TestServer.Bean bean = new TestServer.Bean(true, message -> {
            seen.add(text(message));
            refused.join();
        });
        AtomicInteger requests = new AtomicInteger();
        Object oneInstance = Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {MessageEndpointFactory.class},
                (proxy, method, arguments) -> {
                    if (method.getName().equals("createEndpoint") && requests.incrementAndGet() > 1) {
                        throw new UnavailableException("only one instance can be created");
                    }
                    return method.invoke(bean, arguments);
                });
        deploy(
                (MessageEndpointFactory) oneInstance,
                "destination=jobs",
                QUEUE,
                "maxSessions=2",
                "sessionIdleMs=600000");
        try {
            send("jobs", "first");
            assertThat(next()).isEqualTo("first");
            for (int i = 0; i < 20; i++) {
                send("jobs", "job");
            }
            awaitLog("the server limits");
        } finally {
            refused.complete(null);
        }

        for (int i = 0; i < 20; i++) {
            assertThat(next()).isEqualTo("job");
        }
        assertThat(requests).hasValue(2);
    }

    @Test
    void aBeanThatFailsWhileAnotherIsUndeployedIsThrottled() throws Exception {
        CompletableFuture<Void> slow = new CompletableFuture<>();
        Thread undeploy = new Thread(deploy(
                new TestServer.Bean(true, message -> {
                    seen.add(text(message));
                    slow.join();
                }),
                "destination=slow",
                QUEUE,
                "stopTimeoutMs=600000"));
        deploy(
                new TestServer.Bean(true, message -> {
                    throw new IllegalStateException("the application is gone");
                }),
                "destination=jobs",
                QUEUE,
                "maxDeliveries=-1");
        send("slow", "slow");
        assertThat(next()).isEqualTo("slow");
        try {
            undeploy.start();
            send("jobs", "good");

            assertThat(awaitLog("keeps failing")).contains("jobs");
        } finally {
            slow.complete(null);
        }
        undeploy.join();
    }

    @Test
    void badMessagesDoNotHoldUpAGoodOne() throws Exception {
        for (int i = 0; i < 30; i++) {
            send("jobs", "bad");
        }
        send("jobs", "good");

        deploy(
                new TestServer.Bean(true, message -> {
                    if (text(message).equals("bad")) {
                        throw new IllegalArgumentException("malformed");
                    }
                    seen.add(text(message));
                }),
                "destination=jobs",
                QUEUE);

        assertThat(next()).isEqualTo("good");
    }
}
