package io.corduroy.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CircuitBreakerTest {

    private final CircuitBreaker breaker = new CircuitBreaker(1_000);
    private long nowNs = Long.MAX_VALUE - 5; // System.nanoTime() may overflow at any time

    private void fail(@Nullable String message) {
        breaker.failed(nowNs, nowNs, message);
    }

    private void failTenTimes() {
        for (int i = 0; i < 10; i++) {
            fail("message " + i);
        }
    }

    private void passMs(long ms) {
        nowNs += TimeUnit.MILLISECONDS.toNanos(ms);
    }

    @Test
    void oneBadMessageIsNoReasonToWait() {
        for (int i = 0; i < 30; i++) {
            fail("1");
        }

        assertThat(breaker.pauseMs(nowNs)).isZero();
        assertThat(breaker.room(10)).isEqualTo(10);
    }

    @Test
    void badMessagesAmongGoodOnesAreNone() {
        for (int i = 0; i < 30; i++) {
            fail("bad " + i % 9);
            if (i % 9 == 8) {
                breaker.succeeded(nowNs);
            }
        }

        assertThat(breaker.isFailing()).isFalse();
    }

    @Test
    void tenFailuresWithoutASuccessAreOne() {
        failTenTimes();

        assertThat(breaker.pauseMs(nowNs)).isEqualTo(100);
    }

    @Test
    void pausesGrowWhileNothingSucceedsAndOneMessageIsTriedAfterEach() {
        failTenTimes();
        List<Long> pausesMs = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            pausesMs.add(breaker.pauseMs(nowNs));
            passMs(breaker.pauseMs(nowNs));
            assertThat(breaker.room(10)).isEqualTo(1);
            fail("1");
        }

        assertThat(pausesMs).containsExactly(100L, 200L, 400L, 800L, 1_000L, 1_000L);
    }

    @Test
    void oneSuccessEndsIt() {
        failTenTimes();
        passMs(100);

        breaker.succeeded(nowNs);

        assertThat(breaker.room(10)).isEqualTo(10);
        fail("3");
        assertThat(breaker.pauseMs(nowNs)).isZero();
    }

    @Test
    void whatWasInWorkWhenItOpenedDoesNotMakeThePauseLonger() {
        long begunNs = nowNs;
        passMs(1);
        for (int i = 0; i < 20; i++) {
            breaker.failed(begunNs, nowNs, "message " + i);
        }

        assertThat(breaker.pauseMs(nowNs)).isEqualTo(100);
    }

    @Test
    void aDeliveryThatFinishesWhileTheBeanStopsDoesNotEndThePause() {
        long begunNs = nowNs;
        passMs(1);
        fail(null);

        breaker.succeeded(begunNs);

        assertThat(breaker.pauseMs(nowNs)).isEqualTo(100);
    }

    @Test
    void aMessageThatNeverReachedTheBeanIsNotToBlame() {
        fail(null);

        assertThat(breaker.pauseMs(nowNs)).isEqualTo(100);
    }

    @Test
    void byDefaultOnlyAFailureOfTheServerCausesAPause() {
        CircuitBreaker none = new CircuitBreaker(0);

        none.failed(nowNs, nowNs, null);
        assertThat(none.pauseMs(nowNs)).isEqualTo(100);

        for (int i = 0; i < 20; i++) {
            none.failed(nowNs, nowNs, "message " + i);
        }

        assertThat(none.isFailing()).isFalse();
    }
}
