package io.corduroy.broker.access;

import io.corduroy.broker.access.AccessPolicy.Entry;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The part of the access policy that nodes authenticate with. Partitions only store it. Immutable.
 *
 * @param accounts by user name, the text that follows the colon in a users file
 * @param proofKey signs the proofs of earlier logins; empty until a node has offered one
 * @param revoked by {@code user:NAME} or {@code connection:ID}, the version of the policy before which its logins are void
 */
public record LoginTable(SortedMap<String, String> accounts, String proofKey, SortedMap<String, Long> revoked) {
    public static final LoginTable NONE = new LoginTable(new TreeMap<>(), "", new TreeMap<>());

    /** The name of a {@link Change} in a request of the administration service. */
    public static final String VERB = "login.change";

    public static final long PROOF_LIFE_MS = 3_600_000;

    /** Further revocations replace the key, which voids every proof. */
    public static final int MAX_REVOKED = 500;

    private static final String ACCOUNT = "account";
    private static final String PROOF_KEY = "proof-key";
    private static final String REVOKED = "revoked";

    /**
     * One change.
     *
     * @param user whose account it replaces; empty for none
     * @param before that account as the caller has read it; empty if there was none
     * @param after empty removes it
     * @param spareKey random, because a partition has no randomness
     */
    public record Change(String user, String before, String after, List<String> revokes, String spareKey) {
        public Map<String, String> toArguments() {
            String subjects = String.join("\n", revokes.subList(0, Math.min(revokes.size(), MAX_REVOKED + 1)));
            return Map.of("user", user, "before", before, "after", after, "revokes", subjects, "key", spareKey);
        }

        public static Change of(Map<String, String> arguments) {
            return new Change(
                    arguments.getOrDefault("user", ""),
                    arguments.getOrDefault("before", ""),
                    arguments.getOrDefault("after", ""),
                    arguments.getOrDefault("revokes", "").lines().toList(),
                    arguments.getOrDefault("key", ""));
        }

        /** Without the hashes and the key. */
        @Override
        public String toString() {
            return "Change[user=" + user + ", revokes=" + revokes.size() + "]";
        }
    }

    public LoginTable {
        accounts = Collections.unmodifiableSortedMap(new TreeMap<>(accounts));
        revoked = Collections.unmodifiableSortedMap(new TreeMap<>(revoked));
    }

    public static String ofUser(String name) {
        return "user:" + name;
    }

    public static String ofConnection(String id) {
        return "connection:" + id;
    }

    /** Whether a login that was checked against a version of the policy is void. */
    public boolean revokes(String user, String connection, long version) {
        return !revoked.isEmpty()
                && version
                        < Math.max(
                                revoked.getOrDefault(ofUser(user), 0L),
                                revoked.getOrDefault(ofConnection(connection), 0L));
    }

    /**
     * The table of the next version, which is about the time in milliseconds.
     *
     * @param hasRoom whether the revocations may grow
     * @throws InvalidArgumentException if the account is no longer what the caller has read
     */
    LoginTable with(Change change, long version, boolean hasRoom) throws InvalidArgumentException {
        String texts = change.user() + change.after() + change.spareKey() + String.join("", change.revokes());
        if (texts.chars().anyMatch(Character::isISOControl)) {
            throw new InvalidArgumentException("arguments must not contain control characters");
        } else if (!accounts.getOrDefault(change.user(), "").equals(change.before())) {
            throw new InvalidArgumentException("user \"" + change.user()
                    + "\" was changed meanwhile, so nothing was done; see \"corduroy user list\"");
        }
        SortedMap<String, String> changed = new TreeMap<>(accounts);
        changed.compute(change.user(), (name, before) -> change.after().isEmpty() ? null : change.after());
        SortedMap<String, Long> voided = new TreeMap<>(revoked);
        voided.values().removeIf(since -> since < version - 2 * PROOF_LIFE_MS);
        change.revokes().forEach(subject -> voided.put(subject, version));
        if (voided.size() <= MAX_REVOKED && hasRoom) {
            return new LoginTable(changed, proofKey.isEmpty() ? change.spareKey() : proofKey, voided);
        }
        // Open connections get new proofs, so the revocation of a user stays: it ends them.
        voided.keySet().retainAll(change.revokes().size() == 1 ? change.revokes() : List.of());
        return new LoginTable(changed, change.spareKey(), voided);
    }

    /** Removes its lines from those of a policy. */
    static LoginTable takeFrom(List<Entry> lines) {
        SortedMap<String, String> accounts = new TreeMap<>();
        SortedMap<String, Long> revoked = new TreeMap<>();
        String key = "";
        for (Entry line : lines) {
            switch (line.rule()) {
                case ACCOUNT -> accounts.put(line.principal(), line.value());
                case REVOKED -> revoked.put(line.principal(), Long.parseLong(line.value()));
                case PROOF_KEY -> key = line.value();
                default -> {}
            }
        }
        lines.removeIf(line -> List.of(ACCOUNT, REVOKED, PROOF_KEY).contains(line.rule()));
        return new LoginTable(accounts, key, revoked);
    }

    List<Entry> lines() {
        List<Entry> lines = new ArrayList<>();
        if (!proofKey.isEmpty()) {
            lines.add(new Entry("", PROOF_KEY, proofKey));
        }
        accounts.forEach((name, account) -> lines.add(new Entry(name, ACCOUNT, account)));
        revoked.forEach((subject, version) -> lines.add(new Entry(subject, REVOKED, version.toString())));
        return lines;
    }

    /** Names only. */
    @Override
    public String toString() {
        return "LoginTable" + accounts.keySet();
    }
}
