package io.corduroy.broker.settings;

import io.corduroy.broker.port.PartitionSettings;
import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.record.SettingOrigins;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.destination.DestinationType;
import io.corduroy.protocol.destination.SettingTable;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns the defaults, the rules and a command's values into the settings of a destination. {@link SettingTable} decides which of
 * them it gets.
 */
public record SettingsResolver(PartitionSettings config) {
    private static final Logger LOG = LoggerFactory.getLogger(SettingsResolver.class);

    static final String STREAM_RETENTION = "7d";

    private static final String STREAM = DestinationSetting.STREAM.key();
    private static final String RETENTION_TIME = DestinationSetting.RETENTION_TIME.key();

    /** Rules see the pattern of a wildcard topic, so one for {@code orders.*} applies to {@code orders.>}. */
    private static DestinationName ruleName(DestinationName name) {
        return TopicPattern.isWildcardTopic(name)
                ? new DestinationName(name.kind(), name.name().substring(TopicPattern.PREFIX.length()))
                : name;
    }

    /** What the rules and defaults say about a name, whatever applies to it. */
    public DestinationSettings configured(DestinationName name) {
        return config.newDestinations().apply(ruleName(name));
    }

    /** By key, the rule or section of the configuration that sets it. */
    Map<String, String> configuredSources(DestinationName name) {
        return config.settingSources().apply(ruleName(name));
    }

    /** The settings that a destination of this name and type gets without a command. */
    public DestinationSettings resolve(DestinationName name, DestinationType type) {
        try {
            return DestinationSettings.DEFAULTS.with(inherited(name, configured(name), type));
        } catch (InvalidArgumentException e) {
            throw new IllegalStateException("a configured setting is invalid", e);
        }
    }

    private Map<String, String> inherited(DestinationName name, DestinationSettings configured, DestinationType type) {
        Map<String, String> settings = configured.differencesFrom(DestinationSettings.DEFAULTS);
        for (DestinationSetting setting :
                settings.isEmpty() ? new DestinationSetting[0] : DestinationSetting.values()) {
            if (SettingTable.effectOf(setting, type) != SettingTable.Effect.APPLIES) {
                settings.remove(setting.key());
            }
        }
        if (type == DestinationType.STREAM) {
            settings.put(STREAM, "true");
            settings.putIfAbsent(
                    RETENTION_TIME, config.exemptFromDefaultRetention().test(name) ? "none" : STREAM_RETENTION);
            // With a weaker policy, the offsets of messages lost in a power failure could be reused.
            settings.putIfAbsent(DestinationSetting.DURABILITY.key(), "fsync");
        }
        return settings;
    }

    /** The type of a destination; {@code stream} counts only for an ordinary topic. */
    public static DestinationType typeOf(DestinationName name, boolean stream) {
        return switch (name.kind()) {
            case QUEUE -> DestinationType.QUEUE;
            case TOPIC ->
                TopicPattern.isWildcardTopic(name)
                        ? DestinationType.WILDCARD
                        : stream ? DestinationType.STREAM : DestinationType.TOPIC;
            case TEMPORARY_QUEUE -> DestinationType.TEMPORARY_QUEUE;
            case TEMPORARY_TOPIC -> DestinationType.TEMPORARY_TOPIC;
        };
    }

    /** The type that a new destination gets. */
    public DestinationType typeOf(DestinationName name, Map<String, String> given) {
        return typeOf(name, given, configured(name));
    }

    private static DestinationType typeOf(
            DestinationName name, Map<String, String> given, DestinationSettings configured) {
        return typeOf(name, given.containsKey(STREAM) ? "true".equals(given.get(STREAM)) : configured.stream());
    }

    /**
     * The settings to record for a new destination, apart from its layout. Those that the cluster level does not know are left
     * out, with a warning.
     *
     * @param given the values of the command that creates it, which {@link SettingChecks} has accepted
     */
    public Map<String, String> forCreation(DestinationName name, Map<String, String> given, int level) {
        DestinationSettings configured = configured(name);
        DestinationType type = typeOf(name, given, configured);
        Map<String, String> settings = inherited(name, configured, type);
        for (DestinationSetting setting : given.isEmpty() ? new DestinationSetting[0] : DestinationSetting.values()) {
            String value = given.get(setting.key());
            if (value != null && SettingTable.effectOf(setting, type) != SettingTable.Effect.REFUSED) {
                settings.put(setting.key(), value);
            }
        }
        if (!name.kind().isTemporary()) {
            settings.put(SettingOrigins.KEY, SettingOrigins.ofCreation(given.keySet()));
        }
        removeNewer(name, settings, level);
        return settings;
    }

    private static void removeNewer(DestinationName name, Map<String, String> settings, int level) {
        ClusterLevel.removeNewerDefaults(settings, level);
        for (String key : List.copyOf(settings.keySet())) {
            if (ClusterLevel.ofSetting(key) > level) {
                settings.remove(key);
                LOG.warn(
                        "{} is created without {}: {}",
                        name,
                        key,
                        ClusterLevel.required("it", ClusterLevel.ofSetting(key)));
            }
        }
    }
}
