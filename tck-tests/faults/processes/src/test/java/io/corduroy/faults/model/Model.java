package io.corduroy.faults.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.DeliveryHistory;
import io.corduroy.harness.DeliveryHistory.Outcome;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What an application may conclude from the results of its calls. It predicts each delivery and its JMSRedelivered
 * exactly, and leaves losses and duplicates to a {@link DeliveryHistory}. Messages are numbers.
 */
final class Model {
    /** The producer of the messages that the application receives. */
    static final String INPUT = "input";

    /** The application itself. */
    static final String OUTPUT = "output";

    private final DeliveryHistory history = new DeliveryHistory();
    private final SortedSet<Integer> available = new TreeSet<>();
    private final List<Integer> unacknowledged = new ArrayList<>();
    private final List<Integer> uncommitted = new ArrayList<>();
    private int seenCount;

    Model(int inputCount) {
        for (int number = 0; number < inputCount; number++) {
            available.add(number);
            history.sent(INPUT, number, Outcome.CONFIRMED);
        }
    }

    static int numberOf(Message message) throws JMSException {
        return message.getIntProperty("number");
    }

    boolean hasAvailable() {
        return !available.isEmpty();
    }

    void onReceived(Message message) throws JMSException {
        int number = numberOf(message);
        assertThat(available).as("duplicate: message %d", number).contains(number);
        assertThat(number).as("order, redeliveries included").isEqualTo(available.first());
        available.remove(number);
        assertThat(message.getJMSRedelivered())
                .as("JMSRedelivered of message %d", number)
                .isEqualTo(number < seenCount);
        seenCount = Math.max(seenCount, number + 1);
        unacknowledged.add(number);
        history.receivedInAnyOrder("the application", INPUT, number, message.getJMSRedelivered());
    }

    void onSent(int number, boolean transacted) {
        if (transacted) {
            uncommitted.add(number);
        } else {
            history.sent(OUTPUT, number, Outcome.CONFIRMED);
        }
    }

    void onPerhapsSent(int number) {
        history.sent(OUTPUT, number, Outcome.UNKNOWN);
    }

    /** A commit or acknowledgment, or else a rollback or recovery. */
    void settle(boolean committed) {
        uncommitted.forEach(
                number -> history.sent(OUTPUT, number, committed ? Outcome.CONFIRMED : Outcome.ROLLED_BACK));
        if (committed) {
            unacknowledged.forEach(number -> history.acknowledged(INPUT, number));
        } else {
            available.addAll(unacknowledged);
        }
        uncommitted.clear();
        unacknowledged.clear();
    }

    int availableCount() {
        return available.size();
    }

    /** The operator has found a message after the application's end. */
    void onDrained(String producer, Message message) throws JMSException {
        history.receivedInAnyOrder("the operator", producer, numberOf(message), message.getJMSRedelivered());
        history.acknowledged(producer, numberOf(message));
    }

    void check() {
        assertThat(history.violations()).isEmpty();
    }
}
