package io.corduroy.simulation.history;

/** An attempt to acknowledge one delivery; {@link Outcome#VOID} if it was rejected or rolled back. */
public final class AcknowledgmentAttempt {

    final Consumption consumption;

    /** The partition that delivered the message. */
    final int partition;

    Outcome outcome = Outcome.PENDING;

    /** The message was delivered again since: this attempt has had no effect. */
    boolean cameBack;

    /** Whether it is in an XA branch, so that its session may take later messages before the outcome. */
    boolean inBranch;

    boolean inTransaction;

    AcknowledgmentAttempt(Consumption consumption, int partition) {
        this.consumption = consumption;
        this.partition = partition;
    }

    boolean mayHaveWorked() {
        return outcome != Outcome.VOID && !cameBack;
    }
}
