package io.corduroy.protocol;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * The administrative commands. Each takes the arguments of the {@code corduroy} command of the same name, and returns the rows that
 * the command prints.
 */
public enum AdminVerb {
    /** Creates a queue; an error if it exists. Returns nothing. */
    QUEUE_CREATE("queue.create", Effect.CHANGES, "Create a queue."),
    /** Deletes a queue; an error if it has messages or consumers, unless forced. Returns nothing. */
    QUEUE_DELETE("queue.delete", Effect.CHANGES, "Delete a queue."),
    /** Changes the settings that are named and leaves the others. Returns nothing. */
    QUEUE_ALTER("queue.alter", Effect.CHANGES, "Change settings of a queue."),
    /** A row per queue, by name. */
    QUEUE_LIST("queue.list", Effect.LISTS, "List queues."),
    /** One row with metrics and settings. */
    QUEUE_STAT("queue.stat", Effect.READS, "Show metrics and settings of a queue."),

    /** Creates a topic; an error if it exists. Returns nothing. */
    TOPIC_CREATE("topic.create", Effect.CHANGES, "Create a topic."),
    /** Deletes a topic; an error if it has subscriptions or unread records, unless forced. Returns nothing. */
    TOPIC_DELETE("topic.delete", Effect.CHANGES, "Delete a topic."),
    /** Changes the settings that are named and leaves the others. Returns nothing. */
    TOPIC_ALTER("topic.alter", Effect.CHANGES, "Change settings of a topic."),
    /** A row per topic, by name. */
    TOPIC_LIST("topic.list", Effect.LISTS, "List topics."),
    /** One row with metrics and settings. */
    TOPIC_STAT("topic.stat", Effect.READS, "Show metrics and settings of a topic."),

    /** A row per subscription, including unnamed ones, sorted by topic and name. */
    SUBSCRIPTION_LIST("subscription.list", Effect.LISTS, "List subscriptions of topics."),
    /** Creates a durable subscription; an error if it exists. Returns nothing. */
    SUBSCRIPTION_CREATE("subscription.create", Effect.CHANGES, "Create a durable subscription."),
    /** Deletes a durable subscription with its messages; an error if it has consumers, unless forced. */
    SUBSCRIPTION_DELETE("subscription.delete", Effect.CHANGES, "Delete a durable subscription."),
    /** One row. */
    SUBSCRIPTION_STAT("subscription.stat", Effect.READS, "Show metrics of a subscription."),

    /** Removes messages that are not in flight, oldest first. One row. */
    MESSAGE_PURGE("message.purge", Effect.CHANGES, "Remove messages from a queue or subscription."),
    /** Moves messages that are not in flight, oldest first, to another queue, as far as its limits allow. One row. */
    MESSAGE_MOVE("message.move", Effect.CHANGES, "Move messages from one queue or subscription to another."),

    /**
     * A row per transaction and participating partition, and per commit that other partitions have not yet confirmed. A
     * transaction has the same name on all partitions. A Kafka transaction has one row, from its coordinator.
     */
    TRANSACTION_LIST("transaction.list", Effect.LISTS, "List open, prepared and incompletely committed transactions."),
    /**
     * For a branch whose transaction manager will not recover it. One row, from the branch's coordinating partition.
     */
    TRANSACTION_COMMIT("transaction.commit", Effect.CHANGES, "Heuristically commit a prepared XA branch."),
    /** As {@link #TRANSACTION_COMMIT}. It also takes the name under which a Kafka transaction is listed. */
    TRANSACTION_ROLLBACK(
            "transaction.rollback",
            Effect.CHANGES,
            "Heuristically roll back a prepared XA branch, or abort a Kafka transaction."),
    /** Replaces the transaction manager's forget call after a heuristic decision. */
    TRANSACTION_FORGET("transaction.forget", Effect.CHANGES, "Forget a heuristically completed XA branch."),

    /** A row per partition. */
    NODE_STAT("node.stat", Effect.READS, "Show metrics of the node's partitions."),
    /** Returns when the online backup is complete. A row per partition. */
    NODE_BACKUP("node.backup", Effect.CHANGES, "Back up the running server or cluster into a new directory."),

    /** A row per node. Any node responds, whether or not it is a leader. */
    CLUSTER_STATUS("cluster.status", Effect.READS, "Show the cluster's nodes and the partitions they lead."),
    /** A row per node and problem. Any node responds, also a standalone one. */
    CLUSTER_PROBLEMS("cluster.problems", Effect.READS, "Show what is wrong with each node, and what to do about it."),
    /** A row per partition. Any node responds. */
    CLUSTER_PARTITIONS("cluster.partitions", Effect.READS, "Show the leader and replicas of each partition."),
    /** Completes when the drain is committed; leadership moves within seconds. Returns nothing. */
    CLUSTER_DRAIN("cluster.drain", Effect.CHANGES, "Move all leadership away from a node, for maintenance."),
    /**
     * Completes when the reassignment is committed, as do the following verbs; {@link #CLUSTER_MOVES} shows the
     * progress. Returns nothing.
     */
    CLUSTER_MOVE("cluster.move", Effect.CHANGES, "Reassign the replicas of a partition."),
    /** Returns nothing. */
    CLUSTER_REBALANCE("cluster.rebalance", Effect.CHANGES, "Balance replicas and leaders across the online nodes."),
    /** Fails with instructions if the node has not connected. Returns nothing. */
    CLUSTER_JOIN("cluster.join", Effect.CHANGES, "Assign replicas and leaders to a newly started node."),
    /** Returns nothing. */
    CLUSTER_LEAVE(
            "cluster.leave",
            Effect.CHANGES,
            "Decommission a node, online or offline: move its replicas to other nodes."),
    /** Fails while a node is offline or supports a lower level than the others. Returns the resulting level. */
    CLUSTER_UPGRADE(
            "cluster.upgrade",
            Effect.CHANGES,
            "Raise the cluster level after an upgrade. Older releases cannot rejoin."),
    /** One row. A standalone server responds too. */
    CLUSTER_SETTINGS(
            "cluster.settings",
            Effect.READS,
            "Show the number of log partitions, the replication factor and the leader zone."),
    /**
     * A cluster responds when the change is committed, a standalone server when it is done. Idempotent. Returns
     * nothing.
     */
    CLUSTER_GROW(
            "cluster.grow",
            Effect.CHANGES,
            "Permanently add log partitions for new destinations. Rules out server split."),
    /** Starts a rebalance. Returns nothing. */
    CLUSTER_REPLICATION_FACTOR(
            "cluster.replication-factor", Effect.CHANGES, "Set the number of replicas of every partition."),
    /** Starts a rebalance. Returns nothing. */
    CLUSTER_LEADER_ZONE("cluster.leader-zone", Effect.CHANGES, "Prefer one zone for the leaders of all partitions."),
    /** A row per change in progress. */
    CLUSTER_MOVES("cluster.moves", Effect.READS, "Show the progress of replica reassignments."),

    /** One row. */
    ACL_STATUS("acl.status", Effect.READS, "Show whether the access rules are enforced."),
    /** A row per rule. */
    ACL_LIST("acl.list", Effect.LISTS, "List grants, role assignments and limits."),
    /** Returns the status when every partition has applied the change. */
    ACL_GRANT("acl.grant", Effect.CHANGES, "Grant rights to a user, group or role."),
    /** Returns the status when every partition has applied the change. */
    ACL_REVOKE("acl.revoke", Effect.CHANGES, "Remove a grant, also from open connections."),
    /** Returns the status when every partition has applied the change. */
    ACL_ASSIGN("acl.assign", Effect.CHANGES, "Give a role to a user or group."),
    /** Returns the status when every partition has applied the change. */
    ACL_UNASSIGN("acl.unassign", Effect.CHANGES, "Take a role from a user or group."),
    /** Returns the status when every partition has applied the change. */
    ACL_LIMIT("acl.limit", Effect.CHANGES, "Limit the connections and the send rate of each matching user."),
    /** Returns the status when every partition has applied the change. */
    ACL_ENABLE("acl.enable", Effect.CHANGES, "Enforce the rules: deny everything that is not granted."),
    /** Returns the status when every partition has applied the change. */
    ACL_DISABLE("acl.disable", Effect.CHANGES, "Stop enforcing the rules, and keep them."),
    /** A row per client connection of the cluster. A single partition knows only the clients that are attached to it. */
    CONNECTION_LIST("connection.list", Effect.LISTS, "List client connections."),
    /** The client does not reconnect. Its open transactions roll back and its messages are redelivered. Returns nothing. */
    CONNECTION_CLOSE("connection.close", Effect.CHANGES, "Close a client connection and release its messages."),
    /** A row per consumer and partition, by destination. */
    CONSUMER_LIST("consumer.list", Effect.LISTS, "List consumers and the messages they hold."),
    /** A row per consumer group, by name. */
    GROUP_LIST("group.list", Effect.LISTS, "List Kafka consumer groups and their lag."),
    /** A row per stream partition, then one per member without partitions. */
    GROUP_DESCRIBE("group.describe", Effect.READS, "Show the offsets, lag and members of a consumer group."),
    /** An error if the group has members. Returns nothing. */
    GROUP_DELETE("group.delete", Effect.CHANGES, "Delete a consumer group and its offsets."),
    /** An error if the group has members. A row per stream partition. */
    GROUP_RESET("group.reset", Effect.CHANGES, "Set the offsets of a stopped consumer group."),

    /** Sets the setting {@code paused}. Returns nothing. */
    QUEUE_PAUSE(
            "queue.pause", Effect.CHANGES, "Stop dispatching from a queue or subscription. It still accepts messages."),
    /** Clears the setting {@code paused}. Returns nothing. */
    QUEUE_RESUME("queue.resume", Effect.CHANGES, "Resume dispatching from a paused queue or subscription."),
    /** At least one row per partition of the queue. */
    QUEUE_DIAGNOSE(
            "queue.diagnose",
            Effect.READS,
            "Explain why the messages of a queue or subscription are not being consumed."),
    /** Each message moves atomically. A row per original destination. */
    MESSAGE_RETRY(
            "message.retry", Effect.CHANGES, "Move dead letters back to their original queues and subscriptions."),
    /** A row per stream partition. */
    STREAM_OFFSETS("stream.describe", Effect.READS, "Show the offsets of a stream's partitions."),
    /** A row per stream partition and durable subscription. */
    STREAM_LAG("stream.lag", Effect.READS, "Show the lag of a stream's durable subscriptions."),
    /** A row per topic. Only the given partition is queried, or else the home of the given name. An unknown topic has no row. */
    TOPIC_LAYOUT("topic.layout", Effect.READS, "Show which log holds each partition of a topic."),
    /** Needs retention and no consumers. Atomic across partitions from cluster level 3. One row. */
    QUEUE_REWIND("queue.rewind", Effect.CHANGES, "Deliver a queue's retained messages again."),
    /** As {@link #QUEUE_REWIND}. */
    SUBSCRIPTION_REWIND(
            "subscription.rewind",
            Effect.CHANGES,
            "Deliver a topic's retained messages to a durable subscription again."),
    /** The new queue has the settings and partitions of the source. One row. */
    QUEUE_FORK(
            "queue.fork",
            Effect.CHANGES,
            "Create a queue with the messages of another one, without copying their bodies."),
    /** A row per event, oldest first, then rows without a time for the present state and for what is unknown. */
    MESSAGE_TRACE("message.trace", Effect.READS, "Show what the log knows about a message."),
    /** Not atomic across partitions, and can be repeated. A row per stream partition. */
    STREAM_TRIM(
            "stream.trim",
            Effect.CHANGES,
            "Delete a stream's messages before a position. Subscriptions keep their backlog."),
    /** A row per mirror. */
    MIRROR_LIST("mirror.list", Effect.READS, "List the mirrors of a server or cluster, and how far behind they are."),
    /** A mirror that still runs is listed again with its next cut. */
    MIRROR_FORGET("mirror.forget", Effect.CHANGES, "Stop expecting a retired mirror and keeping logs for it."),
    /** Returns the connections. New ones may be opened. */
    CONNECTION_CLOSE_ALL("connection.close-all", Effect.CHANGES, "Close all connections of a user or an address."),
    /** Those of the cluster, and this node's local users and superusers. */
    USER_LIST("user.list", Effect.LISTS, "List the users."),
    /** Returns when every partition has applied the change. */
    USER_ADD("user.add", Effect.CHANGES, "Add a user."),
    /** Returns when every partition has applied the change. */
    USER_PASSWORD("user.password", Effect.CHANGES, "Change a user's password. Open connections are not affected."),
    /** Returns nothing. */
    USER_DROP_OLD(
            "user.drop-old", Effect.CHANGES, "End a rotation: only the newer password works. Open connections stay."),
    /** Returns nothing. */
    USER_DISABLE(
            "user.disable", Effect.CHANGES, "Refuse a user's logins and end their connections, but keep the password."),
    /** Returns nothing. */
    USER_ENABLE("user.enable", Effect.CHANGES, "Let a disabled user log in again."),
    /** Returns nothing. */
    USER_REMOVE("user.remove", Effect.CHANGES, "Remove a user and end their connections. Their access rules stay."),

    /** A row per destination and connection that has sent to it, and one per user for the closed connections. */
    PRODUCER_LIST(
            "producer.list", Effect.LISTS, "List the connections that send to each destination, and their rates."),
    /** A row per user. Closed connections count too. */
    CONNECTION_RATES("connection.rates", Effect.LISTS, "Show the send and acknowledgment rates of each user."),
    /** A row per idle queue. Each deletion is atomic, and checks again. */
    QUEUE_DELETE_IDLE(
            "queue.delete-idle", Effect.CHANGES, "Delete the matching queues that have not been used for some time."),
    /** As {@link #QUEUE_DELETE_IDLE}. */
    TOPIC_DELETE_IDLE(
            "topic.delete-idle", Effect.CHANGES, "Delete the matching topics that have not been used for some time."),
    /** As {@link #QUEUE_DELETE_IDLE}. */
    SUBSCRIPTION_DELETE_IDLE(
            "subscription.delete-idle",
            Effect.CHANGES,
            "Delete the matching durable subscriptions that have long had no consumer."),
    /** A row per node and logger. */
    NODE_LOG_LEVELS("node.log-levels", Effect.READS, "Show the log levels of the nodes."),
    /** A row per node; an error if none has changed. */
    NODE_SET_LOG_LEVEL(
            "node.set-log-level", Effect.CHANGES, "Change the log level of the running nodes for some time."),

    /** Both must exist; an error if they are bound already, unless the binding is to be replaced. Returns nothing. */
    TOPIC_BIND("topic.bind", Effect.CHANGES, "Copy the new messages of a topic or stream to a queue."),

    /** Earlier messages still reach the queue. Returns nothing. */
    TOPIC_UNBIND("topic.unbind", Effect.CHANGES, "Stop copying a topic's messages to a queue."),

    /** A row per binding. */
    TOPIC_BINDINGS("topic.bindings", Effect.LISTS, "List the queues that are bound to topics."),
    /** Ends the delays, earliest first. Not atomic across partitions, and can be repeated. One row. */
    MESSAGE_DELIVER("message.deliver", Effect.CHANGES, "Deliver the delayed messages of a queue or subscription now."),

    /** A row per setting that differs from the configuration. Each destination changes atomically; it can be repeated. */
    DESTINATION_APPLY_RULES(
            "destination.apply-rules",
            Effect.CHANGES,
            "Give existing queues and topics the settings of the present rules and defaults.");

    private enum Effect {
        LISTS,
        READS,
        CHANGES
    }

    private final String key;
    private final Effect effect;
    private final String description;

    AdminVerb(String key, Effect effect, String description) {
        this.key = key;
        this.effect = effect;
        this.description = description;
    }

    /** The verb with a {@link #key}, if there is one. */
    public static Optional<AdminVerb> find(String key) {
        return Stream.of(values()).filter(verb -> verb.key.equals(key)).findFirst();
    }

    /** The name in frames, such as {@code queue.create}. */
    public String key() {
        return key;
    }

    /** The help text. */
    public String description() {
        return description;
    }

    /** Whether it changes nothing. */
    public boolean isReadOnly() {
        return effect != Effect.CHANGES;
    }

    /** Whether it lists all objects of a kind, so that its result may be long. */
    public boolean isList() {
        return effect == Effect.LISTS;
    }
}
