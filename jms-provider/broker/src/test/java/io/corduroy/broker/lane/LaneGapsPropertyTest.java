package io.corduroy.broker.lane;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import org.jspecify.annotations.Nullable;

/** A retaining lane against a map, through discards, merges, rewinds, paging and recovery. */
@Tag("slow")
class LaneGapsPropertyTest {
    private static final int SUBSCRIPTIONS = 2;

    private record Entry(long position, int index, long expirationMs, long lengthBytes, long cameMs, int moveReason) {}

    @Property(tries = 80)
    void agreesWithAMap(@ForAll long seed, @ForAll @IntRange(min = 1, max = 7) int chunkShift) {
        Run run = new Run(seed, 1 << chunkShift);
        for (int step = 0; step < 200; step++) {
            run.step();
            if (step % 25 == 24) {
                run.compare();
            }
        }
    }

    private static final class Run {
        final Random random;
        final int perChunk;
        final KeptChunks kept = new KeptChunks();
        final TreeMap<Long, Entry> entries = new TreeMap<>();
        final List<TreeSet<Long>> pending = new ArrayList<>();
        final List<TreeSet<Long>> taken = new ArrayList<>();
        final LaneProgress[] progress = new LaneProgress[SUBSCRIPTIONS];
        LaneMemory memory;
        Lane lane;
        long retainedFrom;

        @Nullable
        LaneImage underWay;

        Run(long seed, int perChunk) {
            this.random = new Random(seed);
            this.perChunk = perChunk;
            memory = kept.memory(random.nextInt(3) * 1_500L, perChunk);
            lane = new Lane(memory);
            lane.retain();
            for (int i = 0; i < SUBSCRIPTIONS; i++) {
                progress[i] = new LaneProgress(lane, i, 0);
                pending.add(new TreeSet<>());
                taken.add(new TreeSet<>());
            }
        }

        void step() {
            int who = random.nextInt(SUBSCRIPTIONS);
            switch (random.nextInt(12)) {
                case 0, 1, 2 -> append();
                case 3, 4, 5 -> some().forEach(this::discard);
                case 6 -> some().forEach(s -> acknowledge(who, s));
                case 7 -> some().forEach(s -> takeOrRewind(who, s));
                case 8 -> some().forEach(this::relocate);
                case 9 -> letGo(Math.min(lane.nextSequence(), retainedFrom + random.nextInt(perChunk)));
                case 10 -> checkpoint();
                default -> recoverSometimes();
            }
            memory.trim();
        }

        /** A part of the entries from a random one on. */
        List<Long> some() {
            int percent = 20 + random.nextInt(100);
            Long from = entries.floorKey(random.nextLong(lane.nextSequence() + 1));
            return entries.tailMap(from == null || random.nextBoolean() ? recent() : from).keySet().stream()
                    .limit(random.nextInt(4 * perChunk))
                    .filter(s -> random.nextInt(100) < percent)
                    .toList();
        }

        long recent() {
            return lane.nextSequence() - random.nextInt(6 * perChunk);
        }

        void append() {
            if (random.nextInt(10) == 0) { // as recovery does for a gap
                lane.skipTo(lane.nextSequence() + 1 + random.nextLong(random.nextInt(4) == 0 ? 1L << 33 : 100), 0);
            }
            for (int n = random.nextInt(3 * perChunk); n > 0; n--) {
                long s = lane.nextSequence();
                Entry entry = new Entry(
                        s / 5 * 1_000,
                        (int) (s % 5),
                        random.nextInt(9) == 0 ? 1 + random.nextInt(1_000) : 0,
                        random.nextInt(500),
                        1_000L * random.nextInt(100),
                        random.nextInt(9) == 0 ? 2 : 0);
                int wanted = random.nextInt(1 << SUBSCRIPTIONS);
                lane.append(
                        entry.position,
                        entry.index,
                        Integer.bitCount(wanted),
                        entry.expirationMs,
                        entry.lengthBytes,
                        entry.cameMs);
                if (entry.moveReason != 0) {
                    lane.setMoveReasonOfLast(entry.moveReason);
                }
                entries.put(s, entry);
                for (int i = 0; i < SUBSCRIPTIONS; i++) {
                    progress[i].onAppended(s, (wanted & 1 << i) != 0);
                    if ((wanted & 1 << i) != 0) {
                        pending.get(i).add(s);
                    }
                }
            }
        }

        void discard(long s) {
            for (int i = 0; i < SUBSCRIPTIONS; i++) {
                acknowledge(i, s);
            }
            if (s >= retainedFrom) {
                assertThat(lane.discard(s)).isEqualTo(Objects.requireNonNull(entries.remove(s)).position);
            }
        }

        void acknowledge(int who, long s) {
            if (pending.get(who).remove(s)) {
                taken.get(who).remove(s);
                progress[who].acknowledge(s);
                forgetIfDead(s);
            }
        }

        int references(long s) {
            return (s >= retainedFrom ? 1 : 0)
                    + (int) pending.stream().filter(each -> each.contains(s)).count();
        }

        void forgetIfDead(long s) {
            if (references(s) == 0) {
                entries.remove(s);
            }
        }

        void takeOrRewind(int who, long s) {
            if (taken.get(who).remove(s)) {
                assertThat(progress[who].giveBack(s)).isTrue();
            } else if (pending.get(who).contains(s)) {
                progress[who].take(s);
                taken.get(who).add(s);
            } else if (s >= retainedFrom) {
                assertThat(progress[who].unacknowledge(s, false)).isTrue();
                pending.get(who).add(s);
            }
        }

        void relocate(long s) {
            Entry old = Objects.requireNonNull(entries.get(s));
            long position = random.nextLong() >>> 20;
            lane.relocate(s, position, 7);
            entries.put(s, new Entry(position, 7, old.expirationMs, old.lengthBytes, old.cameMs, old.moveReason));
        }

        void letGo(long end) {
            while (lane.skipGaps(end)) {
                lane.letGo();
            }
            List<Long> passed = List.copyOf(entries.subMap(retainedFrom, end).keySet());
            retainedFrom = end;
            passed.forEach(this::forgetIfDead);
        }

        void checkpoint() {
            LaneImage image = underWay;
            if (image != null) {
                image.settle();
                memory.onCheckpointed();
                underWay = null;
            } else {
                underWay = lane.image(List.of());
                kept.write(underWay, random.nextInt(3) == 0 ? Set.of(kept.generation) : Set.of());
            }
        }

        void recoverSometimes() {
            if (random.nextInt(3) > 0) {
                return;
            }
            LaneImage image = lane.image(List.of());
            kept.write(image, Set.of());
            underWay = null;
            memory = kept.memory(memory.allowedBytes(), perChunk);
            lane = kept.restored(image, memory);
            for (int i = 0; i < SUBSCRIPTIONS; i++) {
                progress[i] = new LaneProgress(lane, i, 0);
                progress[i].restorePendingCount(pending.get(i).size());
                taken.get(i).clear();
            }
        }

        void compare() {
            lane.assertInvariants();
            assertThat(lane.retainedFrom()).isEqualTo(retainedFrom);
            assertThat(lane.liveCount()).isEqualTo(entries.size());
            compareEntries(lane);
            compareEntries(lane.frozen());
            for (int i = 0; i < SUBSCRIPTIONS; i++) {
                progress[i].assertInvariants();
                assertThat(progress[i].pendingCount()).isEqualTo(pending.get(i).size());
                assertThat(progress[i].takenSequences())
                        .isEqualTo(taken.get(i).stream().mapToLong(s -> s).toArray());
            }
            for (int n = 0; n < 40; n++) {
                Long near = entries.floorKey(random.nextLong(lane.nextSequence() + 1));
                compareSearches(Math.max(0, (near == null || n % 2 == 0 ? recent() : near) + random.nextInt(5) - 2));
            }
            TreeMap<Long, Long> visited = new TreeMap<>();
            for (long from = 0; from >= 0; ) {
                from = lane.visitBetween(
                        from,
                        0,
                        Long.MAX_VALUE,
                        (s, position, index) ->
                                assertThat(visited.put(s, position)).isNull());
            }
            assertThat(List.copyOf(visited.keySet())).isEqualTo(List.copyOf(entries.keySet()));
        }

        void compareEntries(Lane of) {
            long s = of.nextLive(0);
            for (Map.Entry<Long, Entry> each : entries.entrySet()) {
                Entry expected = each.getValue();
                boolean retained = s >= retainedFrom;
                Entry found = new Entry(
                        of.positionOf(s),
                        of.recordIndexOf(s),
                        of.expirationOf(s),
                        retained ? of.lengthOf(s) : expected.lengthBytes,
                        retained ? of.cameMs(s) : expected.cameMs,
                        of.moveReasonOf(s));
                assertThat(List.of(s, found, of.referencesOf(s)))
                        .isEqualTo(List.of(each.getKey(), expected, references(s)));
                s = of.nextLive(s + 1);
            }
            assertThat(s).isEqualTo(-1);
        }

        void compareSearches(long s) {
            assertThat(lane.isRetained(s)).isEqualTo(s >= retainedFrom && entries.containsKey(s));
            assertThat(lane.nextRetained(s)).isEqualTo(orNone(entries.ceilingKey(Math.max(s, retainedFrom))));
            assertThat(ReverseSearch.lastRetained(lane, s))
                    .isEqualTo(orNone(entries.tailMap(retainedFrom, true).lowerKey(s)));
            assertThat(progress[0].nextPending(s))
                    .isEqualTo(orNone(pending.get(0).ceiling(s)));
            for (int i = 0; entries.containsKey(s) && i < lane.runLength(s); i++) {
                assertThat(List.of(lane.isRetained(s + i) || s < retainedFrom, lane.positionOf(s + i)))
                        .containsExactly(true, lane.positionOf(s));
                assertThat(lane.recordIndexOf(s + i)).isEqualTo(lane.recordIndexOf(s) + i);
            }
        }

        static long orNone(@Nullable Long sequence) {
            return sequence == null ? -1 : sequence;
        }
    }
}
