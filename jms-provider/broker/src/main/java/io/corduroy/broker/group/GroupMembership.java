package io.corduroy.broker.group;

import io.corduroy.protocol.group.GroupError;
import io.corduroy.protocol.group.GroupMember;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.group.GroupView;
import java.util.Set;

/** The members of a group, which all use the same one of Kafka's two protocols. */
sealed interface GroupMembership permits ClassicMembership, ConsumerMembership {
    GroupError checkCommit(GroupRequest request);

    /** A transaction need not name a member. If it does, that member must be current (KIP-447). */
    GroupError checkTransactionalCommit(GroupRequest request);

    /** An administrator removes a static member by instance ID only. */
    GroupError leave(GroupMember requested);

    void onTimer();

    long nextDueMs();

    boolean isEmpty();

    /** Whether there are members whose subscriptions cannot be read. */
    boolean isOpaque();

    long changedMs();

    /** A new set. */
    Set<String> topics();

    boolean isSubscribedTo(String topic);

    /** At least their encoded size; 0 if the group keeps nothing for members. */
    long bytes();

    GroupView view();
}
