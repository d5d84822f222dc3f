package io.corduroy.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.harness.Await;
import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageListener;
import jakarta.jms.Session;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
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
        return run(options, new CorduroyConnectionFactory(url()), BenchCallbacks.NONE);
    }

    private static Result run(String options, ConnectionFactory factory, BenchCallbacks bench) throws Exception {
        JmsProvider provider = new JmsProvider(factory);
        try (Connection keepsTheBroker = factory.createConnection()) {
            keepsTheBroker.start();
            return new Driver(provider, () -> provider, bench)
                    .run(Workload.of("warmup-ms=50", "measure-ms=200").with(options.split(" ", -1)));
        }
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
                "producers=2 consumers=4 destinations=8",
                "destination=TOPIC consumers=3",
                "destination=DURABLE consumers=3",
                "body-bytes=100000",
                "destination=SHARED shares=2 consumers=4 headers=true outstanding=1",
                "consumers=2 commit-every=1 steps=3 headers=true outstanding=1",
                "style=TRANSACTED window=200 commit-every=200 outstanding=1",
                "shape=BACKLOG messages=1000 style=WINDOW window=64",
                "shape=BACKLOG messages=200 destinations=20 producers=4",
                "shape=BACKLOG messages=1000 shares=100 style=WINDOW window=64",
                "shape=CLIENT_COST messages=100 producers=2 consumers=2"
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
        Result result = run(
                "warmup-ms=0 measure-ms=1 shape=PATTERN pattern=" + pattern,
                new CorduroyXAConnectionFactory(url()),
                BenchCallbacks.NONE);

        assertThat(result.latencies().getTotalCount()).isPositive().isEqualTo(result.received());
        assertThat(result.isRight()).as(result.asLine()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "queue/30/most_offline/like/10/deep/small_commits/own_connections/no_limit/join",
                "topic/30/one_idle/one_selector/0/no_backlog/delayed/shared_connection/no_limit/join"
            })
    void aCellOfTheGridAccountsForEveryDelivery(String cell) throws Exception {
        Result result = run("shape=GRID peer=true messages=60 cell=" + cell);

        assertThat(result.isRight()).as(result.faults()).isTrue();
    }

    @Test
    void aCellOfTheGridCountsALossAndADuplicate() throws Exception {
        String cell = "queue/1/all_busy/no_selector/0/shallow/blocking/own_connections/no_limit/no_event";

        Result result =
                run("shape=GRID peer=true messages=60 cell=" + cell, faulty(new AtomicInteger()), BenchCallbacks.NONE);

        assertThat(result.faults()).isEqualTo("lost 1, duplicates 1, out of order 0");
    }

    @Test
    void aFlowCountsALossAndADuplicate() throws Exception {
        AtomicInteger deliveries = new AtomicInteger();

        Result result = run("shape=FLOW rate=500", faulty(deliveries), (request, argument) -> {
            if (request == BenchCallbacks.Request.BEGIN) {
                Await.until("the faulty deliveries", () -> deliveries.get() > 3);
            }
        });

        assertThat(result.faults()).isEqualTo("lost 1, duplicates 1, out of order 0");
    }

    /** A factory whose listeners miss the second delivery, and get the third twice. */
    private ConnectionFactory faulty(AtomicInteger deliveries) {
        return faulty(ConnectionFactory.class, new CorduroyConnectionFactory(url()), deliveries);
    }

    private static <T> T faulty(Class<T> type, Object real, AtomicInteger deliveries) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    int number = type == MessageListener.class ? deliveries.incrementAndGet() : 0;
                    if (method.getName().equals("setMessageListener")) {
                        arguments[0] = faulty(MessageListener.class, arguments[0], deliveries);
                    } else if (number == 3) {
                        method.invoke(real, arguments);
                        ((BytesMessage) arguments[0]).reset();
                    }
                    Object made = number == 2 ? null : method.invoke(real, arguments);
                    return Set.of(Connection.class, Session.class, MessageConsumer.class)
                                    .contains(method.getReturnType())
                            ? faulty(method.getReturnType(), Objects.requireNonNull(made), deliveries)
                            : made;
                }));
    }

    @ParameterizedTest
    @EnumSource(names = {"SUBSCRIPTIONS", "LIKE_SUBSCRIPTIONS", "SELECTORS", "GROUPS"})
    void aStandingLoadGoesOnFromStepToStep(Workload.Shape shape) throws Exception {
        Workload workload = Workload.of("shape=" + shape, "consumers=12", "shares=4", "messages=300");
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
    void leavesNothingForTheNextRun() throws Exception {
        run("acknowledge-every=1000000");

        Result result = run("rate=100");

        assertThat(result.isRight()).as(result.asLine()).isTrue();
    }

    @Test
    void aProviderThatIsSlowerThanTheMeasurementIsMeasuredAllTheSame() throws Exception {
        assertThat(run("rate=5 measure-ms=1").received()).isPositive();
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
    void theRestartOfTheServerIsNotMeasured() throws Exception {
        List<BenchCallbacks.Request> asked = new ArrayList<>();

        run(
                "shape=GRID peer=true messages=10 cell=queue/1/all_busy/no_selector/0/shallow/blocking/own_connections/no_limit/restart",
                new CorduroyConnectionFactory(url()),
                (request, argument) -> asked.add(request));

        assertThat(asked).map(Enum::name).containsExactly("BEGIN", "END", "RESTART_SERVER", "BEGIN", "END");
    }

    @Test
    void aResultIsReadAsItWasWritten() throws Exception {
        Result result = run("rate=500");

        Result read = Result.ofLine(result.asLine());

        assertThat(read).isEqualTo(result);
    }
}
