package io.corduroy.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyXAConnectionFactory;
import jakarta.jms.Connection;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class DriverTest {

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    private String url() {
        return "corduroy:embedded:" + directory + "?node.keep-open=false&node.log.segment-size=8MiB";
    }

    private Result run(String options) throws Exception {
        Map<String, String> all = new HashMap<>(Map.of("warmup-ms", "50", "measure-ms", "200"));
        for (String option : options.split(" ", -1)) {
            all.put(option.substring(0, option.indexOf('=')), option.substring(option.indexOf('=') + 1));
        }
        String url = url();
        return Driver.load(new JmsProvider(new CorduroyConnectionFactory(url)), Workload.of(all), request -> "")
                .run();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "style=BLOCKING",
                "style=BLOCKING producers=4 consumers=2",
                "style=WINDOW window=64",
                "style=TRANSACTED window=10",
                "acknowledge-every=7",
                "persistent=false",
                "rate=500",
                "consumers=0",
                "shape=CORRELATION messages=1500",
                "producers=2 consumers=4 destinations=8",
                "destination=TOPIC consumers=3",
                "destination=DURABLE consumers=3",
                "body-bytes=100000",
                "shape=BACKLOG messages=1000 style=WINDOW window=64",
                "shape=BACKLOG messages=200 destinations=20 producers=4 drained=2 cold=true",
                "shape=BACKLOG messages=1000 shares=100 style=WINDOW window=64",
                "shape=REQUESTS producers=2 persistent=false",
                "shape=LARGE body-bytes=3000000"
            })
    @Tag("full")
    void everyWorkloadComesThroughWhole(String options) throws Exception {
        Result result = run(options);

        assertThat(result.received()).isPositive();
        assertThat(result.seconds()).isPositive();
        assertThat(result.isRight()).as(result.asLine()).isTrue();
    }

    @Test
    void afterASaturatingWarmUpOnlyTheScheduledMessagesCount() throws Exception {
        Result result = run("producers=2 rate=100 saturate=true warmup-ms=300");

        assertThat(result.received()).isEqualTo(20);
        assertThat(result.isRight()).as(result.asLine()).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void everyCallPatternComesThroughWhole(CallPattern pattern) throws Exception {
        CorduroyXAConnectionFactory factory = new CorduroyXAConnectionFactory(url());
        Workload workload = Workload.of(Map.of("warmup-ms", "0", "measure-ms", "1"));
        try (Connection keepsTheBroker = factory.createConnection()) {
            keepsTheBroker.start();

            Result result = new PatternLoad(new JmsProvider(factory), pattern, workload, request -> "").run();

            assertThat(result.latencies().getTotalCount()).isPositive().isEqualTo(result.received());
            assertThat(result.isRight()).as(result.asLine()).isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SUBSCRIPTIONS", "LIKE_SUBSCRIPTIONS", "SELECTORS", "GROUPS"})
    void aStandingLoadGoesOnFromStepToStep(Workload.Shape shape) throws Exception {
        Workload workload =
                Workload.of(Map.of("shape", shape.name(), "consumers", "12", "shares", "4", "messages", "300"));
        JmsProvider provider = new JmsProvider(new CorduroyConnectionFactory(url() + "&prefetch=4"));
        try (StandingLoad load = StandingTurns.open(provider, workload)) {
            for (int step = 0; step < 3; step++) {
                Result result = load.step(150);

                assertThat(result.received()).isGreaterThan(100);
                assertThat(result.isRight()).as(result.asLine()).isTrue();
            }
        }
    }

    @Test
    void aStreamIsReplayed() throws Exception {
        String url = url() + "&node.destinations.defaults.stream=true";
        Workload workload = Workload.of(Map.of(
                "shape",
                "REPLAY",
                "destination",
                "STREAM",
                "messages",
                "1000",
                "style",
                "WINDOW",
                "window",
                "64",
                "warmup-ms",
                "0",
                "measure-ms",
                "50"));

        Result result = Driver.load(new JmsProvider(new CorduroyConnectionFactory(url)), workload, request -> "")
                .run();

        assertThat(result.received()).isPositive();
        assertThat(result.received() % 1_000).as("whole passes").isZero();
        assertThat(result.isRight()).as(result.asLine()).isTrue();
    }

    @Test
    void leavesNothingForTheNextRun() throws Exception {
        run("acknowledge-every=1000000");

        Result result = run("rate=100");

        assertThat(result.isRight()).as(result.asLine()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"rate=5 measure-ms=1", "shape=REQUESTS measure-ms=1 warmup-ms=0"})
    void aProviderThatIsSlowerThanTheMeasurementIsMeasuredAllTheSame(String options) throws Exception {
        assertThat(run(options).received()).isPositive();
    }

    @Test
    void aRateIsKept() throws Exception {
        Result result = run("rate=200 producers=2 measure-ms=500");

        assertThat(result.received()).isBetween(95L, 101L);
        assertThat(result.sends().getTotalCount()).isEqualTo(result.received());
    }

    @Test
    void aSelectedShareCountsAllThatWasLookedAt() throws Exception {
        Result result = run("shape=BACKLOG messages=1000 shares=100 style=WINDOW window=64");

        assertThat(result.latencies().getTotalCount()).isEqualTo(10);
        assertThat(result.received()).isEqualTo(1000);
    }

    @Test
    void theFirstMessageIsTimedFromWhenTheServerStarted() throws Exception {
        String url = url();
        long startedNs = System.nanoTime() - TimeUnit.SECONDS.toNanos(2);

        Result result = Driver.load(
                        new JmsProvider(new CorduroyConnectionFactory(url)),
                        Workload.of(Map.of("shape", "FIRST")),
                        request -> Long.toString(startedNs))
                .run();

        assertThat(result.seconds()).isGreaterThanOrEqualTo(2);
    }

    @Test
    void theDriverReportsTheMeasurementAndTheKill() throws Exception {
        List<BenchCallbacks.Request> asked = new CopyOnWriteArrayList<>();
        String url = url();

        Driver.load(
                        new JmsProvider(new CorduroyConnectionFactory(url)),
                        Workload.of(Map.of("warmup-ms", "50", "measure-ms", "100", "kill-after-ms", "20")),
                        request -> {
                            asked.add(request);
                            return "";
                        })
                .run();

        assertThat(asked)
                .containsExactly(
                        BenchCallbacks.Request.BEGIN,
                        BenchCallbacks.Request.RESTART_SERVER,
                        BenchCallbacks.Request.END);
    }

    @Test
    void aResultIsReadAsItWasWritten() throws Exception {
        Result result = run("rate=500");

        Result read = Result.ofLine(result.asLine());

        assertThat(read).isEqualTo(result);
    }

    @Test
    void whatIsNoOptionIsSaid() {
        assertThatThrownBy(() -> Workload.of(Map.of("producer", "2")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("producer;")
                .hasMessageContaining("producers");
        assertThatThrownBy(() -> Workload.of(Map.of("body-bytes", "3"))).hasMessageContaining("21 bytes");
    }
}
