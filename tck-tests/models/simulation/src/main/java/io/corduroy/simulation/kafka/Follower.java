package io.corduroy.simulation.kafka;

import io.corduroy.simulation.records.PartitionModel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A consumer that follows the ends of partitions with reads that wait at the broker. */
final class Follower {

    private static final int WAIT_MS = 60_000;

    private final KafkaClient client;
    private final Fetcher fetcher;
    private final boolean committed;
    private final long pauseUs;
    private final Map<PartitionModel, Long> positions = new LinkedHashMap<>();

    Follower(KafkaStage stage, boolean committed) {
        this.committed = committed;
        client = new KafkaClient(stage, committed ? "committed reader" : "uncommitted reader");
        fetcher = new Fetcher(stage, client);
        pauseUs = client.chance.pick(List.of(2_000L, 100_000L, 400_000L));
    }

    void follow(Topic.Partition partition, long offset) {
        positions.put(partition.model(), offset);
        client.after(
                client.chance.between(0L, pauseUs),
                () -> fetcher.fetch(partition, committed, offset, WAIT_MS, fetch -> follow(partition, fetch.next())));
    }

    /** A partition whose known end it has not reached. */
    Optional<String> behind() {
        return positions.entrySet().stream()
                .filter(each -> each.getValue() < each.getKey().known().end())
                .findFirst()
                .map(each -> client.name + " waits at " + each.getKey() + "@" + each.getValue());
    }

    void stop() {
        client.kill();
    }
}
