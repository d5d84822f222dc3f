package io.corduroy.broker.settings;

import io.corduroy.broker.record.SettingOrigins;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.destination.SettingTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Compares the stored settings of one destination with the present configuration. */
public final class SettingReport {
    /** Where a stored value came from. */
    public enum Source {
        /** It follows the configuration, which has changed since. */
        EARLIER_CONFIGURATION,

        COMMAND,

        /** It was stored before cluster level 7. */
        UNKNOWN;

        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /** A setting whose stored value is not the configured one. */
    public record Difference(DestinationSetting setting, String stored, String configured, Source source) {}

    private final DestinationSettings stored;
    private final SettingOrigins origins;
    private final DestinationSettings resolved;
    private final DestinationSettings configured;
    private final Map<String, String> configuredSources;

    public SettingReport(
            SettingsResolver resolver, DestinationName name, DestinationSettings stored, SettingOrigins origins) {
        this.stored = stored;
        this.origins = origins;
        resolved = resolver.resolve(name, SettingsResolver.typeOf(name, stored.stream()));
        configured = resolver.configured(name);
        configuredSources = resolver.configuredSources(name);
    }

    /**
     * The settings that the configuration would give another value. One that a command may have set is listed only if the
     * configuration names it: a built-in default is no reason to change it.
     */
    public List<Difference> differences() {
        List<Difference> differences = new ArrayList<>();
        for (DestinationSetting setting : DestinationSetting.values()) {
            String wanted = setting.textIn(resolved);
            if (SettingTable.followsRules(setting)
                    && !setting.textIn(stored).equals(wanted)
                    && (origins.isByConfiguration(setting) || isChosen(setting))) {
                differences.add(new Difference(setting, setting.textIn(stored), wanted, sourceOf(setting)));
            }
        }
        return differences;
    }

    /** A printed configuration repeats every built-in default, so only another value or a rule shows an intent. */
    private boolean isChosen(DestinationSetting setting) {
        String value = setting.textIn(configured);
        return value.equals(setting.textIn(resolved))
                && (!value.equals(setting.textIn(DestinationSettings.DEFAULTS))
                        || configuredSources.getOrDefault(setting.key(), "").startsWith("rule"));
    }

    private Source sourceOf(DestinationSetting setting) {
        if (origins.isByConfiguration(setting)) {
            return Source.EARLIER_CONFIGURATION;
        }
        return origins.isByCommand(setting) ? Source.COMMAND : Source.UNKNOWN;
    }

    /** The source of each value, unless both it and the configured one are the built-in default. */
    public String sources() {
        List<String> sources = new ArrayList<>();
        for (DestinationSetting setting : DestinationSetting.values()) {
            String standard = setting.textIn(DestinationSettings.DEFAULTS);
            if (!setting.textIn(stored).equals(standard)
                    || !setting.textIn(resolved).equals(standard)) {
                sources.add(setting.key() + "=" + sourceText(setting));
            }
        }
        return String.join("; ", sources);
    }

    private String sourceText(DestinationSetting setting) {
        String value = setting.textIn(stored);
        if (!SettingTable.followsRules(setting)) {
            boolean isShape = setting != DestinationSetting.PAUSED && setting != DestinationSetting.BOUND;
            return value.equals(setting.textIn(configured))
                    ? configuredSource(setting)
                    : isShape ? "creation" : Source.COMMAND.text();
        }
        if (!origins.isByConfiguration(setting) || !value.equals(setting.textIn(resolved))) {
            return sourceOf(setting).text();
        }
        return value.equals(setting.textIn(configured)) ? configuredSource(setting) : "stream default";
    }

    private String configuredSource(DestinationSetting setting) {
        return configuredSources.getOrDefault(setting.key(), "defaults");
    }
}
