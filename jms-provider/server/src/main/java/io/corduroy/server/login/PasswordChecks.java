package io.corduroy.server.login;

import io.corduroy.server.login.Account.Secret;
import io.corduroy.server.login.Authenticator.Login;
import io.corduroy.server.login.Authenticator.Verdict;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks passwords against their hashes, and remembers each result for as long as that hash is stored. Hosts take turns, and
 * so do the users of a host. Wrong passwords take at most one processor. A SCRAM client key is treated like a password, and costs
 * a hash too. Thread-safe.
 */
final class PasswordChecks {
    private static final Logger LOG = LoggerFactory.getLogger(FileAuthenticator.class);
    private static final int MAX_WAITING = 4_000;
    private static final int MAX_WAITING_OF_HOST = 1_000;
    private static final int MAX_WAITING_OF_USER = 100;
    private static final int MAX_KNOWN = 10_000;
    private static final Result REJECTED = new Result(Verdict.REJECTED, 0);

    final AtomicLong hashCount = new AtomicLong();

    private final ThreadPoolExecutor threads;
    private final RoundRobinQueue<Runnable> turns =
            new RoundRobinQueue<>(MAX_WAITING_OF_USER, MAX_WAITING_OF_HOST, MAX_WAITING);
    private final RejectionCache<String> wrong = new RejectionCache<>();

    /** By credentials, the ID of their secret. Guarded by itself. */
    private final Map<String, Long> right = RejectionCache.leastRecentlyUsed(MAX_KNOWN);

    /** By credentials. Identical logins, as from a pool, share one check. */
    private final Map<String, Pending> pending = new ConcurrentHashMap<>();

    /** A login whose password is the Base64 of a SCRAM client key, if there is an algorithm. */
    record Attempt(Login login, Optional<ScramAlgorithm> scram) {}

    /** @param secret the ID of the password that has matched */
    record Result(Verdict verdict, long secret) {}

    private record Pending(String stored, CompletableFuture<Result> result) {}

    PasswordChecks(int threadCount) {
        threads = new ThreadPoolExecutor(
                threadCount, threadCount, 10, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> {
                    Thread thread = new Thread(task, "corduroy-login-hash");
                    thread.setDaemon(true);
                    return thread;
                });
        threads.allowCoreThreadTimeOut(true);
    }

    /**
     * Does not block. Only one thread may call it.
     *
     * @param secrets empty for an unknown or disabled user
     * @param decoy as slow as the slowest hash of all users
     */
    CompletableFuture<Result> check(Attempt attempt, List<Secret> secrets, PasswordHash decoy) {
        String digest = digestOf(attempt);
        String stored = secrets.stream().map(Secret::id).toList().toString();
        Pending same = pending.get(digest); // before the results, which are stored before it is removed
        for (Secret secret : secrets) {
            if (isKnown(digest, secret) || isGeneratedPassword(attempt, secret)) {
                return CompletableFuture.completedFuture(new Result(Verdict.ACCEPTED, secret.id()));
            }
        }
        if (stored.equals(wrong.get(digest))) {
            return RejectionCache.delayed(REJECTED);
        } else if (same != null && same.stored().equals(stored)) {
            return same.result();
        }
        Pending check = new Pending(stored, new CompletableFuture<>());
        pending.put(digest, check);
        Login login = attempt.login();
        if (turns.offer(login.host(), login.user(), () -> run(attempt, digest, check, secrets, decoy))) {
            threads.execute(() -> turns.poll().ifPresent(Runnable::run)); // the next in turn, not necessarily this one
        } else {
            pending.remove(digest, check);
            check.result().complete(new Result(Verdict.BUSY, 0));
        }
        return check.result();
    }

    /** Whether these credentials wait for their hash, whose result is then remembered. */
    boolean isWaiting(Attempt attempt) {
        return pending.containsKey(digestOf(attempt));
    }

    private String digestOf(Attempt attempt) {
        String mechanism = attempt.scram().map(ScramAlgorithm::mechanism).orElse("");
        return wrong.digest(
                mechanism + ":" + attempt.login().user(), attempt.login().password());
    }

    private boolean isKnown(String digest, Secret secret) {
        synchronized (right) {
            return Long.valueOf(secret.id()).equals(right.get(digest));
        }
    }

    private static boolean isGeneratedPassword(Attempt attempt, Secret secret) {
        return attempt.scram().isEmpty()
                && !secret.hash().isStretched()
                && secret.hash().matches(attempt.login().password());
    }

    private void run(Attempt attempt, String digest, Pending check, List<Secret> secrets, PasswordHash decoy) {
        long startNs = System.nanoTime();
        Result result = REJECTED;
        try {
            hashCount.incrementAndGet();
            LOG.debug("hashing the password of {}", attempt.login());
            result = match(attempt, secrets, decoy)
                    .map(secret -> new Result(Verdict.ACCEPTED, secret.id()))
                    .orElse(REJECTED);
            remember(attempt, digest, check, result);
        } catch (RuntimeException | Error e) {
            LOG.error("authentication failed with an internal error", e);
        } finally {
            pending.remove(digest, check);
            check.result().complete(result);
        }
        if (result.verdict() != Verdict.ACCEPTED) { // so all threads together are busy for one's time
            LockSupport.parkNanos((System.nanoTime() - startNs) * (threads.getCorePoolSize() - 1));
        }
    }

    /** A failure always takes a slow hash, so that timing does not reveal names and SCRAM allows no faster guessing. */
    private static Optional<Secret> match(Attempt attempt, List<Secret> secrets, PasswordHash decoy) {
        String password = attempt.login().password();
        if (attempt.scram().isPresent()) {
            decoy.matches(password);
            byte[] clientKey = Base64.getDecoder().decode(password);
            return secrets.stream()
                    .filter(secret -> secret.scram()
                            .filter(keys -> keys.matches(attempt.scram().get(), clientKey))
                            .isPresent())
                    .findFirst();
        }
        Optional<Secret> found = secrets.stream()
                .filter(secret -> secret.hash().matches(password))
                .findFirst();
        if (found.isEmpty() && secrets.stream().allMatch(secret -> secret.hash().isMuchFasterThan(decoy))) {
            decoy.matches(password);
        }
        return found;
    }

    private void remember(Attempt attempt, String digest, Pending check, Result result) {
        if (result.verdict() == Verdict.ACCEPTED) {
            synchronized (right) {
                right.put(digest, result.secret());
            }
            return;
        }
        wrong.put(digest, check.stored());
        LOG.warn(
                "authentication failed for {}: {}",
                attempt.login(),
                attempt.scram().isEmpty()
                        ? "wrong user name or password"
                        : "wrong user name or password, or the user was not added with --scram");
    }
}
