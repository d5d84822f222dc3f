package io.corduroy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.simulation.world.Tunings;
import io.corduroy.simulation.world.World;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ThresholdsTest {

    @Test
    void aHundredSeedsGiveEachThresholdItsMinimumAndItsStandardValue() {
        List<Tuning> drawn = LongStream.rangeClosed(1, 100)
                .mapToObj(seed -> new World(seed, false).thresholds())
                .map(run -> Tunings.broker(BrokerConfig.defaults(), run).tuning())
                .toList();

        for (Threshold each : Threshold.values()) {
            assertThat(drawn.stream().map(tuning -> tuning.get(each)))
                    .as(each.name())
                    .contains(each.minimum(), each.standard())
                    .allMatch(value -> value >= each.minimum() && value <= each.standard());
        }
    }

    @Test
    void aValueDoesNotDependOnTheOtherDraws() {
        for (long seed = 1; seed <= 20; seed++) {
            World busy = new World(seed, false);
            busy.thresholds().draw("other", 1, 1_000);

            assertThat(busy.thresholds().draw("one", 1, 1_000))
                    .isEqualTo(new World(seed, false).thresholds().draw("one", 1, 1_000));
        }
    }
}
