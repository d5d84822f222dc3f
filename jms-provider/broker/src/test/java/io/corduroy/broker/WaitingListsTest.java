package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.tuning.Tuning;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame.Deliver;
import io.corduroy.protocol.message.MessageFields;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Random selectors, groups, releases and closes, also while the memory for waiting lists is full. */
@Tag("slow")
class WaitingListsTest {
    private static final int KINDS = 6;

    private TestPartition partition = new TestPartition();
    private TestClient client = TestClient.attached(partition);
    private int queue = client.open(TestClient.ORDERS);

    /** The kind of each message that is neither delivered nor acknowledged. */
    private final TreeMap<Integer, Integer> available = new TreeMap<>();

    private final Map<Integer, String> groups = new HashMap<>();
    private final Map<Integer, Integer> kinds = new HashMap<>();
    private final TreeMap<Integer, Worker> workers = new TreeMap<>();

    private static final class Worker {
        final IntPredicate accepts;
        final List<Deliver> held = new ArrayList<>();
        final Set<String> groupsReceived = new HashSet<>();
        int credit;

        Worker(IntPredicate accepts) {
            this.accepts = accepts;
        }
    }

    static IntStream seeds() {
        return IntStream.concat(IntStream.rangeClosed(1, 8), IntStream.of(113, 165, 334, 353));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void alsoWhenListsHoldAlmostNothing(int seed) {
        Random random = new Random(31L * seed);
        Tuning tuning = new Tuning(each -> switch (each) {
            case GUARANTEED_LIST_ENTRIES, LISTS_PER_MESSAGE, MAX_UNUSED_LISTS -> each.minimum() + random.nextInt(2);
            case GROUP_OWNERS_PER_MIB -> seed % 4 == 0 ? 64 : each.standard();
            default -> each.standard();
        });
        partition = new TestPartition(BrokerConfig.builder().tuning(tuning).build());
        client = TestClient.attached(partition);
        queue = client.open(TestClient.ORDERS);

        everyMessageArrivesOnceAndItsGroupInOrder(seed, true);
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, false", "32, false", "4, true", "13, true", "21, true", "30, true", "42, true"})
    void everyMessageArrivesOnceAndItsGroupInOrder(int seed, boolean full) {
        partition.checking = false;
        Random random = new Random(seed);
        long producer = client.producer(1);
        if (full) {
            partition.engine.parts.dispatcher.resize(32 * 8_000);
        }
        for (int step = 0; step < 1_500; step++) {
            int action = random.nextInt(20);
            if (action == 0) {
                for (int i = random.nextInt(60); i > 0; i--) {
                    send(producer, random);
                }
            } else if (workers.size() < 3 || (action == 1 && workers.size() < 8)) {
                open(step, random.nextInt(KINDS), random.nextInt(4));
            } else {
                act(List.copyOf(workers.keySet()).get(random.nextInt(workers.size())), action, random);
            }
            partition.settle();
            receive();
            partition.engine.assertInvariants();
            if (step % 500 == 499) {
                assertOpenWorkersGetTheRest();
            }
        }
        List.copyOf(workers.keySet()).forEach(this::close);
        open(2_000, 0, 0);
        client.credit(2_000, 100_000);
        for (int round = 0; round < 1_000 && !available.isEmpty(); round++) {
            receive();
            acknowledge(2_000, worker(2_000).held.size());
        }
        assertThat(available).isEmpty();
        close(2_000);
        partition.advance(60_000);
        assertThat(partition.engine.parts.dispatcher.cacheBytes()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSlowConsumersGroupsAreNotListedForEveryOtherSelector(boolean closes) {
        int groupCount = 300;
        int selectors = 20;
        partition.checking = false;
        partition.engine.parts.dispatcher.resize(32 * 32_768);
        long producer = client.producer(1);
        client.done(client.consumer(1, 1, queue, "", groupCount));
        for (int number = 0; number < 2 * groupCount; number++) {
            client.tell(client.draft(producer, queue, "")
                    .message(new MessageFields().property("size", selectors).text(Integer.toString(number)))
                    .groupId("g" + number % groupCount)
                    .frame());
        }
        partition.settle();
        List<Deliver> prefetched = client.takeDeliveries();
        for (int i = 0; i < selectors; i++) {
            client.done(client.consumer(2 + i, 2 + i, queue, "size > " + i, 2 * groupCount));
        }
        assertThat(client.takeDeliveries()).isEmpty();
        assertThat(partition.engine.parts.dispatcher.cacheBytes()).isLessThan(2 * 32_768);

        if (closes) {
            client.acknowledge(1, prefetched);
            client.closeConsumer(1, List.of());
        } else {
            client.done(new ClientFrame.Release(
                    1, client.nextRequest(), 1, 1, false, TestClient.rangesOf(prefetched), true, true));
        }

        assertThat(client.takeDeliveries()).hasSize(closes ? groupCount : 2 * groupCount);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "kind = 'k0'"})
    void theGroupsOfAnOpenTransactionCostOtherMessagesNothing(String selector) {
        partition.checking = false;
        long producer = client.producer(1);
        sendToGroups(producer, 200);
        client.done(client.consumer(1, 1, queue, "", 200));
        client.done(client.acknowledgment(1, 1, client.takeDeliveries()));
        client.closeConsumer(1, List.of());
        sendToGroups(producer, 200);
        client.done(client.consumer(2, 3, queue, selector, 1_000));
        long before = partition.engine.parts.dispatcher.visits();

        for (int number = 0; number < 100; number++) {
            client.tell(client.draft(producer, queue, "")
                    .message(new MessageFields().property("kind", "k0").text(""))
                    .frame());
            partition.settle();
        }

        assertThat(client.takeDeliveries()).hasSize(100);
        assertThat(partition.engine.parts.dispatcher.visits() - before).isLessThan(10 * 100);
    }

    private void sendToGroups(long producer, int count) {
        for (int number = 0; number < count; number++) {
            client.tell(client.draft(producer, queue, "").groupId("g" + number).frame());
        }
        partition.settle();
    }

    @Test
    void theGroupsThatAnExclusiveConsumerRejectsGetNoLists() {
        partition.checking = false;
        client.done(client.admin("queue.alter", Map.of("name", "orders", "exclusive", "true")));
        client.done(client.consumer(1, 1, queue, "kind = 'k0'", 10));
        long before = partition.engine.parts.dispatcher.cacheBytes();
        long producer = client.producer(1);

        for (int number = 0; number < 100; number++) {
            client.tell(client.draft(producer, queue, "").groupId("g" + number).frame());
        }
        partition.settle();

        assertThat(partition.engine.parts.dispatcher.cacheBytes()).isEqualTo(before);
    }

    /** A message stays only if no worker accepts it, or if its group may stick to one that does not. */
    private void assertOpenWorkersGetTheRest() {
        int before;
        do {
            before = available.size();
            for (int id : workers.keySet()) {
                acknowledge(id, worker(id).held.size());
                receive();
                grant(id, Math.max(1, 8 - worker(id).credit));
                receive();
            }
        } while (available.size() < before || workers.values().stream().anyMatch(each -> !each.held.isEmpty()));
        available.forEach((number, kind) -> assertThat(
                        workers.values().stream().noneMatch(each -> each.accepts.test(kind))
                                || workers.values().stream()
                                        .anyMatch(each -> !each.accepts.test(kind)
                                                && each.groupsReceived.contains(groups.get(number))))
                .as("message %d may wait", number)
                .isTrue());
    }

    private void grant(int id, int credit) {
        worker(id).credit += credit;
        client.credit(id, credit);
    }

    private Worker worker(int id) {
        return Objects.requireNonNull(workers.get(id));
    }

    private void send(long producer, Random random) {
        int number = kinds.size();
        int kind = random.nextInt(KINDS);
        MessageFields fields = new MessageFields().property("kind", "k" + kind).text(Integer.toString(number));
        if (kind < KINDS / 2) {
            groups.put(number, "g" + random.nextInt(kind == 0 ? 2 : 80));
        }
        kinds.put(number, kind);
        available.put(number, kind);
        client.tell(client.draft(producer, queue, "")
                .message(fields)
                .groupId(groups.getOrDefault(number, ""))
                .frame());
    }

    private void open(int id, int kind, int style) {
        int other = (kind + 1) % KINDS;
        String selector = List.of("", "kind = 'k%d'", "kind LIKE '_%d'", "kind IN ('k%d', 'k%d')")
                .get(style)
                .formatted(kind, other);
        workers.put(id, new Worker(each -> style == 0 || each == kind || (style == 3 && each == other)));
        client.done(client.consumer(id, id + 1, queue, selector, 0));
    }

    private void act(int id, int action, Random random) {
        Worker worker = worker(id);
        if (action == 2) {
            close(id);
        } else if (action < 5 && !worker.held.isEmpty()) {
            List<Deliver> returned = giveBack(worker);
            client.done(
                    new ClientFrame.Release(1, client.nextRequest(), id + 1, id, false, TestClient.rangesOf(returned)));
        } else if (action < 13) {
            acknowledge(id, random.nextInt(worker.held.size() + 1));
        } else {
            grant(id, 1 + random.nextInt(8));
        }
    }

    private List<Deliver> giveBack(Worker worker) {
        List<Deliver> returned = List.copyOf(worker.held);
        returned.forEach(each -> available.put(numberOf(each), Objects.requireNonNull(kinds.get(numberOf(each)))));
        worker.held.clear();
        return returned;
    }

    private void close(int id) {
        giveBack(worker(id));
        workers.remove(id);
        client.closeConsumer(id, List.of());
        receive();
    }

    private void acknowledge(int id, int count) {
        List<Deliver> first = worker(id).held.subList(0, count);
        if (!first.isEmpty()) {
            client.done(TestFrames.acknowledge(1, client.nextRequest(), id + 1, id, 0, TestClient.rangesOf(first)));
        }
        first.clear();
    }

    private void receive() {
        for (Deliver each : client.takeDeliveries()) {
            int number = numberOf(each);
            Worker worker = worker(each.consumerId());
            assertThat(worker.accepts.test(Objects.requireNonNull(available.remove(number), "delivered twice")))
                    .isTrue();
            String group = groups.get(number);
            worker.credit--;
            if (group != null) {
                worker.groupsReceived.add(group);
                assertThat(available.headMap(number).entrySet())
                        .noneMatch(earlier ->
                                group.equals(groups.get(earlier.getKey())) && worker.accepts.test(earlier.getValue()));
                assertThat(workers.values().stream()
                                .filter(other -> other != worker)
                                .flatMap(other -> other.held.stream()))
                        .noneMatch(held -> group.equals(groups.get(numberOf(held))));
            }
            worker.held.add(each);
        }
    }

    private static int numberOf(Deliver delivery) {
        return Integer.parseInt(TestClient.textOf(delivery));
    }
}
