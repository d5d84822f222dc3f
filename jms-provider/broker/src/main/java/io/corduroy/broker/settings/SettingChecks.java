package io.corduroy.broker.settings;

import io.corduroy.broker.record.IdleSettings;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.destination.DestinationType;
import io.corduroy.protocol.destination.SettingTable;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.Map;
import java.util.Optional;

/** Whether a command may give a destination some settings. */
public final class SettingChecks {
    private SettingChecks() {}

    /**
     * Why it may not; empty if it may. A value that the destination has already, or that the configuration names, is accepted
     * whatever its type is, so that exported definitions can be imported.
     *
     * @param before the present settings, or for a new destination the configured ones
     */
    public static Optional<String> problemOf(
            DestinationName name,
            DestinationType type,
            Map<String, String> given,
            DestinationSettings before,
            DestinationSettings configured) {
        DestinationSettings wanted;
        try {
            wanted = before.with(given);
        } catch (InvalidArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
        for (DestinationSetting setting : DestinationSetting.values()) {
            String value = setting.textIn(wanted);
            // The shape is never taken from a rule that does not fit.
            boolean isChosen = given.containsKey(setting.key())
                    && !value.equals(setting.textIn(DestinationSettings.DEFAULTS))
                    && (setting == DestinationSetting.STREAM
                            || setting == DestinationSetting.PARTITIONS
                            || !(value.equals(setting.textIn(before)) || value.equals(setting.textIn(configured))));
            Optional<String> problem = isChosen ? problemOf(name, type, setting, wanted) : Optional.empty();
            if (problem.isPresent()) {
                return problem;
            }
        }
        return Optional.empty();
    }

    private static Optional<String> problemOf(
            DestinationName name, DestinationType type, DestinationSetting setting, DestinationSettings wanted) {
        boolean refused = SettingTable.effectOf(setting, type) == SettingTable.Effect.REFUSED;
        if (setting == DestinationSetting.DELETE_AFTER_IDLE && (refused || !IdleSettings.isDeletable(name, wanted))) {
            return Optional.of("delete-after-idle must be never for " + name
                    + ": it is a stream, a pattern, temporary, partitioned or has a layout");
        }
        if (!refused) {
            return Optional.empty();
        }
        return Optional.of(
                switch (setting) {
                    case STREAM -> name + " cannot be a stream: only ordinary topics can";
                    case PARTITIONS -> name + " must have one partition: only queues and streams can be partitioned";
                    case BOUND -> name + " cannot be bound: only queues that are not temporary can";
                    case SUBSCRIPTION_LIMITS ->
                        "subscription-limits applies to topics; limit " + name + " with max-messages and overflow";
                    case SUBSCRIPTION_IDLE_TIME ->
                        "subscription-idle-time applies to topics; for " + name + " use delete-after-idle";
                    default ->
                        setting.key() + " applies to " + SettingTable.typesOf(setting) + ", and " + name + " is not one"
                                + (setting == DestinationSetting.LAYOUT
                                        ? ""
                                        : "; streams are created with \"corduroy stream create\"");
                });
    }
}
