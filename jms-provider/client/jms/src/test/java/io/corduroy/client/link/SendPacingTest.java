package io.corduroy.client.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SendPacingTest {
    private static final int FULL_WINDOW = 8_192;

    private long nowNs;
    private long requests;
    private final SendPacing pacing = new SendPacing(nowNs);
    private final RequestTimer timer = new RequestTimer(pacing, () -> nowNs);

    @Test
    void aLongWaitShortensTheQueueWhichThenGrowsStepByStep() {
        request(1);

        consumerWaits(130);

        for (int expected = 256; expected <= FULL_WINDOW; expected *= 2) {
            assertThat(limit()).isEqualTo(expected);
            pass(100);
        }
    }

    @Test
    void anOutageHasNoLastingEffect() {
        request(1);
        consumerWaits(60_000);

        pass(2_000);

        assertThat(limit()).isEqualTo(FULL_WINDOW);
    }

    @Test
    void aSlowConsumerCostsNothing() {
        request(1);

        for (int job = 0; job < 1_000; job++) {
            pass(10);
            consumerWaits(2);
            assertThat(limit()).isEqualTo(FULL_WINDOW);
        }
    }

    @Test
    void waitsThatDistanceCausesCostNothing() {
        request(80);

        for (int job = 0; job < 100; job++) {
            consumerWaits(90);
            assertThat(limit()).isEqualTo(FULL_WINDOW);
        }
    }

    @Test
    void aDistantLinkKeepsMoreSendsInTransit() {
        request(80);

        consumerWaits(1_000);

        assertThat(limit()).isEqualTo(2_000);
    }

    @Test
    void creditInEveryRoundTripShowsThatAConsumerWaits() {
        request(1);

        for (int round = 0; round < 2; round++) {
            timer.onSent(new ClientFrame.Credit(1, 7, 512));
            timer.onSent(new ClientFrame.Credit(1, 8, 512));
            request(130);
        }

        assertThat(limit()).isEqualTo(256);
    }

    @Test
    void creditOfQuietConsumersDoesNot() {
        request(1);

        for (int round = 0; round < 100; round++) {
            timer.onSent(new ClientFrame.Credit(1, 7, 1));
            timer.onSent(new ClientFrame.Credit(1, 8, 1));
            request(130);
            assertThat(limit()).isEqualTo(FULL_WINDOW);
            pass(370);
        }
    }

    @Test
    void nonPersistentSendsYieldInProportionToWhatConsumersTake() {
        request(1);
        timer.onSent(new ClientFrame.Credit(1, 7, 512));

        pass(50);
        assertThat(pacing.holdsBack(256, false, nowNs)).isTrue();
        assertThat(limit()).as("persistent sends").isEqualTo(FULL_WINDOW);
        pass(2);
        assertThat(pacing.holdsBack(FULL_WINDOW, false, nowNs)).isFalse();
    }

    private void request(long tookMs) {
        timer.onSent(new ClientFrame.Drain(1, ++requests, 7));
        pass(tookMs);
        timer.onReceived(new ServerFrame.Done(1, requests));
    }

    private void consumerWaits(long ms) {
        long sinceNs = nowNs;
        pass(ms);
        pacing.onConsumerWaited(sinceNs, nowNs);
    }

    private void pass(long ms) {
        nowNs += TimeUnit.MILLISECONDS.toNanos(ms);
    }

    private int limit() {
        return IntStream.range(0, FULL_WINDOW)
                .filter(unconfirmed -> pacing.holdsBack(unconfirmed, true, nowNs))
                .findFirst()
                .orElse(FULL_WINDOW);
    }
}
