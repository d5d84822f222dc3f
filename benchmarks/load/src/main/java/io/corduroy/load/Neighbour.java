package io.corduroy.load;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;

/** Another application, which uses a destination of its own at a fixed rate while the latency of the main load is measured. */
public enum Neighbour {
    DOCUMENTS(10 << 20, 1, 2, "sends and receives two messages of 10 MiB a second"),
    BATCHES(1 << 10, 5_000, 1, "sends and receives a transaction of 5,000 messages each second"),
    BACKLOG(4 << 10, 100, 50, "adds 20 MB a second to a backlog"),
    BROWSER(4 << 10, 0, 1, "searches a backlog of 100,000 messages with a selector each second"),
    SUBSCRIPTIONS(
            2_000, "publishes a burst of 2,000 messages each second to 1,000 subscriptions with equality selectors"),
    LIKE_SUBSCRIPTIONS(
            2_000, "publishes a burst of 2,000 messages each second to 1,000 subscriptions with LIKE selectors"),
    SELECTORS(
            2_000, "adds 2,000 messages each second to a backlog of 500,000, and 500 selective consumers take as many"),
    GROUPS(500, "adds 500 messages each second to a backlog of 500,000 in groups, and takes as many with 1% rollbacks"),
    EXPIRY(1_000, "publishes 1,000 messages each second, which expire for 50 offline subscribers");

    /** Begins each line of the process. */
    public static final String RESPONSE = "neighbour ";

    private static final int BROWSED_MESSAGES = 100_000;
    private static final int OFFLINE_SUBSCRIBERS = 50;

    private final int bodyBytes;
    private final int perStep;
    private final int stepsPerSecond;
    private final String description;

    Neighbour(int bodyBytes, int perStep, int stepsPerSecond, String description) {
        this.bodyBytes = bodyBytes;
        this.perStep = perStep;
        this.stepsPerSecond = stepsPerSecond;
        this.description = description;
    }

    Neighbour(int perStep, String description) {
        this(0, perStep, 1, description);
    }

    /** What a neighbour keeps from turn to turn. */
    interface Activity {
        void step(int messages) throws Exception;

        /** Waits until the steps of this turn are consumed. */
        default void catchUp(int steps) throws Exception {}

        /** Checks the outcome of a turn, which is not timed. */
        default void verify() throws Exception {}
    }

    /** Whether it uses selectors, groups or expiry. */
    public boolean isDispatch() {
        return bodyBytes == 0;
    }

    /** The scenario that runs beside it. */
    public String scenario() {
        return "beside-" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** What it does. */
    public String description() {
        return description;
    }

    /** Takes the arguments of {@link Driver}. A line of input names a neighbour to start, and the next one stops it. */
    public static void main(String[] args) throws Exception {
        Driver.exitOnFailure();
        JmsProvider provider = Driver.jms(Driver.provider(args[0], args[1]));
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        Map<Neighbour, Activity> activities = new EnumMap<>(Neighbour.class);
        for (String name = input.readLine(); name != null; name = input.readLine()) {
            Neighbour neighbour = valueOf(name);
            Activity activity = activities.get(neighbour);
            if (activity == null) {
                activity = neighbour.open(provider);
                activities.put(neighbour, activity);
            }
            System.out.println(RESPONSE + "started");
            double share = neighbour.run(activity, input::ready);
            input.readLine();
            System.out.println(RESPONSE + "reached " + Math.round(100 * share) + "% of its rate");
        }
        System.exit(0); // a provider may have left threads running
    }

    private Activity open(JmsProvider provider) throws Exception {
        return switch (this) {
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
        return "load." + scenario();
    }

    private Activity standing(JmsProvider provider, int consumers) throws Exception {
        StandingLoad load = StandingTurns.open(
                provider,
                Workload.of(Map.of(
                        "shape", name(),
                        "consumers", Integer.toString(consumers),
                        "shares", "8",
                        "messages", "500000",
                        "body-bytes", "100")));
        load.topUp();
        return messages -> {
            if (!load.step(messages).isRight()) {
                throw new IllegalStateException("messages were lost, duplicated or reordered");
            }
        };
    }

    /** Returns the share of its rate that it has reached, once its consumer has caught up. */
    private double run(Activity activity, Callable<Boolean> ends) throws Exception {
        long startNs = System.nanoTime();
        SendSchedule schedule = new SendSchedule(startNs, stepsPerSecond, 0, 1);
        int steps = 0;
        do {
            activity.step(perStep);
            schedule.await(++steps);
        } while (!ends.call());
        activity.catchUp(steps);
        double share = steps * 1e9 / stepsPerSecond / (System.nanoTime() - startNs);
        activity.verify();
        return share;
    }
}
