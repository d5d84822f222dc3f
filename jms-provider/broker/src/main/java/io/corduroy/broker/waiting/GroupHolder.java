package io.corduroy.broker.waiting;

/** The transaction or closed consumer that holds a group. The values for groups with the same holder are equal. */
public interface GroupHolder {
    /** False if {@link WaitingConsumer#mayTry} is false for all its groups. */
    boolean mayBeFollowedBy(WaitingConsumer waiter);
}
