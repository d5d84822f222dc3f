package io.corduroy.broker;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A workload whose costs are counted. A share of a partitioned queue is a queue to its partition, so it is no further target. */
record CostCell(
        Target target,
        int consumers,
        Activity activity,
        Selectors selectors,
        int groups,
        Backlog backlog,
        Sends sends,
        boolean sharedConnection,
        Limit limit,
        Event event) {

    enum Target {
        QUEUE,
        TOPIC,
        BOUND_TOPIC
    }

    enum Activity {
        ALL_BUSY,
        /** A further consumer joins when all groups have a consumer. Without groups, its selector accepts nothing. */
        ONE_IDLE,
        MOST_OFFLINE
    }

    enum Selectors {
        NONE,
        ONE_AMONG_PLAIN,
        DISJOINT,
        OVERLAPPING,
        LIKE
    }

    enum Backlog {
        NONE,
        WITHIN_MEMORY,
        /** The waiting lists have room for the smaller of the two backlogs only. */
        BEYOND_MEMORY
    }

    enum Sends {
        BLOCKING,
        ASYNCHRONOUS,
        SMALL_TRANSACTIONS,
        LARGE_TRANSACTIONS,
        DELAYED
    }

    enum Limit {
        NONE,
        MAX_BYTES,
        SUBSCRIPTION_LIMITS
    }

    enum Event {
        NONE,
        JOIN,
        RESTART
    }

    private static final int[] CONSUMERS = {1, 30, 300};
    private static final int[] GROUPS = {0, 10, 400};
    private static final int[] VALUES = {3, 3, 3, 5, 3, 3, 5, 2, 3, 3};

    /** Cells that together contain every pair of values. Each is the best of some random ones. */
    static List<CostCell> pairwise(long seed) {
        Random random = new Random(seed);
        int sum = IntStream.of(VALUES).sum();
        int allPairs = (sum * sum - IntStream.of(VALUES).map(n -> n * n).sum()) / 2;
        Set<List<Integer>> covered = new HashSet<>();
        List<CostCell> cells = new ArrayList<>();
        while (covered.size() < allPairs) {
            int[] best = Stream.generate(
                            () -> IntStream.of(VALUES).map(random::nextInt).toArray())
                    .limit(200)
                    .min(Comparator.comparingLong(each ->
                            pairsOf(each).stream().filter(covered::contains).count()))
                    .orElseThrow();
            if (covered.addAll(pairsOf(best))) {
                cells.add(of(best));
            }
        }
        return cells;
    }

    private static List<List<Integer>> pairsOf(int[] choice) {
        List<List<Integer>> pairs = new ArrayList<>();
        for (int a = 0; a < choice.length; a++) {
            for (int b = 0; b < a; b++) {
                pairs.add(List.of(a * 100 + choice[a], b * 100 + choice[b]));
            }
        }
        return pairs;
    }

    private static CostCell of(int[] choice) {
        return new CostCell(
                Target.values()[choice[0]],
                CONSUMERS[choice[1]],
                Activity.values()[choice[2]],
                Selectors.values()[choice[3]],
                GROUPS[choice[4]],
                Backlog.values()[choice[5]],
                Sends.values()[choice[6]],
                choice[7] == 1,
                Limit.values()[choice[8]],
                Event.values()[choice[9]]);
    }

    /** A queue with a backlog, and nothing else of note. */
    static CostCell queue(int consumers, Activity activity, Selectors selectors, int groups, Backlog backlog) {
        return new CostCell(
                Target.QUEUE,
                consumers,
                activity,
                selectors,
                groups,
                backlog,
                Sends.ASYNCHRONOUS,
                true,
                Limit.NONE,
                Event.NONE);
    }

    /** The messages of a group have the same key, so that one selector accepts them all. */
    int keyOf(int message) {
        return (groups == 0 ? message : message % groups) % consumers;
    }

    String selectorOf(int consumer) {
        return switch (selectors) {
            case NONE -> "";
            case ONE_AMONG_PLAIN -> consumer == 0 ? "key = 'k0'" : "";
            case DISJOINT -> "key = 'k" + consumer + "'";
            case OVERLAPPING -> "worker IS NULL OR worker = 'w" + consumer + "'";
            case LIKE -> "key LIKE '_" + consumer + "'";
        };
    }

    boolean accepts(int consumer, int message) {
        return !selectorOf(consumer).startsWith("key") || keyOf(message) == consumer;
    }

    @Override
    public String toString() {
        return "%s, %d consumers, %s, selectors %s, %d groups, backlog %s, %s on %s, limit %s, event %s"
                .formatted(
                        target,
                        consumers,
                        activity,
                        selectors,
                        groups,
                        backlog,
                        sends,
                        sharedConnection ? "one connection" : "own connections",
                        limit,
                        event);
    }
}
