package io.corduroy.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.cli.cluster.LogLoad.Busy;
import io.corduroy.cli.cluster.LogLoad.Destination;
import io.corduroy.cli.cluster.LogLoad.Rates;
import io.corduroy.cli.cluster.ScalingAdvisor.Advice;
import io.corduroy.cli.cluster.ScalingAdvisor.Limit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScalingAdvisorTest {
    private static final Rates SMALL = new Rates(900, 900, 1e5, 500);
    private static final Rates LARGE = new Rates(900, 900, 1e8, 500);
    private static final Busy LOOP = new Busy(0.95, 0, 0.8, 5);
    private static final Busy DISK = new Busy(0.1, 0, 1, 5);
    private static final List<Destination> MANY = List.of(queue("a", 500), queue("b", 400));

    private record Load(Rates rates, Busy busy, List<Destination> busiest) {}

    private static final Map<String, Load> LOADS = Map.ofEntries(
            Map.entry("idle", new Load(new Rates(0, 0, 0, 0), new Busy(0, 0, 0, 0), List.of())),
            Map.entry("light", new Load(SMALL, new Busy(0.2, 0.2, 0.2, 1), List.of(queue("a", 900)))),
            Map.entry("loop", new Load(SMALL, LOOP, MANY)),
            Map.entry("gateway", new Load(SMALL, new Busy(0.2, 0.9, 0.2, 1), MANY)),
            Map.entry("disk", new Load(LARGE, DISK, MANY)),
            Map.entry("throttled", new Load(new Rates(20, 20, 1e5, 5), DISK, MANY)),
            Map.entry("slow", new Load(new Rates(57, 57, 1e5, 14), DISK, MANY)),
            Map.entry("outvoted", new Load(new Rates(80, 80, 1e4, 5), new Busy(0.1, 0, 1, 0.3), MANY)),
            Map.entry("growing", new Load(SMALL, LOOP, List.of(queue("a", 500), behind(2_000, 200)))),
            Map.entry("full", new Load(SMALL, LOOP, List.of(behind(50_000, 0)))),
            Map.entry("draining", new Load(SMALL, LOOP, List.of(behind(50_000, -300)))),
            Map.entry("fsync", new Load(SMALL, DISK, MANY)),
            Map.entry("waiting", new Load(SMALL, new Busy(0.1, 0, 0.1, 48), MANY)),
            Map.entry("queue", new Load(SMALL, LOOP, List.of(queue("hot", 800), queue("b", 100)))),
            Map.entry("bulk", new Load(LARGE, DISK, List.of(queue("hot", 900)))),
            Map.entry(
                    "part",
                    new Load(SMALL, LOOP, List.of(new Destination("queue", "hot", 900, false, LogLoad.Backlog.NONE)))),
            Map.entry(
                    "topic",
                    new Load(SMALL, LOOP, List.of(new Destination("topic", "hot", 900, true, LogLoad.Backlog.NONE)))),
            Map.entry("odd", new Load(SMALL, LOOP, List.of(queue("it's $HOME", 900)))));

    private static Destination queue(String name, double rate) {
        return new Destination("queue", name, rate, true, LogLoad.Backlog.NONE);
    }

    private static Destination behind(double messages, double growth) {
        return new Destination("queue", "jobs", 400, true, new LogLoad.Backlog(messages, growth, 2));
    }

    /** A log is written as its load and its replicas, the leader first. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | idle@1                     | NONE        | under load
            3 | idle@123 light@231         | NONE        | queue diagnose
            1 | waiting@1                  | NONE        | queue diagnose
            3 | waiting@123                | REPLICATION | cluster partitions
            6 | fsync@123                  | FSYNC       | asynchronous sends
            1 | gateway@1                  | LOOP        | connection list
            1 | loop@1                     | LOOP        | --to NEW --partitions 6
            1 | loop@1                     | LOOP        | only this loop
            1 | loop@1 loop@1              | LOOP        | node.loops
            3 | loop@123 loop@132          | LOOP        | cluster move 1 --to 2,1,3
            3 | loop@123 idle@231          | LOOP        | queue alter a --layout 2
            3 | part@123 part@231 part@312 | LOOP        | cluster join
            1 | disk@1                     | DISK        | cluster found
            3 | disk@123                   | DISK        | Added nodes need more log partitions first
            3 | bulk@123 idle@231          | DISK        | cluster join
            6 | throttled@123              | UNKNOWN     | measure again
            1 | slow@1                     | FSYNC       | more sessions
            3 | slow@123                   | FSYNC       | measure again: corduroy cluster move 1 --to 2,1,3
            6 | disk@123                   | DISK        | measure again: corduroy cluster move 1 --to 2,1,3
            6 | disk@123                   | DISK        | --to NEW --partitions 12
            3 | loop@123 slow@231          | SLOW_DISK   | cluster drain 2
            3 | outvoted@123               | SLOW_DISK   | cluster drain 1
            3 | slow@123 slow@231          | FSYNC       | more sessions
            3 | growing@123                | CONSUMERS   | queue diagnose jobs
            1 | full@1                     | CONSUMERS   | queue diagnose jobs
            1 | draining@1                 | DESTINATION | server split
            4 | disk@123 disk@231          | DISK        | cluster move 1 --to 4,2,3
            6 | loop@123 loop@456          | LOOP        | cluster grow 12
            6 | disk@123 disk@456          | DISK        | cluster join
            6 | disk@123 idle@231 idle@456 | DISK        | queue alter a --layout 3
            6 | bulk@123 idle@456          | DESTINATION | queue alter hot --partitions 2 --layout even
            1 | queue@1                    | DESTINATION | server split
            3 | light@123 queue@231        | DESTINATION | queue alter hot --partitions 2 --layout even
            3 | topic@123 idle@231         | DESTINATION | topic alter hot --partitions 2
            """)
    void namesTheLimitAndTheNextStep(int nodes, String logs, Limit limit, String remedy) {
        Advice advice = advise(nodes, logs);

        assertThat(advice.limit()).isEqualTo(limit);
        assertThat(advice.remedy()).contains(remedy);
    }

    @Test
    void quotesNamesForTheShell() {
        assertThat(advise(1, "odd@1").remedy()).contains("queue alter 'it'\\''s $HOME' --partitions");
    }

    @Test
    void namesASlowDiskThatNoLongerLeads() {
        Advice advice = advise(3, "loop@213 loop@231", Map.of(1, List.of("disk-slow", "out-of-sync")));

        assertThat(advice.limit()).isEqualTo(Limit.SLOW_DISK);
        assertThat(advice.detail()).contains("node 1");
    }

    @Test
    void movesNoLeaderToANodeThatIsOutOfSync() {
        assertThat(advise(3, "loop@213 loop@231", Map.of(1, List.of("out-of-sync")))
                        .remedy())
                .contains("cluster move 1 --to 3,2,1");
    }

    private static Advice advise(int nodes, String logs) {
        return advise(nodes, logs, Map.of());
    }

    private static Advice advise(int nodes, String logs, Map<Integer, List<String>> problems) {

        List<LogLoad> loads = new ArrayList<>();
        for (String log : logs.split(" ", -1)) {
            String[] parts = log.split("@", -1);
            Load load = Objects.requireNonNull(LOADS.get(parts[0]));
            List<Integer> replicas =
                    parts[1].chars().mapToObj(digit -> digit - '0').toList();
            loads.add(new LogLoad(loads.size() + 1, replicas.get(0), 1, replicas, load.rates, load.busy, load.busiest));
        }
        return new ScalingAdvisor(loads, IntStream.rangeClosed(1, nodes).boxed().toList(), problems)
                .advise()
                .get(0);
    }
}
