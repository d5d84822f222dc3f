package io.corduroy.amqp;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.qpid.protonj2.types.transactions.TransactionalState;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.Disposition;

/** Numbers a session's deliveries to the client, and finds those that a disposition covers. */
final class SentDeliveries {
    private final TreeMap<Long, SentDelivery> undecided = new TreeMap<>();

    /** Those with an outcome in a transaction are apart, so that repeating a wide range costs nothing. */
    private final TreeMap<Long, SentDelivery> enlisted = new TreeMap<>();

    private long nextNumber;

    /** Its lower half is the delivery ID. */
    long nextNumber() {
        return nextNumber++;
    }

    void await(SentDelivery delivery) {
        enlisted.remove(delivery.number);
        undecided.put(delivery.number, delivery);
    }

    void remove(SentDelivery delivery) {
        undecided.remove(delivery.number);
        enlisted.remove(delivery.number);
    }

    void onDisposition(Disposition disposition) throws AmqpException {
        long first = nextNumber - ((int) nextNumber - (int) disposition.getFirst());
        long last = first + (disposition.hasLast() ? (int) (disposition.getLast() - disposition.getFirst()) : 0);
        if (last < first) {
            throw new AmqpException(AmqpError.INVALID_FIELD, "a disposition's last delivery precedes its first");
        }
        boolean settled = disposition.getSettled();
        if (settled) {
            take(enlisted, first, last).forEach(each -> each.settledByClient = true);
        }
        TransactionalState transactional = disposition.getState() instanceof TransactionalState state ? state : null;
        Object outcome = transactional == null ? disposition.getState() : transactional.getOutcome();
        if (!settled && SentDelivery.outcomeOf(outcome).isEmpty()) {
            return;
        }
        for (SentDelivery each : take(undecided, first, last)) {
            each.settledByClient = settled;
            if (transactional != null && !settled) {
                enlisted.put(each.number, each);
            }
            each.onOutcome(outcome, transactional == null ? null : transactional.getTxnId());
        }
    }

    private static List<SentDelivery> take(NavigableMap<Long, SentDelivery> from, long first, long last) {
        Map<Long, SentDelivery> range = from.subMap(first, last + 1);
        List<SentDelivery> taken = new ArrayList<>(range.values());
        range.clear();
        return taken;
    }
}
