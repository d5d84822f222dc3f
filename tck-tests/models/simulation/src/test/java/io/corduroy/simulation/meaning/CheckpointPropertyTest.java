package io.corduroy.simulation.meaning;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.Sizes;
import io.corduroy.simulation.world.Thresholds;
import io.corduroy.simulation.world.World;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A state that is paged and restarts from checkpoints means the same as one that stays in memory. {@code -Dcheckpoint.seeds}
 * gives a long run.
 */
class CheckpointPropertyTest {
    private static final long SEEDS = Long.getLong("checkpoint.seeds", 24L * Integer.getInteger("test.scale", 1));

    static LongStream seeds() {
        return LongStream.rangeClosed(1, SEEDS);
    }

    static LongStream fewSeeds() {
        return seeds().limit(SEEDS / 4);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void withSmallChunks(long seed) {
        Chance chance = new World(seed, false).chance("small chunks");
        check(
                chance,
                shrunk(seed),
                chance.pick(List.of(2, 4, 16)),
                chance.pick(List.of(16, 32, 64)),
                chance.between(1, 4),
                40);
    }

    /** Slots fill words and rows of 64, and a page summarizes only the first 64. */
    @Tag("slow")
    @ParameterizedTest
    @MethodSource("seeds")
    void withManySubscriptions(long seed) {
        Chance chance = new World(seed, false).chance("many subscriptions");
        check(
                chance,
                shrunk(seed),
                chance.pick(List.of(4, 16, 128)),
                chance.pick(List.of(8, 16, 64)),
                chance.pick(List.of(64, 64, 128, 256)),
                25);
    }

    /** A chunk holds 4,096 entries, and an item as many entries, counts, sends, duplicate IDs or parts of a body. */
    @Tag("slow")
    @ParameterizedTest
    @Tag("large")
    @MethodSource("fewSeeds")
    void withFullItems(long seed) {
        Chance chance = new World(seed, false).chance("full items");
        check(chance, Tuning.DEFAULTS, chance.pick(List.of(512, Sizes.CHUNK)), Sizes.CHUNK, chance.between(1, 2), 12);
    }

    @Test
    void theJudgeNoticesOneAcknowledgment() {
        Chance chance = new World(1, false).chance("judge");
        Twins twins = new Twins(chance, 4, Tuning.DEFAULTS);
        RandomRecords out = new RandomRecords(twins, chance, 16);
        RandomSends sends = new RandomSends(out);
        sends.attach();
        out.add(out.writer.destinationCreated(new DestinationName(DestinationName.Kind.QUEUE, "queue"), 0, Map.of()));
        out.flush();
        Destination queue = out.anyQueue().orElseThrow();
        while (queue.laneIfPresent(4) == null) {
            sends.send(queue);
            out.flush();
        }
        StateMeaning before = twins.compare();

        out.add(out.writer.acknowledged(queue.subscriptions().get(0).id(), 0, List.of(new LaneRange(4, 0, 0))));
        out.flush();

        assertThat(before.differenceFrom(twins.compare()).orElseThrow()).startsWith("the pending messages");
    }

    private static Tuning shrunk(long seed) {
        Thresholds thresholds = new World(seed, false).thresholds();
        return new Tuning(each -> thresholds.draw(each.name(), each.minimum(), each.standard()));
    }

    private static void check(
            Chance chance, Tuning tuning, int entriesPerChunk, int messages, int subscriptions, int steps) {
        Twins twins = new Twins(chance, entriesPerChunk, tuning);

        new RandomHistory(twins, chance, messages, subscriptions).run(steps);

        assertThat(twins.checkpoints).isPositive();
    }
}
