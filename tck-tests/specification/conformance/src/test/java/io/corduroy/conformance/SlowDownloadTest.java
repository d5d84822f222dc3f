package io.corduroy.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.conformance.Broker.Reach;
import io.corduroy.conformance.Receiver.Way;
import io.corduroy.harness.Await;
import io.corduroy.harness.Delay;
import io.corduroy.harness.TcpProxy;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import jakarta.jms.MessageFormatRuntimeException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Messages arrive over a slow link before it has carried three times their size. */
@Tag("full")
@Timeout(600)
class SlowDownloadTest {
    private static final int MIB = 1 << 20;

    private final Broker broker = Broker.reached(Reach.TCP);
    private final List<AutoCloseable> resources = new ArrayList<>();

    SlowDownloadTest() throws IOException {}

    /** Workers that share a link and a queue. */
    private record Site(String name, TcpProxy link, List<Receiver> workers) {
        List<byte[]> bodies() {
            return workers.stream().flatMap(each -> each.bodies.stream()).toList();
        }

        List<Exception> failures() {
            return workers.stream().flatMap(each -> each.failures.stream()).toList();
        }
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
        broker.close();
    }

    /** A frame takes about two seconds: the whole message of 1 MiB, or a chunk of the others. */
    @ParameterizedTest
    @CsvSource({"1048576, 500000, ''", "1100000, 125000, ''", "1100000, 125000, &compression=lz4"})
    void inEveryWayOfReceiving(int sizeBytes, int bytesPerSecond, String sendOptions) throws Exception {
        byte[] body = bodyOf(sizeBytes, !sendOptions.isEmpty());
        List<Site> sites = new ArrayList<>();
        for (Way way : Way.values()) {
            send(way.name(), 1, body, sendOptions);
            sites.add(site(way, 1, bytesPerSecond));
        }

        assertArrive(sites, 1, body, sizeBytes);
    }

    /** Each transfer outlasts the time between start and stop, and the larger ones also the close timeout. */
    @ParameterizedTest
    @CsvSource({"4, 100000, 125000", "1, 900000, 250000", "1, 3000000, 600000"})
    void whileTheConnectionIsStoppedAndStarted(int count, int sizeBytes, int bytesPerSecond) throws Exception {
        byte[] body = bodyOf(sizeBytes, false);
        List<Site> sites = new ArrayList<>();
        for (Way way : Way.values()) {
            send(way.name(), count, body, "");
            Site site = site(way, 1, bytesPerSecond, "&closeTimeoutMs=2000");
            site.workers.forEach(worker -> worker.stopAndStartEvery(300));
            sites.add(site);
        }

        assertArrive(sites, count, body, sizeBytes);
    }

    @ParameterizedTest
    @CsvSource({"LISTENER, 500000", "LISTENER, 1100000", "CONNECTION_CONSUMER, 500000", "RECEIVE_INTO_STREAM, 500000"})
    void aConnectionThatIsStoppedDuringATransferKeepsNoMessage(Way way, int sizeBytes) throws Exception {
        Site site = site(way, 1, 400_000, "&closeTimeoutMs=2000");
        send(way.name(), 3, bodyOf(sizeBytes, false), "");
        Await.until("the transfer has begun", () -> site.link.toClient().carriedBytes() > 50_000);

        site.workers.get(0).stopConnection();

        try (Receiver other = new Receiver(Way.LISTENER, broker.factory.getUrl(), way.name())) {
            Await.until("all have arrived", () -> site.bodies().size() + other.bodies.size() == 3);
        }
    }

    @Test
    void pollingWorkersWaitForEachOthersChunks() throws Exception {
        byte[] body = bodyOf(1_100_000, false);
        send("POLLING", 10, body, "");

        assertArrive(List.of(site(Way.POLLING, 10, 1_000_000)), 10, body, body.length);
    }

    /** The broker recalls from a consumer that settles nothing for five seconds. */
    @Test
    void aMessageThatIsRecalledOnItsWayStaysWithItsWaitingConsumer() throws Exception {
        byte[] body = bodyOf(MIB, false);
        List<Site> sites = new ArrayList<>();
        for (Way way : List.of(Way.LISTENER, Way.CONNECTION_CONSUMER, Way.RECEIVE_INTO_STREAM, Way.POLLING)) {
            sites.add(site(way, 2, 150_000));
            send(way.name(), 1, body, "");
        }

        assertArrive(sites, 1, body, body.length);
    }

    @Test
    void aPollingWorkerDoesNotPrefetchTheBacklogForEachMessage() throws Exception {
        byte[] body = bodyOf(MIB, false);
        List<Site> sites = new ArrayList<>();
        for (Way way : List.of(Way.POLLING, Way.POLLING_WITHOUT_WAIT, Way.POLLING_IN_XA, Way.POLLING_FOR_BODY)) {
            send(way.name(), 12, body, "");
            sites.add(site(way, 1, 10_000_000));
        }

        assertArrive(sites, 12, body, body.length);
    }

    @Test
    void aBodyOfAnotherTypeIsNotDownloadedAgain() throws Exception {
        byte[] body = bodyOf(2 * MIB, false);
        send("orders", 1, body, "");
        try (TcpProxy link = slowDownlink(50_000_000);
                JMSContext context =
                        new CorduroyConnectionFactory(link.url() + "?largeMessageBytes=0").createContext()) {
            JMSConsumer consumer = context.createConsumer(context.createQueue("orders"));

            assertThatExceptionOfType(MessageFormatRuntimeException.class)
                    .isThrownBy(() -> consumer.receiveBody(String.class));

            assertThat(consumer.receiveBody(byte[].class)).isEqualTo(body);
            assertThat(link.toClient().carriedBytes()).isLessThan(3L * MIB);
        }
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void aCloseDuringADownloadUsesUpNoDeliveryAttempt(boolean listens, boolean closesConsumer) throws Exception {
        send("orders", 1, new byte[30 * MIB], "");
        try (TcpProxy link = slowDownlink(200_000);
                JMSContext healthy = broker.factory.createContext()) {
            CompletableFuture<@Nullable Message> shown = new CompletableFuture<>();
            JMSContext slow = new CorduroyConnectionFactory(link.url() + "?closeTimeoutMs=500").createContext();
            JMSConsumer consumer = slow.createConsumer(slow.createQueue("orders"));
            if (listens) {
                consumer.setMessageListener(shown::complete);
            } else {
                new Thread(() -> shown.complete(consumer.receive()), "receiver").start();
            }
            Await.until("the download has begun", 60_000, () -> link.toClient().carriedBytes() > 50_000);

            if (closesConsumer) {
                consumer.close();
            }
            slow.close();

            Message next = healthy.createConsumer(healthy.createQueue("orders")).receive();
            assertThat(next.getIntProperty("JMSXDeliveryCount")).isEqualTo(1);
            assertThat(listens ? shown.getNow(null) : shown.get()).isNull();
        }
    }

    @Test
    void aCloseDuringADownloadForAServerSessionUsesUpNoDeliveryAttempt() throws Exception {
        send("orders", 1, new byte[30 * MIB], "");
        try (TcpProxy link = slowDownlink(200_000);
                JMSContext healthy = broker.factory.createContext()) {
            try (Receiver slow = new Receiver(Way.CONNECTION_CONSUMER, link.url() + "?closeTimeoutMs=500", "orders")) {
                Await.until(
                        "the download has begun", 60_000, () -> link.toClient().carriedBytes() > 50_000);
                assertThat(slow.bodies).isEmpty();
            }

            Message next = healthy.createConsumer(healthy.createQueue("orders")).receive();
            assertThat(next.getIntProperty("JMSXDeliveryCount")).isEqualTo(1);
        }
    }

    /** A compressible body is followed by as many zeros. */
    private static byte[] bodyOf(int randomBytes, boolean compressible) {
        byte[] body = new byte[randomBytes];
        new Random(1).nextBytes(body);
        return compressible ? Arrays.copyOf(body, 2 * randomBytes) : body;
    }

    private void send(String queue, int count, byte[] body, String options) {
        try (JMSContext context =
                new CorduroyConnectionFactory(broker.factory.getUrl() + "?prefetch=1" + options).createContext()) {
            for (int i = 0; i < count; i++) {
                context.createProducer().send(context.createQueue(queue), body);
            }
        }
    }

    private TcpProxy slowDownlink(int bytesPerSecond) throws IOException {
        TcpProxy link = new TcpProxy(broker.factory.getUrl());
        link.toClient().throttle(bytesPerSecond);
        return link;
    }

    private Site site(Way way, int workerCount, int bytesPerSecond) throws Exception {
        return site(way, workerCount, bytesPerSecond, "");
    }

    private Site site(Way way, int workerCount, int bytesPerSecond, String options) throws Exception {
        TcpProxy link = slowDownlink(bytesPerSecond);
        List<Receiver> workers = new ArrayList<>();
        for (int i = 0; i < workerCount; i++) {
            workers.add(new Receiver(way, link.url() + "?largeMessageBytes=1000000" + options, way.name()));
        }
        resources.addAll(workers);
        resources.add(link);
        return new Site(way.name(), link, workers);
    }

    private static void assertArrive(List<Site> sites, int count, byte[] body, int sentBytes) {
        long limitBytes = 3L * count * sentBytes;
        SoftAssertions softly = new SoftAssertions();
        List<Site> running = new ArrayList<>(sites);
        while (!running.isEmpty()) {
            Delay.forMs(20);
            for (Site site : List.copyOf(running)) {
                long carriedBytes = site.link.toClient().carriedBytes();
                if (site.bodies().size() >= count
                        || carriedBytes > limitBytes
                        || !site.failures().isEmpty()) {
                    running.remove(site);
                    softly.assertThat(site.failures()).as(site.name).isEmpty();
                    softly.assertThat(carriedBytes).as("bytes of " + site.name).isLessThanOrEqualTo(limitBytes);
                    softly.assertThat(site.bodies().stream()
                                    .filter(each -> Arrays.equals(each, body))
                                    .count())
                            .as("messages of " + site.name)
                            .isEqualTo(count);
                    site.workers.forEach(Receiver::stopPolling);
                }
            }
        }
        softly.assertAll();
    }
}
