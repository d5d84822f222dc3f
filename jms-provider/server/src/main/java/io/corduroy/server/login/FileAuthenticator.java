package io.corduroy.server.login;

import io.corduroy.server.login.Account.Secret;
import io.corduroy.server.login.PasswordChecks.Attempt;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authenticates against a users file and, on a node, the users that its cluster stores. Each login reloads the file if it has
 * changed; if that fails, the previous users stay in effect. Thread-safe.
 *
 * <p>One thread looks at the file, at proofs of earlier logins and at remembered passwords, so those never wait for the threads
 * that compute hashes. All end when idle.
 */
public final class FileAuthenticator implements Authenticator {
    private static final Logger LOG = LoggerFactory.getLogger(FileAuthenticator.class);
    private static final int MAX_WAITING = 10_000;
    private static final int MAX_HASH_THREADS = 8;
    private static final long IDLE_S = 10;
    private static final Authentication USERS_UNKNOWN = Authentication.awaitingLeader(
            "the cluster's users yet, because no log partition has a leader; try again later");
    private static final Authentication NOT_AMONG_LAST_KNOWN = new Authentication(
            Verdict.BUSY,
            Identity.ANONYMOUS,
            0,
            "wrong user name or password, as far as this node knows; it has no quorum, and may have missed a change");

    private final UserDirectory directory;
    private final boolean anonymous;
    private final ThreadPoolExecutor looking = thread("corduroy-login");
    private final PasswordChecks checks = new PasswordChecks(
            Math.max(2, Math.min(MAX_HASH_THREADS, Runtime.getRuntime().availableProcessors() / 2)));

    private FileAuthenticator(UserDirectory directory, boolean anonymous) {
        this.directory = directory;
        this.anonymous = anonymous;
    }

    /**
     * Loads the file.
     *
     * @param anonymous whether clients without a user name are accepted
     * @throws IOException if it is unreadable or malformed
     */
    public static FileAuthenticator open(Path file, boolean anonymous) throws IOException {
        return new FileAuthenticator(new UserDirectory(new UsersFile(file)), anonymous);
    }

    /** One thread that ends when it is idle. */
    static ThreadPoolExecutor thread(String name) {
        ThreadPoolExecutor one =
                new ThreadPoolExecutor(1, 1, IDLE_S, TimeUnit.SECONDS, new ArrayBlockingQueue<>(MAX_WAITING), task -> {
                    Thread thread = new Thread(task, name);
                    thread.setDaemon(true);
                    return thread;
                });
        one.allowCoreThreadTimeOut(true);
        return one;
    }

    @Override
    public Optional<UserDirectory> directory() {
        return Optional.of(directory);
    }

    @Override
    public long hashCount() {
        return checks.hashCount.get();
    }

    @Override
    public boolean isWaiting(Login login) {
        return checks.isWaiting(new Attempt(login, Optional.empty()));
    }

    @Override
    public CompletionStage<Verdict> authenticate(Login login) {
        return identify(login).thenApply(Authentication::verdict);
    }

    @Override
    public CompletionStage<Authentication> identify(Login login) {
        if (login.user().isEmpty()) {
            return CompletableFuture.completedFuture(
                    anonymous ? Authentication.accepted(Identity.ANONYMOUS) : Authentication.REJECTED);
        }
        return withCurrentUsers(login, () -> check(new Attempt(login, Optional.empty())));
    }

    /** Checks the users of this directory, and leaves all other names to another source. */
    CompletionStage<Authentication> identifyOrElse(
            Login login, Function<Login, CompletionStage<Authentication>> other) {
        return withCurrentUsers(
                login,
                () -> directory.accountOf(login.user()).isPresent()
                        ? check(new Attempt(login, Optional.empty()))
                        : other.apply(login).thenApply(result -> unlessLocal(login, result)));
    }

    /** A directory may resolve "ADMIN" to "admin", who must not get the rights of the local user of that name. */
    private Authentication unlessLocal(Login login, Authentication result) {
        if (result.isAccepted() && directory.accountOf(result.identity().user()).isPresent()) {
            LOG.warn(
                    "authentication failed for {}: the name belongs to a user in login.users or in the cluster", login);
            return result.lifetimeMs() == 0
                    ? Authentication.REJECTED
                    : Authentication.ofInvalidToken("its user name belongs to a user in login.users");
        }
        return result;
    }

    @Override
    public Optional<ScramLogins> scram() {
        return Optional.of(new ScramLogins() {
            /** The salt must be right the first time, so the users are read first. */
            @Override
            public CompletionStage<Optional<ScramKeys>> keysOf(String user) {
                return directory
                        .cluster()
                        .refresh()
                        .thenCompose(done -> look(
                                Optional.empty(),
                                () -> CompletableFuture.completedFuture(
                                        needsUnknownUsers(new Login(user, "", ""))
                                                ? Optional.<ScramKeys>empty()
                                                : Optional.of(keysOrDecoy(user)))));
            }

            @Override
            public CompletionStage<Authentication> verify(Login login, ScramAlgorithm algorithm, byte[] clientKey) {
                Login withKey = new Login(login.user(), Base64.getEncoder().encodeToString(clientKey), login.peer());
                return look(Authentication.BUSY, () -> check(new Attempt(withKey, Optional.of(algorithm))));
            }
        });
    }

    private ScramKeys keysOrDecoy(String user) {
        return secretsOf(user).stream()
                .flatMap(secret -> secret.scram().stream())
                .reduce(ScramKeys::orElse)
                .orElseGet(directory::scramDecoy);
    }

    private List<Secret> secretsOf(String user) {
        return directory
                .accountOf(user)
                .filter(account -> !account.disabled())
                .map(Account::secrets)
                .orElse(List.of());
    }

    /** A rejection is final for the client, so it is confirmed with a leader: the user may be newer than this node's copy. */
    private CompletionStage<Authentication> withCurrentUsers(
            Login login, Supplier<CompletionStage<Authentication>> attempt) {
        return look(Authentication.BUSY, () -> {
            List<Object> before = basisOf(login);
            return attempt.get()
                    .thenCompose(first -> first.verdict() != Verdict.REJECTED
                            ? CompletableFuture.completedFuture(first)
                            : directory.cluster().refresh().thenCompose(done -> {
                                if (needsUnknownUsers(login)) {
                                    return CompletableFuture.completedFuture(
                                            directory.cluster().isLastKnown() ? NOT_AMONG_LAST_KNOWN : USERS_UNKNOWN);
                                }
                                return basisOf(login).equals(before)
                                        ? CompletableFuture.completedFuture(first)
                                        : look(Authentication.BUSY, attempt);
                            }));
        });
    }

    /** What the cluster contributes to the result of a login. */
    private List<Object> basisOf(Login login) {
        StoredLogins cluster = directory.cluster();
        return List.of(
                cluster.isKnown(),
                directory.proofKeyId(),
                cluster.policy().logins().accounts().getOrDefault(login.user(), ""));
    }

    /** The password of a user in the file needs no cluster, so an administrator can log in to repair it. */
    private boolean needsUnknownUsers(Login login) {
        return !directory.cluster().isKnown()
                && !login.user().isEmpty()
                && (login.resumption().isPresent() || !directory.isInFile(login.user()));
    }

    /** Always completes: with the given result if the queue is full, exceptionally if the task fails. */
    private <T> CompletionStage<T> look(T ifBusy, Supplier<CompletionStage<T>> task) {
        try {
            return CompletableFuture.supplyAsync(
                            () -> {
                                directory.ofFile();
                                return task.get();
                            },
                            looking)
                    .thenCompose(result -> result);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.completedFuture(ifBusy);
        }
    }

    private CompletionStage<Authentication> check(Attempt attempt) {
        Login login = attempt.login();
        if (needsUnknownUsers(login) && !directory.cluster().isLastKnown()) {
            return CompletableFuture.completedFuture(Authentication.REJECTED);
        }
        long version = directory.versionOfNewGrants(); // before the account, so that a later revocation covers it
        List<Secret> secrets = secretsOf(login.user());
        StoredLogins cluster = directory.cluster();
        Optional<PasswordProof> proved = login.resumption()
                .filter(given -> !secrets.isEmpty())
                .flatMap(given -> LoginProof.verify(
                        cluster.policy().logins(), login.user(), given.connection(), given.proof(), cluster.nowMs()));
        if (proved.isPresent()) {
            return CompletableFuture.completedFuture(Authentication.granted(login.user(), proved.get()));
        }
        return checks.check(attempt, secrets, directory.hashDecoy())
                .thenApply(result -> result.verdict() == Verdict.ACCEPTED
                        ? Authentication.granted(login.user(), new PasswordProof(result.secret(), version))
                        : new Authentication(result.verdict(), Identity.ANONYMOUS));
    }
}
