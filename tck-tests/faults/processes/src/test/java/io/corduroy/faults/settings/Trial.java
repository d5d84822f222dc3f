package io.corduroy.faults.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.harness.Await;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.destination.DestinationType;
import io.corduroy.protocol.destination.SettingTable;
import io.corduroy.protocol.value.InvalidArgumentException;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Gives the destination of one cell its setting, and judges the result by {@link SettingTable} and the setting's probe. */
final class Trial {
    final Cell cell;
    private final Subject subject;
    private final Probes.Probe probe;
    private final String key;

    Trial(Cell cell, int number, Supplier<Connection> connection, Supplier<String> kafkaAddress) {
        this.cell = cell;
        subject = new Subject(cell, "cell" + number, connection);
        probe = new Probes(subject, kafkaAddress).of(cell.setting());
        key = cell.setting().key();
    }

    /** The settings that it has from the start, apart from the probed one. */
    private Map<String, String> others() {
        Map<String, String> others = new HashMap<>(cell.takesEffect() ? probe.others() : Map.of());
        if (subject.isStream()) {
            others.put("stream", "true");
        }
        return others;
    }

    /** Its rule in the configuration, before or after the restart; empty if it has none. */
    String rule(boolean restarted) {
        if (cell.isByCommand()) {
            return "";
        }
        Map<String, String> settings = others();
        if (restarted || cell.change() != Cell.Change.RULE_APPLIED) {
            settings.put(key, probe.value());
        }
        StringBuilder rule = new StringBuilder("    - match: '" + subject.match() + "'\n");
        settings.forEach((name, value) -> rule.append("      " + name + ": '" + value + "'\n"));
        return rule.toString();
    }

    /** Everything before the restart, if the cell has one. */
    void prepare() throws Exception {
        boolean ownSubscription = cell.type() == DestinationType.WILDCARD || cell.isTemporary();
        if (!cell.isByCommand() || ownSubscription) {
            subject.open();
        } else if (!create()) {
            return;
        }
        if (cell.setting() != DestinationSetting.DELETE_AFTER_IDLE || !cell.takesEffect()) {
            subject.connect();
        }
        if (cell.isByCommand() && ownSubscription) {
            alter(others());
        }
        boolean overrides = cell.change() == Cell.Change.UNSET && !deletesItself();
        if (overrides) {
            alter(Map.of(key, cell.setting().textIn(DestinationSettings.DEFAULTS)));
        }
        if (cell.takesEffect()) {
            probe.fill().run();
        }
        if (overrides) {
            alter(Map.of("unset", key));
        } else if (cell.change() == Cell.Change.ALTERED && cell.effect() == SettingTable.Effect.REFUSED) {
            assertRefused(() -> alter(Map.of(key, probe.value())));
        } else if (cell.change() == Cell.Change.ALTERED) {
            alter(Map.of(key, probe.value()));
        }
    }

    /** Returns false if that was rightly refused. */
    private boolean create() throws JMSException {
        Map<String, String> settings = others();
        if (cell.change() == Cell.Change.CREATED) {
            settings.put(key, probe.value());
        }
        if (cell.change() == Cell.Change.CREATED && cell.effect() == SettingTable.Effect.REFUSED) {
            assertRefused(() -> subject.command(AdminVerb.QUEUE_CREATE, AdminVerb.TOPIC_CREATE, settings));
            return false;
        }
        subject.command(AdminVerb.QUEUE_CREATE, AdminVerb.TOPIC_CREATE, settings);
        return true;
    }

    private void alter(Map<String, String> changes) throws JMSException {
        subject.command(AdminVerb.QUEUE_ALTER, AdminVerb.TOPIC_ALTER, changes);
    }

    private void assertRefused(Probes.Step command) {
        assertThatThrownBy(command::run)
                .isInstanceOfSatisfying(
                        JMSException.class,
                        refusal -> assertThat(refusal.getErrorCode()).isEqualTo("INVALID_ARGUMENT"));
    }

    private boolean deletesItself() {
        return cell.setting() == DestinationSetting.DELETE_AFTER_IDLE && cell.takesEffect();
    }

    /** Everything after it. */
    void check() throws Exception {
        if (cell.change() == Cell.Change.CREATED && cell.effect() == SettingTable.Effect.REFUSED) {
            return;
        }
        if (cell.change() == Cell.Change.RULE_APPLIED) {
            applyRules();
        }
        if (!deletesItself()) {
            checkReport(subject.stat());
        }
        if (cell.takesEffect()) {
            probe.check().run();
        }
    }

    private void applyRules() throws JMSException, InvalidArgumentException {
        Map<String, String> own = Map.of("pattern", subject.name());
        boolean waits = cell.takesEffect() && couldDelete();
        if (waits) {
            assertThat(subject.stat().get("warnings")).contains(key + "=", "differs from the configured");
        } else { // a cluster applies it a moment after its last node has started
            Await.until(
                    "the rule is applied",
                    () -> subject.administer(
                                    AdminVerb.DESTINATION_APPLY_RULES,
                                    Map.of("pattern", subject.name(), "dry-run", "true"))
                            .isEmpty());
        }
        assertThat(subject.administer(AdminVerb.DESTINATION_APPLY_RULES, own))
                .extracting(row -> row.get("setting") + " " + row.get("change"))
                .isEqualTo(waits ? List.of(key + " changed") : List.of());
        assertThat(subject.administer(AdminVerb.DESTINATION_APPLY_RULES, own)).isEmpty();
    }

    private boolean couldDelete() throws InvalidArgumentException {
        Map<String, String> before = others();
        if (subject.isStream()) {
            before.putIfAbsent("retention-time", "7d");
        }
        DestinationSettings stored = DestinationSettings.DEFAULTS.with(before);
        return SettingTable.couldDelete(cell.setting(), stored, stored.with(Map.of(key, probe.value())));
    }

    private void checkReport(Map<String, String> stat) throws InvalidArgumentException {
        String wanted = cell.setting().textIn(DestinationSettings.DEFAULTS.with(Map.of(key, probe.value())));
        if (cell.effect() == SettingTable.Effect.IGNORED && cell.isByCommand()) {
            assertThat(stat.get("warnings")).contains(key + "=" + wanted + " has no effect");
        } else if (!cell.takesEffect()) {
            assertThat(stat).containsEntry(key, cell.setting().textIn(DestinationSettings.DEFAULTS));
        } else if (cell.setting() != DestinationSetting.LAYOUT) { // the stored layout has more parts
            assertThat(stat).containsEntry(key, wanted);
            if (SettingTable.followsRules(cell.setting()) && !cell.isTemporary()) {
                assertThat(stat.get("sources"))
                        .contains(key + "=" + (cell.isByCommand() ? "command" : "rule " + subject.match()));
            }
        }
    }
}
