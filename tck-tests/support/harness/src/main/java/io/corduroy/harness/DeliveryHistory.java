package io.corduroy.harness;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Records what applications sent and received, and checks a queue's guarantees: no confirmed message is lost, no
 * acknowledged one is redelivered, unacknowledged ones are redelivered with JMSRedelivered, first deliveries keep each
 * producer's order at each consumer regardless of that flag, and transactions are atomic. Deliveries that are recorded
 * with {@link #receivedInAnyOrder} are exempt from the rule on order.
 *
 * <p>Thread-safe, with one lock, which suffices for a few thousand events a second. A message is identified by its
 * producer and a consecutive number; messages of one transaction share a transaction number.
 */
public final class DeliveryHistory {

    /** The outcome of a send or of its transaction, as the application saw it. */
    public enum Outcome {
        /** The call returned: must be delivered. */
        CONFIRMED,
        /** The call threw: may or may not be delivered. */
        UNKNOWN,
        /** Rolled back: must not be delivered. */
        ROLLED_BACK
    }

    private record Sent(Outcome outcome, long transaction) {}

    private static final class Seen {
        int times;
        /** Whether an acknowledgment was attempted since the last delivery. */
        boolean acknowledging;

        boolean acknowledged;

        boolean mustComeAgain() {
            return times > 0 && !acknowledging && !acknowledged;
        }
    }

    private final Map<String, Map<Long, Sent>> sent = new HashMap<>();
    private final Map<String, Map<Long, Seen>> seen = new HashMap<>();
    private final Map<String, Long> lastInOrder = new HashMap<>();
    private final List<String> violations = new ArrayList<>();
    private final UnaryOperator<String> details;
    private long deliveries;
    private long redeliveries;

    /** A history whose violations only name their message. */
    public DeliveryHistory() {
        this(message -> "");
    }

    /**
     * A history whose violations also tell what the caller knows about their message.
     *
     * @param details maps {@code producer/number} to the text that ends a violation's line
     */
    public DeliveryHistory(UnaryOperator<String> details) {
        this.details = details;
    }

    /**
     * Records the result of a non-transacted send.
     *
     * @param producer the producer's name
     * @param number the message's number
     * @param outcome how the call ended
     */
    public synchronized void sent(String producer, long number, Outcome outcome) {
        sentInTransaction(producer, number, 0, outcome);
    }

    /**
     * Records the end of the transaction that a send belonged to.
     *
     * @param producer the producer's name
     * @param number the message's number
     * @param transaction the transaction's number, unique per producer; 0: none
     * @param outcome how the commit or rollback ended
     */
    public synchronized void sentInTransaction(String producer, long number, long transaction, Outcome outcome) {
        sent.computeIfAbsent(producer, p -> new TreeMap<>()).put(number, new Sent(outcome, transaction));
    }

    /**
     * Records a delivery, before the application acknowledges it.
     *
     * @param consumer the consumer's name; order is checked per consumer and producer
     * @param producer the producer's name
     * @param number the message's number
     * @param redelivered the message's JMSRedelivered
     */
    public synchronized void received(String consumer, String producer, long number, boolean redelivered) {
        receivedInAnyOrder(consumer, producer, number, redelivered);
        if (seen(producer, number).times > 1 && redelivered) {
            return; // an application has seen it before: redelivery may change the order (6.2.10)
        }
        Long last = lastInOrder.put(consumer + "<" + producer, number);
        if (last != null && last >= number) {
            violations.add(line("out of order: " + consumer + " got ", producer, number, " after " + last));
        }
    }

    /**
     * Records a delivery like {@link #received}, but does not check its order.
     *
     * @param consumer the consumer's name
     * @param producer the producer's name
     * @param number the message's number
     * @param redelivered the message's JMSRedelivered
     */
    public synchronized void receivedInAnyOrder(String consumer, String producer, long number, boolean redelivered) {
        deliveries++;
        Seen before = seen(producer, number);
        if (before.acknowledged) {
            violations.add(line("acknowledged message came again: ", producer, number, " to " + consumer));
        }
        if (before.times > 0 && !redelivered) {
            violations.add(line("seen before and not marked JMSRedelivered: ", producer, number, " to " + consumer));
        }
        before.times++;
        before.acknowledging = false;
        if (redelivered) {
            redeliveries++;
        }
    }

    /**
     * Records that the application is about to acknowledge a message, directly or by a commit. If it never does, the
     * message must be redelivered: a {@code receive()} that threw, or a session that ended, has not consumed it.
     *
     * @param producer the producer's name
     * @param number the message's number
     */
    public synchronized void acknowledging(String producer, long number) {
        seen(producer, number).acknowledging = true;
    }

    /**
     * Records that an acknowledgment of this message, or the commit around it, returned.
     *
     * @param producer the producer's name
     * @param number the message's number
     */
    public synchronized void acknowledged(String producer, long number) {
        seen(producer, number).acknowledged = true;
    }

    /**
     * The number of recorded deliveries.
     *
     * @return a count that serves to detect progress
     */
    public synchronized long deliveries() {
        return deliveries;
    }

    /**
     * The number of messages that are confirmed and undelivered, or delivered and unacknowledged.
     *
     * @return 0 when everything has arrived
     */
    public synchronized long outstanding() {
        long missing = seen.values().stream()
                .flatMap(messages -> messages.values().stream())
                .filter(Seen::mustComeAgain)
                .count();
        for (var producer : sent.entrySet()) {
            Map<Long, Seen> got = seen.getOrDefault(producer.getKey(), Map.of());
            for (var message : producer.getValue().entrySet()) {
                if (message.getValue().outcome == Outcome.CONFIRMED && !got.containsKey(message.getKey())) {
                    missing++;
                }
            }
        }
        return missing;
    }

    /**
     * Checks the whole history; call it when all clients are idle.
     *
     * @return one line per violation
     */
    public synchronized List<String> violations() {
        List<String> found = new ArrayList<>(violations);
        for (var producer : sent.entrySet()) {
            judge(producer.getKey(), producer.getValue(), seen.getOrDefault(producer.getKey(), Map.of()), found);
        }
        for (var producer : seen.entrySet()) {
            Map<Long, Sent> known = sent.getOrDefault(producer.getKey(), new TreeMap<>());
            for (Long number : producer.getValue().keySet()) {
                if (!known.containsKey(number)) {
                    found.add(line("never sent, or sent by a call that never ended: ", producer.getKey(), number, ""));
                }
            }
        }
        return found;
    }

    /**
     * A one-line summary.
     *
     * @return counts
     */
    public synchronized String summary() {
        long confirmed = 0;
        long unknown = 0;
        long rolledBack = 0;
        for (var messages : sent.values()) {
            for (Sent message : messages.values()) {
                switch (message.outcome) {
                    case CONFIRMED -> confirmed++;
                    case UNKNOWN -> unknown++;
                    case ROLLED_BACK -> rolledBack++;
                }
            }
        }
        return "confirmed=" + confirmed + " unknown=" + unknown + " rolledBack=" + rolledBack + " deliveries="
                + deliveries + " redeliveries=" + redeliveries + " outstanding=" + outstanding();
    }

    private Seen seen(String producer, long number) {
        return seen.computeIfAbsent(producer, p -> new HashMap<>()).computeIfAbsent(number, n -> new Seen());
    }

    private String line(String before, String producer, long number, String after) {
        String message = producer + "/" + number;
        return before + message + after + details.apply(message);
    }

    private void judge(String producer, Map<Long, Sent> messages, Map<Long, Seen> got, List<String> found) {
        Map<Long, Integer> arrivedOf = new HashMap<>();
        Map<Long, Integer> sizeOf = new HashMap<>();
        for (var message : messages.entrySet()) {
            Seen last = got.get(message.getKey());
            boolean arrived = last != null;
            Sent record = message.getValue();
            if (last != null && last.mustComeAgain()) {
                found.add(line(
                        "swallowed: ",
                        producer,
                        message.getKey(),
                        " was seen, not acknowledged, and did not come again"));
            }
            if (record.outcome == Outcome.CONFIRMED && !arrived) {
                found.add(line("lost confirmed message ", producer, message.getKey(), ""));
            }
            if (record.outcome == Outcome.ROLLED_BACK && arrived) {
                found.add(line("rolled back and delivered: ", producer, message.getKey(), ""));
            }
            if (record.transaction != 0) {
                sizeOf.merge(record.transaction, 1, Integer::sum);
                arrivedOf.merge(record.transaction, arrived ? 1 : 0, Integer::sum);
            }
        }
        for (var transaction : sizeOf.entrySet()) {
            int arrived = arrivedOf.getOrDefault(transaction.getKey(), 0);
            if (arrived != 0 && arrived != transaction.getValue()) {
                found.add("half a transaction: " + arrived + " of " + transaction.getValue() + " messages of "
                        + producer + " transaction " + transaction.getKey());
            }
        }
    }
}
