package io.corduroy.broker.access;

import io.corduroy.broker.access.AccessPolicy.Entry;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/** Applies the {@code acl} commands to a policy. */
public final class PolicyEdits {
    private static final long MAX_LIMIT = 1_000_000_000;

    private PolicyEdits() {}

    /**
     * The policy after a change. Versions follow the clock, so that one lost in disaster recovery is not used again.
     *
     * @throws InvalidArgumentException if the change is invalid, or removes something that does not exist
     */
    public static AccessPolicy apply(AccessPolicy policy, AdminRequest request, long nowMs)
            throws InvalidArgumentException {
        for (String value : request.arguments().values()) {
            require(value.chars().noneMatch(Character::isISOControl), "arguments must not contain control characters");
        }
        List<Entry> entries = new ArrayList<>(policy.entries());
        List<Entry> added = new ArrayList<>();
        boolean enforced = policy.enforced();
        switch (request.verb()) {
            case ACL_ENABLE -> enforced = true;
            case ACL_DISABLE -> enforced = false;
            case ACL_GRANT -> added.addAll(grants(request));
            case ACL_REVOKE -> remove(entries, grants(request));
            case ACL_ASSIGN -> added.add(assignment(request));
            case ACL_UNASSIGN -> remove(entries, List.of(assignment(request)));
            case ACL_LIMIT -> {
                require(request.arguments().size() > 1, "specify --connections, --rate or both");
                limit(entries, added, request, AdminArgument.MAX_CONNECTIONS, AccessPolicy.CONNECTIONS);
                limit(entries, added, request, AdminArgument.MAX_RATE, AccessPolicy.RATE);
            }
            default -> throw new InvalidArgumentException(request.verb().key() + " does not change the access policy");
        }
        for (Entry entry : added) {
            if (!RuleTable.of(policy.entries()).has(entry)) {
                checkNames(entry);
            }
        }
        entries.addAll(added);
        return new AccessPolicy(Math.max(policy.version() + 1, nowMs), enforced, entries, policy.logins());
    }

    /**
     * The policy after a change of its logins.
     *
     * @throws InvalidArgumentException if an account would grow beyond the limit, or has changed meanwhile
     */
    public static AccessPolicy apply(AccessPolicy policy, LoginTable.Change change, int maxBytes, long nowMs)
            throws InvalidArgumentException {
        // A key alone must lose against any policy that another partition has kept.
        boolean onlyKey = change.user().isEmpty() && change.revokes().isEmpty();
        long version = Math.max(policy.version() + 1, onlyKey ? 0 : nowMs);
        AccessPolicy changed = new AccessPolicy(
                version, policy.enforced(), policy.entries(), policy.logins().with(change, version, true));
        if (changed.text().getBytes(StandardCharsets.UTF_8).length <= maxBytes) {
            return changed;
        }
        require(
                change.revokes().size() > 0
                        || change.after().length() <= change.before().length(),
                "the users and access rules would exceed " + maxBytes
                        + " bytes; keep further users in login.users or a directory");
        return change.revokes().isEmpty()
                ? changed
                : new AccessPolicy(
                        version,
                        policy.enforced(),
                        policy.entries(),
                        policy.logins().with(change, version, false));
    }

    private static void checkNames(Entry added) throws InvalidArgumentException {
        RuleNames.checkPrincipal(added.principal());
        if (added.rule().equals(AccessPolicy.ROLE)) {
            RuleNames.checkRole(added.value());
        } else if (Right.named(added.rule())
                .filter(right -> !right.isOnKafkaNames())
                .isPresent()) {
            RuleNames.checkPattern(added.value());
        }
    }

    private static List<Entry> grants(AdminRequest request) throws InvalidArgumentException {
        Optional<String> pattern = request.text(AdminArgument.ON);
        String principal = principal(request);
        List<Entry> grants = new ArrayList<>();
        for (String key : new LinkedHashSet<>(
                List.of(request.required(AdminArgument.RIGHTS).split(",", -1)))) {
            Right right = Right.named(key.strip())
                    .orElseThrow(() -> new InvalidArgumentException("unknown right \"" + key + "\"; the rights are "
                            + Arrays.stream(Right.values()).map(Right::key).toList()));
            require(
                    right.isClusterWide() == pattern.isEmpty(),
                    right.key() + (right.isClusterWide() ? " is cluster-wide: omit --on" : " needs --on PATTERN"));
            if (right.isOnKafkaNames()) {
                KafkaNames.check(pattern.orElseThrow());
            } else if (pattern.isPresent()) {
                AclPattern.check(pattern.get());
            }
            require(
                    !pattern.orElse("").equals(AclPattern.TEMPORARY) || right == Right.CREATE || right == Right.SEND,
                    "only create and send apply to temporary:*; only its creator can consume from a temporary destination");
            grants.add(new Entry(principal, right.key(), pattern.orElse("")));
        }
        return grants.stream().distinct().toList();
    }

    private static Entry assignment(AdminRequest request) throws InvalidArgumentException {
        String given = request.required(AdminArgument.ROLE);
        String role = given.startsWith("role:") ? given.substring("role:".length()) : given;
        require(!role.isEmpty() && !role.contains("*"), "a role name must not be empty or contain *");
        require(!principal(request).startsWith("role:"), "roles cannot be nested; assign it to a user or group");
        return new Entry(principal(request), AccessPolicy.ROLE, role);
    }

    private static void limit(
            List<Entry> entries, List<Entry> added, AdminRequest request, AdminArgument argument, String rule)
            throws InvalidArgumentException {
        String principal = principal(request);
        Optional<String> text = request.text(argument);
        if (text.isEmpty()) {
            return;
        }
        entries.removeIf(
                entry -> entry.principal().equals(principal) && entry.rule().equals(rule));
        if (!text.get().equals("none")) {
            long limit = request.count(argument).orElse(0);
            require(limit > 0 && limit <= MAX_LIMIT, rule + " must be 1 to " + MAX_LIMIT + ", or none");
            added.add(new Entry(principal, rule, String.valueOf(limit)));
        }
    }

    private static void remove(List<Entry> entries, List<Entry> removed) throws InvalidArgumentException {
        for (Entry entry : removed) {
            require(
                    entries.contains(entry),
                    entry.principal() + " has no rule \"" + (entry.rule() + " " + entry.value()).strip()
                            + "\", so nothing was changed; see \"corduroy acl list\"");
        }
        entries.removeAll(removed);
    }

    private static String principal(AdminRequest request) throws InvalidArgumentException {
        String text = request.required(AdminArgument.PRINCIPAL);
        require(
                text.matches("anonymous|user:\\*|(user|group|role):[^*]+"),
                "invalid principal \"" + text + "\"; use user:NAME, group:NAME, role:NAME, user:* or anonymous");
        return text;
    }

    private static void require(boolean condition, String problem) throws InvalidArgumentException {
        if (!condition) {
            throw new InvalidArgumentException(problem);
        }
    }
}
