package io.corduroy.load.bare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.load.Letter;
import io.corduroy.load.Provider;
import io.corduroy.load.Workload;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class BareServerTest implements Provider.Arrivals {

    private static final int PRODUCERS = 6;
    private static final int MESSAGES = 20;
    private static final Workload SMALL = Workload.of();

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<BareServer> servers = new ArrayList<>();

    /** The consumer's letters, and its failure. */
    private final BlockingQueue<Object> events = new LinkedBlockingQueue<>();

    @Override
    public void arrived(Letter letter, boolean redelivered) {
        events.add(letter);
    }

    @Override
    public void failed(Exception why) {
        events.add(why);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // its clients fail when it ends
    private int start(BareServer.Store store) throws IOException {
        BareServer server = new BareServer(0, store);
        servers.add(server);
        threads.submit(() -> {
            server.serve();
            return server;
        });
        return server.port();
    }

    private static BareProvider clientOf(int port) {
        return new BareProvider(Integer.toString(port));
    }

    @AfterEach
    void stop() {
        servers.forEach(BareServer::close);
        threads.shutdown();
    }

    @ParameterizedTest
    @ValueSource(ints = {Letter.HEADER_BYTES, 1_024, BareServer.MAX_BODY_BYTES})
    void storesEveryMessageAndPassesItOnInOrder(int bodyBytes) throws Exception {
        AtomicLong storedBytes = new AtomicLong();
        BareProvider client = clientOf(start(bytes -> storedBytes.addAndGet(bytes.remaining())));
        Workload workload = Workload.of("body-bytes=" + bodyBytes);
        List<Letter> letters = new ArrayList<>();

        try (Provider.LoadConsumer consumer = client.inlet(workload, 0, this)) {
            consumer.start();
            List<Future<?>> producers = new ArrayList<>();
            for (int i = 0; i < PRODUCERS; i++) {
                int number = i;
                producers.add(threads.submit(() -> produce(client, workload, number)));
            }
            for (Future<?> producer : producers) {
                producer.get();
            }
            while (letters.size() < PRODUCERS * MESSAGES) {
                letters.add((Letter) events.take());
            }
        }

        assertThat(events).isEmpty();
        assertThat(storedBytes).hasValue((long) PRODUCERS * MESSAGES * (Integer.BYTES + bodyBytes));
        for (int i = 0; i < PRODUCERS; i++) {
            int number = i;
            assertThat(letters.stream()
                            .filter(each -> each.producer() == number)
                            .map(Letter::number))
                    .isEqualTo(LongStream.range(0, MESSAGES).boxed().toList());
        }
    }

    private static int produce(BareProvider client, Workload workload, int number) throws Exception {
        try (Provider.LoadProducer producer = client.outlet(workload, number)) {
            for (int i = 0; i < MESSAGES; i++) {
                producer.send(new Letter(number, i, 0));
            }
        }
        return MESSAGES;
    }

    @Test
    void neitherConfirmsNorPassesOnWhatItCouldNotStore() throws Exception {
        BareProvider client = clientOf(start(bytes -> {
            throw new IOException("the disk has failed");
        }));

        try (Provider.LoadConsumer consumer = client.inlet(SMALL, 0, this)) {
            consumer.start();

            assertThatThrownBy(() -> produce(client, SMALL, 0)).hasMessageContaining("has closed the connection");
            assertThat(events.take()).isInstanceOf(IOException.class);
        }
    }

    @Test
    void outlivesAProbeAnOversizedMessageAndAConsumerThatLeaves() throws Exception {
        int port = start(bytes -> {});
        new Socket(InetAddress.getLoopbackAddress(), port).close();
        clientOf(port).inlet(SMALL, 0, this).close();
        try (Socket oversized = new Socket(InetAddress.getLoopbackAddress(), port)) {
            oversized.getOutputStream().write(new byte[] {BareServer.PRODUCER, 0x7f, 0, 0, 0});

            assertThat(oversized.getInputStream().readAllBytes()).containsExactly(BareServer.CONFIRMED);
        }

        assertThat(produce(clientOf(port), SMALL, 0)).isEqualTo(MESSAGES);
    }

    @Test
    void refusesAWorkloadThatItWouldMeasureWrongly() {
        Workload windowed = Workload.of("style=WINDOW", "window=256");

        assertThatThrownBy(() -> clientOf(1).outlet(windowed, 0)).hasMessageContaining("only blocking sends");
    }

    @Test
    void theFileKeepsItsSizeAndIsOverwrittenFromItsStart(@TempDir Path directory) throws IOException {
        Path path = directory.resolve("messages");

        try (RingFile file = new RingFile(path, 8_192)) {
            for (String letter : List.of("a", "b", "c")) {
                byte[] bytes = (letter.repeat(3_000) + "-".repeat(4_096)).getBytes(StandardCharsets.US_ASCII);
                file.store(ByteBuffer.wrap(bytes, 0, 3_000));
            }
        }

        assertThat(Files.readString(path))
                .isEqualTo("c".repeat(3_000) + "-".repeat(1_096) + "b".repeat(1_904) + "-".repeat(2_192));
    }
}
