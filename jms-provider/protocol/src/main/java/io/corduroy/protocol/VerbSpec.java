package io.corduroy.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What an {@link AdminVerb} acts on, takes and returns, and the check of a command against that. It is built once, by
 * the verb's declaration, and only read afterwards.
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
        /** Not even a policy: the topology must be readable when no partition can supply one. */
        OPEN,
        /** None; the result holds only what the user may see. */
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

    enum Effect {
        LISTS,
        READS,
        CHANGES
    }

    final Effect effect;
    final Scope scope;
    final Access access;
    final Route route;
    final Budget budget;
    List<AdminArgument> required = List.of();
    List<AdminArgument> optional = List.of();
    boolean takesSettings;
    List<String> columns = List.of();

    private VerbSpec(Effect effect, Scope scope, Access access, Route route, Budget budget) {
        this.effect = effect;
        this.scope = scope;
        this.access = access;
        this.route = route;
        this.budget = budget;
    }

    static VerbSpec lists(Scope scope, Access access, Route route, Budget budget) {
        return new VerbSpec(Effect.LISTS, scope, access, route, budget);
    }

    static VerbSpec reads(Scope scope, Access access, Route route, Budget budget) {
        return new VerbSpec(Effect.READS, scope, access, route, budget);
    }

    static VerbSpec changes(Scope scope, Access access, Route route, Budget budget) {
        return new VerbSpec(Effect.CHANGES, scope, access, route, budget);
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

    VerbSpec returns(List<String> columnKeys) {
        columns = columnKeys;
        return this;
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
