package io.corduroy.broker.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.tuning.Tuning;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Releases end reservations as if each consumer had plain sets, but without visiting each consumer. */
class ReservationSetTest {
    private static final int WORKERS = 1_000;
    private static final int PREFETCH = 10;
    private static final int SETS = 3;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aThousandWorkersLeaveAtAFixedCostPerMessage(boolean afterFailover) {
        ConsumerList consumers = new ConsumerList(Tuning.DEFAULTS);
        List<Consumer> workers =
                IntStream.range(0, WORKERS).mapToObj(ReservationSetTest::worker).toList();
        for (Consumer each : workers) {
            consumers.add(each, null);
            if (afterFailover) {
                each.order.inherit(new LaneRange(4, 0, 1L << 40));
            }
        }

        for (Consumer each : workers) {
            List<LaneRange> prefetch = IntStream.range(0, PREFETCH)
                    .map(round -> round * WORKERS + each.id())
                    .mapToObj(sequence -> new LaneRange(4, sequence, sequence))
                    .toList();
            each.order.onReturnedUnseen(prefetch);
            consumers.endReservations(prefetch, each);
        }

        ReservationIndex index = Objects.requireNonNull(consumers.reservations);
        assertThat(index.visitCount()).isLessThan(32L * WORKERS * PREFETCH);
        assertThat(workers)
                .filteredOn(each -> each.order.reserves(4, WORKERS + 7))
                .containsExactly(workers.get(7));
        for (Consumer each : workers) {
            each.markClosed(1);
            consumers.forgetIfIdle(each);
        }
        assertThat(index.listsNothing()).isTrue();
    }

    @Test
    void indexedSetsBehaveLikePlainOnes() {
        for (int seed = 0; seed < 100; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            ReservationIndex index = new ReservationIndex();
            List<Twins> all = Stream.generate(() -> new Twins(new ReservationSet(index), new LaneRangeSet()))
                    .limit(SETS)
                    .toList();
            for (int step = 0; step < 50; step++) {
                change(index, all, random);
                all.forEach(each -> each.assertEqualAt(range(random)));
            }
            all.forEach(each -> each.indexed().clear());
            assertThat(index.listsNothing()).isTrue();
        }
    }

    @Test
    void aConsumerThatReopensOnAnotherSubscriptionInheritsNothingThere() {
        Consumer before = worker(1);
        new ConsumerList(Tuning.DEFAULTS).add(before, null);
        before.order.inherit(new LaneRange(4, 0, 9));
        Consumer after = worker(1);

        new ConsumerList(Tuning.DEFAULTS).add(after, before);

        assertThat(after.order.reserves(4, 0)).isFalse();
    }

    private record Twins(ReservationSet indexed, LaneRangeSet plain) {
        void assertEqualAt(LaneRange range) {
            int lane = range.lane();
            long first = range.firstSequence();
            assertThat(indexed.toList()).isEqualTo(plain.toList());
            assertThat(indexed.within(range)).isEqualTo(plain.within(range));
            assertThat(indexed.contains(lane, first)).isEqualTo(plain.contains(lane, first));
            assertThat(indexed.next(lane, first)).isEqualTo(plain.next(lane, first));
            assertThat(indexed.end(lane)).isEqualTo(plain.end(lane));
        }
    }

    private static void change(ReservationIndex index, List<Twins> all, SplittableRandom random) {
        int chosen = random.nextInt(SETS);
        Twins one = all.get(chosen);
        Twins other = all.get((chosen + 1) % SETS);
        LaneRange range = range(random);
        LaneRange upTo = new LaneRange(range.lane(), 0, range.firstSequence());
        switch (random.nextInt(7)) {
            case 0 -> {
                one.indexed().addAll(List.of(range));
                one.plain().add(range);
            }
            case 1 -> {
                one.indexed().inherit(upTo);
                one.plain().add(upTo);
            }
            case 2 -> {
                one.indexed().addAll(other.indexed());
                one.plain().addAll(other.plain().toList());
            }
            case 3 -> {
                one.indexed().remove(range);
                one.plain().remove(range);
            }
            case 4 -> {
                List<LaneRange> moved = one.plain().within(upTo);
                assertThat(one.indexed().moveUpTo(upTo.lane(), upTo.lastSequence(), other.indexed()))
                        .isEqualTo(moved.stream().anyMatch(part -> part.firstSequence() < upTo.lastSequence()));
                one.plain().remove(upTo);
                other.plain().addAll(moved);
            }
            default -> {
                index.release(range);
                all.forEach(each -> each.plain().remove(range));
            }
        }
    }

    private static LaneRange range(SplittableRandom random) {
        int first = random.nextInt(80);
        return new LaneRange(random.nextInt(2), first, first + random.nextInt(random.nextBoolean() ? 2 : 40));
    }

    private static Consumer worker(int id) {
        Consumer.ConsumerLink link = new Consumer.ConsumerLink() {
            @Override
            public boolean isWritable() {
                return false;
            }

            @Override
            public void send(ServerFrame frame) {
                throw new AssertionError(frame);
            }
        };
        SessionName session = new SessionName(new ClientInstanceId(1, 1), id);
        return new Consumer(link, id, session, Mode.SHARED, null, 0, RedeliveryPolicy.OF_DESTINATION);
    }
}
