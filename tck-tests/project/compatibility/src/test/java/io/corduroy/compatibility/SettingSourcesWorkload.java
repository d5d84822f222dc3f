package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.AdminVerb;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Leaves what cluster level 7 added to settings: values that a command has set, has unset, or has taken from a changed rule. */
record SettingSourcesWorkload(String name) {
    private static final String PATTERN = "sources-*";
    private static final String SETTING = "max-messages";

    /** Adds a rule to a configuration file that ends with its rules. A server reads it at its next start. */
    static void addRule(Path config) throws IOException {
        Files.writeString(
                config, Files.readString(config) + "    - match: \"" + PATTERN + "\"\n      " + SETTING + ": 500\n");
    }

    void write(Build client, String url) throws Exception {
        try (Admin admin = new Admin(client, url)) {
            admin.ask(AdminVerb.QUEUE_CREATE, Map.of("name", queue("plain")));
            admin.ask(AdminVerb.QUEUE_CREATE, Map.of("name", queue("set"), SETTING, "100"));
            admin.ask(AdminVerb.QUEUE_CREATE, Map.of("name", queue("unset"), SETTING, "100"));
            admin.ask(AdminVerb.QUEUE_ALTER, Map.of("name", queue("unset"), "unset", SETTING));
        }
    }

    /** Needs a server that has started since {@link #addRule}. */
    static void applyRule(Build command, String url) throws Exception {
        command.corduroy("destination", "apply-rules", "--pattern", PATTERN, "--url", url)
                .succeeded();
    }

    /** Every queue has the rule's value, except the one whose value a command has set. */
    void checkWithRule(String url) throws Exception {
        try (Admin admin = new Admin(Build.current(), url)) {
            assertSetting(admin, "set", "100", "command");
            for (String suffix : List.of("plain", "unset")) {
                assertSetting(admin, suffix, "500", "rule " + PATTERN);
            }
        }
    }

    /** The values that followed the rule have gone with it. */
    void checkWithoutRule(String url) throws Exception {
        try (Admin admin = new Admin(Build.current(), url)) {
            assertSetting(admin, "set", "100", "command");
            for (String suffix : List.of("plain", "unset")) {
                assertThat(admin.stat(AdminVerb.QUEUE_STAT, queue(suffix))).containsEntry(SETTING, "unlimited");
            }
        }
    }

    private void assertSetting(Admin admin, String suffix, String value, String source) throws JMSException {
        Map<String, String> row = admin.stat(AdminVerb.QUEUE_STAT, queue(suffix));
        assertThat(row).containsEntry(SETTING, value);
        assertThat(row.get("sources")).as(queue(suffix)).contains(SETTING + "=" + source);
    }

    private String queue(String suffix) {
        return "sources-" + name + "-" + suffix;
    }
}
