package io.corduroy.load;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One workload of the cost grid. Its name has one value of each dimension. */
public record GridCell(
        Kind kind,
        int consumers,
        Activity activity,
        Selectors selectors,
        int groups,
        Depth backlog,
        Sends sends,
        Senders senders,
        Limits limits,
        Event event) {

    /** The destination. The consumers of a bound topic read its queue. */
    public enum Kind {
        QUEUE,
        PARTITIONED_QUEUE,
        TOPIC,
        BOUND_TOPIC
    }

    /** How many consumers take messages. */
    public enum Activity {
        ALL_BUSY,
        ONE_IDLE,
        MOST_OFFLINE
    }

    /** The selectors of the consumers or subscriptions. */
    public enum Selectors {
        NO_SELECTOR,
        ONE_SELECTOR,
        DISJOINT,
        OVERLAPPING,
        LIKE
    }

    /** What is stored before the consumers start. A deep backlog is ten times a shallow one. */
    public enum Depth {
        NO_BACKLOG,
        SHALLOW,
        DEEP
    }

    /** How the messages are sent. */
    public enum Sends {
        BLOCKING,
        ASYNCHRONOUS,
        SMALL_COMMITS,
        LARGE_COMMITS,
        DELAYED
    }

    /** Whether the sending sessions have a connection each. */
    public enum Senders {
        OWN_CONNECTIONS,
        SHARED_CONNECTION
    }

    /** The destination's limit, which is never reached. */
    public enum Limits {
        NO_LIMIT,
        MAX_BYTES,
        SUBSCRIPTION_LIMITS
    }

    /** A consumer joins the others at work, or the server restarts before the consumers start. */
    public enum Event {
        NO_EVENT,
        JOIN,
        RESTART
    }

    private static final List<List<?>> DIMENSIONS = List.of(
            List.of(Kind.values()),
            List.of(1, 30, 300, 3_000),
            List.of(Activity.values()),
            List.of(Selectors.values()),
            List.of(0, 10, 2_000),
            List.of(Depth.values()),
            List.of(Sends.values()),
            List.of(Senders.values()),
            List.of(Limits.values()),
            List.of(Event.values()));

    private static final int CANDIDATES = 500;

    private record Pair(int first, Object firstValue, int second, Object secondValue) {}

    /** Cells in which every two values that can meet do so. Those with a restart come last, because it costs the warm-up. */
    public static List<GridCell> covering(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Set<Pair> covered = new HashSet<>();
        List<GridCell> cells = new ArrayList<>();
        while (true) {
            GridCell best = Stream.generate(() -> of(DIMENSIONS.stream()
                            .map(values -> values.get(random.nextInt(values.size())))
                            .toList()))
                    .filter(cell -> cell.kind == Kind.TOPIC || cell.limits != Limits.SUBSCRIPTION_LIMITS)
                    .limit(CANDIDATES)
                    .max(Comparator.comparingLong(cell ->
                            cell.pairs().filter(pair -> !covered.contains(pair)).count()))
                    .orElseThrow();
            if (!covered.addAll(best.pairs().toList())) {
                cells.sort(Comparator.comparing(cell -> cell.event == Event.RESTART));
                return cells;
            }
            cells.add(best);
        }
    }

    List<Object> values() {
        return List.of(kind, consumers, activity, selectors, groups, backlog, sends, senders, limits, event);
    }

    private Stream<Pair> pairs() {
        List<Object> values = values();
        List<Pair> pairs = new ArrayList<>();
        for (int first = 0; first < values.size(); first++) {
            for (int second = first + 1; second < values.size(); second++) {
                pairs.add(new Pair(first, values.get(first), second, values.get(second)));
            }
        }
        return pairs.stream();
    }

    private static GridCell of(List<?> values) {
        return new GridCell(
                (Kind) values.get(0),
                (Integer) values.get(1),
                (Activity) values.get(2),
                (Selectors) values.get(3),
                (Integer) values.get(4),
                (Depth) values.get(5),
                (Sends) values.get(6),
                (Senders) values.get(7),
                (Limits) values.get(8),
                (Event) values.get(9));
    }

    /** Such as {@code queue/30/all_busy/like/10/deep/blocking/own_connections/max_bytes/join}. */
    public String name() {
        return values().stream().map(GridCell::wordOf).collect(Collectors.joining("/"));
    }

    /** The cell with this {@link #name}. */
    public static GridCell named(String name) {
        String[] words = name.split("/", -1);
        List<Object> values = new ArrayList<>();
        for (List<?> choices : DIMENSIONS) {
            String word = words.length == DIMENSIONS.size() ? words[values.size()] : "";
            values.add(choices.stream()
                    .filter(choice -> wordOf(choice).equals(word))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(
                            "part " + (values.size() + 1) + " of the cell " + name + " must be one of "
                                    + choices.stream().map(GridCell::wordOf).toList())));
        }
        return of(values);
    }

    private static String wordOf(Object value) {
        return value.toString().toLowerCase(Locale.ROOT);
    }

    /** The same workload for a broker without partitions, bindings and these limits. Its application sees no difference. */
    GridCell forPeer() {
        Kind plain = kind == Kind.TOPIC ? kind : Kind.QUEUE;
        return new GridCell(
                plain, consumers, activity, selectors, groups, backlog, sends, senders, Limits.NO_LIMIT, event);
    }

    /** How many messages are sent. A topic gets fewer, so that its subscriptions together hold about as many as a queue. */
    public int messages(int size) {
        int copies = kind == Kind.TOPIC && !isPartitionedBySelectors() ? consumers : 1;
        return Math.max(10, size / copies) * (backlog == Depth.DEEP ? 10 : 1);
    }

    private boolean isPartitionedBySelectors() {
        return selectors == Selectors.DISJOINT || selectors == Selectors.LIKE;
    }

    int online() {
        return activity == Activity.MOST_OFFLINE ? Math.max(1, consumers / 10) : consumers;
    }

    /** The consumer that a message is meant for. A group's messages have the same, or its owner could not take them. */
    int addresseeOf(int message) {
        return (groups == 0 ? message : message % groups) % consumers;
    }

    /** Empty for none. */
    String selectorOf(int consumer) {
        return switch (selectors) {
            case NO_SELECTOR -> "";
            case ONE_SELECTOR -> consumer == 0 && consumers > 1 && online() > 1 ? "device = 'd0.'" : "";
            case DISJOINT -> "device = 'd" + consumer + ".'";
            case OVERLAPPING -> "worker IS NULL OR worker = 'w" + consumer + "'";
            case LIKE -> "device LIKE 'd" + consumer + ".%'";
        };
    }

    /** How often a message reaches the application. */
    int deliveriesOf(int message) {
        if (isPartitionedBySelectors()) {
            return addresseeOf(message) < online() ? 1 : 0;
        }
        return kind != Kind.TOPIC
                ? 1
                : online() - (selectorOf(0).startsWith("device") && addresseeOf(message) != 0 ? 1 : 0);
    }
}
