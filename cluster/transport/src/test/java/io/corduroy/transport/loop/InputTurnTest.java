package io.corduroy.transport.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InputTurnTest {
    private static final int FRAME_BYTES = 16_000;
    private static final long FRAME_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final ManualLoop loop = new ManualLoop();
    private final InputTurn consumers = new InputTurn(loop, null);
    private final InputTurn turn = new InputTurn(loop, consumers);
    private final List<Integer> handled = new ArrayList<>();

    private static final class ManualLoop implements Loop {
        final List<Runnable> atEnd = new ArrayList<>();
        final List<Runnable> timers = new ArrayList<>();
        long nowNs;

        void nextTurn() {
            for (List<Runnable> tasks : List.of(atEnd, timers)) {
                List<Runnable> due = List.copyOf(tasks);
                tasks.clear();
                due.forEach(Runnable::run);
            }
        }

        @Override
        public long nowNs() {
            return nowNs;
        }

        @Override
        public boolean inLoop() {
            return true;
        }

        @Override
        public void execute(Runnable task) {
            timers.add(task);
        }

        @Override
        public Cancellable schedule(long delayMs, Runnable task) {
            timers.add(task);
            return () -> timers.remove(task);
        }

        @Override
        public void atEndOfTurn(Runnable task) {
            atEnd.add(task);
        }
    }

    private final class Reader {
        final int number;
        final int frameBytes;
        final InputTurn.Share share = turn.new Share(this::read);
        int frames;

        Reader(int number, int frames, int frameBytes) {
            this.number = number;
            this.frames = frames;
            this.frameBytes = frameBytes;
        }

        void read() {
            while (frames > 0 && share.mayRead((long) frames * frameBytes)) {
                frames--;
                share.onRead(frameBytes);
                handled.add(number);
                loop.nowNs += FRAME_NS;
            }
        }
    }

    @Test
    void aTurnDoesNotGrowWithTheNumberOfBusyLinks() {
        IntStream.range(0, 100).forEach(number -> new Reader(number, 10, FRAME_BYTES).read());
        assertThat(handled).containsExactly(0, 0, 0, 0, 0);

        for (int turns = 1; turns < 200; turns++) {
            loop.nextTurn();
            assertThat(handled).hasSize(5 * (turns + 1));
        }
        assertThat(handled.subList(5, 105))
                .isEqualTo(IntStream.range(0, 100).boxed().toList());
    }

    /** Sends cost 50 µs and acknowledgments 25 µs. A consumer's window of 1,000 takes so many turns to return. */
    @ParameterizedTest
    @CsvSource({"32, 1", "32, 4", "32, 20", "1, 20"})
    void aConsumerKeepsUpWithPipeliningProducers(int links, int turnsPerWindow) {

        List<Peer> producers =
                Stream.generate(() -> new Peer(1_000, 50_000, 20)).limit(links).toList();
        Peer consumer = new Peer(200, 25_000, 0);
        consumer.writtenBytes = 1_000;
        consumer.send(1); // it subscribes
        producers.forEach(producer -> producer.send(1_000_000));
        long delivered = 0;

        for (int turns = 1; turns <= 2_000; turns++) {
            loop.nextTurn();
            long sent = producers.stream().mapToLong(producer -> producer.read).sum();
            if (turns % turnsPerWindow == 0) {
                long count = Math.min(sent - delivered, 1_000 - consumer.unread);
                delivered += count;
                consumer.writtenBytes += count * 1_000;
                consumer.send(count);
            }
            assertThat(sent - consumer.read)
                    .as("the backlog after turn %d", turns)
                    .isLessThanOrEqualTo(
                            turns > 100 ? 1_000 : 3_000); // until it has taken a window, it may be a slow one
        }

        assertThat(producers).allMatch(producer -> producer.read > 200);
    }

    @Test
    void aBurstThatFitsIntoATurnIsNotCutBesideAConsumer() {
        Peer consumer = new Peer(200, 25_000, 0);
        consumer.writtenBytes = 1_000_000;
        consumer.send(1);
        Peer producer = new Peer(1_000, 10_000, 20);

        producer.send(256);

        assertThat(producer.unread).isZero();
    }

    @Test
    void aSlowConsumerShortensFewTurns() {
        Stream.generate(() -> new Peer(1_000, 50_000, 20)).limit(32).forEach(producer -> producer.send(1_000_000));
        Peer consumer = new Peer(200, 25_000, 0);
        long startNs = loop.nowNs;
        int turns = 0;

        for (int job = 1; job <= 100; job++) {
            consumer.writtenBytes += 1_000;
            consumer.send(1);
            for (; loop.nowNs - startNs < TimeUnit.MILLISECONDS.toNanos(10L * job); turns++) {
                loop.nextTurn();
            }
        }

        assertThat(turns).as("of 5 ms, in a second").isLessThan(400);
    }

    /** A link that is sent a response to each frame. */
    private final class Peer {
        final InputAllowances shares;
        final int frameBytes;
        final long frameNs;
        final int responseBytes;
        long unread;
        long read;
        long writtenBytes;

        Peer(int frameBytes, long frameNs, int responseBytes) {
            this.shares = new InputAllowances(turn, consumers, this::read);
            this.frameBytes = frameBytes;
            this.frameNs = frameNs;
            this.responseBytes = responseBytes;
        }

        void send(long frames) {
            boolean held = unread > 0;
            unread += frames;
            if (!held) {
                read();
            }
        }

        private void read() {
            while (unread > 0 && shares.mayRead(unread * frameBytes, writtenBytes)) {
                unread--;
                read++;
                shares.onRead(frameBytes);
                writtenBytes += responseBytes;
                loop.nowNs += frameNs;
            }
        }
    }

    @Test
    void aLinkWithLittleInputDoesNotWait() {
        new Reader(1, 10, FRAME_BYTES).read();

        new Reader(2, 1, InputTurn.LITTLE_BYTES).read();

        assertThat(handled).endsWith(1, 2);
    }

    @Test
    void aLinkThatIsAloneGetsTheWholeTurn() {
        new Reader(1, 10, FRAME_BYTES).read();

        loop.nextTurn();

        assertThat(handled).hasSize(10);
    }
}
