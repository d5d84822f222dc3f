package io.corduroy.load;

import java.util.Locale;
import java.util.concurrent.FutureTask;
import org.HdrHistogram.Histogram;

/** Another application, which uses a destination of its own at a fixed rate while the latency of the main load is measured. */
public enum Neighbour {
    /** No other application. */
    NONE(0, 0, 0),
    /** Sends and receives two messages of 10 MiB a second. */
    DOCUMENTS(10 << 20, 1, 2),
    /** Sends and receives a transaction of 5,000 messages each second. */
    BATCHES(1 << 10, 5_000, 1),
    /** Adds 20 MB a second to a backlog. */
    BACKLOG(4 << 10, 100, 50),
    /** Searches a backlog of 100,000 messages with a selector each second. */
    BROWSER(4 << 10, 0, 1),
    /** Publishes a burst of 2,000 messages each second to 1,000 subscriptions with equality selectors. */
    SUBSCRIPTIONS(0, 2_000, 1),
    /** The same with {@code LIKE} selectors. */
    LIKE_SUBSCRIPTIONS(0, 2_000, 1),
    /** Adds 2,000 messages each second to a backlog of 500,000, and 500 selective consumers take as many. */
    SELECTORS(0, 2_000, 1),
    /** Adds 500 messages each second to a backlog of 500,000 in groups, and takes as many with 1% rollbacks. */
    GROUPS(0, 500, 1),
    /** Publishes 1,000 messages each second, which expire for 50 offline subscribers. */
    EXPIRY(0, 1_000, 1);

    private static final int BROWSED_MESSAGES = 100_000;
    private static final int OFFLINE_SUBSCRIBERS = 50;

    private final int bodyBytes;
    private final int perStep;
    private final int stepsPerSecond;

    Neighbour(int bodyBytes, int perStep, int stepsPerSecond) {
        this.bodyBytes = bodyBytes;
        this.perStep = perStep;
        this.stepsPerSecond = stepsPerSecond;
    }

    /** What a neighbour keeps from turn to turn. */
    interface Activity {
        void step(int messages) throws Exception;

        /** Waits until the steps of this turn are consumed. */
        default void catchUp(int steps) throws Exception {}

        /** Checks the outcome of a turn, which is not timed. */
        default void verify() throws Exception {}
    }

    Activity open(JmsProvider provider) throws Exception {
        return switch (this) {
            case NONE -> throw new IllegalArgumentException("the workload names no neighbour");
            case DOCUMENTS, BATCHES -> new QueueActivity(provider.factory(), queue(), bodyBytes).consuming(perStep);
            case BACKLOG -> new QueueActivity(provider.factory(), queue(), bodyBytes);
            case BROWSER -> new QueueActivity(provider.factory(), queue(), bodyBytes).browsing(BROWSED_MESSAGES);
            case SUBSCRIPTIONS, LIKE_SUBSCRIPTIONS -> standing(provider, 1_000);
            case SELECTORS -> standing(provider, 500);
            case GROUPS -> standing(provider, 20);
            case EXPIRY -> new ExpiringTopic(provider.factory(), OFFLINE_SUBSCRIBERS);
        };
    }

    private String queue() {
        return "load.beside-" + name().toLowerCase(Locale.ROOT);
    }

    private Activity standing(JmsProvider provider, int consumers) throws Exception {
        StandingLoad load = StandingTurns.open(
                provider,
                Workload.of(
                        "shape=" + name(), "consumers=" + consumers, "shares=8", "messages=500000", "body-bytes=100"));
        load.topUp();
        return messages -> {
            if (!load.step(messages).isRight()) {
                throw new IllegalStateException("messages were lost, duplicated or reordered");
            }
        };
    }

    /** Runs until the benchmark responds to {@link BenchCallbacks.Request#END}. The result counts steps. */
    Result run(Activity activity, BenchCallbacks bench) throws Exception {
        FutureTask<Boolean> end = new FutureTask<>(() -> {
            bench.ask(BenchCallbacks.Request.END);
            return true;
        });
        new Thread(end, "end").start();
        long startNs = System.nanoTime();
        SendSchedule schedule = new SendSchedule(startNs, stepsPerSecond, 0, 1);
        int steps = 0;
        do {
            activity.step(perStep);
            schedule.await(++steps);
        } while (!end.isDone());
        end.get();
        activity.catchUp(steps);
        double seconds = (System.nanoTime() - startNs) / 1e9;
        activity.verify();
        return new Result(steps, seconds, 0, 0, 0, new Histogram(3));
    }

    /** The share of its rate that it has reached in a turn. */
    public double shareOfRate(Result result) {
        return result.perSecond() / stepsPerSecond;
    }
}
