package io.corduroy.gateway;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds the end of what is available to a receiver. The engine's window may be small or recalled, so the broker is asked until
 * nothing has changed between a question and its response.
 */
final class ReceiverDrain {
    private enum Question {
        NONE,
        OPEN,
        /** Open, but its response will prove nothing. */
        OUTDATED
    }

    private @Nullable Runnable action;
    private Question question = Question.NONE;

    /** Replaces an earlier request; null cancels it. */
    void request(@Nullable Runnable whenDrained) {
        action = whenDrained;
        onChange();
    }

    boolean isRequested() {
        return action != null;
    }

    /** A message has arrived or was recalled. */
    void onChange() {
        if (question == Question.OPEN) {
            question = Question.OUTDATED;
        }
    }

    /** Returns whether to ask the broker now. */
    boolean ask() {
        if (action == null || question != Question.NONE) {
            return false;
        }
        question = Question.OPEN;
        return true;
    }

    /** Returns whether nothing is left. */
    boolean onResponse() {
        boolean last = question == Question.OPEN;
        question = Question.NONE;
        return last;
    }

    /** Returns the request's action. */
    Runnable end() {
        Runnable due = Objects.requireNonNull(action);
        request(null);
        return due;
    }
}
