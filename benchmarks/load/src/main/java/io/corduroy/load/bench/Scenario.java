package io.corduroy.load.bench;

import io.corduroy.load.CallPattern;
import io.corduroy.load.GridCell;
import io.corduroy.load.Neighbour;
import io.corduroy.load.Workload;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A load with a name. To add one, add a line to the table below.
 *
 * @param options of a {@link Plan}, its {@link Setup} and its {@link Workload}, each {@code key=value}
 */
record Scenario(String name, Method method, List<String> options) {

    private static final Map<String, Scenario> ALL = new LinkedHashMap<>();

    /** Names for several scenarios. */
    private static final Map<String, Supplier<List<Scenario>>> FAMILIES = new TreeMap<>(Map.of(
            "patterns",
            Scenario::patterns,
            "services",
            Scenario::services,
            "flow",
            FlowMatrix::cells,
            "grid",
            CostGrid::cells,
            "advice",
            FollowedAdvice::bottlenecks));

    static {
        String window = " style=WINDOW window=256";
        String backlog = "shape=BACKLOG fresh=true ";
        for (int producers : new int[] {1, 8, 32}) {
            add("blocking-" + producers, "outstanding=2000 producers=" + producers);
        }
        add("blocking-1-fresh", "fresh=true warmup-ms=6000");
        add("blocking-32-processes", "drivers=4 producers=8 warmup-ms=40000");
        add("hot-queue", "producers=32 consumers=4 outstanding=2000");
        add("window-256", window);
        add("transacted-1", "style=TRANSACTED window=1");
        add("transacted-100", "style=TRANSACTED window=100");
        add("non-persistent", "persistent=false");
        add("produce-100", "style=WINDOW window=100000 body-bytes=100 consumers=0");
        add("mixed-sizes", "large-every=100" + window);
        add("fan-out-10", "destination=TOPIC consumers=10");
        add("fan-out-10-durable", "destination=DURABLE consumers=10");
        add("client-acknowledge-100", "acknowledge-every=100" + window);
        add("queues-1000", "destinations=1000 producers=4 consumers=4");
        for (int bytes : new int[] {100, 10_240, 102_400, 1_048_576}) {
            add("size-" + bytes, "producers=8 body-bytes=" + bytes);
        }
        add("orders-10240", "text=true body-bytes=10240" + window);
        add("backlog-300000", backlog + "messages=300000" + window);
        add("selector-1-percent", backlog + "messages=300000 shares=100" + window);
        add("slow-consumers", backlog + "messages=8000 consumers=8 work-ms=2 warmup-ms=0" + window);
        add("client-cost", "shape=CLIENT_COST fresh=true messages=100000 producers=8 consumers=4 measure-ms=300000");

        add("rate-1000", "producers=4 rate=1000 settle-ms=70000");
        // Only the first change of load in a JVM causes recompilation.
        add("rate-1000-after-load", "producers=4 rate=1000 saturate=true fresh=true measure-ms=20000");
        for (int rate = 500; rate <= 32_000; rate *= 2) {
            add("offered-" + rate, "producers=32 rate=" + rate);
        }
        add("beside-nothing", "rate=500");
        for (Neighbour neighbour : EnumSet.range(Neighbour.DOCUMENTS, Neighbour.BROWSER)) {
            add("beside-" + wordOf(neighbour), "rate=500 neighbour=" + neighbour);
        }

        // With groups, an idle Classic takes half of the processor.
        String dispatch = " small-prefetch=true paused=true vm=-Dcontender.expiryScanMs=";
        for (Neighbour neighbour : EnumSet.range(Neighbour.SUBSCRIPTIONS, Neighbour.EXPIRY)) {
            add(
                    "beside-" + wordOf(neighbour),
                    "rate=500 neighbour=" + neighbour + dispatch + (neighbour == Neighbour.EXPIRY ? 1_000 : 0));
        }
        for (int count : new int[] {1_000, 10_000}) {
            String subscriptions =
                    "consumers=" + count + " window=256 body-bytes=100 vm=-Xms1g vm=-Xmx1g" + dispatch + 0;
            add("subscriptions-" + count, "shape=SUBSCRIPTIONS " + subscriptions);
            add("like-subscriptions-" + count, "shape=LIKE_SUBSCRIPTIONS " + subscriptions);
        }
        add("selectors-500", "shape=SELECTORS consumers=500 messages=500000 body-bytes=100" + dispatch + 0);
        add("groups-8", "shape=GROUPS consumers=20 shares=8 messages=500000 body-bytes=100" + dispatch + 0);

        String kafka = " replay=true messages=10485000 body-bytes=100 measure-ms=5000 pinned=false vm=-Xms1g vm=-Xmx1g";
        add(of("kafka-produce", KafkaRounds::run, "shape=KAFKA_PRODUCE" + kafka));
        add(of("kafka-consume", KafkaRounds::run, "shape=KAFKA_CONSUME" + kafka));

        add(ScaleOut.scenario());
        String slowDisk = " fsync-ms=10 pinned=false http=true";
        add("queues-48", "destinations=48 producers=48 consumers=48" + slowDisk);
        for (int log : new int[] {1, 2}) {
            String queues = Stream.of("/1", "-a/" + log, "-b/" + log, "-c/" + log, "-d/" + log)
                    .map(end -> " queue=" + CallPattern.TRANSACTED_FORWARD.scenario() + end)
                    .collect(Collectors.joining());
            add(
                    "forward-to-log-" + log,
                    "shape=PATTERN pattern=TRANSACTED_FORWARD set=node.partitions=6" + queues + slowDisk);
        }
        patterns().forEach(Scenario::add);
        services().forEach(Scenario::add);
    }

    /** Loads under the conditions of production. Each has its own destinations, so that they can follow each other. */
    private static List<Scenario> services() {
        return List.of(
                service("listeners", "producers=32 consumers=8 destinations=8"),
                service("workers", "producers=16 consumers=16 commit-every=1"),
                service("pipeline", "producers=8 consumers=8 commit-every=1 steps=3"),
                service("topic", "producers=16 destination=SHARED shares=5 consumers=10"),
                service(
                        "batches",
                        "producers=4 style=TRANSACTED window=200 consumers=4 commit-every=200 outstanding=4000"));
    }

    private static Scenario service(String name, String load) {
        return of(
                "service-" + name,
                Method.ROUNDS,
                "tls=true own-sockets=true headers=true outstanding=2000 name=" + name + " " + load);
    }

    private static List<Scenario> patterns() {
        return Stream.of(CallPattern.values())
                .map(each -> of(each.scenario(), Method.ROUNDS, "shape=PATTERN lead-in-ms=100 pattern=" + each))
                .toList();
    }

    private static void add(String name, String options) {
        add(of(name, Method.ROUNDS, options));
    }

    private static void add(Scenario scenario) {
        ALL.put(scenario.name, scenario);
    }

    /** @param options separated by spaces */
    static Scenario of(String name, Method method, String options) {
        return new Scenario(name, method, words(options));
    }

    static List<String> words(String text) {
        return Stream.of(text.split(" ", -1)).filter(word -> !word.isEmpty()).toList();
    }

    /** A constant as part of a name. */
    static String wordOf(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Finds a scenario or a family. In {@code NAME:KEY=VALUE:KEY=VALUE} the options override its own. */
    static List<Scenario> named(String text) {
        List<String> words = List.of(text.split(":", -1));
        return find(words.get(0)).stream()
                .map(found -> new Scenario(
                        found.name,
                        found.method,
                        Stream.concat(found.options.stream(), words.stream().skip(1))
                                .toList()))
                .toList();
    }

    private static List<Scenario> find(String name) {
        if (name.startsWith(CostGrid.PREFIX)) {
            return List.of(CostGrid.cell(GridCell.named(name.substring(CostGrid.PREFIX.length()))));
        }
        Supplier<List<Scenario>> family = FAMILIES.get(name.split("/", -1)[0]);
        List<Scenario> found = (family == null ? ALL.values() : family.get())
                .stream()
                        .filter(each -> each.name.equals(name) || FAMILIES.containsKey(name))
                        .toList();
        if (found.isEmpty()) {
            throw new IllegalArgumentException("unknown scenario " + name + "; expected one of " + names());
        }
        return found;
    }

    static String names() {
        return String.join(", ", ALL.keySet()) + ", or the families " + String.join(", ", FAMILIES.keySet());
    }
}
