package io.corduroy.faults.model;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** What an application may conclude from the results of its calls. Messages are numbers. */
final class Model {
    private final SortedSet<Integer> available = new TreeSet<>();
    private final List<Integer> unacknowledged = new ArrayList<>();
    private final List<Integer> uncommitted = new ArrayList<>();
    private final Set<Integer> sent = new TreeSet<>();
    private final Set<Integer> perhapsSent = new TreeSet<>();
    private int seenCount;

    Model(int inputCount) {
        for (int number = 0; number < inputCount; number++) {
            available.add(number);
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
    }

    void onSent(int number, boolean transacted) {
        (transacted ? uncommitted : sent).add(number);
    }

    void onPerhapsSent(int number) {
        perhapsSent.add(number);
    }

    /** A commit or acknowledgment, or else a rollback or recovery. */
    void settle(boolean committed) {
        if (committed) {
            sent.addAll(uncommitted);
        } else {
            available.addAll(unacknowledged);
        }
        uncommitted.clear();
        unacknowledged.clear();
    }

    int availableCount() {
        return available.size();
    }

    void check(List<Integer> input, List<Integer> output) {
        assertThat(input).as("messages left in the input").containsExactlyInAnyOrderElementsOf(available);
        assertThat(output)
                .as("messages in the outputs")
                .doesNotHaveDuplicates()
                .filteredOn(number -> !perhapsSent.contains(number))
                .containsExactlyInAnyOrderElementsOf(sent);
    }
}
