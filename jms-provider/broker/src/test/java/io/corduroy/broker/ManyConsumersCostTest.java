package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame.Deliver;
import io.corduroy.protocol.message.MessageFields;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Counts the visits for a message beside many consumers that it does not concern (invariant 20). */
@Tag("slow")
class ManyConsumersCostTest {
    private static final int PREFETCH = 10;
    private static final int MESSAGES = 200;

    enum Pattern {
        RELEASED_PREFETCH,
        RELEASED_PREFETCH_WITH_GROUPS,
        CLOSED_WITH_PREFETCH,
        REOPENED_BESIDE_SELECTORS,
        REOPENED_WITH_GROUPS,
        ROLLED_BACK,
        REDELIVERY_DELAYS,
        STANDBYS,
        EXCLUSIVE_WITH_OPEN_TRANSACTIONS
    }

    @ParameterizedTest
    @EnumSource
    void aMessageCostsTheSameWithTenTimesTheConsumers(Pattern pattern) {
        assertThat(new Run(300).visitsPerMessage(pattern))
                .isLessThanOrEqualTo(2 * new Run(30).visitsPerMessage(pattern));
    }

    /** One queue. Each consumer has a session, whose number is one above its own. */
    private static final class Run {
        final TestPartition partition = new TestPartition();
        final TestClient client = TestClient.attached(partition);
        final long producer = client.producer(1);
        final int queue = client.open(TestClient.ORDERS);
        final int consumers;
        long visitsBefore;

        Run(int consumers) {
            this.consumers = consumers;
            partition.checking = false;
        }

        double visitsPerMessage(Pattern pattern) {
            int messages = switch (pattern) {
                case RELEASED_PREFETCH -> releasePrefetch(false);
                case RELEASED_PREFETCH_WITH_GROUPS -> releasePrefetch(true);
                case CLOSED_WITH_PREFETCH -> closeWithPrefetch();
                case REOPENED_BESIDE_SELECTORS -> reopen(false);
                case REOPENED_WITH_GROUPS -> reopen(true);
                case ROLLED_BACK -> rollBack(0);
                case REDELIVERY_DELAYS -> rollBack(5);
                case STANDBYS -> serveExclusive(false);
                case EXCLUSIVE_WITH_OPEN_TRANSACTIONS -> serveExclusive(true);
            };

            partition.engine.assertInvariants();
            return (double) (visits() - visitsBefore) / messages;
        }

        long visits() {
            return partition.engine.parts.dispatcher.visits();
        }

        void startCounting() {
            client.received.clear();
            visitsBefore = visits();
        }

        void open(IntFunction<String> selector, int credit) {
            for (int id = 0; id < consumers; id++) {
                client.done(client.consumer(id, id + 1, queue, selector.apply(id), credit));
            }
        }

        void send(int count, IntFunction<String> group) {
            for (int i = 0; i < count; i++) {
                client.tell(client.draft(producer, queue, "")
                        .message(new MessageFields().property("key", -1))
                        .groupId(group.apply(i))
                        .frame());
                if (i % 500 == 499) {
                    partition.settle();
                }
            }
            partition.settle();
        }

        Map<Integer, List<Deliver>> takeDeliveries() {
            return client.takeDeliveries().stream()
                    .collect(Collectors.groupingBy(Deliver::consumerId, TreeMap::new, Collectors.toList()));
        }

        Deliver takeOne() {
            List<Deliver> all = client.takeDeliveries();
            client.received.clear();
            assertThat(all).hasSize(1);
            return all.get(0);
        }

        void acknowledge(Deliver message, int session, long transaction) {
            client.done(TestFrames.acknowledge(
                    1,
                    client.nextRequest(),
                    session,
                    message.consumerId(),
                    transaction,
                    TestClient.rangesOf(List.of(message))));
        }

        void release(int id, boolean seen, List<Deliver> messages) {
            client.done(
                    new ClientFrame.Release(1, client.nextRequest(), id + 1, id, seen, TestClient.rangesOf(messages)));
        }

        /** All connections stop, and start again in the opposite order. */
        int releasePrefetch(boolean grouped) {
            open(id -> "", PREFETCH + 1);
            send(2 * consumers * (PREFETCH + 1), i -> grouped ? "g" + i % consumers : "");
            Map<Integer, List<Deliver>> held = takeDeliveries();
            held.values().forEach(each -> acknowledge(each.get(0), each.get(0).consumerId() + 1, 0));
            startCounting();

            held.forEach((id, messages) -> {
                release(id, false, messages.subList(1, messages.size()));
                client.received.clear();
            });
            for (int id = consumers - 1; id >= 0; id--) {
                client.credit(id, PREFETCH);
                assertThat(client.takeDeliveries()).hasSize(PREFETCH);
            }
            return consumers * PREFETCH;
        }

        int closeWithPrefetch() {
            open(id -> "", PREFETCH);
            send(2 * consumers * PREFETCH, i -> "");
            startCounting();

            for (int id = 1; id < consumers; id++) {
                client.closeConsumer(id, List.of());
                client.received.clear();
            }
            client.credit(0, consumers * PREFETCH);
            assertThat(client.takeDeliveries()).hasSize(consumers * PREFETCH);
            return consumers * PREFETCH;
        }

        /** A container that caches nothing opens a consumer for each message, while the others wait for theirs. */
        int reopen(boolean grouped) {
            open(id -> "key = " + id, PREFETCH);
            send(MESSAGES, i -> grouped ? "g" + i % 7 : "");
            startCounting();

            for (int id = consumers; id < consumers + MESSAGES; id++) {
                client.done(client.consumer(id, consumers + 1, queue, "key = -1", 1));
                acknowledge(takeOne(), consumers + 1, 0);
                client.closeConsumer(id, List.of());
            }
            return MESSAGES;
        }

        int rollBack(int delayMs) {
            client.done(client.admin("queue.alter", Map.of("name", "orders", "redelivery-delay", delayMs + "ms")));
            open(id -> id == 0 ? "key = -1" : "key = " + id, 2 * MESSAGES);
            startCounting();

            for (int i = 0; i < MESSAGES; i++) {
                send(1, any -> "");
                release(0, true, List.of(takeOne()));
                partition.advance(delayMs);
                acknowledge(takeOne(), 1, 0);
            }
            return MESSAGES;
        }

        int serveExclusive(boolean withTransactions) {
            open(id -> "", 2 * MESSAGES);
            if (withTransactions) {
                send(consumers, i -> "");
                client.takeDeliveries()
                        .forEach(each -> acknowledge(each, each.consumerId() + 1, each.consumerId() + 1));
            }
            client.done(client.admin("queue.alter", Map.of("name", "orders", "exclusive", "true")));
            startCounting();

            for (int i = 0; i < MESSAGES; i++) {
                send(1, any -> "");
                acknowledge(takeOne(), 1, 0);
            }
            return MESSAGES;
        }
    }
}
