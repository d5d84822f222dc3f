package io.corduroy.endurance;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.DeliveryHistory;
import io.corduroy.harness.DeliveryHistory.Outcome;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;

/**
 * Numbers the messages that must not be lost, and records their fate in a {@link DeliveryHistory}. Order and
 * redelivery flags are not judged, because consumers that come and go compete for the messages. Thread-safe.
 */
final class Ledger {
    static final int BATCH = 5;

    private static final String PADDING = "x".repeat(1_000);

    private final DeliveryHistory history = new DeliveryHistory();
    private final AtomicLong numbers = new AtomicLong();

    /** Sends messages, and returns when the broker has confirmed them or the end of their transaction. */
    interface Sending {
        void send(List<String> bodies) throws Exception;
    }

    void send(String producer, Sending sending) throws Exception {
        attempt(producer, false, Outcome.CONFIRMED, sending);
    }

    void sendInTransaction(String producer, boolean commits, Sending sending) throws Exception {
        attempt(producer, true, commits ? Outcome.CONFIRMED : Outcome.ROLLED_BACK, sending);
    }

    private void attempt(String producer, boolean transacted, Outcome intended, Sending sending) throws Exception {
        long first = numbers.getAndAdd(BATCH) + 1;
        Outcome outcome = Outcome.UNKNOWN;
        try {
            sending.send(LongStream.range(first, first + BATCH)
                    .mapToObj(number -> producer + " " + number + " " + PADDING)
                    .toList());
            outcome = intended;
        } finally {
            for (long number = first; number < first + BATCH; number++) {
                history.sentInTransaction(producer, number, transacted ? first : 0, outcome);
            }
        }
    }

    /** Records a message that the consumer is about to acknowledge. */
    void received(String body) {
        withIdentity(body, (producer, number) -> {
            history.receivedInAnyOrder("a consumer", producer, number, true);
            history.acknowledging(producer, number);
        });
    }

    /** Records a message that must not come again. */
    void acknowledged(String body) {
        withIdentity(body, history::acknowledged);
    }

    private static void withIdentity(String body, BiConsumer<String, Long> action) {
        String[] words = body.split(" ", 3);
        assertThat(words[2]).isEqualTo(PADDING);
        action.accept(words[0], Long.valueOf(words[1]));
    }

    DeliveryHistory history() {
        return history;
    }
}
