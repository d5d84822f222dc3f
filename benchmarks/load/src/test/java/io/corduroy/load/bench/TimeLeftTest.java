package io.corduroy.load.bench;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TimeLeftTest {
    private static final long MINUTE_MS = 60_000;

    @Test
    void followsThePlanAndThenThePaceOfTheFinishedSteps() {
        TimeLeft left = new TimeLeft(20 * MINUTE_MS);
        assertThat(left.text(0)).isEqualTo("about 20 min left");

        left.onDone(10 * MINUTE_MS);
        assertThat(left.text(10 * MINUTE_MS)).isEqualTo("about 10 min left");
        assertThat(left.text(22 * MINUTE_MS)).isEqualTo("about 20 min left");

        left.onDone(10 * MINUTE_MS);
        assertThat(left.text(40 * MINUTE_MS)).isEqualTo("less than a minute left");
    }
}
