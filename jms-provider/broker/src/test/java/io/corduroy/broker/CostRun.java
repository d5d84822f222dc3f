package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.CostCell.Activity;
import io.corduroy.broker.CostCell.Backlog;
import io.corduroy.broker.CostCell.Event;
import io.corduroy.broker.CostCell.Sends;
import io.corduroy.broker.CostCell.Target;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.log.LogConfig;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.frame.ServerFrame.Deliver;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.routing.VirtualQueue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Runs a {@link CostCell} on one partition, checks what is delivered, and counts the work. */
final class CostRun {
    static final LogConfig LOG =
            TestPartition.SMALL.withMaxBatchBytes(16 << 10, 256 << 10).withCacheBytes(64 << 10, 256 << 10);

    private static final int PREFETCH = 4;
    private static final int PRODUCERS = 4;
    private static final int DELAY_MS = 1_000;
    private static final int FIRST_RULED_OUT = 10_000;
    private static final VirtualQueue BOUND =
            VirtualQueue.of("Consumer.a.VirtualTopic.news").orElseThrow();

    /**
     * All but the last are for one message that is sent or delivered.
     *
     * @param visits of entries, subscriptions and selectors
     */
    record Cost(double visits, double readBytes, double fsyncs, long mostVisitsPerTurn) {}

    private final CostCell cell;
    private final int messages;
    private final int ruledOut;
    private final TestPartition partition;
    private final int destination;

    private final List<TestClient> senders = new ArrayList<>();
    private final long[] producers = new long[PRODUCERS];
    private TestClient receiver;

    /** The selectors of the consumers that are online, by their numbers. */
    private final Map<Integer, String> online = new TreeMap<>();

    /** The last message of each producer in each group, or on a topic in each subscription. */
    private final Map<Integer, Integer> last = new HashMap<>();

    private final int[] deliveries;
    private final int[] producerOf;
    private int sent;
    private long delivered;
    private long transactions;
    private long visits;
    private long visitsOfEngine;
    private long mostVisitsPerTurn;

    /** @param ruledOut the number of further consumers or subscriptions, whose equality selectors accept nothing */
    static Cost of(CostCell cell, int messages, int ruledOut) {
        return new CostRun(cell, messages, ruledOut).run();
    }

    private CostRun(CostCell cell, int messages, int ruledOut) {
        this.cell = cell;
        this.messages = messages;
        this.ruledOut = ruledOut;
        deliveries = new int[messages];
        producerOf = new int[messages];
        partition = new TestPartition(configOf(cell), LOG, 1);
        partition.checking = false;
        receiver = TestClient.attached(partition);
        DestinationName name =
                isQueue() ? TestClient.ORDERS : cell.target() == Target.TOPIC ? TestClient.NEWS : BOUND.topic();
        Map<String, String> settings = new HashMap<>(Map.of("name", name.name()));
        switch (cell.limit()) {
            case NONE -> {}
            case MAX_BYTES -> settings.put("max-bytes", "1GiB");
            case SUBSCRIPTION_LIMITS ->
                settings.putAll(
                        isQueue()
                                ? Map.of("max-messages", "1000000")
                                : Map.of("subscription-limits", "s0=1000000:reject"));
        }
        receiver.done(receiver.admin(isQueue() ? "queue.create" : "topic.create", settings));
        destination = receiver.open(name);
    }

    /** The small share is 8 KiB with the default heap. */
    private static BrokerConfig configOf(CostCell cell) {
        int listBytesPerMib = (int) ((8L << 30) / BrokerConfig.defaults().memoryBytes());
        return BrokerConfig.builder()
                .tuning(new Tuning(each -> switch (each) {
                    case LIST_BYTES_PER_MIB ->
                        cell.backlog() == Backlog.BEYOND_MEMORY ? listBytesPerMib : each.standard();
                    case GUARANTEED_LIST_ENTRIES -> cell.backlog() == Backlog.BEYOND_MEMORY ? 4 : each.standard();
                    default -> each.standard();
                }))
                .build();
    }

    private boolean isQueue() {
        return cell.target() == Target.QUEUE;
    }

    private Cost run() {
        subscribe();
        openProducers();
        if (cell.backlog() == Backlog.NONE) {
            online.forEach(this::open);
        }
        visitsOfEngine = visitsOfEngine();
        partition.afterTurn = this::countTurn;
        long readBefore = partition.disk.readBytes();
        long fsyncsBefore = partition.disk.fsyncCount();

        if (cell.backlog() == Backlog.NONE) {
            flow(messages / 2);
            readBefore += changeConsumers();
            flow(messages);
        } else {
            send(messages);
            online.forEach(this::open);
            consume(Math.min(messages / 2, Math.max(cell.groups(), 50)));
            readBefore += changeConsumers();
            consume(Long.MAX_VALUE);
        }

        for (int number = 0; number < messages; number++) {
            assertThat(deliveries[number]).as("deliveries of %d", number).isEqualTo(expectedDeliveries(number));
        }
        double count = messages + delivered;
        return new Cost(
                visits / count,
                (partition.disk.readBytes() - readBefore) / count,
                (partition.disk.fsyncCount() - fsyncsBefore) / count,
                mostVisitsPerTurn);
    }

    private int onlineCount() {
        return cell.activity() == Activity.MOST_OFFLINE ? (cell.consumers() + 9) / 10 : cell.consumers();
    }

    private long expectedDeliveries(int number) {
        return IntStream.range(0, onlineCount())
                .filter(each -> cell.accepts(each, number))
                .limit(isQueue() ? 1 : Long.MAX_VALUE)
                .count();
    }

    private long visitsOfEngine() {
        return partition.engine.parts.dispatcher.visits()
                + partition.engine.state().visits();
    }

    private void countTurn() {
        long ofTurn = visitsOfEngine() - visitsOfEngine;
        visitsOfEngine += ofTurn;
        visits += ofTurn;
        mostVisitsPerTurn = Math.max(mostVisitsPerTurn, ofTurn);
    }

    // Consumers

    private void subscribe() {
        IntStream.range(0, onlineCount()).forEach(id -> online.put(id, cell.selectorOf(id)));
        for (int id = FIRST_RULED_OUT; id < FIRST_RULED_OUT + ruledOut; id++) {
            if (isQueue()) {
                online.put(id, "key = 'x" + id + "'");
            } else {
                createSubscription(id, specOf(id), "key = 'x" + id + "'");
            }
        }
        for (int id = 0; id < cell.consumers() && !isQueue(); id++) {
            createSubscription(id, specOf(id), cell.selectorOf(id));
        }
        if (cell.target() == Target.BOUND_TOPIC) {
            createSubscription(0, BOUND.binding(), "");
        }
    }

    private void createSubscription(int id, SubscriptionSpec spec, String selector) {
        receiver.done(receiver.consumer(id, 1, destination, spec, selector, 0, List.of()));
        receiver.closeConsumer(id, List.of());
    }

    private SubscriptionSpec specOf(int id) {
        return isQueue()
                ? SubscriptionSpec.OF_QUEUE
                : new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "s" + id, false);
    }

    private void open(int id, String selector) {
        receiver.tell(receiver.consumer(id, id + 1, destination, specOf(id), selector, PREFETCH, List.of()));
    }

    private void join(int id, String selector) {
        online.put(id, selector);
        open(id, selector);
    }

    /** Returns the bytes that a recovery has read. */
    private long changeConsumers() {
        long recoveryBytes = cell.event() == Event.RESTART ? restart() : 0;
        String selector = cell.selectorOf(onlineCount() - 1);
        if (cell.activity() == Activity.ONE_IDLE) {
            join(cell.consumers(), isQueue() && cell.groups() > 0 ? selector : "key LIKE 'nobody'");
        }
        if (cell.event() == Event.JOIN) {
            join(cell.consumers() + 1, isQueue() ? selector : "key = 'nobody'");
        }
        return recoveryBytes;
    }

    private long restart() {
        while (acknowledge(false)) {
            partition.settle();
        }
        online.keySet()
                .forEach(id -> receiver.tell(new ClientFrame.CloseConsumer(1, receiver.nextRequest(), id, List.of())));
        partition.disconnect(receiver, true);
        partition.engine.checkpoint();
        partition.settle();
        long[] recoveryBytes = {-partition.disk.readBytes()};
        partition.crash(() -> {
            recoveryBytes[0] += partition.disk.readBytes();
            visitsOfEngine = 0;
        });
        receiver = TestClient.attached(partition);
        receiver.resumed();
        openProducers();
        online.forEach(this::open);
        return recoveryBytes[0];
    }

    private void consume(long untilDelivered) {
        do {
            partition.settle();
        } while (delivered < untilDelivered && acknowledge(true));
    }

    /** Returns whether anything was delivered. */
    private boolean acknowledge(boolean grantsCredit) {
        assertThat(receiver.all(ServerFrame.Failed.class)).isEmpty();
        Map<Integer, List<Deliver>> byConsumer = new TreeMap<>();
        for (Deliver each : receiver.takeDeliveries()) {
            int number = Integer.parseInt(TestClient.textOf(each).trim());
            deliveries[number]++;
            delivered++;
            if (!isQueue() || cell.groups() > 0) {
                Integer before = last.put(
                        PRODUCERS * (isQueue() ? number % cell.groups() : each.consumerId()) + producerOf[number],
                        number);
                if (before != null && before >= number) {
                    throw new AssertionError(number + " follows " + before);
                }
            }
            byConsumer
                    .computeIfAbsent(each.consumerId(), any -> new ArrayList<>())
                    .add(each);
        }
        receiver.received.clear();
        byConsumer.forEach((id, held) -> {
            receiver.tell(TestFrames.acknowledge(1, receiver.nextRequest(), id + 1, id, 0, TestClient.rangesOf(held)));
            if (grantsCredit) {
                receiver.tell(new ClientFrame.Credit(1, id, held.size()));
            }
        });
        return !byConsumer.isEmpty();
    }

    // Producers

    private void openProducers() {
        senders.clear();
        for (int i = 0; i < PRODUCERS; i++) {
            senders.add(i > 0 && cell.sharedConnection() ? senders.get(0) : TestClient.attached(partition));
            producers[i] = senders.get(i).producer(i + 1);
        }
    }

    private void flow(int until) {
        while (sent < until) {
            send(Math.min(until, sent + PRODUCERS * perProducer()));
            consume(Long.MAX_VALUE);
        }
    }

    private int perProducer() {
        return switch (cell.sends()) {
            case BLOCKING -> 1;
            case SMALL_TRANSACTIONS -> 2;
            case ASYNCHRONOUS, DELAYED -> 10;
            case LARGE_TRANSACTIONS -> 100;
        };
    }

    /** The producers send at the same time, and then wait for the responses. */
    private void send(int until) {
        boolean transacted = cell.sends() == Sends.SMALL_TRANSACTIONS || cell.sends() == Sends.LARGE_TRANSACTIONS;
        while (sent < until) {
            for (int i = 0; i < PRODUCERS && sent < until; i++) {
                TestClient sender = senders.get(i);
                long transaction = transacted ? 2 * ++transactions + 1 : 0;
                int count = Math.min(perProducer(), until - sent);
                for (int end = sent + count; sent < end; sent++) {
                    producerOf[sent] = i;
                    sender.tell(sender.draft(producers[i], destination, "")
                            .message(new MessageFields()
                                    .property("key", "k" + cell.keyOf(sent))
                                    .text(sent + " ".repeat(200)))
                            .groupId(cell.groups() == 0 ? "" : "g" + sent % cell.groups())
                            .transaction(transaction)
                            .deliveryDelayMs(cell.sends() == Sends.DELAYED ? DELAY_MS : 0)
                            .frame());
                }
                if (transacted) {
                    sender.tell(new ClientFrame.Commit(1, sender.nextRequest(), i + 1, transaction, count, 0));
                }
            }
            partition.advance(cell.sends() == Sends.DELAYED ? 0 : 1);
            for (TestClient sender : senders) {
                assertThat(sender.all(ServerFrame.Failed.class)).isEmpty();
                sender.received.clear();
            }
        }
        if (cell.sends() == Sends.DELAYED) {
            partition.advance(DELAY_MS);
        }
    }
}
