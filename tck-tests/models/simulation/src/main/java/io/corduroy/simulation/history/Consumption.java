package io.corduroy.simulation.history;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What became of one message for one subscription. */
public final class Consumption {

    final SentMessage message;
    final SubscriptionRecord subscription;
    final List<AcknowledgmentAttempt> attempts = new ArrayList<>();
    int timesSeen;
    int lastCount;
    long lastSeenInLife;

    /** The consumer slot that saw it last. */
    @Nullable
    Object lastSeenBy;
    /** When that consumer released it; 0 if it has not. */
    long returnedTick;

    /** The value of {@link #timesSeen} at its last release. */
    int returnedDelivery;

    /** The same when a receiver last declared it dead. */
    int deadDelivery;

    /** The session or transaction whose acknowledgment was confirmed; empty if none. */
    String acknowledgedBy = "";

    /** It was dead-lettered, from this subscription or another one of the topic. */
    boolean movedAway;

    Consumption(SentMessage message, SubscriptionRecord subscription) {
        this.message = message;
        this.subscription = subscription;
    }

    /** The value that selectors test. */
    public int colour() {
        return message.attributes.colour();
    }

    /** How often applications have seen it. */
    public int timesSeen() {
        return timesSeen;
    }

    boolean isAcknowledged() {
        return !acknowledgedBy.isEmpty();
    }

    boolean mayBeAcknowledged() {
        return movedAway || mayBeConsumed();
    }

    boolean mayBeConsumed() {
        return isAcknowledged() || attempts.stream().anyMatch(AcknowledgmentAttempt::mayHaveWorked);
    }

    boolean wasDeclaredDead() {
        return timesSeen > 0 && deadDelivery == timesSeen;
    }

    /** Whether the last receiver rolled back or recovered, so that an earlier receiver's pending acknowledgment may still apply. */
    boolean wasReleased() {
        return (timesSeen > 0 && returnedDelivery == timesSeen)
                || attempts.stream().anyMatch(attempt -> attempt.outcome == Outcome.VOID && !attempt.cameBack);
    }

    @Override
    public String toString() {
        return message + " for " + subscription.name();
    }
}
