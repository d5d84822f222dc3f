package io.corduroy.kafka.acl;

import static org.apache.kafka.common.acl.AclOperation.ALTER;
import static org.apache.kafka.common.acl.AclOperation.ALTER_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.DELETE;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;
import static org.apache.kafka.common.resource.ResourceType.CLUSTER;
import static org.apache.kafka.common.resource.ResourceType.GROUP;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;
import static org.apache.kafka.common.resource.ResourceType.TRANSACTIONAL_ID;

import io.corduroy.broker.access.Right;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** The rights that Kafka's ACLs can express, with the operations that each permits besides describing its resource. */
@SuppressWarnings("ImmutableEnumChecker") // the lists are immutable
enum AclRight {
    SEND(TOPIC, WRITE),
    CONSUME(TOPIC, READ),
    BROWSE(TOPIC, READ),
    CREATE(TOPIC, AclOperation.CREATE),
    MANAGE(TOPIC, AclOperation.CREATE, DELETE, ALTER, ALTER_CONFIGS),
    DESCRIBE(TOPIC, AclOperation.DESCRIBE),
    USE_GROUP(GROUP, READ),
    DESCRIBE_GROUP(GROUP, AclOperation.DESCRIBE),
    DELETE_GROUP(GROUP, DELETE),
    USE_TRANSACTIONAL_ID(TRANSACTIONAL_ID, WRITE),
    DESCRIBE_TRANSACTIONAL_ID(TRANSACTIONAL_ID, AclOperation.DESCRIBE),
    IDEMPOTENT_WRITE(CLUSTER, AclOperation.IDEMPOTENT_WRITE);

    final String key = Right.valueOf(name()).key();
    final ResourceType type;
    final List<AclOperation> operations;

    AclRight(ResourceType type, AclOperation... operations) {
        this.type = type;
        this.operations = List.of(operations);
    }

    static Optional<AclRight> named(String key) {
        return Arrays.stream(values()).filter(right -> right.key.equals(key)).findFirst();
    }

    /** Together these are Kafka's operation ALL; none if no rights amount to it. */
    private static List<AclRight> ofAll(ResourceType type) {
        return switch (type) {
            case TOPIC -> List.of(SEND, CONSUME, MANAGE);
            case GROUP -> List.of(USE_GROUP, DESCRIBE_GROUP, DELETE_GROUP);
            case TRANSACTIONAL_ID -> List.of(USE_TRANSACTIONAL_ID, DESCRIBE_TRANSACTIONAL_ID);
            default -> List.of();
        };
    }

    static boolean amountToAll(ResourceType type, Collection<AclRight> rights) {
        return !ofAll(type).isEmpty() && rights.containsAll(ofAll(type));
    }

    static Set<AclOperation> operationsOf(Collection<AclRight> rights) {
        Set<AclOperation> all = EnumSet.noneOf(AclOperation.class);
        rights.forEach(right -> all.addAll(right.operations));
        return all;
    }

    /** The rights to add to those held, so as to permit as many of the wanted operations as possible, and no other. */
    static Set<AclRight> toAdd(ResourceType type, Set<AclOperation> wanted, Set<AclRight> held) {
        Set<AclRight> rights = EnumSet.allOf(AclRight.class);
        rights.removeIf(right -> right.type != type || right == BROWSE || !wanted.containsAll(right.operations));
        if (wanted.contains(AclOperation.ALL)) {
            rights.addAll(ofAll(type));
        }
        if (rights.contains(MANAGE)) {
            rights.remove(CREATE);
        }
        if (rights.size() > 1 || !held.isEmpty()) {
            rights.remove(DESCRIBE); // part of every other right on a topic
        }
        rights.removeAll(held);
        return rights;
    }
}
