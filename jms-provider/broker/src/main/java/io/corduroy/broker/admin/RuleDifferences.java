package io.corduroy.broker.admin;

import io.corduroy.broker.destination.DestinationPlacement;
import io.corduroy.broker.journal.PartitionContext;
import io.corduroy.broker.record.RecordFields;
import io.corduroy.broker.settings.SettingReport;
import io.corduroy.broker.settings.SettingWarnings;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.RuleRows;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.destination.SettingTable;
import io.corduroy.protocol.frame.Row;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells operators where the settings of this partition's destinations come from, and where they do not do what the configuration says. */
public final class RuleDifferences {
    private static final Logger LOG = LoggerFactory.getLogger(RuleDifferences.class);

    private static final int DESTINATIONS_PER_STEP = 16;
    private static final int MAX_NAMED = 5;

    /** A comparison costs about as much as visiting this many subscriptions. */
    private static final int PARTS = 64;

    private static final String REMEDY = "\"corduroy destination apply-rules --dry-run\"";

    private final PartitionContext context;
    private final DestinationPlacement placement;
    private final SettingWarnings warnings;

    // The IDs of the destinations that differ: by a harmless change, or only by others. A deleted one goes when it
    // comes first.
    private final Map<DestinationName, Integer> due = new LinkedHashMap<>();
    private final Map<DestinationName, Integer> held = new LinkedHashMap<>();
    private boolean compared;

    public RuleDifferences(PartitionContext context, DestinationPlacement placement, SettingWarnings warnings) {
        this.context = context;
        this.placement = placement;
        this.warnings = warnings;
    }

    private SettingReport reportOf(Destination destination) {
        return new SettingReport(
                context.journal().settings, destination.name(), destination.settings(), destination.origins());
    }

    /** Only a destination's home knows the origins of its settings. Temporary ones keep what they were created with. */
    private boolean followsRules(Destination destination) {
        return placement.isHome(destination.name())
                && !destination.name().kind().isTemporary()
                && !destination.name().isOutbox();
    }

    /** Adds the sources and warnings to the statistics of a destination. */
    void describe(Destination destination, Row row) {
        if (!placement.isHome(destination.name()) || destination.name().isOutbox()) {
            return;
        }
        SettingReport report = reportOf(destination);
        List<String> all = warnings.of(destination.name(), destination.settings());
        if (followsRules(destination)) {
            unintended(report)
                    .forEach(each -> all.add(each.setting().key() + "=" + each.stored()
                            + " differs from the configured " + each.configured() + "; see " + REMEDY));
        }
        row.set(AdminColumn.SOURCES, report.sources());
        row.set(AdminColumn.WARNINGS, String.join(". ", all));
    }

    private static List<SettingReport.Difference> unintended(SettingReport report) {
        return report.differences().stream()
                .filter(each -> each.source() != SettingReport.Source.COMMAND)
                .toList();
    }

    /** Takes constant time, amortized. */
    public RuleStanding standing() {
        if (!compared) {
            return RuleStanding.UNKNOWN;
        }
        return anyDiffers(due) ? RuleStanding.DUE : anyDiffers(held) ? RuleStanding.HELD : RuleStanding.FOLLOWED;
    }

    private boolean anyDiffers(Map<DestinationName, Integer> ids) {
        while (!ids.isEmpty()) {
            Map.Entry<DestinationName, Integer> first =
                    ids.entrySet().iterator().next();
            if (context.state().destination(first.getValue()) != null) {
                return true;
            }
            compare(first.getKey()); // it may have been replaced
        }
        return false;
    }

    /** Notes how a destination stands. Returns the changes that wait for an operator. */
    private List<RuleRows.Difference> compare(DestinationName name) {
        due.remove(name);
        held.remove(name);
        Destination destination = context.state().destination(name);
        if (destination == null || !followsRules(destination) || isPlain(destination)) {
            return List.of();
        }
        List<RuleRows.Difference> found = differencesOf(destination).stream()
                .filter(each -> !each.source().equals(SettingReport.Source.COMMAND.text()))
                .toList();
        if (!found.isEmpty()) {
            (found.stream().anyMatch(RuleRows.Difference::isHarmless) ? due : held).put(name, destination.id());
        }
        return found.stream().filter(each -> !each.isHarmless()).toList();
    }

    private boolean isPlain(Destination destination) {
        return destination.settings().equals(DestinationSettings.DEFAULTS)
                && context.journal().settings.configured(destination.name()).equals(DestinationSettings.DEFAULTS);
    }

    /** Logs the warnings that a command's record causes, once it is applied. */
    void warnOfEffects(DestinationName name) {
        Destination before = context.state().destination(name);
        List<String> known = before == null ? List.of() : warnings.of(name, before.settings());
        context.journal().onceApplied(() -> {
            if (before != null) {
                compare(name);
            }
            Destination after = placement.isHome(name) ? context.state().destination(name) : null;
            List<String> added = after == null ? new ArrayList<>() : warnings.of(name, after.settings());
            added.removeAll(known);
            if (!added.isEmpty()) {
                LOG.warn("settings do less than they say: destination={} warnings={}", name, String.join(". ", added));
            }
        });
    }

    /** Compares all destinations with the configuration, in steps, and logs one warning if changes wait. A new leader calls it. */
    public void compareAll(IncrementalTasks tasks) {
        long[] ids = context.state().destinations().sortedKeys();
        compared = ids.length == 0;
        if (!compared) {
            tasks.add(new Survey(ids));
        }
    }

    private final class Survey implements IncrementalTasks.SteppedTask {
        private final long[] ids;
        private final List<String> named = new ArrayList<>();
        private int next;
        private int differing;

        Survey(long[] ids) {
            this.ids = ids;
        }

        @Override
        public boolean step() {
            for (int end = Math.min(ids.length, next + DESTINATIONS_PER_STEP); next < end; next++) {
                Destination destination = context.state().destination(ids[next]);
                List<RuleRows.Difference> found = destination == null ? List.of() : compare(destination.name());
                if (destination != null && !found.isEmpty() && differing++ < MAX_NAMED) {
                    named.add(destination.name() + " "
                            + found.stream().map(each -> each.setting().key()).toList());
                }
            }
            if (next == ids.length && differing > 0) {
                LOG.warn(
                        "changed rules are not applied where they can delete messages, or where a command may have set the value; see {}: partition={} destinations={} first={}",
                        REMEDY,
                        context.partition(),
                        differing,
                        named);
            }
            compared = next == ids.length;
            return !compared;
        }
    }

    /** A row for each destination that differs, in the form of {@link RuleRows}. */
    ListSource<Destination> list() {
        return new ListSource<Destination>(
                        action -> context.state().destinations().forEach(action),
                        each -> each.name().name(),
                        this::listRow)
                .visiting(each -> PARTS);
    }

    private Optional<Map<String, String>> listRow(Destination destination) {
        if (destination.isDeleted() || !followsRules(destination)) {
            return Optional.empty();
        }
        List<RuleRows.Difference> differences = differencesOf(destination);
        return differences.isEmpty() ? Optional.empty() : Optional.of(RuleRows.pack(destination.name(), differences));
    }

    private List<RuleRows.Difference> differencesOf(Destination destination) {
        SettingReport report = reportOf(destination);
        return report.differences().stream()
                .map(each -> new RuleRows.Difference(
                        each.setting(),
                        each.stored(),
                        each.configured(),
                        each.source().text(),
                        couldDelete(destination, report, each, false) || couldDelete(destination, report, each, true)))
                .toList();
    }

    /** Whether one difference can delete messages, if it is applied together with those that no command has made. */
    private static boolean couldDelete(
            Destination destination, SettingReport report, SettingReport.Difference one, boolean overridesUnknown) {
        Map<String, String> changes = new HashMap<>(Map.of(one.setting().key(), one.configured()));
        unintended(report).stream()
                .filter(each -> overridesUnknown || each.source() != SettingReport.Source.UNKNOWN)
                .forEach(each -> changes.put(each.setting().key(), each.configured()));
        return SettingTable.couldDelete(
                one.setting(), destination.settings(), RecordFields.settings(destination.settings(), changes));
    }
}
