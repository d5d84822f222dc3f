package io.corduroy.broker.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.log.CheckpointState.Sink;
import io.corduroy.log.KeptEntry;
import io.corduroy.protocol.value.ClientInstanceId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A paged schedule against a sorted set, through checkpoints that overlap with changes, fail, or are restored. */
class ScheduleModelTest implements Sink {
    private record Item(boolean onPage, ByteBuffer bytes) {}

    private final Map<KeptEntry, ByteBuffer> kept = new HashMap<>();
    private final TreeSet<DelayedMessage> model = new TreeSet<>(DelayedMessage.DELIVERY_ORDER);
    private final Random random = new Random(1);
    private Schedule schedule = new Schedule(512, this::read);
    private long generation;
    private long position;
    private int reads;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("seeds", 20));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void behavesLikeASortedSet(long seed) throws IOException {
        random.setSeed(seed);
        schedule = new Schedule(1 + random.nextInt(5), this::read);
        for (int round = 0; round < 30; round++) {
            ScheduleImage image = schedule.image();
            List<DelayedMessage> atImage = List.copyOf(model);
            for (int step = 0; step < 60; step++) {
                change();
                assertThat(schedule.nextDueMs())
                        .isEqualTo(
                                model.isEmpty() ? Schedule.NEVER : model.first().dueMs());
            }
            List<DelayedMessage> listed = new ArrayList<>();
            image.forEach(listed::add);
            assertThat(listed).isEqualTo(atImage);
            checkpoint(image, atImage);
            AtomicLong needed = new AtomicLong();
            schedule.visitNeeds((low, high, count) -> high - low < 1_000 && needed.addAndGet(count) > 0);
            assertThat(needed).hasValue(model.size());
        }
        assertThat(reads).isPositive();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aCursorAndASearchFollowTheChanges(long seed) {
        random.setSeed(seed);
        schedule = new Schedule(1 + random.nextInt(5), this::read);
        ScheduleCursor cursor = ScheduleCursor.ofAny(schedule, -1L);
        DelayedMessage passed = null;
        for (int step = 0; step < 600; step++) {
            change();
            DelayedMessage next = passed != null ? model.higher(passed) : model.isEmpty() ? null : model.first();
            assertThat(cursor.peek()).isEqualTo(next);
            if (next != null && random.nextInt(8) == 0) {
                cursor.pass();
                passed = next;
            }
            int destination = anyDestination();
            long dueMs = anyTime();
            assertThat(schedule.anyMatch(destination, m -> m.dueMs() == dueMs))
                    .isEqualTo(model.stream().anyMatch(m -> m.destination() == destination && m.dueMs() == dueMs));
        }
    }

    @Test
    void aKeptMessageTakesLessThanHalfAByteOfHeap() throws IOException {
        int count = 1 << 16;
        for (int i = 0; i < count; i++) {
            schedule.add(new DelayedMessage(random.nextInt(86_400_000), i, 130L * i, 0, 120, 1, 4, 0, 2, -1, null));
        }
        ScheduleImage image = schedule.image();

        image.writeTo(this, (onPage, bytes) -> ByteBuffer.allocate(bytes), Set.of());
        image.settle();

        AtomicLong heap = new AtomicLong();
        schedule.forEachRunFootprint(heap::addAndGet);
        assertThat(heap.get()).isBetween(1L, count / 2L);
        assertThat(schedule.unkeptBytes()).isZero();
    }

    private void checkpoint(ScheduleImage image, List<DelayedMessage> atImage) throws IOException {
        generation++;
        TreeMap<Long, Long> referenced = new TreeMap<>();
        image.countKept(referenced);
        Set<Long> emptied = new TreeSet<>(referenced.keySet());
        emptied.removeIf(each -> random.nextBoolean());
        List<Item> items = new ArrayList<>();
        image.writeTo(
                this,
                (onPage, bytes) -> {
                    Item item = new Item(onPage, ByteBuffer.allocate(bytes));
                    items.add(item);
                    return item.bytes;
                },
                emptied);
        if (random.nextInt(5) == 0) { // it failed
            kept.keySet().removeIf(entry -> entry.generation() == generation);
            return;
        }
        image.settle();
        referenced.keySet().removeAll(emptied);
        kept.keySet()
                .removeIf(entry -> entry.generation() != generation && !referenced.containsKey(entry.generation()));
        if (random.nextInt(4) == 0) { // a restart, with another heap
            schedule = new Schedule(1 + random.nextInt(5), this::read);
            items.forEach(item -> schedule.restore(item.onPage, item.bytes.flip()));
            model.clear();
            atImage.forEach(m -> model.add(new DelayedMessage(
                    m.dueMs(),
                    m.ordinal(),
                    m.position(),
                    m.recordIndex(),
                    m.recordBytes(),
                    m.destination(),
                    m.lane(),
                    m.expirationMs(),
                    m.subscriptionsBelow(),
                    0,
                    m.sender())));
        }
    }

    private void change() {
        position += 10 + random.nextInt(100);
        int choice = random.nextInt(100);
        if (choice < 55 || model.isEmpty()) {
            add();
        } else if (choice < 80) {
            assertThat(schedule.removeFirst()).isEqualTo(model.pollFirst());
        } else if (choice < 99) {
            relocate(random.nextLong(position));
        } else {
            int destination = anyDestination();
            List<DelayedMessage> removed = new ArrayList<>();
            schedule.removeAll(1L << destination, id -> id == destination, removed::add);
            removed.sort(DelayedMessage.DELIVERY_ORDER);
            assertThat(removed)
                    .isEqualTo(model.stream()
                            .filter(m -> m.destination() == destination)
                            .toList());
            removed.forEach(model::remove);
        }
    }

    private void add() {
        DelayedMessage.Sender sender =
                new DelayedMessage.Sender(new ClientInstanceId(-1, random.nextInt(2)), "é".repeat(random.nextInt(3)));
        DelayedMessage message = new DelayedMessage(
                anyTime(),
                schedule.nextOrdinal(),
                position,
                random.nextInt(10),
                random.nextInt(1 << 22),
                anyDestination(),
                random.nextInt(30),
                random.nextBoolean() ? 0 : anyTime(),
                random.nextInt(9),
                -random.nextInt(9),
                random.nextBoolean() ? null : sender);
        assertThat(model).allMatch(earlier -> earlier.ordinal() < message.ordinal());
        schedule.add(message);
        model.add(message);
    }

    private void relocate(long from) {
        long end = from + random.nextInt(5_000);
        DelayedMessage first = model.stream()
                .filter(m -> m.address() >= from && m.address() < end)
                .min(Comparator.comparingLong(DelayedMessage::address))
                .orElse(null);
        assertThat(schedule.firstBetween(from, end)).isEqualTo(first);
        if (first != null) {
            assertThat(schedule.relocate(first.address(), position, 3)).isEqualTo(first);
            model.remove(first);
            model.add(first.at(position, 3));
        }
    }

    private long anyTime() {
        return random.nextInt(10) == 0 ? random.nextLong() : random.nextInt(20);
    }

    private int anyDestination() {
        return 1 + 32 * random.nextInt(4);
    }

    private ByteBuffer read(KeptEntry entry) {
        reads++;
        return Objects.requireNonNull(kept.get(entry), "its checkpoint was deleted")
                .duplicate();
    }

    @Override
    public void write(ByteBuffer entry) {
        throw new AssertionError("a schedule writes items and keeps pages");
    }

    @Override
    public KeptEntry keep(ByteBuffer entry) {
        KeptEntry place = new KeptEntry(generation, kept.size(), entry.remaining(), 0);
        kept.put(place, entry.duplicate());
        return place;
    }

    @Override
    public KeptEntry keep(KeptEntry older) {
        return keep(read(older));
    }
}
