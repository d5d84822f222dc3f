package io.corduroy.load.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.load.Result;
import io.corduroy.load.Workload;
import io.corduroy.load.report.Metric;
import io.corduroy.load.report.Results;
import io.corduroy.load.report.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

@Tag("slow")
class BenchTest {

    private static List<Bench.Step> steps(String commandLine) {
        return CommandLine.populateCommand(new Bench(), commandLine.strip().split("\\s+", -1))
                .steps();
    }

    private static Plan plan(String commandLine) {
        return steps(commandLine).get(0).first();
    }

    @ParameterizedTest
    @ValueSource(strings = {"../README.md", "../../docs/performance.md"})
    void everyDocumentedCommandIsValid(String page) throws IOException {
        List<String> commands = Pattern.compile("(?m)(?:^|`)bench ([^`#\\n]+)")
                .matcher(Files.readString(Path.of(page)).replace("\\\n", ""))
                .results()
                .map(command -> command.group(1).replace("SCENARIO", "groups-8"))
                .toList();

        assertThat(commands)
                .isNotEmpty()
                .allSatisfy(command -> assertThat(steps(command)).isNotEmpty());
    }

    @Test
    void everyScenarioRunsOnCorduroy() {
        String all = Scenario.names().replace(", or the families", "").replace(",", "");

        assertThat(steps("--contenders corduroy,corduroy-kafka " + all))
                .map(step -> step.scenario().name())
                .containsAll(Scenario.words(all).stream()
                        .filter(name -> name.contains("-"))
                        .toList())
                .contains("flow/nothing/idle/persistent", "advice/slow-consumer");
    }

    @Test
    void theBareServerRunsOnlyBlockingSendsToOneQueueWithFsync() {
        assertThat(
                        steps(
                                "--contenders bare-server rate-1000 blocking-1:fsync=false window-256 hot-queue beside-batches xa-forward offered-4000"))
                .map(step -> step.scenario().name())
                .containsExactly("rate-1000", "offered-4000");
    }

    @ParameterizedTest
    @CsvSource({"rate-1000:warmup-ms=7, 70000", "rate-1000:settle-ms=5, 5", "offered-500:warmup-ms=7, 7"})
    void aFixedRateWarmsUpAtFullSpeedAndThenSettles(String scenario, int settleMs) {
        List<Workload> warmUps = plan(scenario).warmUps();

        assertThat(warmUps).map(each -> each.ratePerSecond() > 0).containsExactly(false, false, false, true);
        assertThat(warmUps.get(3).warmupMs()).isEqualTo(settleMs);
    }

    @ParameterizedTest
    @ValueSource(strings = {"backlog-300000", "selector-1-percent", "blocking-1-fresh", "rate-1000-after-load"})
    void whatFillsOrNeedsNewJvmsWarmsUpInEachTurn(String scenario) {
        assertThat(plan(scenario).warmUps()).isEmpty();
        assertThat(plan(scenario).turn().warmupMs()).isGreaterThan(1_000);
    }

    @Test
    void theCommandsOptionsOverrideAllOthers() {
        assertThat(plan("blocking-8:producers=9").workload().producers()).isEqualTo(9);
        assertThat(plan("--option producers=3 blocking-8:producers=9")
                        .workload()
                        .producers())
                .isEqualTo(3);
    }

    @Test
    void onlyLoadsOfOneFamilyShareTheirProcessesUnasked() {
        assertThat(plan("xa-forward").continues(plan("empty-poll"))).isTrue();
        assertThat(plan("blocking-1").continues(plan("empty-poll"))).isFalse();
        assertThat(plan("blocking-8").continues(plan("blocking-1"))).isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "bloking-1 | blocking-1, blocking-8",
                "--contenders artemis blocking-1 | artemis-nio, artemis-aio",
                "blocking-1:producer=2 | producers",
                "blocking-1:persistent=no | true or false",
                "blocking-1:body-bytes=3 | 20 bytes",
                "--reuse blocking-1 blocking-8:fsync=false | blocking-8 needs other processes",
                "--reuse beside-groups beside-expiry | beside-expiry needs other processes",
                "--fsync-ms 2 --contenders artemis-aio blocking-1 | use artemis-nio",
                "--only nothing blocking-1 | no scenario"
            })
    void aMistakeIsNamedBeforeAnythingStarts(String commandLine, String message) {
        assertThatThrownBy(() -> steps(commandLine)).hasMessageContaining(message);
    }

    @Test
    void serverAndClientComeFromAnotherCheckout(@TempDir Path checkout) throws IOException {
        Path target = Files.createDirectories(checkout.resolve("benchmarks/contenders/corduroy/target"));
        Files.writeString(target.resolve("classpath.txt"), "/somewhere/other.jar\n");

        Bench.Step step = steps("--contenders corduroy:set=node.loops=2@" + checkout + " blocking-1")
                .get(0);

        Setup setup = step.first().setup();
        assertThat(step.plans()).containsOnlyKeys("corduroy:set=node.loops=2@" + checkout.getFileName());
        assertThat(setup.driverCommand(List.of(1), List.of())).anyMatch(word -> word.endsWith(":/somewhere/other.jar"));
        assertThat(setup.serverCommand(0, List.of(1), checkout))
                .contains(checkout.resolve("jms-provider/cli/target/corduroy").toString(), "node.loops=2");
    }

    @ParameterizedTest
    @CsvSource({"fast, 0.5", "slow, 0.25", "idle, 0.25"})
    void aCellOfTheFlowMatrixIsJudgedByWhatItsConsumerAllows(String consumer, double ratio) {
        Results results = new Results("flow", List.of(run("new", 100, 100, 0), run("old", 200, 400, 0)));

        assertThat(FlowMatrix.leastRatio(
                        plan("flow/factory/" + consumer + "/persistent").workload(), results, "new", List.of("old")))
                .isEqualTo(ratio);
    }

    @ParameterizedTest
    @CsvSource({"1540000, 0", "1560000, 1"})
    void aCellOfTheGridFailsAboveItsLimitAndTheNoise(double cpuMicros, int costlier) {
        Results results = new Results("grid", List.of(run("new", 100, 0, cpuMicros), run("old", 100, 0, 1_000_000)));

        assertThat(CostGrid.costlier(results, "new", "old", 100)).hasSize(costlier);
    }

    private static Run run(String contender, long received, long sent, double cpuMicros) {
        Result result = new Result(received, sent, 1, 0, 0, 0, new Histogram(3), new Histogram(3));
        return new Run("", contender, 1, 0, result, Map.of(Metric.SERVER_CPU, cpuMicros), "");
    }
}
