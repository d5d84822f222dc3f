package io.corduroy.faults.settings;

import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.DestinationType;
import io.corduroy.protocol.destination.SettingTable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * One combination of the settings matrix.
 *
 * @param restarts whether the server restarts between filling the destination and checking it
 */
record Cell(DestinationSetting setting, DestinationType type, Change change, Route route, boolean restarts, int logs) {

    /** How the destination gets the setting. */
    enum Change {
        /** By the command that creates it. */
        CREATED,

        /** By a rule, when a client creates it. */
        RULE,

        /** By a command, when it has a backlog. */
        ALTERED,

        /** By a rule that is added at a restart, when it has a backlog. */
        RULE_APPLIED,

        /** By a rule that a command overrode, when it has a backlog. */
        UNSET
    }

    /** How messages reach it. */
    enum Route {
        SEND,
        COMMIT,
        DELAY,
        BINDING,
        MOVE,
        DEAD_LETTER
    }

    /** All combinations that can exist. */
    static List<Cell> all(int logs) {
        List<Cell> cells = new ArrayList<>();
        for (DestinationSetting setting : DestinationSetting.values()) {
            for (DestinationType type : DestinationType.values()) {
                for (Change change : Change.values()) {
                    for (Route route : Route.values()) {
                        Stream.of(false, true)
                                .map(restarts -> new Cell(setting, type, change, route, restarts, logs))
                                .filter(Cell::exists)
                                .forEach(cells::add);
                    }
                }
            }
        }
        return cells;
    }

    private boolean exists() {
        boolean routeFits = route == Route.SEND
                || (Probes.dependsOnRoute(setting)
                        && takesEffect()
                        && (type == DestinationType.QUEUE || route == Route.COMMIT || route == Route.DELAY));
        boolean changeFits = switch (change) {
            case CREATED -> type != DestinationType.WILDCARD && !isTemporary();
            case RULE -> !isTemporary();
            // A queue is repartitioned only while it is empty, and a stream is one from its creation on.
            case ALTERED ->
                SettingTable.followsRules(setting)
                        || setting == DestinationSetting.PAUSED
                        || setting == DestinationSetting.BOUND;
            case RULE_APPLIED -> SettingTable.followsRules(setting) && restarts;
            case UNSET -> SettingTable.followsRules(setting) && !isTemporary();
        };
        // On a topic, the setting makes a stream, which is another type.
        boolean typeFits = setting != DestinationSetting.STREAM || type != DestinationType.TOPIC;
        return routeFits && changeFits && typeFits && !(restarts && isTemporary());
    }

    boolean isTemporary() {
        return type == DestinationType.TEMPORARY_QUEUE || type == DestinationType.TEMPORARY_TOPIC;
    }

    boolean isByCommand() {
        return change == Change.CREATED || change == Change.ALTERED;
    }

    SettingTable.Effect effect() {
        return SettingTable.effectOf(setting, type);
    }

    boolean takesEffect() {
        return effect() == SettingTable.Effect.APPLIES || (effect() == SettingTable.Effect.BY_COMMAND && isByCommand());
    }
}
