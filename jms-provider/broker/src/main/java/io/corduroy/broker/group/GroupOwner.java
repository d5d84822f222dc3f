package io.corduroy.broker.group;

import io.corduroy.broker.access.GroupRules.Owner;
import io.corduroy.broker.state.AccessState;
import io.corduroy.broker.state.kafka.UserQuotas;
import io.corduroy.protocol.group.GroupResponse;

/** Compares the owner of a group with a user. A description names the owner in place of a member ID. */
public final class GroupOwner {
    private GroupOwner() {}

    static Owner of(long owner, String user) {
        return owner == UserQuotas.ANONYMOUS || owner == AccessState.ownerOf(user) ? Owner.SELF : Owner.OTHER;
    }

    static String textOf(long owner) {
        return owner == UserQuotas.ANONYMOUS ? "" : Long.toHexString(owner);
    }

    /** For the response to DESCRIBE. */
    public static Owner in(GroupResponse description, String user) {
        String text = description.memberId();
        return of(text.isEmpty() ? UserQuotas.ANONYMOUS : Long.parseUnsignedLong(text, 16), user);
    }
}
