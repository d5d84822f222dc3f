package io.corduroy.broker.record;

import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.SettingTable;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which settings of a destination a command has set, and which follow the configuration. A setting in neither set dates from
 * before cluster level 7, and stays as it is.
 *
 * <p>Records and checkpoints hold it among the settings, under {@link #KEY}, as a list of changes: {@code +NAME} for a command,
 * {@code -NAME} for the configuration, and {@code -*} to let all follow the configuration.
 */
public final class SettingOrigins {
    public static final String KEY = "origins";
    public static final SettingOrigins UNKNOWN = new SettingOrigins(0, 0);

    private static final String ALL = "-*";
    private static final SettingOrigins CONFIGURED = new SettingOrigins(0, -1L);

    // Masks of the ordinals, which are not stored.
    private final long byCommand;
    private final long byConfiguration;

    private SettingOrigins(long byCommand, long byConfiguration) {
        this.byCommand = byCommand;
        this.byConfiguration = byConfiguration;
    }

    @SuppressWarnings("EnumOrdinal")
    private static long bitOf(DestinationSetting setting) {
        return 1L << setting.ordinal();
    }

    public boolean isByCommand(DestinationSetting setting) {
        return (byCommand & bitOf(setting)) != 0;
    }

    public boolean isByConfiguration(DestinationSetting setting) {
        return (byConfiguration & bitOf(setting)) != 0;
    }

    /** The text for a new destination whose command has set some keys. */
    public static String ofCreation(Collection<String> given) {
        String set = ofChange(given, Set.of());
        return set.isEmpty() ? ALL : ALL + "," + set;
    }

    /** The text for a command that sets some keys and unsets others; empty if none of them follows the rules. */
    public static String ofChange(Collection<String> given, Set<DestinationSetting> unset) {
        return Stream.of(DestinationSetting.values())
                .filter(each -> SettingTable.followsRules(each) && (given.contains(each.key()) || unset.contains(each)))
                .map(each -> (unset.contains(each) ? "-" : "+") + each.key())
                .collect(Collectors.joining(","));
    }

    /**
     * The origins after the changes among some recorded settings, which are removed from the map.
     *
     * @throws MalformedRecordException if they name an unknown setting
     */
    public SettingOrigins takeFrom(Map<String, String> recorded) {
        String changes = recorded.remove(KEY);
        return changes == null ? this : with(changes);
    }

    /** The origins after some changes. */
    public SettingOrigins with(String changes) {
        SettingOrigins result = this;
        for (String change : changes.isEmpty() ? new String[0] : changes.split(",", -1)) {
            result = change.equals(ALL) ? CONFIGURED : result.withOne(change);
        }
        return result;
    }

    private SettingOrigins withOne(String change) {
        if (!change.startsWith("+") && !change.startsWith("-")) {
            throw new MalformedRecordException("the origin \"" + change + "\" of a setting");
        }
        try {
            long bit = bitOf(DestinationSetting.named(change.substring(1)));
            return change.startsWith("+")
                    ? new SettingOrigins(byCommand | bit, byConfiguration & ~bit)
                    : new SettingOrigins(byCommand & ~bit, byConfiguration | bit);
        } catch (InvalidArgumentException e) {
            throw new MalformedRecordException(String.valueOf(e.getMessage()));
        }
    }

    /** Adds itself to the settings that are recorded for a destination, unless nothing is known. */
    public void putInto(Map<String, String> recorded) {
        boolean allKnown = (byCommand | byConfiguration) == -1L;
        List<String> changes = new ArrayList<>(allKnown ? List.of(ALL) : List.of());
        for (DestinationSetting each : DestinationSetting.values()) {
            if (isByCommand(each) || (!allKnown && isByConfiguration(each))) {
                changes.add((isByCommand(each) ? "+" : "-") + each.key());
            }
        }
        if (!changes.isEmpty()) {
            recorded.put(KEY, changes.size() == 1 ? changes.get(0) : String.join(",", changes));
        }
    }
}
