package io.corduroy.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.cli.cluster.LogLoad.Destination;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LoadSampleTest {
    private final LoadSample first =
            new LoadSample(1_000, List.of(log(7, 100, "corduroy-0:100 corduroy-kafka-0:5000")));

    private static Map<String, String> log(int epoch, long count, String loops) {
        Map<String, String> row = new HashMap<>(Map.of(
                "node", "2", "partition", "1", "epoch", "" + epoch, "loop", "corduroy-0", "loop-busy-ms", loops));
        List.of("sent", "acknowledged", "end-position", "forces", "disk-busy-ms", "send-wait-ms")
                .forEach(key -> row.put(key, "" + count));
        return row;
    }

    @Test
    void dividesTheIncreasesByTheTime() {
        LoadSample second = new LoadSample(3_000, List.of(log(7, 1_100, "corduroy-0:1900 corduroy-kafka-0:5400")));

        assertThat(second.continues(first)).isTrue();
        assertThat(second.since(first, List.of(Map.of("partition", "1", "replicas", "2 3 1")), Map.of()))
                .containsExactly(new LogLoad(
                        1,
                        2,
                        1,
                        List.of(2, 3, 1),
                        new LogLoad.Rates(500, 500, 500, 500),
                        new LogLoad.Busy(0.9, 0.2, 0.5, 0.5),
                        List.of()));
    }

    @Test
    void noticesAnElection() {
        assertThat(new LoadSample(3_000, List.of(log(8, 0, "a:0"))).continues(first))
                .isFalse();
    }

    @Test
    void sumsProducersAndDividesPartitionedDestinations() {
        var toWide = Map.of("kind", "queue", "name", "wide", "send-rate", "30.0");
        var toPlain = Map.of("kind", "queue", "name", "plain", "send-rate", "10.0");

        var busiest = LoadSample.busiest(
                List.of(toWide, toWide, toPlain),
                List.of(
                        Map.of("kind", "queue", "name", "plain", "partition", "2"),
                        Map.of("kind", "topic", "name", "plain", "partition", "2"),
                        Map.of(
                                "kind",
                                "queue",
                                "name",
                                "wide",
                                "partition",
                                "1,2",
                                "messages",
                                "700",
                                "consumers",
                                "3")),
                List.of(Map.of("kind", "queue", "name", "wide", "messages", "500")),
                2_000);

        assertThat(busiest.get(2))
                .containsExactly(
                        new Destination("queue", "wide", 30, false, new LogLoad.Backlog(350, 50, 3)),
                        new Destination("queue", "plain", 10, true, LogLoad.Backlog.NONE));
    }
}
