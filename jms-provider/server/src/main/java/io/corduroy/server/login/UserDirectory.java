package io.corduroy.server.login;

import io.corduroy.broker.access.AccessPolicy;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The users of a node's file and those that its cluster stores, and whether their logins still hold. The file wins. Any thread. */
public final class UserDirectory {
    private record Spared(String connection, long version) {}

    /** By user, the administrator's connection that has last closed all others. */
    private final Map<String, Spared> spared = new ConcurrentHashMap<>();

    private final UsersFile file;
    private final ScramKeys dummyKeys = ScramKeys.unmatchable(new SecureRandom());
    private volatile StoredLogins cluster = StoredLogins.NONE;
    private volatile Parsed parsed = new Parsed(0, Users.none());

    /** Each connection's account is read every second and for each listing, partly on event loops. */
    private final Map<String, Known> known = new ConcurrentHashMap<>();

    private record Parsed(long version, Users users) {}

    /** @param source the file's account or the stored text, from which the rest is derived */
    private record Known(Object source, Account account, List<Long> secretIds) {}

    UserDirectory(UsersFile file) {
        this.file = file;
    }

    /** Adds the users of the node's cluster. */
    public void join(StoredLogins stored) {
        cluster = stored;
    }

    StoredLogins cluster() {
        return cluster;
    }

    /** Reads the file if it has changed, which may block. */
    public Users ofFile() {
        return file.reload();
    }

    /** Call about once a second; it may block. Returns the users that have left the file and are not stored either. */
    public Set<String> poll() {
        known.keySet().removeIf(name -> !isInFile(name) && storedTextOf(name).isEmpty());
        Set<String> gone = file.poll();
        gone.removeIf(name -> !isInFile(name) && isStoredAndEnabled(name));
        return gone;
    }

    Optional<Account> accountOf(String name) {
        return lookUp(name).map(Known::account);
    }

    private Optional<Known> lookUp(String name) {
        return file.users()
                .accountOf(name)
                .map(account -> known(name, account, () -> account))
                .or(() -> storedTextOf(name).map(text -> known(name, text, () -> Account.parse(text))));
    }

    private Known known(String name, Object source, Supplier<Account> derive) {
        Known found = known.get(name);
        if (found == null || !found.source().equals(source)) {
            Account account = derive.get();
            found = new Known(
                    source,
                    account,
                    account.secrets().stream().map(Account.Secret::id).toList());
            known.put(name, found);
        }
        return found;
    }

    boolean isInFile(String name) {
        return file.users().accountOf(name).isPresent();
    }

    private Optional<String> storedTextOf(String name) {
        return Optional.ofNullable(cluster.policy().logins().accounts().get(name));
    }

    /** For a user who is not in the file. */
    private boolean isStoredAndEnabled(String name) {
        return accountOf(name).filter(account -> !account.disabled()).isPresent();
    }

    private Users stored() {
        AccessPolicy policy = cluster.policy();
        Parsed last = parsed;
        if (last.version() != policy.version()) {
            last = new Parsed(policy.version(), Users.of(policy.logins().accounts()));
            parsed = last;
        }
        return last.users();
    }

    PasswordHash hashDecoy() {
        PasswordHash ofFile = file.users().hashDecoy();
        PasswordHash ofCluster = stored().hashDecoy();
        return ofFile.isMuchFasterThan(ofCluster) ? ofCluster : ofFile;
    }

    /** Keys that no password matches, with the seed that new keys should share. */
    public ScramKeys scramDecoy() {
        return stored().scramDecoy().or(file.users()::scramDecoy).orElse(dummyKeys);
    }

    /** Versions follow the clock, which therefore stands in while the policy is unknown. */
    long versionOfNewGrants() {
        return cluster.isKnown() ? cluster.policy().version() : cluster.nowMs();
    }

    /** Why a connection must end; empty if it may go on. Without a grant, it has logged in by other means than a password. */
    public Optional<String> endOf(String user, String connection, Optional<PasswordProof> grant) {
        boolean exists = file.keeps(user) || (!isInFile(user) && isStoredAndEnabled(user));
        if (!exists && (grant.isPresent() || accountOf(user).isPresent())) {
            return Optional.of("the user was removed or disabled");
        }
        Spared exempt = spared.get(user);
        long since = exempt != null && exempt.connection().equals(connection) ? exempt.version() : 0;
        return grant.filter(
                        held -> cluster.policy().logins().revokes(user, connection, Math.max(since, held.version())))
                .map(revoked -> "the user was removed or disabled, or an administrator has closed the connection");
    }

    /** Keeps one open connection of a user through the revocations up to a version of the policy. Its proof is still void. */
    public void spare(String user, String connection, long version) {
        spared.put(user, new Spared(connection, version));
    }

    /** A proof of a login, for its connection; empty while the cluster has no key. */
    public Optional<String> proofOf(String user, String connection, PasswordProof grant) {
        AccessPolicy policy = cluster.policy();
        // A version from a clock that is ahead would outlast revocations.
        PasswordProof known = new PasswordProof(grant.secret(), Math.min(grant.version(), policy.version()));
        return policy.logins().proofKey().isEmpty()
                ? Optional.empty()
                : Optional.of(LoginProof.issue(policy.logins(), user, connection, known, cluster.nowMs()));
    }

    /** Changes when the earlier proofs become void. */
    public int proofKeyId() {
        return cluster.policy().logins().proofKey().hashCode();
    }

    /** Which password a connection has logged in with: current, old, or replaced if that no longer works. */
    public String passwordOf(String user, PasswordProof grant) {
        int index = lookUp(user)
                .map(found -> found.secretIds().indexOf(grant.secret()))
                .orElse(-1);
        return index < 0 ? "replaced" : index == 0 ? "current" : "old";
    }
}
