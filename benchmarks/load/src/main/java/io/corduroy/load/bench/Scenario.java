package io.corduroy.load.bench;

import io.corduroy.load.CallPattern;
import io.corduroy.load.Driver;
import io.corduroy.load.Neighbour;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A workload with a name.
 *
 * @param options of {@link io.corduroy.load.Driver}, {@code key=value}
 */
record Scenario(String name, Durability durability, List<String> options) {

    private static final String PATTERNS = "patterns";
    private static final String HALF_RATE = "rate-half";
    /** Ends the name of a scenario that measures the first minute of new processes. */
    private static final String FRESH = "-fresh";

    /** Such a scenario needs new processes, because only the first change of load in a JVM causes recompilation. */
    private static final String AFTER_LOAD = "saturate=true";

    /** Ends the name of a scenario whose load comes from several processes, each with a queue of its own. */
    private static final String PROCESSES = "-processes";

    private static final int PROCESS_COUNT = 4;

    private static final String BACKLOG = "shape=BACKLOG";
    private static final String SMALL = "body-bytes=100";
    private static final String SUBSCRIPTIONS = "shape=(LIKE_)?SUBSCRIPTIONS";
    private static final Map<String, Scenario> ALL = new LinkedHashMap<>();

    static {
        for (Durability durability : Durability.values()) {
            String suffix = durability == Durability.FSYNC ? "" : "-os";
            for (int producers : new int[] {1, 8, 32}) {
                add("blocking-" + producers + suffix, durability, "producers=" + producers);
            }
        }
        for (int producers : new int[] {1, 8}) {
            add("blocking-" + producers + FRESH, Durability.FSYNC, "producers=" + producers, "warmup-ms=6000");
        }
        add(
                "backlog-300000" + FRESH,
                Durability.FSYNC,
                BACKLOG,
                "consumers=4",
                "warmup-ms=0",
                "style=TRANSACTED",
                "window=500");
        add("blocking-32" + PROCESSES, Durability.FSYNC, "producers=" + 32 / PROCESS_COUNT, "warmup-ms=40000");
        for (CallPattern pattern : CallPattern.values()) {
            add(pattern.scenario(), Durability.FSYNC, Driver.PATTERN + "=" + pattern);
        }
        add("hot-queue", Durability.FSYNC, "producers=32", "consumers=4");
        add("rate-1000", Durability.FSYNC, "producers=4", "rate=1000", Driver.SETTLE + "=70000");
        add("rate-1000-after-load", Durability.FSYNC, "producers=4", "rate=1000", AFTER_LOAD, "measure-ms=20000");
        for (int rate = 500; rate <= 32_000; rate *= 2) {
            add("offered-" + rate, Durability.FSYNC, "producers=32", "rate=" + rate);
        }
        add("beside-nothing", Durability.FSYNC, "rate=500");
        for (Neighbour neighbour : Neighbour.values()) {
            add(neighbour.scenario(), Durability.FSYNC, "rate=500");
        }
        add(HALF_RATE, Durability.FSYNC, "producers=8");
        add("window-256", Durability.FSYNC, "style=WINDOW", "window=256");
        add("window-256-rate-4000", Durability.FSYNC, "style=WINDOW", "window=256", "rate=4000");
        add("transacted-1", Durability.FSYNC, "style=TRANSACTED", "window=1");
        add("transacted-100", Durability.FSYNC, "style=TRANSACTED", "window=100");
        add("non-persistent", Durability.FSYNC, "persistent=false");
        add("transacted-100-4x4", Durability.FSYNC, "style=TRANSACTED", "window=100", "producers=4", "consumers=4");
        add("non-persistent-4x4", Durability.FSYNC, "persistent=false", "producers=4", "consumers=4");
        add("size-1048576-4x4", Durability.FSYNC, "body-bytes=1048576", "producers=4", "consumers=4");
        add("produce-100", Durability.FSYNC, "style=WINDOW", "window=100000", "body-bytes=100", "consumers=0");
        for (boolean cold : new boolean[] {false, true}) {
            add(
                    cold ? "replay-100-cold" : "replay-100",
                    Durability.FSYNC,
                    "shape=REPLAY",
                    "destination=STREAM",
                    "cold=" + cold,
                    "messages=5000000",
                    "style=WINDOW",
                    "window=100000",
                    "body-bytes=100");
        }
        for (int messages : new int[] {10_000, 100_000}) {
            add(
                    "correlation-" + messages,
                    Durability.FSYNC,
                    "shape=CORRELATION",
                    "body-bytes=100",
                    "messages=" + messages);
        }
        add(
                "one-connection",
                Durability.FSYNC,
                "shape=ONE_CONNECTION",
                "producers=8",
                "body-bytes=20000",
                "messages=50000");
        add("mixed-sizes", Durability.FSYNC, "style=WINDOW", "window=256", "large-every=100");
        add(
                "slow-consumers",
                Durability.FSYNC,
                BACKLOG,
                "messages=8000",
                "consumers=8",
                "work-ms=2",
                "warmup-ms=0",
                "style=WINDOW",
                "window=256");
        add("fan-out-10", Durability.FSYNC, "destination=TOPIC", "consumers=10");
        add("fan-out-10-durable", Durability.FSYNC, "destination=DURABLE", "consumers=10");
        add("client-acknowledge-1", Durability.FSYNC, "producers=8", "acknowledge-every=1");
        add("client-acknowledge-100", Durability.FSYNC, "style=WINDOW", "window=256", "acknowledge-every=100");
        for (String size : new String[] {"100", "10240", "102400", "1048576"}) {
            add("size-" + size, Durability.FSYNC, "producers=8", "body-bytes=" + size);
        }
        for (String size : new String[] {"1024", "10240", "102400"}) {
            add("orders-" + size, Durability.FSYNC, "text=true", "style=WINDOW", "window=256", "body-bytes=" + size);
        }
        for (int messages : new int[] {300_000, 1_000_000, 5_000_000}) {
            add("backlog-" + messages, Durability.FSYNC, BACKLOG, "messages=" + messages, "style=WINDOW", "window=256");
        }
        add(
                "backlog-1-of-1000-cold",
                Durability.FSYNC,
                BACKLOG,
                "cold=true",
                "destinations=1000",
                "drained=5",
                "messages=2000000",
                "style=WINDOW",
                "window=256");
        add(
                "selector-1-percent",
                Durability.FSYNC,
                BACKLOG,
                "shares=100",
                "messages=300000",
                "style=WINDOW",
                "window=256");
        for (int count : new int[] {1_000, 10_000}) {
            String consumers = "consumers=" + count;
            add("subscriptions-" + count, Durability.FSYNC, "shape=SUBSCRIPTIONS", consumers, "window=256", SMALL);
            add(
                    "like-subscriptions-" + count,
                    Durability.FSYNC,
                    "shape=LIKE_SUBSCRIPTIONS",
                    consumers,
                    "window=256",
                    SMALL);
        }
        add("selectors-500", Durability.FSYNC, "shape=SELECTORS", "consumers=500", "messages=500000", SMALL);
        add("groups-8", Durability.FSYNC, "shape=GROUPS", "consumers=20", "shares=8", "messages=500000", SMALL);
        add("requests-1", Durability.FSYNC, "shape=REQUESTS", "persistent=false");
        add("requests-8", Durability.FSYNC, "shape=REQUESTS", "persistent=false", "producers=8");
        add("first-message", Durability.FSYNC, "shape=FIRST");
        add("killed", Durability.FSYNC, "producers=4", "rate=500", "kill-after-ms=3000");
        add("large-1-gib", Durability.FSYNC, "shape=LARGE", "body-bytes=1073741824");
        add(
                "sessions-8000",
                Durability.FSYNC,
                "destinations=8000",
                "session-each=true",
                "producers=4",
                "consumers=8",
                "rate=1000");
        add("queues-10000", Durability.FSYNC, "destinations=10000", "producers=4", "consumers=4");
        add("queues-1000", Durability.FSYNC, "destinations=1000", "producers=4", "consumers=4");
    }

    private static void add(String name, Durability durability, String... options) {
        ALL.put(name, new Scenario(name, durability, List.of(options)));
    }

    /** Whether it is a {@link CallPattern}. Consecutive ones share their processes, as an application mixes them. */
    boolean isPattern() {
        return options.get(0).startsWith(Driver.PATTERN + "=");
    }

    /** The scenarios with these names, in groups that share their processes. */
    static List<List<Scenario>> groups(List<String> names) {
        List<List<Scenario>> groups = new ArrayList<>();
        boolean afterPattern = false;
        for (String name : names) {
            List<Scenario> named = name.equals(PATTERNS)
                    ? ALL.values().stream().filter(Scenario::isPattern).toList()
                    : List.of(named(name));
            if (!(afterPattern && named.get(0).isPattern())) {
                groups.add(new ArrayList<>());
            }
            groups.get(groups.size() - 1).addAll(named);
            afterPattern = named.get(0).isPattern();
        }
        return groups;
    }

    /** Whether its rate is half the other contenders' maximum. */
    boolean needsHalfRate() {
        return name.equals(HALF_RATE);
    }

    /** The scenario that determines that maximum. */
    static Scenario maximum() {
        return named("blocking-8");
    }

    /** This scenario at a total rate over all producers. */
    Scenario at(int ratePerSecond) {
        List<String> all = new ArrayList<>(options);
        all.add("rate=" + ratePerSecond);
        return new Scenario(name, durability, all);
    }

    /** How many drivers run its workload at once. */
    int processes() {
        return name.endsWith(PROCESSES) ? PROCESS_COUNT : 1;
    }

    /** The application that uses the server meanwhile. */
    Optional<Neighbour> neighbour() {
        return Stream.of(Neighbour.values())
                .filter(each -> each.scenario().equals(name))
                .findFirst();
    }

    /** Whether it or its neighbour loads dispatch with selectors, groups or expiry. */
    boolean isDispatch() {
        return neighbour().filter(Neighbour::isDispatch).isPresent()
                || has(SUBSCRIPTIONS)
                || has("shape=(SELECTORS|GROUPS)");
    }

    private boolean has(String pattern) {
        return options.stream().anyMatch(option -> option.matches(pattern));
    }

    /** JVM options of the servers, which follow the common ones. */
    List<String> serverVm() {
        List<String> vm = new ArrayList<>();
        if (has(SUBSCRIPTIONS)) {
            vm.addAll(List.of("-Xms1g", "-Xmx1g"));
        }
        if (isDispatch()) {
            vm.add("-Dcontender.expiryScanMs=" + (neighbour().equals(Optional.of(Neighbour.EXPIRY)) ? 1_000 : 0));
        }
        return vm;
    }

    /** Whether it sends at a fixed rate. */
    boolean hasRate() {
        return options.stream().anyMatch(option -> option.startsWith("rate="));
    }

    /** Whether the driver starts first and requests the server's start. */
    boolean driverStarts() {
        return options.contains("shape=FIRST");
    }

    /** Whether it can be repeated with the same processes. */
    boolean isRepeatable() {
        return !killsServer()
                && !name.endsWith(FRESH)
                && !options.contains(AFTER_LOAD)
                && options.stream().noneMatch(option -> option.matches("shape=(BACKLOG|FIRST|LARGE)"));
    }

    /** Whether the warm-up stores messages that every turn uses. */
    boolean fillsOnce() {
        return needsStreams() || options.contains("shape=CORRELATION");
    }

    boolean needsStreams() {
        return options.contains("destination=STREAM");
    }

    /** Whether it requires a Jakarta Messaging provider. */
    boolean needsJms() {
        return neighbour().isPresent()
                || isDispatch()
                || options.stream()
                        .anyMatch(
                                option -> option.matches(
                                        "(shape=(REQUESTS|LARGE|CORRELATION|ONE_CONNECTION)|pattern=.*|session-each=true|shares=.*|acknowledge-every=.*|persistent=false)"));
    }

    /** Whether the server is killed during the run. */
    boolean killsServer() {
        return options.stream().anyMatch(option -> option.startsWith("kill-after-ms="));
    }

    /** Options of the driver's VM. */
    List<String> driverVm() {
        return options.contains("shape=LARGE")
                ? List.of("-Xms128m", "-Xmx128m")
                : List.of("-XX:+UseG1GC", "-Xms1g", "-Xmx1g");
    }

    /** Finds a scenario. In {@code NAME:KEY=VALUE:KEY=VALUE} the options override its own. */
    static Scenario named(String text) {
        List<String> words = List.of(text.split(":", -1));
        Scenario found = ALL.get(words.get(0));
        if (found == null) {
            throw new IllegalArgumentException("unknown scenario " + words.get(0) + "; expected one of " + names());
        }
        List<String> options = new ArrayList<>(found.options);
        options.addAll(words.subList(1, words.size()));
        return new Scenario(found.name, found.durability, options);
    }

    /** The scenarios with these names as one group. */
    static List<Scenario> sharingProcesses(List<String> names) {
        List<Scenario> all = groups(names).stream().flatMap(List::stream).toList();
        for (Scenario each : all) {
            if (each.durability != all.get(0).durability
                    || each.processes() != all.get(0).processes()
                    || !each.serverVm().equals(all.get(0).serverVm())) {
                throw new IllegalArgumentException(
                        "--reuse: " + each.name + " needs other processes than " + all.get(0).name);
            }
        }
        return all;
    }

    static String names() {
        return String.join(", ", ALL.keySet()) + ", or " + PATTERNS + " for all call patterns";
    }
}
