package io.corduroy.protocol.admin;

import static io.corduroy.protocol.admin.AdminArgument.ADDRESS;
import static io.corduroy.protocol.admin.AdminArgument.AT;
import static io.corduroy.protocol.admin.AdminArgument.AVAILABLE_ONLY;
import static io.corduroy.protocol.admin.AdminArgument.BEFORE;
import static io.corduroy.protocol.admin.AdminArgument.BRANCH;
import static io.corduroy.protocol.admin.AdminArgument.CHECK;
import static io.corduroy.protocol.admin.AdminArgument.CLIENT;
import static io.corduroy.protocol.admin.AdminArgument.CLIENT_ID;
import static io.corduroy.protocol.admin.AdminArgument.CONNECTION;
import static io.corduroy.protocol.admin.AdminArgument.DELAYED_ONLY;
import static io.corduroy.protocol.admin.AdminArgument.DRY_RUN;
import static io.corduroy.protocol.admin.AdminArgument.FACTOR;
import static io.corduroy.protocol.admin.AdminArgument.FEWER;
import static io.corduroy.protocol.admin.AdminArgument.FOR;
import static io.corduroy.protocol.admin.AdminArgument.FORCE;
import static io.corduroy.protocol.admin.AdminArgument.FORK_FROM;
import static io.corduroy.protocol.admin.AdminArgument.FORK_NAME;
import static io.corduroy.protocol.admin.AdminArgument.FROM;
import static io.corduroy.protocol.admin.AdminArgument.GENERATE;
import static io.corduroy.protocol.admin.AdminArgument.GROUP;
import static io.corduroy.protocol.admin.AdminArgument.HASH;
import static io.corduroy.protocol.admin.AdminArgument.HELD;
import static io.corduroy.protocol.admin.AdminArgument.IDLE;
import static io.corduroy.protocol.admin.AdminArgument.IF_IDLE;
import static io.corduroy.protocol.admin.AdminArgument.KEEP_OLD;
import static io.corduroy.protocol.admin.AdminArgument.LABEL;
import static io.corduroy.protocol.admin.AdminArgument.LIMIT;
import static io.corduroy.protocol.admin.AdminArgument.LOGGER;
import static io.corduroy.protocol.admin.AdminArgument.LOG_LEVEL;
import static io.corduroy.protocol.admin.AdminArgument.MATCHING;
import static io.corduroy.protocol.admin.AdminArgument.MAX_CONNECTIONS;
import static io.corduroy.protocol.admin.AdminArgument.MAX_RATE;
import static io.corduroy.protocol.admin.AdminArgument.MESSAGES;
import static io.corduroy.protocol.admin.AdminArgument.MESSAGE_ID;
import static io.corduroy.protocol.admin.AdminArgument.MIRROR;
import static io.corduroy.protocol.admin.AdminArgument.NAME;
import static io.corduroy.protocol.admin.AdminArgument.NODE;
import static io.corduroy.protocol.admin.AdminArgument.NODES;
import static io.corduroy.protocol.admin.AdminArgument.NO_LOCAL;
import static io.corduroy.protocol.admin.AdminArgument.OF_USER;
import static io.corduroy.protocol.admin.AdminArgument.ON;
import static io.corduroy.protocol.admin.AdminArgument.ONLY_NODE;
import static io.corduroy.protocol.admin.AdminArgument.ONLY_STREAM_PARTITION;
import static io.corduroy.protocol.admin.AdminArgument.ONLY_TO;
import static io.corduroy.protocol.admin.AdminArgument.ONLY_TOPIC;
import static io.corduroy.protocol.admin.AdminArgument.OVERRIDE_UNKNOWN;
import static io.corduroy.protocol.admin.AdminArgument.PARTITION;
import static io.corduroy.protocol.admin.AdminArgument.PARTITION_COUNT;
import static io.corduroy.protocol.admin.AdminArgument.PASSWORD;
import static io.corduroy.protocol.admin.AdminArgument.PATTERN;
import static io.corduroy.protocol.admin.AdminArgument.POSITION;
import static io.corduroy.protocol.admin.AdminArgument.PRINCIPAL;
import static io.corduroy.protocol.admin.AdminArgument.QUEUE;
import static io.corduroy.protocol.admin.AdminArgument.REPLACE;
import static io.corduroy.protocol.admin.AdminArgument.REWIND_PARTITION;
import static io.corduroy.protocol.admin.AdminArgument.REWIND_TO;
import static io.corduroy.protocol.admin.AdminArgument.RIGHTS;
import static io.corduroy.protocol.admin.AdminArgument.ROLE;
import static io.corduroy.protocol.admin.AdminArgument.SCRAM;
import static io.corduroy.protocol.admin.AdminArgument.SELECTOR;
import static io.corduroy.protocol.admin.AdminArgument.SHARED;
import static io.corduroy.protocol.admin.AdminArgument.SUBSCRIPTION;
import static io.corduroy.protocol.admin.AdminArgument.TO;
import static io.corduroy.protocol.admin.AdminArgument.TOPIC;
import static io.corduroy.protocol.admin.AdminArgument.UNDO;
import static io.corduroy.protocol.admin.AdminArgument.UNREAD;
import static io.corduroy.protocol.admin.AdminArgument.UNSET;
import static io.corduroy.protocol.admin.AdminArgument.USER;
import static io.corduroy.protocol.admin.AdminArgument.WITH_MESSAGES;
import static io.corduroy.protocol.admin.AdminArgument.ZONE;
import static io.corduroy.protocol.admin.VerbSpec.Access.ADMIN;
import static io.corduroy.protocol.admin.VerbSpec.Access.CREATE;
import static io.corduroy.protocol.admin.VerbSpec.Access.DELETE_GROUP;
import static io.corduroy.protocol.admin.VerbSpec.Access.DESCRIBE;
import static io.corduroy.protocol.admin.VerbSpec.Access.MANAGE;
import static io.corduroy.protocol.admin.VerbSpec.Access.MANAGE_AND_FILL;
import static io.corduroy.protocol.admin.VerbSpec.Access.MANAGE_OR_MONITOR;
import static io.corduroy.protocol.admin.VerbSpec.Access.MONITOR;
import static io.corduroy.protocol.admin.VerbSpec.Access.MONITOR_OR_RECOVER;
import static io.corduroy.protocol.admin.VerbSpec.Access.OPEN;
import static io.corduroy.protocol.admin.VerbSpec.Access.RECOVER;
import static io.corduroy.protocol.admin.VerbSpec.Access.USE_GROUP;
import static io.corduroy.protocol.admin.VerbSpec.Access.VISIBLE_ROWS;
import static io.corduroy.protocol.admin.VerbSpec.Budget.CHARGED;
import static io.corduroy.protocol.admin.VerbSpec.Budget.FREE;
import static io.corduroy.protocol.admin.VerbSpec.Route.EACH_LOG;
import static io.corduroy.protocol.admin.VerbSpec.Route.EACH_QUEUE_PARTITION;
import static io.corduroy.protocol.admin.VerbSpec.Route.MERGED_LIST;
import static io.corduroy.protocol.admin.VerbSpec.Route.SERVICE;
import static io.corduroy.protocol.admin.VerbSpec.Route.STEPS;
import static io.corduroy.protocol.admin.VerbSpec.Scope.ACCESS_RULES;
import static io.corduroy.protocol.admin.VerbSpec.Scope.ALL_PARTITIONS;
import static io.corduroy.protocol.admin.VerbSpec.Scope.CLUSTER;
import static io.corduroy.protocol.admin.VerbSpec.Scope.CONNECTIONS;
import static io.corduroy.protocol.admin.VerbSpec.Scope.GROUPS;
import static io.corduroy.protocol.admin.VerbSpec.Scope.ONE_QUEUE;
import static io.corduroy.protocol.admin.VerbSpec.Scope.ONE_TOPIC;
import static io.corduroy.protocol.admin.VerbSpec.Scope.USERS;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminColumn.Columns;

/** Declares the scope, right, route, budget, arguments and columns of every verb. The server, the command and the console all follow it. */
final class VerbTable {
    private VerbTable() {}

    static VerbSpec specOf(AdminVerb verb) {
        return switch (verb) {
            case QUEUE_CREATE ->
                new VerbSpec(ONE_QUEUE, CREATE, STEPS, FREE).requires(NAME).acceptsSettings();
            case QUEUE_DELETE ->
                new VerbSpec(ONE_QUEUE, MANAGE, STEPS, FREE).requires(NAME).accepts(FORCE, IF_IDLE, WITH_MESSAGES);
            case QUEUE_ALTER ->
                new VerbSpec(ONE_QUEUE, MANAGE, STEPS, FREE)
                        .requires(NAME)
                        .accepts(UNSET)
                        .acceptsSettings();
            case QUEUE_LIST ->
                new VerbSpec(ALL_PARTITIONS, VISIBLE_ROWS, MERGED_LIST, CHARGED)
                        .accepts(PATTERN, LIMIT)
                        .returns(Columns.QUEUE_LIST);
            case QUEUE_STAT ->
                new VerbSpec(ONE_QUEUE, DESCRIBE, STEPS, CHARGED).requires(NAME).returns(Columns.QUEUE_STAT);
            case QUEUE_PAUSE, QUEUE_RESUME ->
                new VerbSpec(ONE_QUEUE, MANAGE, STEPS, FREE).requires(NAME).acceptsSubscription();
            case QUEUE_DIAGNOSE ->
                new VerbSpec(ONE_QUEUE, MANAGE_OR_MONITOR, EACH_QUEUE_PARTITION, FREE)
                        .requires(NAME)
                        .acceptsSubscription()
                        .returns(Columns.QUEUE_DIAGNOSE);
            case QUEUE_REWIND ->
                new VerbSpec(ONE_QUEUE, MANAGE, STEPS, CHARGED)
                        .requires(NAME)
                        .accepts(REWIND_TO, SELECTOR, DRY_RUN, CHECK)
                        .returns(Columns.REPLAY);
            case QUEUE_FORK ->
                new VerbSpec(ONE_QUEUE, MANAGE_AND_FILL, STEPS, CHARGED)
                        .requires(NAME, FORK_NAME)
                        .accepts(FORK_FROM, SELECTOR, DRY_RUN, CHECK)
                        .returns(Columns.REPLAY);
            case QUEUE_DELETE_IDLE, TOPIC_DELETE_IDLE ->
                new VerbSpec(ALL_PARTITIONS, ADMIN, SERVICE, FREE)
                        .requires(MATCHING, IDLE)
                        .accepts(WITH_MESSAGES, DRY_RUN)
                        .returns(Columns.IDLE_DESTINATIONS);

            case TOPIC_CREATE ->
                new VerbSpec(ONE_TOPIC, CREATE, STEPS, FREE).requires(NAME).acceptsSettings();
            case TOPIC_DELETE ->
                new VerbSpec(ONE_TOPIC, MANAGE, STEPS, FREE)
                        .requires(NAME)
                        .accepts(FORCE, UNREAD, IF_IDLE, WITH_MESSAGES);
            case TOPIC_ALTER ->
                new VerbSpec(ONE_TOPIC, MANAGE, STEPS, FREE)
                        .requires(NAME)
                        .accepts(UNSET)
                        .acceptsSettings();
            case TOPIC_LIST ->
                new VerbSpec(ALL_PARTITIONS, VISIBLE_ROWS, MERGED_LIST, CHARGED)
                        .accepts(PATTERN, LIMIT)
                        .returns(Columns.TOPIC_LIST);
            case TOPIC_STAT ->
                new VerbSpec(ONE_TOPIC, DESCRIBE, STEPS, CHARGED).requires(NAME).returns(Columns.TOPIC_STAT);
            case TOPIC_LAYOUT ->
                new VerbSpec(ALL_PARTITIONS, VISIBLE_ROWS, STEPS, CHARGED)
                        .accepts(NAME, PARTITION, HELD)
                        .returns(Columns.TOPIC_LAYOUT);
            case TOPIC_BIND ->
                new VerbSpec(ONE_TOPIC, MANAGE_AND_FILL, STEPS, FREE)
                        .requires(TOPIC, QUEUE)
                        .accepts(SELECTOR, REPLACE);
            case TOPIC_UNBIND -> new VerbSpec(ONE_TOPIC, MANAGE, STEPS, FREE).requires(TOPIC, QUEUE);
            case TOPIC_BINDINGS ->
                new VerbSpec(ALL_PARTITIONS, VISIBLE_ROWS, MERGED_LIST, CHARGED)
                        .accepts(TOPIC, QUEUE, LIMIT)
                        .returns(Columns.BINDINGS);
            case DESTINATION_APPLY_RULES ->
                new VerbSpec(ALL_PARTITIONS, ADMIN, SERVICE, FREE)
                        .accepts(PATTERN, DRY_RUN, OVERRIDE_UNKNOWN)
                        .returns(Columns.APPLIED_RULES);

            case SUBSCRIPTION_LIST ->
                new VerbSpec(ALL_PARTITIONS, VISIBLE_ROWS, MERGED_LIST, CHARGED)
                        .accepts(TOPIC, PATTERN, LIMIT)
                        .returns(Columns.SUBSCRIPTION_LIST);
            case SUBSCRIPTION_CREATE ->
                new VerbSpec(ONE_TOPIC, MANAGE_AND_FILL, STEPS, FREE)
                        .requires(TOPIC, SUBSCRIPTION)
                        .accepts(CLIENT_ID, SHARED, SELECTOR, NO_LOCAL, REPLACE);
            case SUBSCRIPTION_DELETE ->
                new VerbSpec(ONE_TOPIC, MANAGE, STEPS, FREE)
                        .requires(TOPIC, SUBSCRIPTION)
                        .accepts(CLIENT_ID, SHARED, FORCE, IF_IDLE, WITH_MESSAGES);
            case SUBSCRIPTION_STAT ->
                new VerbSpec(ONE_TOPIC, DESCRIBE, STEPS, CHARGED)
                        .requires(TOPIC, SUBSCRIPTION)
                        .accepts(CLIENT_ID, SHARED)
                        .returns(Columns.SUBSCRIPTION_STAT);
            case SUBSCRIPTION_REWIND ->
                new VerbSpec(ONE_TOPIC, MANAGE, STEPS, CHARGED)
                        .requires(TOPIC, SUBSCRIPTION)
                        .accepts(CLIENT_ID, SHARED, REWIND_TO, REWIND_PARTITION, SELECTOR, DRY_RUN, CHECK)
                        .returns(Columns.REPLAY);
            case SUBSCRIPTION_DELETE_IDLE ->
                new VerbSpec(ALL_PARTITIONS, ADMIN, SERVICE, FREE)
                        .requires(MATCHING, IDLE)
                        .accepts(TOPIC, WITH_MESSAGES, DRY_RUN)
                        .returns(Columns.IDLE_SUBSCRIPTIONS);

            case STREAM_OFFSETS ->
                new VerbSpec(ONE_TOPIC, DESCRIBE, EACH_QUEUE_PARTITION, CHARGED)
                        .requires(NAME)
                        .accepts(AT)
                        .returns(Columns.STREAM_OFFSETS);
            case STREAM_LAG ->
                new VerbSpec(ONE_TOPIC, DESCRIBE, EACH_QUEUE_PARTITION, CHARGED)
                        .requires(NAME)
                        .returns(Columns.STREAM_LAG);
            case STREAM_TRIM ->
                new VerbSpec(ONE_TOPIC, MANAGE, STEPS, CHARGED)
                        .requires(NAME, BEFORE)
                        .accepts(REWIND_PARTITION, DRY_RUN)
                        .returns(Columns.STREAM_TRIM);

            case MESSAGE_PURGE ->
                new VerbSpec(ONE_QUEUE, MANAGE, STEPS, CHARGED)
                        .requires(NAME)
                        .accepts(SELECTOR, MESSAGES, LIMIT, DELAYED_ONLY, AVAILABLE_ONLY, DRY_RUN)
                        .acceptsSubscription()
                        .returns(Columns.AFFECTED_COUNT);
            case MESSAGE_MOVE ->
                new VerbSpec(ONE_QUEUE, MANAGE_AND_FILL, STEPS, CHARGED)
                        .requires(FROM, TO)
                        .accepts(SELECTOR, MESSAGES, LIMIT, DELAYED_ONLY)
                        .acceptsSubscription()
                        .returns(Columns.MESSAGE_MOVE);
            case MESSAGE_RETRY ->
                new VerbSpec(ONE_QUEUE, MANAGE_AND_FILL, STEPS, CHARGED)
                        .requires(NAME)
                        .accepts(SELECTOR, MESSAGES, LIMIT, DRY_RUN, ONLY_TO)
                        .acceptsSubscription()
                        .returns(Columns.MESSAGE_RETRY);
            case MESSAGE_TRACE ->
                new VerbSpec(ALL_PARTITIONS, MONITOR, STEPS, CHARGED)
                        .requires(MESSAGE_ID)
                        .returns(Columns.MESSAGE_TRACE);
            case MESSAGE_DELIVER ->
                new VerbSpec(ONE_QUEUE, MANAGE, STEPS, CHARGED)
                        .requires(NAME)
                        .accepts(SELECTOR, MESSAGES, LIMIT)
                        .acceptsSubscription()
                        .returns(Columns.AFFECTED_COUNT);

            case TRANSACTION_LIST ->
                new VerbSpec(ALL_PARTITIONS, MONITOR_OR_RECOVER, EACH_LOG, CHARGED)
                        .accepts(LIMIT)
                        .returns(Columns.TRANSACTION_LIST);
            case TRANSACTION_COMMIT, TRANSACTION_ROLLBACK, TRANSACTION_FORGET ->
                new VerbSpec(ALL_PARTITIONS, RECOVER, EACH_LOG, FREE)
                        .requires(BRANCH)
                        .returns(Columns.BRANCH_OUTCOME);

            case GROUP_LIST ->
                new VerbSpec(GROUPS, VISIBLE_ROWS, SERVICE, FREE)
                        .accepts(ONLY_TOPIC, LIMIT)
                        .returns(Columns.GROUP_LIST);
            case GROUP_DESCRIBE ->
                new VerbSpec(GROUPS, VISIBLE_ROWS, SERVICE, FREE)
                        .requires(GROUP)
                        .returns(Columns.GROUP_DESCRIBE);
            case GROUP_DELETE -> new VerbSpec(GROUPS, DELETE_GROUP, SERVICE, FREE).requires(GROUP);
            case GROUP_RESET ->
                new VerbSpec(GROUPS, USE_GROUP, SERVICE, FREE)
                        .requires(GROUP, POSITION)
                        .accepts(ONLY_TOPIC, ONLY_STREAM_PARTITION, DRY_RUN)
                        .returns(Columns.GROUP_RESET);

            case CONNECTION_LIST ->
                new VerbSpec(CONNECTIONS, MONITOR, MERGED_LIST, CHARGED)
                        .accepts(CLIENT, LIMIT)
                        .returns(Columns.CONNECTION_LIST);
            case CONNECTION_CLOSE -> new VerbSpec(CONNECTIONS, ADMIN, STEPS, FREE).requires(CONNECTION);
            case CONNECTION_CLOSE_ALL ->
                new VerbSpec(CONNECTIONS, ADMIN, SERVICE, FREE)
                        .accepts(OF_USER, ADDRESS, DRY_RUN)
                        .returns(Columns.CONNECTION_LIST);
            case CONNECTION_RATES ->
                new VerbSpec(ALL_PARTITIONS, MONITOR, MERGED_LIST, CHARGED)
                        .accepts(LIMIT)
                        .returns(Columns.CONNECTION_RATES);
            case CONSUMER_LIST ->
                new VerbSpec(ALL_PARTITIONS, MONITOR, MERGED_LIST, CHARGED)
                        .accepts(PATTERN, CONNECTION, LIMIT)
                        .returns(Columns.CONSUMER_LIST);
            case PRODUCER_LIST ->
                new VerbSpec(CONNECTIONS, MONITOR, MERGED_LIST, CHARGED)
                        .accepts(PATTERN, CONNECTION, LIMIT)
                        .returns(Columns.PRODUCER_LIST);

            case NODE_STAT -> new VerbSpec(ALL_PARTITIONS, MONITOR, EACH_LOG, FREE).returns(Columns.NODE_STAT);
            case NODE_BACKUP ->
                new VerbSpec(ALL_PARTITIONS, ADMIN, EACH_LOG, FREE)
                        .requires(LABEL)
                        .returns(Columns.NODE_BACKUP);
            case NODE_LOG_LEVELS ->
                new VerbSpec(ALL_PARTITIONS, MONITOR, SERVICE, FREE)
                        .accepts(ONLY_NODE)
                        .returns(Columns.LOG_LEVELS);
            case NODE_SET_LOG_LEVEL ->
                new VerbSpec(ALL_PARTITIONS, ADMIN, SERVICE, FREE)
                        .requires(LOG_LEVEL)
                        .accepts(LOGGER, FOR, ONLY_NODE)
                        .returns(Columns.LOG_LEVELS);
            case MIRROR_LIST -> new VerbSpec(ALL_PARTITIONS, MONITOR, EACH_LOG, FREE).returns(Columns.MIRROR_LIST);
            case MIRROR_FORGET -> new VerbSpec(ALL_PARTITIONS, ADMIN, EACH_LOG, FREE).requires(MIRROR);

            case CLUSTER_STATUS -> new VerbSpec(CLUSTER, OPEN, SERVICE, FREE).returns(Columns.CLUSTER_STATUS);
            case CLUSTER_PROBLEMS -> new VerbSpec(CLUSTER, OPEN, SERVICE, FREE).returns(Columns.CLUSTER_PROBLEMS);
            case CLUSTER_PARTITIONS -> new VerbSpec(CLUSTER, OPEN, SERVICE, FREE).returns(Columns.CLUSTER_PARTITIONS);
            case CLUSTER_DRAIN ->
                new VerbSpec(CLUSTER, ADMIN, SERVICE, FREE).requires(NODE).accepts(UNDO);
            case CLUSTER_MOVE ->
                new VerbSpec(CLUSTER, ADMIN, SERVICE, FREE).requires(PARTITION).accepts(NODES, FEWER);
            case CLUSTER_REBALANCE -> new VerbSpec(CLUSTER, ADMIN, SERVICE, FREE);
            case CLUSTER_JOIN -> new VerbSpec(CLUSTER, ADMIN, SERVICE, FREE).requires(NODE);
            case CLUSTER_LEAVE ->
                new VerbSpec(CLUSTER, ADMIN, SERVICE, FREE).requires(NODE).accepts(UNDO, FEWER);
            case CLUSTER_UPGRADE -> new VerbSpec(CLUSTER, ADMIN, SERVICE, FREE).returns(Columns.CLUSTER_UPGRADE);
            case CLUSTER_SETTINGS -> new VerbSpec(CLUSTER, OPEN, SERVICE, FREE).returns(Columns.CLUSTER_SETTINGS);
            case CLUSTER_GROW -> new VerbSpec(CLUSTER, ADMIN, SERVICE, FREE).requires(PARTITION_COUNT);
            case CLUSTER_REPLICATION_FACTOR ->
                new VerbSpec(CLUSTER, ADMIN, SERVICE, FREE).requires(FACTOR).accepts(FEWER);
            case CLUSTER_LEADER_ZONE -> new VerbSpec(CLUSTER, ADMIN, SERVICE, FREE).requires(ZONE);
            case CLUSTER_MOVES -> new VerbSpec(CLUSTER, OPEN, SERVICE, FREE).returns(Columns.CLUSTER_MOVES);

            case ACL_STATUS -> new VerbSpec(ACCESS_RULES, MONITOR, SERVICE, FREE).returns(Columns.ACL_STATUS);
            case ACL_LIST -> new VerbSpec(ACCESS_RULES, ADMIN, SERVICE, FREE).returns(Columns.ACL_LIST);
            case ACL_GRANT, ACL_REVOKE ->
                new VerbSpec(ACCESS_RULES, ADMIN, SERVICE, FREE)
                        .requires(PRINCIPAL, RIGHTS)
                        .accepts(ON)
                        .returns(Columns.ACL_STATUS);
            case ACL_ASSIGN, ACL_UNASSIGN ->
                new VerbSpec(ACCESS_RULES, ADMIN, SERVICE, FREE)
                        .requires(PRINCIPAL, ROLE)
                        .returns(Columns.ACL_STATUS);
            case ACL_LIMIT ->
                new VerbSpec(ACCESS_RULES, ADMIN, SERVICE, FREE)
                        .requires(PRINCIPAL)
                        .accepts(MAX_CONNECTIONS, MAX_RATE)
                        .returns(Columns.ACL_STATUS);
            case ACL_ENABLE, ACL_DISABLE ->
                new VerbSpec(ACCESS_RULES, ADMIN, SERVICE, FREE).returns(Columns.ACL_STATUS);

            case USER_LIST -> new VerbSpec(USERS, ADMIN, SERVICE, FREE).returns(Columns.USER_LIST);
            case USER_ADD ->
                new VerbSpec(USERS, ADMIN, SERVICE, FREE)
                        .requires(USER)
                        .accepts(PASSWORD, GENERATE, SCRAM, HASH)
                        .returns(Columns.USER_PASSWORD);
            case USER_PASSWORD ->
                new VerbSpec(USERS, ADMIN, SERVICE, FREE)
                        .requires(USER)
                        .accepts(PASSWORD, GENERATE, SCRAM, KEEP_OLD)
                        .returns(Columns.USER_PASSWORD);
            case USER_DROP_OLD, USER_DISABLE, USER_ENABLE, USER_REMOVE ->
                new VerbSpec(USERS, ADMIN, SERVICE, FREE).requires(USER);
        };
    }
}
