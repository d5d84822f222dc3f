package io.corduroy.protocol.admin;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.destination.QueueTemplates;
import io.corduroy.protocol.destination.SettingTable;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.protocol.value.NearestName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What an {@link AdminVerb} acts on, takes and returns, and the validation of a command's arguments. {@link VerbTable} builds one
 * for each verb, and it does not change afterwards.
 */
public final class VerbSpec {

    /** What a verb acts on. The first required argument names the one queue or topic. */
    enum Scope {
        ONE_QUEUE,
        ONE_TOPIC,
        ALL_PARTITIONS,
        /** The cluster's metadata, addressed as partition 0 on any node. */
        CLUSTER,
        ACCESS_RULES,
        USERS,
        CONNECTIONS,
        GROUPS
    }

    /** The rights that a verb needs, on its destination or group unless they are cluster-wide. */
    public enum Access {
        /** No right, and the access policy is not read: the topology must be readable when no partition has a leader. */
        OPEN,
        /** No right; the result holds only what the user may see. */
        VISIBLE_ROWS,
        DESCRIBE,
        CREATE,
        MANAGE,
        /** Also the rights on the queue that the verb fills. */
        MANAGE_AND_FILL,
        MANAGE_OR_MONITOR,
        MONITOR,
        MONITOR_OR_RECOVER,
        RECOVER,
        USE_GROUP,
        DELETE_GROUP,
        ADMIN
    }

    /** Where a verb's request goes. */
    public enum Route {
        /** To the node's administration service, which runs it itself. */
        SERVICE,
        /** To every log partition; the rows are concatenated. */
        EACH_LOG,
        /** To every log partition; {@code ListRows} merges, sorts and limits the rows. */
        MERGED_LIST,
        /** To every partition of its queue or stream. */
        EACH_QUEUE_PARTITION,
        /** Through its own steps in {@code AdminOperation}. */
        STEPS
    }

    enum Budget {
        FREE,
        /** It takes several turns of a partition, and holds memory until it responds or fails. */
        CHARGED
    }

    private static final Map<AdminVerb, VerbSpec> OF_VERBS =
            Stream.of(AdminVerb.values()).collect(Collectors.toUnmodifiableMap(verb -> verb, VerbTable::specOf));

    private final Scope scope;
    private final Access access;
    private final Route route;
    private final Budget budget;
    private List<AdminArgument> required = List.of();
    private List<AdminArgument> optional = List.of();
    private boolean takesSettings;
    private boolean takesSubscription;
    private List<String> columns = List.of();

    VerbSpec(Scope scope, Access access, Route route, Budget budget) {
        this.scope = scope;
        this.access = access;
        this.route = route;
        this.budget = budget;
    }

    /** The declaration of a verb. */
    public static VerbSpec of(AdminVerb verb) {
        return Objects.requireNonNull(OF_VERBS.get(verb));
    }

    VerbSpec requires(AdminArgument... arguments) {
        required = List.of(arguments);
        return this;
    }

    VerbSpec accepts(AdminArgument... arguments) {
        optional = List.of(arguments);
        return this;
    }

    VerbSpec acceptsSettings() {
        takesSettings = true;
        return this;
    }

    VerbSpec acceptsSubscription() {
        takesSubscription = true;
        return this;
    }

    VerbSpec returns(List<String> columnKeys) {
        columns = columnKeys;
        return this;
    }

    /** The required arguments. */
    public List<AdminArgument> required() {
        return required;
    }

    /** The optional arguments. */
    public List<AdminArgument> optional() {
        return optional;
    }

    /** Whether the keys of {@link DestinationSetting} are also accepted as arguments. */
    public boolean takesSettings() {
        return takesSettings;
    }

    /** Whether a {@link io.corduroy.protocol.destination.SubscriptionAddress} can stand for its queues. */
    public boolean takesSubscription() {
        return takesSubscription;
    }

    /** The columns of its rows; empty if it returns none. */
    public List<String> columns() {
        return columns;
    }

    /**
     * The argument that names the destination whose partition receives the request.
     *
     * @return empty if the request goes to the cluster, or to all partitions with the rows merged
     */
    public Optional<AdminArgument> destinationArgument() {
        return required.stream().filter(AdminArgument::isDestination).findFirst();
    }

    /** Whether it concerns client connections, which each node tracks locally. */
    public boolean isOfConnections() {
        return scope == Scope.CONNECTIONS;
    }

    /** Whether it is about one queue, which may be on several partitions. */
    public boolean isOfOneQueue() {
        return scope == Scope.ONE_QUEUE;
    }

    /** Whether it concerns consumer groups. */
    public boolean isOfGroups() {
        return scope == Scope.GROUPS;
    }

    /** Whether it reads or changes the access rules. */
    public boolean isOfAccessRules() {
        return scope == Scope.ACCESS_RULES;
    }

    /** Whether it deletes the idle ones among many destinations or subscriptions. */
    public boolean deletesIdle() {
        return required.contains(AdminArgument.IDLE);
    }

    /** Whether it reads or changes the users. */
    public boolean isOfUsers() {
        return scope == Scope.USERS;
    }

    /** Whether the request goes to the cluster, addressed as partition 0 on any node. */
    public boolean isOfCluster() {
        return scope == Scope.CLUSTER;
    }

    /** The rights that it needs. */
    public Access access() {
        return access;
    }

    /** How it reaches the partitions. */
    public Route route() {
        return route;
    }

    /** Whether it counts against a partition's budget for pending requests. */
    public boolean isCharged() {
        return budget == Budget.CHARGED;
    }

    void check(String verb, Map<String, String> arguments) throws InvalidArgumentException {
        for (AdminArgument argument : required) {
            if (!arguments.containsKey(argument.key())) {
                throw new InvalidArgumentException(
                        verb + " needs the argument \"" + argument.key() + "\": " + argument.description());
            }
        }
        for (Map.Entry<String, String> given : arguments.entrySet()) {
            check(verb, given.getKey(), given.getValue());
        }
        String unset = arguments.get(AdminArgument.UNSET.key());
        for (DestinationSetting setting :
                unset == null ? Set.<DestinationSetting>of() : SettingTable.parseUnset(unset)) {
            if (arguments.containsKey(setting.key())) {
                throw new InvalidArgumentException("setting \"" + setting.key() + "\" cannot be both set and unset");
            }
        }
        boolean ifIdle = arguments.containsKey(AdminArgument.IF_IDLE.key());
        if (ifIdle
                && ("true".equals(arguments.get(AdminArgument.FORCE.key()))
                        || "true".equals(arguments.get(AdminArgument.UNREAD.key())))) {
            throw new InvalidArgumentException("\"if-idle\" cannot be combined with \"force\" or \"unread\"");
        }
        if (!ifIdle
                && optional.contains(AdminArgument.IF_IDLE)
                && arguments.containsKey(AdminArgument.WITH_MESSAGES.key())) {
            throw new InvalidArgumentException("\"with-messages\" needs \"if-idle\"");
        }
    }

    private void check(String verb, String name, String value) throws InvalidArgumentException {
        List<String> known = new ArrayList<>();
        for (List<AdminArgument> arguments : List.of(required, optional)) {
            for (AdminArgument argument : arguments) {
                if (argument.key().equals(name)) {
                    argument.check(value);
                    return;
                }
                known.add(argument.key());
            }
        }
        if (takesSettings) {
            known.addAll(DestinationSetting.keys());
        }
        if (!known.contains(name)) {
            throw new InvalidArgumentException(
                    verb + " has no argument \"" + name + "\"" + NearestName.hint(name, known));
        }
        DestinationSettings.DEFAULTS.with(Map.of(name, value));
        QueueTemplates.check(name, value);
    }
}
