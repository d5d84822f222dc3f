package io.corduroy.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.corduroy.harness.AmqpClient;
import io.corduroy.harness.Await;
import io.corduroy.harness.StompClient;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;
import org.apache.qpid.protonj2.types.transport.SenderSettleMode;
import org.apache.qpid.protonj2.types.transport.Transfer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Consumers that take all the memory for deliveries stay connected, and get the rest later. */
@Tag("slow")
class ScarceMemoryTest {
    private static final int HEAP_MIB = 64;
    private static final int WAIT_MS = 120_000;

    /** Each gets more than the operating system buffers. */
    @Tag("full")
    @ParameterizedTest
    @CsvSource({
        "/queue/jobs, ack:auto, 400000",
        "/queue/jobs, browser:true, 400000",
        "/topic/jobs?stream.start=earliest, ack:auto, 200000",
        "/queue/jobs, browser:true, 2000000"
    })
    void clientsThatDoNotReadMissNothing(String source, String header, int bytes) throws Exception {
        int readers = 30;
        int each = 8_000_000 / bytes;
        boolean isStream = source.startsWith("/topic/");
        boolean competes = !isStream && header.equals("ack:auto");
        AtomicIntegerArray arrivals = new AtomicIntegerArray(competes ? readers * each : each);
        CountDownLatch all = new CountDownLatch(readers * each);
        try (JobServer server = new JobServer(HEAP_MIB)) {
            server.administer(AdminVerb.TOPIC_CREATE, Map.of("name", "jobs", "stream", "true"));
            server.fill(isStream ? "/topic/jobs" : "jobs", arrivals.length(), bytes);
            List<StompClient> clients = new ArrayList<>();
            while (clients.size() < readers) {
                clients.add(0, server.stomp());
                clients.get(0).subscribe(source, header);
            }
            Await.until("memory is scarce", () -> server.log().contains("the memory for unsent"));
            StompClient bystander = server.stomp();
            bystander.subscribe("/queue/other");
            bystander.send("/queue/other", "served");
            assertThat(bystander.receive().text()).isEqualTo("served");

            List<Throwable> failures = new CopyOnWriteArrayList<>();
            for (StompClient client : clients) {
                client.socket().setSoTimeout(0);
                new Thread(() -> {
                            try {
                                for (int count = 0; competes || count < each; count++) {
                                    arrivals.incrementAndGet(
                                            JobServer.numberOf(client.receive().text()));
                                    all.countDown();
                                }
                            } catch (IOException | AssertionError e) {
                                failures.add(e);
                            }
                        })
                        .start();
            }
            Await.until("all have arrived", () -> all.getCount() == 0 || !failures.isEmpty());

            assertThat(failures).isEmpty();
            assertThat(IntStream.range(0, arrivals.length()).map(arrivals::get)).containsOnly(competes ? 1 : readers);
            server.stage.passed();
        }
    }

    /** The message is larger than the buffers of the operating system. */
    @ParameterizedTest
    @ValueSource(strings = {"STOMP client", "STOMP auto", "AMQP UNSETTLED", "AMQP SETTLED"})
    void anUnwrittenMessageIsNeitherConsumedNorCharged(String kind) throws Exception {
        String mode = kind.substring(kind.indexOf(' ') + 1);
        try (JobServer server = new JobServer(256)) {
            server.fill("jobs", 1, 15_000_000);
            if (kind.startsWith("STOMP")) {
                try (StompClient client = server.stomp()) {
                    client.subscribe("/queue/jobs", "ack:" + mode);
                    Await.until("the message begins", () -> client.readByte() == 'M');
                }
            } else {
                try (AmqpClient client = server.amqp()) {
                    client.attach(AmqpClient.receiver(0, "jobs").setSenderSettleMode(SenderSettleMode.valueOf(mode)));
                    client.send(client.flow(0, 1));
                    client.next(Transfer.class);
                }
            }

            StompClient next = server.stomp();
            next.subscribe("/queue/jobs");
            assertThat(next.receive().header("redelivered")).isNotEqualTo("true");
            server.stage.passed();
        }
    }

    @Test
    void listenersBeyondTheMemoryForTrackingGetLessAndLazyOnesGoOn() throws Exception {
        try (JobServer server = new JobServer(HEAP_MIB)) {
            server.fill("jobs", 50_000, 1);
            List<JMSException> failures = new CopyOnWriteArrayList<>();
            Connection hoarder = server.classic("");
            hoarder.setExceptionListener(failures::add);
            Session idle = hoarder.createSession();
            for (int i = 0; i < 40; i++) {
                idle.createConsumer(idle.createQueue("jobs"));
            }
            Await.until("the memory is taken", () -> server.stat("jobs", "in-flight") > 30_000 || !failures.isEmpty());
            // Each of these takes half of what is left.
            for (int i = 0; i < 10; i++) {
                idle.createConsumer(idle.createQueue("jobs"));
            }

            Connection lazy = server.classic(
                    "?jms.optimizeAcknowledge=true&jms.clientID=lazy&jms.prefetchPolicy.optimizeDurableTopicPrefetch=100");
            lazy.start();
            Session optimized = lazy.createSession();
            Session batching = lazy.createSession(Session.DUPS_OK_ACKNOWLEDGE);
            MessageConsumer subscriber = batching.createDurableSubscriber(batching.createTopic("news"), "all");
            server.fill("/topic/news", 200, 1);
            server.fill("other", 30, 1);

            assertReceives(subscriber, 200);
            assertReceives(optimized.createConsumer(optimized.createQueue("other")), 30);

            Connection lazier = server.classic("?jms.optimizeAcknowledge=true&jms.optimizeAcknowledgeTimeOut=2500");
            lazier.start();
            Session late = lazier.createSession();
            server.fill("third", 15, 1);
            assertReceives(late.createConsumer(late.createQueue("third")), 15);
            server.fill("fourth", 2_000, 1);
            Session collecting = lazier.createSession(Session.CLIENT_ACKNOWLEDGE);
            MessageConsumer collector = collecting.createConsumer(collecting.createQueue("fourth"));
            for (int job = 1; job <= 2_000; job++) {
                Message message = collector.receive(WAIT_MS);
                assertThat(message).as("job " + job + " in batches of 400").isNotNull();
                if (job % 400 == 0) {
                    message.acknowledge();
                }
            }

            assertThat(failures).isEmpty();
            assertThat(server.stat("jobs", "in-flight")).isLessThan(42_000); // the limit, and half of the reserve;
            server.stage.passed();
        }
    }

    /** With equal shares, none of them would ever complete a batch. */
    @Tag("full")
    @Test
    void listenersWhoseBatchesExceedTheMemoryTakeTurns() throws Exception {
        try (JobServer server = new JobServer(HEAP_MIB)) {
            Connection connection = server.classic("");
            connection.start();
            for (int i = 0; i < 100; i++) {
                Session session = connection.createSession(Session.SESSION_TRANSACTED);
                AtomicInteger count = new AtomicInteger();
                session.createConsumer(session.createQueue("jobs")).setMessageListener(job -> {
                    if (count.incrementAndGet() % 900 == 0) {
                        assertThatCode(session::commit).doesNotThrowAnyException();
                    }
                });
            }

            server.fill("jobs", 100_000, 1);

            Await.until(
                    "every job is dispatched",
                    () -> server.stat("jobs", "messages") == server.stat("jobs", "in-flight"));
            server.stage.passed();
        }
    }

    private static void assertReceives(MessageConsumer consumer, int count) throws JMSException {
        for (int job = 0; job < count; job++) {
            TextMessage message = (TextMessage) consumer.receive(WAIT_MS);
            assertThat(message).as("job " + job).isNotNull();
            assertThat(JobServer.numberOf(message.getText())).isEqualTo(job);
        }
    }
}
