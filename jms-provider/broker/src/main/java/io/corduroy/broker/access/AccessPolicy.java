package io.corduroy.broker.access;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.frame.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * All grants, role assignments, limits and logins. Immutable. The stored text is {@code on} or {@code off}, followed by one line per
 * entry: principal, rule and value, separated by tabs.
 *
 * @param version a higher one replaces a lower one
 * @param enforced false permits everything
 */
public record AccessPolicy(long version, boolean enforced, List<Entry> entries, LoginTable logins) {
    /** The policy before the first change. */
    public static final AccessPolicy NONE = new AccessPolicy(0, false, List.of(), LoginTable.NONE);

    /** Maximum length of the stored text. */
    public static final int MAX_BYTES = 256 << 10;

    static final String ROLE = "role";
    static final String CONNECTIONS = "connections";
    static final String RATE = "rate";
    static final String ANONYMOUS = "anonymous";
    static final String EVERY_USER = "user:*";

    /**
     * One line of the policy.
     *
     * @param rule a right, "role", "connections" or "rate"
     * @param value the pattern, the role's name or the limit
     */
    public record Entry(String principal, String rule, String value) {}

    /** Sorts the entries and drops duplicates. */
    public AccessPolicy {
        entries = RuleTable.of(entries);
    }

    /**
     * Reads the result of {@link #text}.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static AccessPolicy parse(long version, String text) {
        String[] lines = text.split("\n", -1);
        if (!lines[0].equals("on") && !lines[0].equals("off")) {
            throw new IllegalArgumentException("malformed header of the access policy");
        }
        List<Entry> entries = new ArrayList<>();
        for (int i = 1; i < lines.length; i++) {
            String[] fields = lines[i].split("\t", -1);
            if (fields.length != 3) {
                throw new IllegalArgumentException("malformed entry " + i + " of the access policy");
            }
            entries.add(new Entry(fields[0], fields[1], fields[2]));
        }
        LoginTable logins = LoginTable.takeFrom(entries);
        return new AccessPolicy(version, lines[0].equals("on"), entries, logins);
    }

    /** The stored form. */
    public String text() {
        StringBuilder text = new StringBuilder(enforcement());
        Stream.concat(entries.stream(), logins.lines().stream())
                .forEach(entry -> text.append('\n')
                        .append(entry.principal())
                        .append('\t')
                        .append(entry.rule())
                        .append('\t')
                        .append(entry.value()));
        return text.toString();
    }

    /** What a user may do. Takes time in proportion to their groups and roles. */
    public Permissions permissionsOf(Subject subject) {
        return enforced && !subject.superuser() ? new Permissions(subject, entries) : Permissions.ALL;
    }

    /** The result of {@code acl list}. */
    public List<Map<String, String>> rows() {
        return entries.stream()
                .<Map<String, String>>map(entry -> new Row(AdminVerb.ACL_LIST)
                        .set(AdminColumn.PRINCIPAL, entry.principal())
                        .set(AdminColumn.RULE, entry.rule())
                        .set(AdminColumn.RULE_VALUE, entry.value()))
                .toList();
    }

    /** The result of {@code acl status} and of every change. */
    public List<Map<String, String>> status() {
        return List.of(new Row(AdminVerb.ACL_STATUS)
                .set(AdminColumn.ENFORCEMENT, enforcement())
                .set(AdminColumn.RULES, entries.size()));
    }

    /** The form in which a partition gives its policy to a node. */
    public Map<String, String> toRow() {
        return Map.of("version", String.valueOf(version), "text", text());
    }

    /** Reads the result of {@link #toRow}. */
    public static AccessPolicy ofRow(Map<String, String> row) {
        return parse(Long.parseLong(row.getOrDefault("version", "")), row.getOrDefault("text", ""));
    }

    private String enforcement() {
        return enforced ? "on" : "off";
    }
}
