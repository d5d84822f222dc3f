package io.corduroy.simulation.access;

import java.util.function.Consumer;

/** One right of one user as the administrator knows it, and what the user's operations may do meanwhile. */
final class RightHistory {
    private enum State {
        GRANTED,
        REVOKED,
        CHANGING
    }

    private final String name;
    private final Consumer<String> violated;
    private State state = State.REVOKED;
    private int period;

    RightHistory(String name, Consumer<String> violated) {
        this.name = name;
        this.violated = violated;
    }

    /** A grant or revocation is requested, and may take effect at any time until it is confirmed. */
    void onChanging() {
        state = State.CHANGING;
        period++;
    }

    void onConfirmed(boolean granted) {
        state = granted ? State.GRANTED : State.REVOKED;
        period++;
    }

    /** Marks the start of an operation. */
    int now() {
        return period;
    }

    /** Whether the user has certainly been without the right from a start until now. */
    boolean isRevokedSince(int start) {
        return start == period && state == State.REVOKED;
    }

    /** An operation has succeeded. */
    void onAllowed(int start, String operation) {
        if (isRevokedSince(start)) {
            violated.accept(operation + " without the right to " + name);
        }
    }

    /** An operation was refused for lack of the right. */
    void onDenied(int start, String operation) {
        if (start == period && state == State.GRANTED) {
            violated.accept(operation + " was denied despite the right to " + name);
        }
    }
}
