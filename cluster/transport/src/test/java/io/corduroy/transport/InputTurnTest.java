package io.corduroy.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class InputTurnTest {
    private static final int FRAME_BYTES = 16_000;
    private static final long FRAME_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final ManualLoop loop = new ManualLoop();
    private final InputTurn turn = new InputTurn(loop);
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
