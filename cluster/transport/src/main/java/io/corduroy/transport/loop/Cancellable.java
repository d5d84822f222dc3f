package io.corduroy.transport.loop;

/** A scheduled task that can be cancelled. */
@FunctionalInterface
public interface Cancellable {

    /**
     * Cancels the task, unless it has run or was cancelled. On the loop's thread the result is final; from another
     * thread the task may be about to run.
     *
     * @return whether this call prevented it from running
     */
    boolean cancel();
}
