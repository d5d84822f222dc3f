package io.corduroy.broker.access;

import io.corduroy.broker.access.AccessPolicy.Entry;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.routing.TopicPattern;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What one version of the policy permits one user. Immutable. A denial is the error message, or empty if permitted. */
public final class Permissions {
    /** Every right and no limits. */
    public static final Permissions ALL = new Permissions(
            new Subject("", Set.of(), true), List.of(new Entry(AccessPolicy.ANONYMOUS, Right.ADMIN.key(), "")));

    private final String user;
    private final Set<Right> rights = EnumSet.noneOf(Right.class);
    private final List<Grant> grants = new ArrayList<>();
    private final List<Grant> kafkaGrants = new ArrayList<>();
    private final RuleTable table;
    private final long maxConnections;
    private final long maxRate;

    private record Grant(Right right, RuleTable.Range patterns) {
        boolean includes(Right wanted) {
            return right == wanted || (right == Right.MANAGE && wanted == Right.CREATE);
        }
    }

    Permissions(Subject subject, List<Entry> entries) {
        user = subject.user();
        String own = user.isEmpty() ? AccessPolicy.ANONYMOUS : "user:" + user;
        Set<String> principals = new LinkedHashSet<>(List.of(own, user.isEmpty() ? own : AccessPolicy.EVERY_USER));
        principals.addAll(
                subject.groups().stream().map(group -> "group:" + group).toList());
        table = RuleTable.of(entries);
        for (String member : List.copyOf(principals)) {
            table.range(member, AccessPolicy.ROLE).entries().forEach(entry -> principals.add("role:" + entry.value()));
        }
        List<Entry> limits = new ArrayList<>();
        for (String principal : principals) {
            table.forEachRule(principal, (rule, range) -> {
                if (rule.equals(AccessPolicy.CONNECTIONS) || rule.equals(AccessPolicy.RATE)) {
                    limits.addAll(range.entries());
                }
                Right.named(rule).ifPresent(right -> add(right, range));
            });
        }
        maxConnections = limit(limits, own, AccessPolicy.CONNECTIONS);
        maxRate = limit(limits, own, AccessPolicy.RATE);
    }

    private void add(Right right, RuleTable.Range patterns) {
        rights.add(right);
        if (right == Right.MANAGE) {
            rights.add(Right.CREATE);
        }
        if (right.isOnKafkaNames()) {
            kafkaGrants.add(new Grant(right, patterns));
        } else if (!right.isClusterWide()) {
            grants.add(new Grant(right, patterns));
        }
    }

    /** The user's own limit, else the highest of their groups and roles, else the one for every user. */
    private static long limit(List<Entry> entries, String own, String rule) {
        return entries.stream()
                .filter(entry -> entry.rule().equals(rule))
                .max(Comparator.comparing((Entry entry) -> entry.principal().equals(own))
                        .thenComparing(entry -> !entry.principal().equals(AccessPolicy.EVERY_USER))
                        .thenComparingLong(entry -> Long.parseLong(entry.value())))
                .map(entry -> Long.parseLong(entry.value()))
                .orElse(0L);
    }

    /** Whether the user has a right cluster-wide, or on at least one pattern. */
    public boolean has(Right right) {
        return rights.contains(Right.ADMIN) || rights.contains(right);
    }

    /** Whether the user has a right on a destination that they do not own. */
    public boolean has(Right right, DestinationName destination) {
        if (has(Right.ADMIN)) {
            return true;
        }
        if (TopicPattern.isWildcardTopic(destination)) {
            return coversPattern(destination, topic -> has(right, topic));
        }
        if (destination.kind().isTemporary() && right != Right.SEND && right != Right.CREATE) {
            return false;
        }
        return grants.stream()
                .anyMatch(grant -> grant.includes(right) && grant.patterns().matches(destination));
    }

    /** Whether the user has a right on a group or transactional ID. */
    boolean has(Right right, String name) {
        return has(Right.ADMIN)
                || kafkaGrants.stream()
                        .anyMatch(grant -> grant.right() == right
                                && grant.patterns().names().contains(name));
    }

    /** The rules of all users. */
    RuleTable table() {
        return table;
    }

    /** Whether the user may know that a destination exists, and read its statistics. */
    public boolean sees(DestinationName destination) {
        if (TopicPattern.isWildcardTopic(destination)) {
            return has(Right.MONITOR) || coversPattern(destination, this::sees);
        }
        return has(Right.MONITOR)
                || grants.stream().anyMatch(grant -> grant.patterns().matches(destination));
    }

    /** How many patterns {@link #sees} may have to try. */
    public int patternsToSee() {
        return has(Right.MONITOR)
                ? 0
                : grants.stream()
                        .mapToInt(grant -> grant.patterns().entries().size())
                        .sum();
    }

    /** A wildcard topic requires the right on every topic that it could ever match. */
    private static boolean coversPattern(DestinationName wildcard, Predicate<DestinationName> permitted) {
        return TopicPattern.of(wildcard)
                .filter(pattern -> pattern.representatives().stream()
                        .allMatch(topic -> !TopicPattern.isWildcardTopic(topic) && permitted.test(topic)))
                .isPresent();
    }

    /** See {@link #has(Right)}. */
    public Optional<String> denial(Right right) {
        return has(right) ? Optional.empty() : deny("the " + right.key() + " right is required");
    }

    /** See {@link #has(Right, DestinationName)}. */
    public Optional<String> denial(Right right, DestinationName destination) {
        return has(right, destination)
                ? Optional.empty()
                : deny("the " + right.key() + " right on " + describe(destination) + " is required");
    }

    /** See {@link #has(Right, String)}. */
    Optional<String> denial(Right right, String name) {
        return has(right, name)
                ? Optional.empty()
                : deny("the " + right.key() + " right on \"" + name + "\" is required");
    }

    /** See {@link #sees}. */
    public Optional<String> denialToSee(DestinationName destination) {
        return sees(destination) ? Optional.empty() : deny("no right on " + describe(destination) + " is granted");
    }

    /** Choosing a dead-letter or expiry queue is a way to send to it. */
    public Optional<String> denialOfTargets(Map<String, String> settings) {
        return Stream.of(DestinationSetting.DEAD_LETTER_QUEUE, DestinationSetting.EXPIRY_QUEUE)
                .map(setting -> settings.getOrDefault(setting.key(), ""))
                .filter(name -> !name.isEmpty())
                .flatMap(name -> denial(Right.SEND, new DestinationName(DestinationName.Kind.QUEUE, name)).stream())
                .findFirst();
    }

    /** A denial for a given reason. */
    public Optional<String> deny(String reason) {
        return Optional.of(
                (user.isEmpty() ? "an anonymous client" : "user \"" + user + "\"") + " is not authorized: " + reason);
    }

    private static String describe(DestinationName destination) {
        Optional<TopicPattern> pattern = TopicPattern.of(destination);
        if (pattern.isPresent()) {
            return "every topic that \"" + pattern.get() + "\" can match ("
                    + pattern.get().coveringGrants() + ")";
        }
        return destination.kind().isTemporary() ? AclPattern.TEMPORARY : destination.toString();
    }

    /** Connections per node; 0 if unlimited. */
    public long maxConnections() {
        return maxConnections;
    }

    /** Messages sent per second and node; 0 if unlimited. */
    public long maxRate() {
        return maxRate;
    }
}
