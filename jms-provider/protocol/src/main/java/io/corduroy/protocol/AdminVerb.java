package io.corduroy.protocol;

import static io.corduroy.protocol.AdminArgument.AT;
import static io.corduroy.protocol.AdminArgument.BEFORE;
import static io.corduroy.protocol.AdminArgument.BRANCH;
import static io.corduroy.protocol.AdminArgument.CHECK;
import static io.corduroy.protocol.AdminArgument.CLIENT;
import static io.corduroy.protocol.AdminArgument.CLIENT_ID;
import static io.corduroy.protocol.AdminArgument.CONNECTION;
import static io.corduroy.protocol.AdminArgument.DRY_RUN;
import static io.corduroy.protocol.AdminArgument.FACTOR;
import static io.corduroy.protocol.AdminArgument.FEWER;
import static io.corduroy.protocol.AdminArgument.FOR;
import static io.corduroy.protocol.AdminArgument.FORCE;
import static io.corduroy.protocol.AdminArgument.FORK_FROM;
import static io.corduroy.protocol.AdminArgument.FORK_NAME;
import static io.corduroy.protocol.AdminArgument.FROM;
import static io.corduroy.protocol.AdminArgument.GROUP;
import static io.corduroy.protocol.AdminArgument.HELD;
import static io.corduroy.protocol.AdminArgument.IDLE;
import static io.corduroy.protocol.AdminArgument.IF_IDLE;
import static io.corduroy.protocol.AdminArgument.LABEL;
import static io.corduroy.protocol.AdminArgument.LIMIT;
import static io.corduroy.protocol.AdminArgument.LOGGER;
import static io.corduroy.protocol.AdminArgument.LOG_LEVEL;
import static io.corduroy.protocol.AdminArgument.MATCHING;
import static io.corduroy.protocol.AdminArgument.MAX_CONNECTIONS;
import static io.corduroy.protocol.AdminArgument.MAX_RATE;
import static io.corduroy.protocol.AdminArgument.MESSAGE_ID;
import static io.corduroy.protocol.AdminArgument.NAME;
import static io.corduroy.protocol.AdminArgument.NODE;
import static io.corduroy.protocol.AdminArgument.NODES;
import static io.corduroy.protocol.AdminArgument.NO_LOCAL;
import static io.corduroy.protocol.AdminArgument.ON;
import static io.corduroy.protocol.AdminArgument.ONLY_NODE;
import static io.corduroy.protocol.AdminArgument.ONLY_STREAM_PARTITION;
import static io.corduroy.protocol.AdminArgument.ONLY_TO;
import static io.corduroy.protocol.AdminArgument.ONLY_TOPIC;
import static io.corduroy.protocol.AdminArgument.PARTITION;
import static io.corduroy.protocol.AdminArgument.PARTITION_COUNT;
import static io.corduroy.protocol.AdminArgument.PATTERN;
import static io.corduroy.protocol.AdminArgument.POSITION;
import static io.corduroy.protocol.AdminArgument.PRINCIPAL;
import static io.corduroy.protocol.AdminArgument.REWIND_PARTITION;
import static io.corduroy.protocol.AdminArgument.REWIND_TO;
import static io.corduroy.protocol.AdminArgument.RIGHTS;
import static io.corduroy.protocol.AdminArgument.ROLE;
import static io.corduroy.protocol.AdminArgument.SELECTOR;
import static io.corduroy.protocol.AdminArgument.SHARED;
import static io.corduroy.protocol.AdminArgument.SUBSCRIPTION;
import static io.corduroy.protocol.AdminArgument.TO;
import static io.corduroy.protocol.AdminArgument.TOPIC;
import static io.corduroy.protocol.AdminArgument.UNDO;
import static io.corduroy.protocol.AdminArgument.UNREAD;
import static io.corduroy.protocol.AdminArgument.WITH_MESSAGES;
import static io.corduroy.protocol.AdminArgument.ZONE;
import static io.corduroy.protocol.VerbSpec.Access.ADMIN;
import static io.corduroy.protocol.VerbSpec.Access.CREATE;
import static io.corduroy.protocol.VerbSpec.Access.DELETE_GROUP;
import static io.corduroy.protocol.VerbSpec.Access.DESCRIBE;
import static io.corduroy.protocol.VerbSpec.Access.MANAGE;
import static io.corduroy.protocol.VerbSpec.Access.MANAGE_AND_FILL;
import static io.corduroy.protocol.VerbSpec.Access.MANAGE_OR_MONITOR;
import static io.corduroy.protocol.VerbSpec.Access.MONITOR;
import static io.corduroy.protocol.VerbSpec.Access.MONITOR_OR_RECOVER;
import static io.corduroy.protocol.VerbSpec.Access.OPEN;
import static io.corduroy.protocol.VerbSpec.Access.RECOVER;
import static io.corduroy.protocol.VerbSpec.Access.USE_GROUP;
import static io.corduroy.protocol.VerbSpec.Access.VISIBLE_ROWS;
import static io.corduroy.protocol.VerbSpec.Budget.CHARGED;
import static io.corduroy.protocol.VerbSpec.Budget.FREE;
import static io.corduroy.protocol.VerbSpec.Route.EACH_LOG;
import static io.corduroy.protocol.VerbSpec.Route.EACH_QUEUE_PARTITION;
import static io.corduroy.protocol.VerbSpec.Route.MERGED_LIST;
import static io.corduroy.protocol.VerbSpec.Route.SERVICE;
import static io.corduroy.protocol.VerbSpec.Route.STEPS;
import static io.corduroy.protocol.VerbSpec.Scope.ACCESS_RULES;
import static io.corduroy.protocol.VerbSpec.Scope.ALL_PARTITIONS;
import static io.corduroy.protocol.VerbSpec.Scope.CLUSTER;
import static io.corduroy.protocol.VerbSpec.Scope.CONNECTIONS;
import static io.corduroy.protocol.VerbSpec.Scope.GROUPS;
import static io.corduroy.protocol.VerbSpec.Scope.ONE_QUEUE;
import static io.corduroy.protocol.VerbSpec.Scope.ONE_TOPIC;
import static io.corduroy.protocol.VerbSpec.changes;
import static io.corduroy.protocol.VerbSpec.lists;
import static io.corduroy.protocol.VerbSpec.reads;

import io.corduroy.protocol.AdminColumn.Columns;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The administrative commands, with their scope, right, route, budget, arguments and result columns. The broker, the
 * command line and the console all use this one list.
 */
@SuppressWarnings("ImmutableEnumChecker") // a spec is not changed after its constant is built
public enum AdminVerb {
    /** Creates a queue; an error if it exists. Returns nothing. */
    QUEUE_CREATE(
            "queue.create",
            "Create a queue.",
            changes(ONE_QUEUE, CREATE, STEPS, FREE).requires(NAME).acceptsSettings()),
    /** Deletes a queue; an error if it has messages or consumers, unless forced. Returns nothing. */
    QUEUE_DELETE(
            "queue.delete",
            "Delete a queue.",
            changes(ONE_QUEUE, MANAGE, STEPS, FREE).requires(NAME).accepts(FORCE, IF_IDLE, WITH_MESSAGES)),
    /** Changes the settings that are named and leaves the others. Returns nothing. */
    QUEUE_ALTER(
            "queue.alter",
            "Change settings of a queue.",
            changes(ONE_QUEUE, MANAGE, STEPS, FREE)
                    .requires(NAME)
                    .accepts(AdminArgument.UNSET)
                    .acceptsSettings()),
    /** A row per queue, by name. */
    QUEUE_LIST(
            "queue.list",
            "List queues.",
            lists(ALL_PARTITIONS, VISIBLE_ROWS, MERGED_LIST, CHARGED)
                    .accepts(PATTERN, LIMIT)
                    .returns(Columns.QUEUE_LIST)),
    /** One row with metrics and settings. */
    QUEUE_STAT(
            "queue.stat",
            "Show metrics and settings of a queue.",
            reads(ONE_QUEUE, DESCRIBE, STEPS, CHARGED).requires(NAME).returns(Columns.QUEUE_STAT)),

    /** Creates a topic; an error if it exists. Returns nothing. */
    TOPIC_CREATE(
            "topic.create",
            "Create a topic.",
            changes(ONE_TOPIC, CREATE, STEPS, FREE).requires(NAME).acceptsSettings()),
    /** Deletes a topic; an error if it has subscriptions or unread records, unless forced. Returns nothing. */
    TOPIC_DELETE(
            "topic.delete",
            "Delete a topic.",
            changes(ONE_TOPIC, MANAGE, STEPS, FREE).requires(NAME).accepts(FORCE, UNREAD, IF_IDLE, WITH_MESSAGES)),
    /** Changes the settings that are named and leaves the others. Returns nothing. */
    TOPIC_ALTER(
            "topic.alter",
            "Change settings of a topic.",
            changes(ONE_TOPIC, MANAGE, STEPS, FREE)
                    .requires(NAME)
                    .accepts(AdminArgument.UNSET)
                    .acceptsSettings()),
    /** A row per topic, by name. */
    TOPIC_LIST(
            "topic.list",
            "List topics.",
            lists(ALL_PARTITIONS, VISIBLE_ROWS, MERGED_LIST, CHARGED)
                    .accepts(PATTERN, LIMIT)
                    .returns(Columns.TOPIC_LIST)),
    /** One row with metrics and settings. */
    TOPIC_STAT(
            "topic.stat",
            "Show metrics and settings of a topic.",
            reads(ONE_TOPIC, DESCRIBE, STEPS, CHARGED).requires(NAME).returns(Columns.TOPIC_STAT)),

    /** A row per subscription, including unnamed ones, sorted by topic and name. */
    SUBSCRIPTION_LIST(
            "subscription.list",
            "List subscriptions of topics.",
            lists(ALL_PARTITIONS, VISIBLE_ROWS, MERGED_LIST, CHARGED)
                    .accepts(TOPIC, PATTERN, LIMIT)
                    .returns(Columns.SUBSCRIPTION_LIST)),
    /** Creates a durable subscription; an error if it exists. Returns nothing. */
    SUBSCRIPTION_CREATE(
            "subscription.create",
            "Create a durable subscription.",
            changes(ONE_TOPIC, MANAGE_AND_FILL, STEPS, FREE)
                    .requires(TOPIC, SUBSCRIPTION)
                    .accepts(CLIENT_ID, SHARED, SELECTOR, NO_LOCAL, AdminArgument.REPLACE)),
    /** Deletes a durable subscription with its messages; an error if it has consumers, unless forced. */
    SUBSCRIPTION_DELETE(
            "subscription.delete",
            "Delete a durable subscription.",
            changes(ONE_TOPIC, MANAGE, STEPS, FREE)
                    .requires(TOPIC, SUBSCRIPTION)
                    .accepts(CLIENT_ID, SHARED, FORCE, IF_IDLE, WITH_MESSAGES)),
    /** One row. */
    SUBSCRIPTION_STAT(
            "subscription.stat",
            "Show metrics of a subscription.",
            reads(ONE_TOPIC, DESCRIBE, STEPS, CHARGED)
                    .requires(TOPIC, SUBSCRIPTION)
                    .accepts(CLIENT_ID, SHARED)
                    .returns(Columns.SUBSCRIPTION_STAT)),

    /** Removes messages that are not in flight, oldest first. One row. */
    MESSAGE_PURGE(
            "message.purge",
            "Remove messages from a queue.",
            changes(ONE_QUEUE, MANAGE, STEPS, CHARGED)
                    .requires(NAME)
                    .accepts(
                            SELECTOR,
                            AdminArgument.MESSAGES,
                            LIMIT,
                            AdminArgument.DELAYED_ONLY,
                            AdminArgument.AVAILABLE_ONLY)
                    .returns(Columns.AFFECTED_COUNT)),
    /** Moves messages that are not in flight, oldest first, to another queue, as far as its limits allow. One row. */
    MESSAGE_MOVE(
            "message.move",
            "Move messages from one queue to another.",
            changes(ONE_QUEUE, MANAGE_AND_FILL, STEPS, CHARGED)
                    .requires(FROM, TO)
                    .accepts(SELECTOR, AdminArgument.MESSAGES, LIMIT, AdminArgument.DELAYED_ONLY)
                    .returns(Columns.MESSAGE_MOVE)),

    /**
     * A row per transaction and participating partition, and per commit that other partitions have not yet confirmed. A
     * transaction has the same name on all partitions. A Kafka transaction has one row, from its coordinator.
     */
    TRANSACTION_LIST(
            "transaction.list",
            "List open, prepared and incompletely committed transactions.",
            lists(ALL_PARTITIONS, MONITOR_OR_RECOVER, EACH_LOG, CHARGED)
                    .accepts(LIMIT)
                    .returns(Columns.TRANSACTION_LIST)),
    /**
     * For a branch whose transaction manager will not recover it. One row, from the branch's coordinating partition.
     */
    TRANSACTION_COMMIT(
            "transaction.commit",
            "Heuristically commit a prepared XA branch.",
            changes(ALL_PARTITIONS, RECOVER, EACH_LOG, FREE).requires(BRANCH).returns(Columns.BRANCH_OUTCOME)),
    /** As {@link #TRANSACTION_COMMIT}. It also takes a {@link KafkaTransactionName}. */
    TRANSACTION_ROLLBACK(
            "transaction.rollback",
            "Heuristically roll back a prepared XA branch, or abort a Kafka transaction.",
            changes(ALL_PARTITIONS, RECOVER, EACH_LOG, FREE).requires(BRANCH).returns(Columns.BRANCH_OUTCOME)),
    /** Replaces the transaction manager's forget call after a heuristic decision. */
    TRANSACTION_FORGET(
            "transaction.forget",
            "Forget a heuristically completed XA branch.",
            changes(ALL_PARTITIONS, RECOVER, EACH_LOG, FREE).requires(BRANCH).returns(Columns.BRANCH_OUTCOME)),

    /** A row per partition. */
    NODE_STAT(
            "node.stat",
            "Show metrics of the node's partitions.",
            reads(ALL_PARTITIONS, MONITOR, EACH_LOG, FREE).returns(Columns.NODE_STAT)),
    /** Returns when the online backup is complete. A row per partition. */
    NODE_BACKUP(
            "node.backup",
            "Back up the running server or cluster into a new directory.",
            changes(ALL_PARTITIONS, ADMIN, EACH_LOG, FREE).requires(LABEL).returns(Columns.NODE_BACKUP)),

    /** A row per node. Any node responds, whether or not it is a leader. */
    CLUSTER_STATUS(
            "cluster.status",
            "Show the cluster's nodes and the partitions they lead.",
            reads(CLUSTER, OPEN, SERVICE, FREE).returns(Columns.CLUSTER_STATUS)),
    /** A row per node and problem. Any node responds, also a standalone one. */
    CLUSTER_PROBLEMS(
            "cluster.problems",
            "Show what is wrong with each node, and what to do about it.",
            reads(CLUSTER, OPEN, SERVICE, FREE).returns(Columns.CLUSTER_PROBLEMS)),
    /** A row per partition. Any node responds. */
    CLUSTER_PARTITIONS(
            "cluster.partitions",
            "Show the leader and replicas of each partition.",
            reads(CLUSTER, OPEN, SERVICE, FREE).returns(Columns.CLUSTER_PARTITIONS)),
    /** Completes when the drain is committed; leadership moves within seconds. Returns nothing. */
    CLUSTER_DRAIN(
            "cluster.drain",
            "Move all leadership away from a node, for maintenance.",
            changes(CLUSTER, ADMIN, SERVICE, FREE).requires(NODE).accepts(UNDO)),
    /**
     * Completes when the reassignment is committed, as do the following verbs; {@link #CLUSTER_MOVES} shows the
     * progress. Returns nothing.
     */
    CLUSTER_MOVE(
            "cluster.move",
            "Reassign the replicas of a partition.",
            changes(CLUSTER, ADMIN, SERVICE, FREE).requires(PARTITION).accepts(NODES, FEWER)),
    /** Returns nothing. */
    CLUSTER_REBALANCE(
            "cluster.rebalance",
            "Balance replicas and leaders across the online nodes.",
            changes(CLUSTER, ADMIN, SERVICE, FREE)),
    /** Fails with instructions if the node has not connected. Returns nothing. */
    CLUSTER_JOIN(
            "cluster.join",
            "Assign replicas and leaders to a newly started node.",
            changes(CLUSTER, ADMIN, SERVICE, FREE).requires(NODE)),
    /** Returns nothing. */
    CLUSTER_LEAVE(
            "cluster.leave",
            "Decommission a node, online or offline: move its replicas to other nodes.",
            changes(CLUSTER, ADMIN, SERVICE, FREE).requires(NODE).accepts(UNDO, FEWER)),
    /** Fails while a node is offline or supports a lower level than the others. Returns the resulting level. */
    CLUSTER_UPGRADE(
            "cluster.upgrade",
            "Raise the cluster level after an upgrade. Older releases cannot rejoin.",
            changes(CLUSTER, ADMIN, SERVICE, FREE).returns(Columns.CLUSTER_UPGRADE)),
    /** One row. A standalone server responds too. */
    CLUSTER_SETTINGS(
            "cluster.settings",
            "Show the number of log partitions, the replication factor and the leader zone.",
            reads(CLUSTER, OPEN, SERVICE, FREE).returns(Columns.CLUSTER_SETTINGS)),
    /**
     * A cluster responds when the change is committed, a standalone server when it is done. Idempotent. Returns
     * nothing.
     */
    CLUSTER_GROW(
            "cluster.grow",
            "Permanently add log partitions for new destinations. Rules out server split.",
            changes(CLUSTER, ADMIN, SERVICE, FREE).requires(PARTITION_COUNT)),
    /** Starts a rebalance. Returns nothing. */
    CLUSTER_REPLICATION_FACTOR(
            "cluster.replication-factor",
            "Set the number of replicas of every partition.",
            changes(CLUSTER, ADMIN, SERVICE, FREE).requires(FACTOR).accepts(FEWER)),
    /** Starts a rebalance. Returns nothing. */
    CLUSTER_LEADER_ZONE(
            "cluster.leader-zone",
            "Prefer one zone for the leaders of all partitions.",
            changes(CLUSTER, ADMIN, SERVICE, FREE).requires(ZONE)),
    /** A row per change in progress. */
    CLUSTER_MOVES(
            "cluster.moves",
            "Show the progress of replica reassignments.",
            reads(CLUSTER, OPEN, SERVICE, FREE).returns(Columns.CLUSTER_MOVES)),

    /** One row. */
    ACL_STATUS(
            "acl.status",
            "Show whether the access rules are enforced.",
            reads(ACCESS_RULES, MONITOR, SERVICE, FREE).returns(Columns.ACL_STATUS)),
    /** A row per rule. */
    ACL_LIST(
            "acl.list",
            "List grants, role assignments and limits.",
            lists(ACCESS_RULES, ADMIN, SERVICE, FREE).returns(Columns.ACL_LIST)),
    /** Returns the status when every partition has applied the change. */
    ACL_GRANT(
            "acl.grant",
            "Grant rights to a user, group or role.",
            changes(ACCESS_RULES, ADMIN, SERVICE, FREE)
                    .requires(PRINCIPAL, RIGHTS)
                    .accepts(ON)
                    .returns(Columns.ACL_STATUS)),
    /** Returns the status when every partition has applied the change. */
    ACL_REVOKE(
            "acl.revoke",
            "Remove a grant, also from open connections.",
            changes(ACCESS_RULES, ADMIN, SERVICE, FREE)
                    .requires(PRINCIPAL, RIGHTS)
                    .accepts(ON)
                    .returns(Columns.ACL_STATUS)),
    /** Returns the status when every partition has applied the change. */
    ACL_ASSIGN(
            "acl.assign",
            "Give a role to a user or group.",
            changes(ACCESS_RULES, ADMIN, SERVICE, FREE)
                    .requires(PRINCIPAL, ROLE)
                    .returns(Columns.ACL_STATUS)),
    /** Returns the status when every partition has applied the change. */
    ACL_UNASSIGN(
            "acl.unassign",
            "Take a role from a user or group.",
            changes(ACCESS_RULES, ADMIN, SERVICE, FREE)
                    .requires(PRINCIPAL, ROLE)
                    .returns(Columns.ACL_STATUS)),
    /** Returns the status when every partition has applied the change. */
    ACL_LIMIT(
            "acl.limit",
            "Limit the connections and the send rate of each matching user.",
            changes(ACCESS_RULES, ADMIN, SERVICE, FREE)
                    .requires(PRINCIPAL)
                    .accepts(MAX_CONNECTIONS, MAX_RATE)
                    .returns(Columns.ACL_STATUS)),
    /** Returns the status when every partition has applied the change. */
    ACL_ENABLE(
            "acl.enable",
            "Enforce the rules: deny everything that is not granted.",
            changes(ACCESS_RULES, ADMIN, SERVICE, FREE).returns(Columns.ACL_STATUS)),
    /** Returns the status when every partition has applied the change. */
    ACL_DISABLE(
            "acl.disable",
            "Stop enforcing the rules, and keep them.",
            changes(ACCESS_RULES, ADMIN, SERVICE, FREE).returns(Columns.ACL_STATUS)),
    /** A row per client connection of the cluster. A single partition knows only the clients that are attached to it. */
    CONNECTION_LIST(
            "connection.list",
            "List client connections.",
            lists(CONNECTIONS, MONITOR, MERGED_LIST, CHARGED)
                    .accepts(CLIENT, LIMIT)
                    .returns(Columns.CONNECTION_LIST)),
    /** The client does not reconnect. Its open transactions roll back and its messages are redelivered. Returns nothing. */
    CONNECTION_CLOSE(
            "connection.close",
            "Close a client connection and release its messages.",
            changes(CONNECTIONS, ADMIN, STEPS, FREE).requires(CONNECTION)),
    /** A row per consumer and partition, by destination. */
    CONSUMER_LIST(
            "consumer.list",
            "List consumers and the messages they hold.",
            lists(ALL_PARTITIONS, MONITOR, MERGED_LIST, CHARGED)
                    .accepts(PATTERN, CONNECTION, LIMIT)
                    .returns(Columns.CONSUMER_LIST)),
    /** A row per consumer group, by name. */
    GROUP_LIST(
            "group.list",
            "List Kafka consumer groups and their lag.",
            lists(GROUPS, VISIBLE_ROWS, SERVICE, FREE)
                    .accepts(ONLY_TOPIC, LIMIT)
                    .returns(Columns.GROUP_LIST)),
    /** A row per stream partition, then one per member without partitions. */
    GROUP_DESCRIBE(
            "group.describe",
            "Show the offsets, lag and members of a consumer group.",
            reads(GROUPS, VISIBLE_ROWS, SERVICE, FREE).requires(GROUP).returns(Columns.GROUP_DESCRIBE)),
    /** An error if the group has members. Returns nothing. */
    GROUP_DELETE(
            "group.delete",
            "Delete a consumer group and its offsets.",
            changes(GROUPS, DELETE_GROUP, SERVICE, FREE).requires(GROUP)),
    /** An error if the group has members. A row per stream partition. */
    GROUP_RESET(
            "group.reset",
            "Set the offsets of a stopped consumer group.",
            changes(GROUPS, USE_GROUP, SERVICE, FREE)
                    .requires(GROUP, POSITION)
                    .accepts(ONLY_TOPIC, ONLY_STREAM_PARTITION, DRY_RUN)
                    .returns(Columns.GROUP_RESET)),

    /** Sets {@link DestinationSetting#PAUSED}. Returns nothing. */
    QUEUE_PAUSE(
            "queue.pause",
            "Stop dispatching from a queue. It still accepts messages.",
            changes(ONE_QUEUE, MANAGE, STEPS, FREE).requires(NAME)),
    /** Clears {@link DestinationSetting#PAUSED}. Returns nothing. */
    QUEUE_RESUME(
            "queue.resume",
            "Resume dispatching from a paused queue.",
            changes(ONE_QUEUE, MANAGE, STEPS, FREE).requires(NAME)),
    /** At least one row per partition of the queue. */
    QUEUE_DIAGNOSE(
            "queue.diagnose",
            "Explain why a queue's messages are not being consumed.",
            reads(ONE_QUEUE, MANAGE_OR_MONITOR, EACH_QUEUE_PARTITION, FREE)
                    .requires(NAME)
                    .returns(Columns.QUEUE_DIAGNOSE)),
    /** Each message moves atomically. A row per original destination. */
    MESSAGE_RETRY(
            "message.retry",
            "Move dead letters back to their original queues.",
            changes(ONE_QUEUE, MANAGE_AND_FILL, STEPS, CHARGED)
                    .requires(NAME)
                    .accepts(SELECTOR, AdminArgument.MESSAGES, LIMIT, DRY_RUN, ONLY_TO)
                    .returns(Columns.MESSAGE_RETRY)),
    /** A row per stream partition. */
    STREAM_OFFSETS(
            "stream.describe",
            "Show the offsets of a stream's partitions.",
            reads(ONE_TOPIC, DESCRIBE, EACH_QUEUE_PARTITION, CHARGED)
                    .requires(NAME)
                    .accepts(AT)
                    .returns(Columns.STREAM_OFFSETS)),
    /** A row per stream partition and durable subscription. */
    STREAM_LAG(
            "stream.lag",
            "Show the lag of a stream's durable subscriptions.",
            reads(ONE_TOPIC, DESCRIBE, EACH_QUEUE_PARTITION, CHARGED)
                    .requires(NAME)
                    .returns(Columns.STREAM_LAG)),
    /** A row per topic. Only the given partition is queried, or else the home of the given name. An unknown topic has no row. */
    TOPIC_LAYOUT(
            "topic.layout",
            "Show which log holds each partition of a topic.",
            reads(ALL_PARTITIONS, VISIBLE_ROWS, STEPS, CHARGED)
                    .accepts(NAME, PARTITION, HELD)
                    .returns(Columns.TOPIC_LAYOUT)),
    /** Needs retention and no consumers. Atomic across partitions from cluster level 3. One row. */
    QUEUE_REWIND(
            "queue.rewind",
            "Deliver a queue's retained messages again.",
            changes(ONE_QUEUE, MANAGE, STEPS, CHARGED)
                    .requires(NAME)
                    .accepts(REWIND_TO, SELECTOR, DRY_RUN, CHECK)
                    .returns(Columns.REPLAY)),
    /** As {@link #QUEUE_REWIND}. */
    SUBSCRIPTION_REWIND(
            "subscription.rewind",
            "Deliver a topic's retained messages to a durable subscription again.",
            changes(ONE_TOPIC, MANAGE, STEPS, CHARGED)
                    .requires(TOPIC, SUBSCRIPTION)
                    .accepts(CLIENT_ID, SHARED, REWIND_TO, REWIND_PARTITION, SELECTOR, DRY_RUN, CHECK)
                    .returns(Columns.REPLAY)),
    /** The new queue has the settings and partitions of the source. One row. */
    QUEUE_FORK(
            "queue.fork",
            "Create a queue with the messages of another one, without copying their bodies.",
            changes(ONE_QUEUE, MANAGE_AND_FILL, STEPS, CHARGED)
                    .requires(NAME, FORK_NAME)
                    .accepts(FORK_FROM, SELECTOR, DRY_RUN, CHECK)
                    .returns(Columns.REPLAY)),
    /** A row per event, oldest first, then rows without a time for the present state and for what is unknown. */
    MESSAGE_TRACE(
            "message.trace",
            "Show what the log knows about a message.",
            reads(ALL_PARTITIONS, MONITOR, STEPS, CHARGED).requires(MESSAGE_ID).returns(Columns.MESSAGE_TRACE)),
    /** Not atomic across partitions, and can be repeated. A row per stream partition. */
    STREAM_TRIM(
            "stream.trim",
            "Delete a stream's messages before a position. Subscriptions keep their backlog.",
            changes(ONE_TOPIC, MANAGE, STEPS, CHARGED)
                    .requires(NAME, BEFORE)
                    .accepts(REWIND_PARTITION, DRY_RUN)
                    .returns(Columns.STREAM_TRIM)),
    /** A row per mirror. */
    MIRROR_LIST(
            "mirror.list",
            "List the mirrors of a server or cluster, and how far behind they are.",
            reads(ALL_PARTITIONS, MONITOR, EACH_LOG, FREE).returns(Columns.MIRROR_LIST)),
    /** A mirror that still runs is listed again with its next cut. */
    MIRROR_FORGET(
            "mirror.forget",
            "Stop expecting a retired mirror and keeping logs for it.",
            changes(ALL_PARTITIONS, ADMIN, EACH_LOG, FREE).requires(AdminArgument.MIRROR)),
    /** Returns the connections. New ones may be opened. */
    CONNECTION_CLOSE_ALL(
            "connection.close-all",
            "Close all connections of a user or an address.",
            changes(CONNECTIONS, ADMIN, SERVICE, FREE)
                    .accepts(AdminArgument.OF_USER, AdminArgument.ADDRESS, DRY_RUN)
                    .returns(Columns.CONNECTION_LIST)),
    /** Those of the cluster, and this node's local users and superusers. */
    USER_LIST(
            "user.list",
            "List the users.",
            lists(VerbSpec.Scope.USERS, ADMIN, SERVICE, FREE).returns(Columns.USER_LIST)),
    /** Returns when every partition has applied the change. */
    USER_ADD(
            "user.add",
            "Add a user.",
            changes(VerbSpec.Scope.USERS, ADMIN, SERVICE, FREE)
                    .requires(AdminArgument.USER)
                    .accepts(AdminArgument.PASSWORD, AdminArgument.GENERATE, AdminArgument.SCRAM, AdminArgument.HASH)
                    .returns(Columns.USER_PASSWORD)),
    /** Returns when every partition has applied the change. */
    USER_PASSWORD(
            "user.password",
            "Change a user's password. Open connections are not affected.",
            changes(VerbSpec.Scope.USERS, ADMIN, SERVICE, FREE)
                    .requires(AdminArgument.USER)
                    .accepts(
                            AdminArgument.PASSWORD, AdminArgument.GENERATE, AdminArgument.SCRAM, AdminArgument.KEEP_OLD)
                    .returns(Columns.USER_PASSWORD)),
    /** Returns nothing. */
    USER_DROP_OLD(
            "user.drop-old",
            "End a rotation: only the newer password works. Open connections stay.",
            changes(VerbSpec.Scope.USERS, ADMIN, SERVICE, FREE).requires(AdminArgument.USER)),
    /** Returns nothing. */
    USER_DISABLE(
            "user.disable",
            "Refuse a user's logins and end their connections, but keep the password.",
            changes(VerbSpec.Scope.USERS, ADMIN, SERVICE, FREE).requires(AdminArgument.USER)),
    /** Returns nothing. */
    USER_ENABLE(
            "user.enable",
            "Let a disabled user log in again.",
            changes(VerbSpec.Scope.USERS, ADMIN, SERVICE, FREE).requires(AdminArgument.USER)),
    /** Returns nothing. */
    USER_REMOVE(
            "user.remove",
            "Remove a user and end their connections. Their access rules stay.",
            changes(VerbSpec.Scope.USERS, ADMIN, SERVICE, FREE).requires(AdminArgument.USER)),

    /** A row per destination and connection that has sent to it, and one per user for the closed connections. */
    PRODUCER_LIST(
            "producer.list",
            "List the connections that send to each destination, and their rates.",
            lists(CONNECTIONS, MONITOR, MERGED_LIST, CHARGED)
                    .accepts(PATTERN, CONNECTION, LIMIT)
                    .returns(Columns.PRODUCER_LIST)),
    /** A row per user. Closed connections count too. */
    CONNECTION_RATES(
            "connection.rates",
            "Show the send and acknowledgment rates of each user.",
            lists(ALL_PARTITIONS, MONITOR, MERGED_LIST, CHARGED).accepts(LIMIT).returns(Columns.CONNECTION_RATES)),
    /** A row per idle queue. Each deletion is atomic, and checks again. */
    QUEUE_DELETE_IDLE(
            "queue.delete-idle",
            "Delete the matching queues that have not been used for some time.",
            changes(ALL_PARTITIONS, ADMIN, SERVICE, FREE)
                    .requires(MATCHING, IDLE)
                    .accepts(WITH_MESSAGES, DRY_RUN)
                    .returns(Columns.IDLE_DESTINATIONS)),
    /** As {@link #QUEUE_DELETE_IDLE}. */
    TOPIC_DELETE_IDLE(
            "topic.delete-idle",
            "Delete the matching topics that have not been used for some time.",
            changes(ALL_PARTITIONS, ADMIN, SERVICE, FREE)
                    .requires(MATCHING, IDLE)
                    .accepts(WITH_MESSAGES, DRY_RUN)
                    .returns(Columns.IDLE_DESTINATIONS)),
    /** As {@link #QUEUE_DELETE_IDLE}. */
    SUBSCRIPTION_DELETE_IDLE(
            "subscription.delete-idle",
            "Delete the matching durable subscriptions that have long had no consumer.",
            changes(ALL_PARTITIONS, ADMIN, SERVICE, FREE)
                    .requires(MATCHING, IDLE)
                    .accepts(TOPIC, WITH_MESSAGES, DRY_RUN)
                    .returns(Columns.IDLE_SUBSCRIPTIONS)),
    /** A row per node and logger. */
    NODE_LOG_LEVELS(
            "node.log-levels",
            "Show the log levels of the nodes.",
            reads(ALL_PARTITIONS, MONITOR, SERVICE, FREE).accepts(ONLY_NODE).returns(Columns.LOG_LEVELS)),
    /** A row per node; an error if none has changed. */
    NODE_SET_LOG_LEVEL(
            "node.set-log-level",
            "Change the log level of the running nodes for some time.",
            changes(ALL_PARTITIONS, ADMIN, SERVICE, FREE)
                    .requires(LOG_LEVEL)
                    .accepts(LOGGER, FOR, ONLY_NODE)
                    .returns(Columns.LOG_LEVELS)),

    /** Both must exist; an error if they are bound already, unless the binding is to be replaced. Returns nothing. */
    TOPIC_BIND(
            "topic.bind",
            "Copy the new messages of a topic or stream to a queue.",
            changes(ONE_TOPIC, MANAGE_AND_FILL, STEPS, FREE)
                    .requires(TOPIC, AdminArgument.QUEUE)
                    .accepts(SELECTOR, AdminArgument.REPLACE)),

    /** Earlier messages still reach the queue. Returns nothing. */
    TOPIC_UNBIND(
            "topic.unbind",
            "Stop copying a topic's messages to a queue.",
            changes(ONE_TOPIC, MANAGE, STEPS, FREE).requires(TOPIC, AdminArgument.QUEUE)),

    /** A row per binding. */
    TOPIC_BINDINGS(
            "topic.bindings",
            "List the queues that are bound to topics.",
            lists(ALL_PARTITIONS, VISIBLE_ROWS, MERGED_LIST, CHARGED)
                    .accepts(TOPIC, AdminArgument.QUEUE, LIMIT)
                    .returns(Columns.BINDINGS)),
    /** Ends the delays, earliest first. Not atomic across partitions, and can be repeated. One row. */
    MESSAGE_DELIVER(
            "message.deliver",
            "Deliver a queue's delayed messages now.",
            changes(ONE_QUEUE, MANAGE, STEPS, CHARGED)
                    .requires(NAME)
                    .accepts(SELECTOR, AdminArgument.MESSAGES, LIMIT)
                    .returns(Columns.AFFECTED_COUNT)),

    /** A row per setting that differs from the configuration. Each destination changes atomically; it can be repeated. */
    DESTINATION_APPLY_RULES(
            "destination.apply-rules",
            "Give existing queues and topics the settings of the present rules and defaults.",
            changes(ALL_PARTITIONS, ADMIN, SERVICE, FREE)
                    .accepts(PATTERN, DRY_RUN, AdminArgument.OVERRIDE_UNKNOWN)
                    .returns(Columns.APPLIED_RULES));

    private final String key;
    private final String description;
    private final VerbSpec spec;

    AdminVerb(String key, String description, VerbSpec spec) {
        this.key = key;
        this.description = description;
        this.spec = spec;
    }

    /**
     * Looks up a verb by name.
     *
     * @throws InvalidArgumentException if there is none; suggests the nearest name
     */
    public static AdminVerb named(String key) throws InvalidArgumentException {
        List<String> known = new ArrayList<>();
        for (AdminVerb verb : values()) {
            if (verb.key.equals(key)) {
                return verb;
            }
            known.add(verb.key);
        }
        throw new InvalidArgumentException(
                "administrative command \"" + key + "\" is not known" + NearestName.hint(key, known));
    }

    /** The name in frames, such as {@code queue.create}. */
    public String key() {
        return key;
    }

    /** The help text. */
    public String description() {
        return description;
    }

    /** The required arguments. */
    public List<AdminArgument> required() {
        return spec.required;
    }

    /** The optional arguments. */
    public List<AdminArgument> optional() {
        return spec.optional;
    }

    /** Whether the keys of {@link DestinationSetting} are also accepted as arguments. */
    public boolean takesSettings() {
        return spec.takesSettings;
    }

    /** The columns of its rows; empty if it returns none. */
    public List<String> columns() {
        return spec.columns;
    }

    /**
     * The argument that names the destination whose partition receives the request.
     *
     * @return empty if the request goes to the cluster, or to all partitions with the rows merged
     */
    public Optional<AdminArgument> destinationArgument() {
        return spec.required.stream().filter(AdminArgument::isDestination).findFirst();
    }

    /** Whether it concerns client connections, which each node tracks locally. */
    public boolean isOfConnections() {
        return spec.scope == CONNECTIONS;
    }

    /** Whether it is about one queue, which may be on several partitions. */
    public boolean isOfOneQueue() {
        return spec.scope == ONE_QUEUE;
    }

    /** Whether it concerns consumer groups. */
    public boolean isOfGroups() {
        return spec.scope == GROUPS;
    }

    /** Whether it reads or changes the access rules. */
    public boolean isOfAccessRules() {
        return spec.scope == ACCESS_RULES;
    }

    /** Whether it deletes the idle ones among many destinations or subscriptions. */
    public boolean deletesIdle() {
        return spec.required.contains(IDLE);
    }

    /** Whether it reads or changes the users. */
    public boolean isOfUsers() {
        return spec.scope == VerbSpec.Scope.USERS;
    }

    /** Whether the request goes to the cluster, addressed as partition 0 on any node. */
    public boolean isOfCluster() {
        return spec.scope == CLUSTER;
    }

    /** The rights that it needs. */
    public VerbSpec.Access access() {
        return spec.access;
    }

    /** How it reaches the partitions. */
    public VerbSpec.Route route() {
        return spec.route;
    }

    /** Whether it counts against a partition's budget for pending requests. */
    public boolean isCharged() {
        return spec.budget == CHARGED;
    }

    /** Whether it changes nothing. */
    public boolean isReadOnly() {
        return spec.effect != VerbSpec.Effect.CHANGES;
    }

    /** Whether it only reads what a node knows by itself, so that a node without a quorum responds to it. */
    public boolean needsNoQuorum() {
        return isReadOnly() && (isOfCluster() || isOfAccessRules() || isOfUsers() || this == NODE_LOG_LEVELS);
    }

    /** Whether it lists all objects of a kind, so that its result may be long. */
    public boolean isList() {
        return spec.effect == VerbSpec.Effect.LISTS;
    }

    /**
     * Validates the arguments of a command.
     *
     * @throws InvalidArgumentException if one is missing, unknown or out of range; suggests the nearest name
     */
    public AdminRequest parse(Map<String, String> arguments) throws InvalidArgumentException {
        spec.check(key, arguments);
        return new AdminRequest(this, arguments);
    }
}
