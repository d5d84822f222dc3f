package io.corduroy.kafka.api;

import static org.apache.kafka.common.acl.AclOperation.ALTER;
import static org.apache.kafka.common.acl.AclOperation.ALTER_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.CLUSTER_ACTION;
import static org.apache.kafka.common.acl.AclOperation.CREATE;
import static org.apache.kafka.common.acl.AclOperation.DELETE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.IDEMPOTENT_WRITE;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;

import io.corduroy.broker.access.GroupRules;
import io.corduroy.broker.access.Permissions;
import io.corduroy.broker.access.Right;
import io.corduroy.broker.group.GroupOwner;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.group.GroupResponse;
import io.corduroy.protocol.group.GroupView;
import org.apache.kafka.common.acl.AclOperation;

/** A user's rights as the bit sets of Kafka operations that responses report (KIP-430). */
public final class AuthorizedOperations {

    private AuthorizedOperations() {}

    public static int ofTopic(Permissions user, String name) {
        DestinationName topic = new DestinationName(DestinationName.Kind.TOPIC, name);
        return bits(user.sees(topic), DESCRIBE, DESCRIBE_CONFIGS)
                | bits(user.has(Right.CONSUME, topic) || user.has(Right.BROWSE, topic), READ)
                | bits(user.has(Right.SEND, topic), WRITE)
                | bits(user.has(Right.CREATE, topic), CREATE)
                | bits(user.has(Right.MANAGE, topic), ALTER, ALTER_CONFIGS, DELETE);
    }

    /** For a group that the user may see. */
    public static int ofGroup(Permissions user, GroupResponse description, String userName) {
        GroupView group = description.group();
        GroupRules.Owner owner = GroupOwner.in(description, userName);
        return bits(true, DESCRIBE, DESCRIBE_CONFIGS)
                | bits(GroupRules.denialToUse(user, group, owner, userName).isEmpty(), READ)
                | bits(
                        GroupRules.denialToDelete(user, group, owner, userName, group.topics())
                                .isEmpty(),
                        DELETE)
                | bits(user.has(Right.ADMIN), ALTER_CONFIGS);
    }

    public static int ofCluster(Permissions user) {
        return bits(user.has(Right.MONITOR), DESCRIBE, DESCRIBE_CONFIGS)
                | bits(user.has(Right.SEND), IDEMPOTENT_WRITE)
                | bits(user.has(Right.ADMIN), ALTER, ALTER_CONFIGS, CLUSTER_ACTION, CREATE);
    }

    private static int bits(boolean permitted, AclOperation... operations) {
        int bits = 0;
        for (AclOperation operation : operations) {
            bits |= 1 << operation.code();
        }
        return permitted ? bits : 0;
    }
}
