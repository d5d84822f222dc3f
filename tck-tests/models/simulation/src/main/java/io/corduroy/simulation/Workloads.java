package io.corduroy.simulation;

import io.corduroy.simulation.access.AccessWorkload;
import io.corduroy.simulation.application.Population;
import io.corduroy.simulation.groups.ConsumerGroupWorkload;
import io.corduroy.simulation.groups.GroupWorkload;
import io.corduroy.simulation.kafka.KafkaWorkload;
import io.corduroy.simulation.node.NodeSettings;
import io.corduroy.simulation.routing.LimitsWorkload;
import io.corduroy.simulation.routing.OlderTopicsWorkload;
import io.corduroy.simulation.routing.RoutingWorkload;
import io.corduroy.simulation.routing.RulesWorkload;
import io.corduroy.simulation.script.AdminDesk;
import io.corduroy.simulation.script.Feature;
import io.corduroy.simulation.script.Mix;
import io.corduroy.simulation.script.Stage;
import io.corduroy.simulation.transactions.BookingWorkload;
import io.corduroy.simulation.world.World;
import java.util.List;

/** Starts the {@linkplain Feature workloads} that a seed has beside its main applications. */
final class Workloads {
    /** Compaction still spills its keys to disk. */
    private static final long SMALL_HEAP_BYTES = 1 << 20;

    /** Holds 300 subscriptions and their consumers, also on each of several stream partitions. */
    private static final long AUDIENCE_HEAP_BYTES = 64 << 20;

    private Workloads() {}

    static World worldOf(Mix mix, long seed, boolean keepsTrace) {
        // Zones are repaired under load, and a replica with tiny windows stores less than the applications send.
        return new World(seed, keepsTrace, mix != Mix.ZONES);
    }

    /** The longest record of a run's logs. */
    static int longestRecord(World world, Mix mix) {
        return mix.has(Feature.GROUPS, world.seed()) || mix == Mix.CONSUMERS || mix.has(Feature.KAFKA, world.seed())
                ? GroupWorkload.RECORD_BYTES
                : world.chance("longest record").pick(List.of(2 << 10, 8 << 10));
    }

    /**
     * The Kafka workload never empties its streams. With the smallest heap, a burst would exceed the limit of the message index
     * for good, so it gets twice that heap and the chunk size that needs the least of it.
     */
    static NodeSettings fit(NodeSettings given, Mix mix, long seed) {
        // A commit copies only the messages that are still cached.
        NodeSettings settings = mix == Mix.SELECTORS && seed % 4 != 0 ? given.withTailCache(1 << 20) : given;
        if (mix == Mix.RULES) {
            return RulesWorkload.configure(settings);
        }
        if (mix.has(Feature.AUDIENCE, seed) && settings.broker().memoryBytes() < AUDIENCE_HEAP_BYTES) {
            return new NodeSettings(
                    settings.partitions(),
                    settings.broker().toBuilder()
                            .memoryBytes(AUDIENCE_HEAP_BYTES)
                            .build(),
                    settings.log(),
                    settings.transientLog(),
                    settings.usualTurnUs(),
                    settings.usualFlushUs());
        }
        if (!mix.has(Feature.KAFKA, seed) || settings.broker().memoryBytes() > SMALL_HEAP_BYTES) {
            return settings;
        }
        return new NodeSettings(
                settings.partitions(),
                settings.broker().toBuilder()
                        .memoryBytes(SMALL_HEAP_BYTES)
                        .entriesPerChunk(128)
                        .build(),
                settings.log(),
                settings.transientLog(),
                settings.usualTurnUs(),
                settings.usualFlushUs());
    }

    /** Whether a workload has topics, which the wildcard subscribers of the main applications must not match. */
    static boolean hasTopics(Mix mix, long seed) {
        return mix.has(Feature.ROUTING, seed) || mix == Mix.RULES || mix == Mix.LIMITS || mix.has(Feature.KAFKA, seed);
    }

    static void start(Mix mix, Stage stage, AdminDesk desk, Population population) {
        long seed = stage.world.seed();
        if (mix.has(Feature.ROUTING, seed)) {
            population.add(new RoutingWorkload(stage).start());
            population.add(new OlderTopicsWorkload(stage).start());
        }
        if (mix == Mix.RULES) {
            population.add(new RulesWorkload(stage, desk).start());
        }
        if (mix == Mix.BOOKINGS) {
            population.add(new BookingWorkload(stage).start());
        }
        if (mix == Mix.LIMITS) {
            population.add(new LimitsWorkload(stage, desk).start());
        }
        if (mix.has(Feature.GROUPS, seed)) {
            population.add(new GroupWorkload(stage, desk).start());
        }
        if (mix == Mix.CONSUMERS) {
            population.add(new ConsumerGroupWorkload(stage).start());
        }
        if (mix.has(Feature.ACCESS, seed)) {
            population.add(new AccessWorkload(stage, desk).start());
        }
        if (mix.has(Feature.KAFKA, seed)) {
            population.add(new KafkaWorkload(stage).start());
        }
    }
}
