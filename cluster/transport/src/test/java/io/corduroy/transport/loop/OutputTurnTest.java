package io.corduroy.transport.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class OutputTurnTest {
    private static final long BATCH = OutputTurn.SHARED_BYTES / 2;

    private final List<String> written = new ArrayList<>();
    private int turnsAsked;
    private final OutputTurn turn = new OutputTurn(() -> turnsAsked++);

    private final class Writer {
        final String name;
        final OutputTurn.Share share = turn.new Share(this::flush);
        long queued;

        Writer(String name) {
            this.name = name;
        }

        void send(long bytes) {
            queued += bytes;
            flush();
        }

        void flush() {
            while (queued > 0 && share.mayWrite(queued)) {
                long bytes = Math.min(queued, BATCH);
                queued -= bytes;
                written.add(name);
                share.onWritten(bytes, 0);
            }
        }
    }

    @Test
    void linksThatWaitWriteOneBatchEachInLaterTurns() {
        new Writer("a").send(5 * BATCH);
        new Writer("b").send(BATCH);
        assertThat(written).containsExactly("a", "a");
        assertThat(turnsAsked).isPositive();

        turn.renew();
        assertThat(written).containsExactly("a", "a", "a", "b");
        assertThat(turn.isAwaited()).isTrue();

        turn.renew();
        assertThat(written).containsExactly("a", "a", "a", "b", "a", "a");
        assertThat(turn.isAwaited()).isFalse();
    }

    @Test
    void littleOutputNeverWaits() {
        new Writer("large").send(3 * BATCH);

        new Writer("small").send(OutputTurn.LITTLE_BYTES);

        assertThat(written).containsExactly("large", "large", "small");
    }

    @Test
    void timeUsesUpTheAllowanceToo() {
        new Writer("slow").share.onWritten(1, TimeUnit.SECONDS.toNanos(1));

        new Writer("next").send(BATCH);
        assertThat(written).isEmpty();

        turn.renew();
        assertThat(written).containsExactly("next");
    }

    @Test
    void aLinkThatHasClosedWhileWaitingIsDropped() {
        Writer closed = new Writer("closed");
        closed.send(3 * BATCH);
        closed.queued = 0;

        turn.renew();

        assertThat(turn.isAwaited()).isFalse();
    }
}
