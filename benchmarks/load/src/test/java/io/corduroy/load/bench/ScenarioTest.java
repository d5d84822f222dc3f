package io.corduroy.load.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.load.Driver;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScenarioTest {

    @ParameterizedTest
    @ValueSource(strings = {"blocking-32", "rate-1000", "requests-1", "fan-out-10-durable", "queues-10000"})
    void whatLeavesNothingBehindIsDoneAgainWithTheSameProcesses(String name) {
        assertThat(Scenario.named(name).isRepeatable()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "backlog-300000",
                "selector-1-percent",
                "first-message",
                "killed",
                "large-1-gib",
                "blocking-8-fresh",
                "rate-1000-after-load"
            })
    void whatFillsKillsOrStartsHasNewProcessesEachTime(String name) {
        assertThat(Scenario.named(name).isRepeatable()).isFalse();
    }

    @Test
    void aFixedRateSettlesForItsOwnTimeOrAsLongAsTheWarmUp() {
        assertThat(settlingMs("rate-1000:warmup-ms=7")).isEqualTo(70_000);
        assertThat(settlingMs("rate-1000:settle-ms=5")).isEqualTo(5);
        assertThat(settlingMs("offered-500:warmup-ms=7")).isEqualTo(7);
    }

    private static int settlingMs(String scenario) {
        List<String> options = new ArrayList<>(Scenario.named(scenario).options());
        options.addAll(ScenarioRunner.settling(options));
        return Driver.workloadOf(options).warmupMs();
    }

    @Test
    void anUnknownNameGetsAResponseWithThoseThatThereAre() {
        assertThatThrownBy(() -> Scenario.named("bloking-1")).hasMessageContaining("blocking-1, blocking-8");
    }

    @Test
    void optionsAfterTheNameFollowThoseOfTheScenario() {
        Scenario scenario = Scenario.named("blocking-8:producers=9:warmup-ms=1");

        assertThat(scenario.name()).isEqualTo("blocking-8");
        assertThat(scenario.options()).containsExactly("producers=8", "producers=9", "warmup-ms=1");
    }

    @Test
    void scenariosThatNeedDifferentServersCannotShareThem() {
        assertThat(Scenario.sharingProcesses(List.of("blocking-1", "empty-poll")))
                .hasSize(2);
        assertThatThrownBy(() -> Scenario.sharingProcesses(List.of("blocking-1", "blocking-1-os")))
                .hasMessageContaining("blocking-1-os needs other processes");
        assertThatThrownBy(() -> Scenario.sharingProcesses(List.of("beside-groups", "beside-expiry")))
                .hasMessageContaining("beside-expiry needs other processes");
    }

    @Test
    void onlyConsecutiveCallPatternsShareTheirProcesses() {
        assertThat(Scenario.groups(List.of("empty-poll", "xa-forward", "blocking-1", "blocking-8", "patterns")))
                .map(List::size)
                .containsExactly(2, 1, 1, 12);
    }
}
