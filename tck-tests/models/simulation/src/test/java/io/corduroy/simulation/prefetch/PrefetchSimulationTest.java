package io.corduroy.simulation.prefetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.simulation.prefetch.Worker.Acknowledging;
import io.corduroy.simulation.prefetch.Worker.Plan;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What consumers hold, by counts in simulated time. {@code -Dmixes=N} runs more seeds, from {@code -Dfirst}. */
@Tag("slow")
class PrefetchSimulationTest {
    private static final long MS = 1_000;
    private static final long NEAR_US = 200;
    private static final long DISTANT_US = 80 * MS;

    static LongStream seeds() {
        return LongStream.iterate(Long.getLong("first", 1), seed -> seed + 1).limit(Long.getLong("mixes", 6));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void buffersStayWithinTheirBytesAndNoWorkerIdlesBesideABacklog(long seed) {
        World world = new World(seed, false);
        Chance chance = world.chance("mix");
        JobQueue queue =
                new JobQueue(world, chance.pick(List.of(1, 1, 3)), chance.pick(List.of(NEAR_US, 5 * MS, DISTANT_US)));
        queue.send(chance.pick(List.of(10, 2_200)), 10, 10);
        queue.add(planOf(chance));
        queue.finish();

        for (int phase = 0; phase < 4; phase++) {
            int bytes = chance.pick(List.of(10, 10, 1_000, 20_000));
            queue.send(
                    chance.between(1, bytes > 1_000 ? 100 : 400),
                    bytes,
                    chance.pick(List.of(10L, 2 * MS, 40 * MS, 150 * MS)));
            queue.runFor(chance.between(0, 1_000 * MS));
            if (!chance.oneIn(3)) {
                queue.add(planOf(chance));
            }
            queue.runFor(chance.pick(List.of(0L, 6_000 * MS)));
        }
        queue.finish();

        assertThat(world.violations()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void partitionsTakeTurnsWithMessagesThatExceedTheBytes(Acknowledging mode) {
        JobQueue queue = new JobQueue(World.withDefaultThresholds(1), 3, 5 * MS);
        queue.send(30, 20_000, 2 * MS);

        queue.add(new Plan(mode, 10, 1, 1_024, 1_000));
        queue.finish();

        assertThat(queue.begunQueuePartitions.subList(0, 6)).contains(0, 1, 2);
    }

    @Test
    void competitorsShareMessagesThatExceedAPartitionsPartOfTheBytes() {
        JobQueue queue = new JobQueue(World.withDefaultThresholds(1), 3, DISTANT_US);
        List<Worker> workers = Stream.of(1_000, 30_000, 50_000)
                .map(bytes -> queue.add(new Plan(Acknowledging.AUTOMATIC, 1, 1, 1_024, bytes)))
                .toList();

        for (int i = 0; i < 20; i++) {
            queue.send(1 + i % 5, 20_000, 40 * MS);
            queue.send(i % 2, 10, 10);
            queue.finish();
        }

        assertThat(workers).allMatch(worker -> worker.begun > 0);
    }

    @Test
    void idleWorkersGetTheLaterPartOfWhatASlowOneHolds() {
        buffersStayWithinTheirBytesAndNoWorkerIdlesBesideABacklog(104);
    }

    private static Plan planOf(Chance chance) {
        return new Plan(
                chance.pick(List.of(Acknowledging.values())),
                chance.pick(List.of(1, 10, 100)),
                chance.pick(List.of(1, 1, 4)),
                chance.pick(List.of(1, 50, 1_024, 1_024)),
                chance.pick(List.of(1_000, 200_000, 4 << 20)));
    }

    private static Plan usual(Acknowledging mode, int batch) {
        return new Plan(mode, batch, 1, 1_024, 4 << 20);
    }

    @ParameterizedTest
    @EnumSource
    void theWindowShrinksWhenTheApplicationSlowsDown(Acknowledging mode) {
        JobQueue queue = new JobQueue(World.withDefaultThresholds(1), 1, NEAR_US);
        queue.send(2_200, 10, 10);
        Worker worker = queue.add(usual(mode, 10));
        queue.finish();
        queue.send(20, 10, 40 * MS);
        queue.finish();

        queue.send(300, 10, 40 * MS);

        for (int i = 0; i < 20; i++) {
            queue.runFor(100 * MS);
            assertThat(worker.buffered()).isBetween(1, 24);
        }
    }

    @ParameterizedTest
    @EnumSource
    void addedWorkersGetWhatASlowOneHasNotBegun(Acknowledging mode) {
        JobQueue queue = new JobQueue(World.withDefaultThresholds(1), 1, NEAR_US);
        queue.send(2_200, 10, 10);
        Worker first = queue.add(usual(mode, 1));
        queue.finish();
        queue.send(400, 10, 40 * MS);

        for (int i = 0; i < 3; i++) {
            queue.add(usual(mode, 1));
        }
        queue.finish();

        assertThat(first.begun - 2_200).isLessThan(140);
    }

    @ParameterizedTest
    @EnumSource
    void aWorkerThatSlowsDownReturnsItsSurplusWithoutACompetitor(Acknowledging mode) {
        JobQueue queue = new JobQueue(World.withDefaultThresholds(1), 1, NEAR_US);
        queue.send(2_200, 10, 10);
        Worker first = queue.add(usual(mode, 1));
        queue.finish();
        queue.send(400, 10, 40 * MS);

        queue.runFor(400 * MS);

        assertThat(first.buffered()).isLessThanOrEqualTo(24);
        queue.finish();
    }

    @ParameterizedTest
    @EnumSource
    void aFastConsumerOnADistantLinkReachesALargeWindowAndKeepsItAcrossAPause(Acknowledging mode) {
        JobQueue queue = new JobQueue(World.withDefaultThresholds(1), 1, DISTANT_US);
        queue.send(3_000, 10, 10);
        queue.send(1, 10, 2_000 * MS);
        queue.send(5_000, 10, 10);

        Worker worker = queue.add(usual(mode, 10_000));
        queue.finish();

        assertThat(worker.waits).as("5 to grow, then one per 512 messages").isLessThanOrEqualTo(5 + 8_000 / 512);
    }

    @ParameterizedTest
    @EnumSource
    void aSteadyConsumerOnADistantLinkDoesNotRunDry(Acknowledging mode) {
        JobQueue queue = new JobQueue(World.withDefaultThresholds(1), 1, DISTANT_US);
        queue.send(2_000, 10, 5 * MS);
        Worker worker = queue.add(usual(mode, 100));
        queue.runFor(2_000 * MS);
        int waitsAtFirst = worker.waits;

        queue.runFor(6_000 * MS);

        assertThat(worker.waits).isEqualTo(waitsAtFirst);
    }
}
