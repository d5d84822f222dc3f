package io.corduroy.simulation.kafka;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.operation.AdminOperation;
import io.corduroy.simulation.records.Cleanup;
import io.corduroy.simulation.records.PartitionModel;
import io.corduroy.simulation.script.ScriptedConnection;
import io.corduroy.simulation.world.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A stream of the workload. It has its partitions once it is {@linkplain #create created}. */
final class Topic {

    /** A stream partition and where it is. */
    record Partition(Topic topic, int index, int log, int destinationId, PartitionModel model) {}

    static final String PREFIX = "kafka.";

    final DestinationName name;
    final Cleanup cleanup;
    final List<Partition> partitions = new ArrayList<>();
    private final int partitionCount;

    Topic(String name, int partitionCount, Cleanup cleanup) {
        this.name = new DestinationName(DestinationName.Kind.TOPIC, PREFIX + name);
        this.partitionCount = partitionCount;
        this.cleanup = cleanup;
    }

    List<PartitionModel> models() {
        return partitions.stream().map(Partition::model).toList();
    }

    /** Repeats each step until it succeeds. */
    void create(KafkaStage stage, ScriptedConnection admin, KafkaClient client, Runnable next) {
        Runnable again = () -> create(stage, admin, client, next);
        Runnable open = () -> admin.engine.openQueuePartitions(
                name, admin.then(done -> locate(stage, admin, client, next), failure -> again.run()));
        new AdminOperation(admin.engine, admin.then(rows -> open.run(), failure -> {
                    stage.count("creations failed with " + failure.code());
                    (failure.code() == ErrorCode.DESTINATION_CONFLICT ? open : again).run();
                }))
                .execute(new AdminRequest(AdminVerb.TOPIC_CREATE, settings(admin.chance)));
    }

    private Map<String, String> settings(Chance chance) {
        boolean retains = cleanup.retentionUs() != Cleanup.NEVER;
        Map<String, String> settings = new TreeMap<>(Map.of(
                "name", name.name(),
                "stream", "true",
                "partitions", String.valueOf(partitionCount),
                "retention-time", retains ? millis(cleanup.retentionUs()) : "none",
                "retention-size", "none",
                "max-deliveries", "unlimited",
                "redelivery-delay", "0"));
        if (cleanup.compacts()) {
            settings.put("compact", retains ? "with-retention" : "true");
            settings.put("compaction-lag", millis(cleanup.lagUs() == Cleanup.LEAST_LAG_US ? 0 : cleanup.lagUs()));
            settings.put("tombstone-retention", millis(cleanup.tombstoneUs()));
        }
        if (cleanup.compacts() && !retains && chance.oneIn(2)) { // limits that must have no effect
            settings.put("retention-time", "1s");
            settings.put("retention-size", "1KiB");
        }
        return settings;
    }

    private static String millis(long us) {
        return us / 1_000 + "ms";
    }

    private void locate(KafkaStage stage, ScriptedConnection admin, KafkaClient client, Runnable next) {
        int modulus = admin.engine.hashModulus();
        stage.useHashModulus(modulus);
        new AdminOperation(
                        admin.engine,
                        admin.then(
                                rows -> open(
                                        stage,
                                        client,
                                        QueueLayout.of(rows.get(0), stage.homeOf(name), modulus),
                                        () -> admin.after(0, next)),
                                failure -> locate(stage, admin, client, next)))
                .execute(new AdminRequest(AdminVerb.TOPIC_LAYOUT, Map.of("name", name.name())));
    }

    private void open(KafkaStage stage, KafkaClient client, QueueLayout layout, Runnable next) {
        int index = partitions.size();
        if (index == partitionCount) {
            next.run();
            return;
        }
        int log = layout.partitionOf(index);
        Runnable rest = () -> open(stage, client, layout, next);
        client.request(
                log,
                id -> new ClientFrame.OpenDestination(log, id, layout.nameOf(name, index), false),
                response -> stage.expect(client, response, ServerFrame.DestinationOpened.class, rest, opened -> {
                    PartitionModel model = new PartitionModel(stage, name.name() + "-" + index, cleanup);
                    partitions.add(new Partition(this, index, log, opened.destinationId(), model));
                    rest.run();
                }));
    }
}
