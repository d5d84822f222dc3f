package io.corduroy.server.login;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authenticates against a users file. Each login reloads the file if it has changed; if that fails, the previous users
 * stay in effect. Thread-safe.
 *
 * <p>It has two threads, which end when idle. One checks the file and a cache of verified passwords, so a reconnecting
 * pool pays for the slow hash once. The other computes hashes, so password guessing takes at most one processor and
 * does not delay cached logins. Hosts are served round-robin. Logins are rejected beyond 1,000 waiting ones, or 100
 * distinct ones from one host. A SCRAM client key is treated like a password, and costs a hash too.
 */
public final class FileAuthenticator implements Authenticator {

    private static final Logger LOG = LoggerFactory.getLogger(FileAuthenticator.class);
    private static final int MAX_WAITING = 1_000;
    private static final int MAX_WAITING_OF_HOST = 100;
    private static final int MAX_KNOWN = 1_024;
    private static final long IDLE_S = 10;

    private final Path file;
    private final boolean anonymous;
    private final ThreadPoolExecutor looking = thread("corduroy-login");
    private final ThreadPoolExecutor hashing = thread("corduroy-login-hash");
    private final RoundRobinQueue<Runnable> turns = new RoundRobinQueue<>(MAX_WAITING_OF_HOST, MAX_WAITING);
    private final SecretKeySpec secret;
    private final ScramKeys dummyKeys;

    // Guarded by this, which no event loop locks
    /** The logins that wait for each hash check. */
    private final Map<HashCheck, List<CompletableFuture<Verdict>>> unproven = new HashMap<>();

    private Users users;
    private Optional<Stamp> stamp;
    private final Map<String, String> known = new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, String> eldest) {
            return size() > MAX_KNOWN;
        }
    };

    /** A login whose password is the Base64 of a SCRAM client key, if there is an algorithm. */
    private record Attempt(Login login, Optional<ScramAlgorithm> scram) {
        String subject() {
            return scram.map(ScramAlgorithm::mechanism).orElse("") + ":" + login.user();
        }
    }

    /** A hash check of one set of credentials against one version of the file. */
    private record HashCheck(String proof, Users snapshot) {}

    /** What changes when the file does. */
    private record Stamp(long modifiedNs, long size, String identity) {
        static Stamp of(Path file) throws IOException {
            BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
            return new Stamp(
                    now.lastModifiedTime().to(TimeUnit.NANOSECONDS), now.size(), String.valueOf(now.fileKey()));
        }
    }

    private FileAuthenticator(Path file, boolean anonymous, Users users, Stamp stamp, SecureRandom random) {
        this.file = file;
        this.anonymous = anonymous;
        this.users = users;
        this.stamp = Optional.of(stamp);
        byte[] key = new byte[32];
        random.nextBytes(key);
        this.secret = new SecretKeySpec(key, "HmacSHA256");
        this.dummyKeys = ScramKeys.unmatchable(random);
    }

    /**
     * Loads the file.
     *
     * @param anonymous whether clients without a user name are accepted
     * @throws IOException if it is unreadable or malformed
     */
    public static FileAuthenticator open(Path file, boolean anonymous) throws IOException {
        try {
            Stamp stamp = Stamp.of(file);
            return new FileAuthenticator(file, anonymous, Users.read(file), stamp, new SecureRandom());
        } catch (NoSuchFileException e) {
            throw new IOException(
                    "login.users is " + file + ", which does not exist; \"corduroy user add NAME --users " + file
                            + "\" creates it",
                    e);
        }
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
    public CompletionStage<Verdict> authenticate(Login login) {
        if (login.user().isEmpty()) {
            return CompletableFuture.completedFuture(anonymous ? Verdict.ACCEPTED : Verdict.REJECTED);
        }
        return check(new Attempt(login, Optional.empty()));
    }

    private CompletionStage<Verdict> check(Attempt attempt) {
        CompletableFuture<Verdict> response = new CompletableFuture<>();
        execute(looking, verdict -> response.complete(verdict), () -> look(attempt, response));
        return response;
    }

    @Override
    public Optional<ScramLogins> scram() {
        return Optional.of(new ScramLogins() {
            @Override
            public CompletionStage<Optional<ScramKeys>> keysOf(String user) {
                CompletableFuture<Optional<ScramKeys>> keys = new CompletableFuture<>();
                execute(
                        looking,
                        verdict -> keys.complete(Optional.empty()),
                        () -> keys.complete(Optional.of(keysOrDecoy(user))));
                return keys;
            }

            @Override
            public CompletionStage<Authentication> verify(Login login, ScramAlgorithm algorithm, byte[] clientKey) {
                Login withKey = new Login(login.user(), Base64.getEncoder().encodeToString(clientKey), login.peer());
                return check(new Attempt(withKey, Optional.of(algorithm)))
                        .thenApply(verdict -> new Authentication(
                                verdict, verdict == Verdict.ACCEPTED ? Identity.of(login.user()) : Identity.ANONYMOUS));
            }
        });
    }

    private synchronized ScramKeys keysOrDecoy(String user) {
        refresh();
        return users.scramKeysOf(user).orElse(users.scramDecoy().orElse(dummyKeys));
    }

    /** Checks the users of this file, and leaves all other names to another source. */
    CompletionStage<Authentication> identifyOrElse(
            Login login, Function<Login, CompletionStage<Authentication>> other) {
        try {
            return CompletableFuture.supplyAsync(
                            () -> hasUser(login.user())
                                    ? identify(login)
                                    : other.apply(login).thenApply(result -> unlessLocal(login, result)),
                            looking)
                    .thenCompose(result -> result);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.completedFuture(Authentication.BUSY);
        }
    }

    /** A directory may resolve "ADMIN" to "admin", who must not get the rights of the local user of that name. */
    private Authentication unlessLocal(Login login, Authentication result) {
        if (result.isAccepted() && hasUser(result.identity().user())) {
            LOG.warn("authentication failed for {}: the name belongs to a user in login.users", login);
            return result.lifetimeMs() == 0
                    ? Authentication.REJECTED
                    : Authentication.ofInvalidToken("its user name belongs to a user in login.users");
        }
        return result;
    }

    private synchronized boolean hasUser(String name) {
        refresh();
        return users.hashOf(name).isPresent();
    }

    /** Always completes the login: BUSY if the queue is full, REJECTED if the task fails. */
    private static void execute(ThreadPoolExecutor thread, Consumer<Verdict> response, Runnable task) {
        try {
            thread.execute(() -> run(response, task));
        } catch (RejectedExecutionException e) {
            response.accept(Verdict.BUSY);
        }
    }

    private static void run(Consumer<Verdict> response, Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            LOG.error("authentication failed with an internal error", e);
            response.accept(Verdict.REJECTED);
        }
    }

    private synchronized void look(Attempt attempt, CompletableFuture<Verdict> response) {
        refresh();
        String proof = proof(attempt);
        if (proof.equals(known.get(attempt.subject()))) {
            response.complete(Verdict.ACCEPTED);
            return;
        }
        HashCheck question = new HashCheck(proof, users);
        boolean first = !unproven.containsKey(question);
        unproven.computeIfAbsent(question, key -> new ArrayList<>()).add(response);
        if (first) { // concurrent identical logins, as from a pool, share one check
            prove(attempt, question);
        }
    }

    private void prove(Attempt attempt, HashCheck question) {
        Consumer<Verdict> settle = verdict -> settle(attempt, question, verdict);
        Runnable hash = () -> run(
                settle, () -> settle.accept(matches(attempt, question.snapshot) ? Verdict.ACCEPTED : Verdict.REJECTED));
        if (turns.offer(attempt.login().host(), hash)) {
            hashing.execute(
                    () -> turns.poll().ifPresent(Runnable::run)); // the next host's task, not necessarily this one
        } else {
            settle.accept(Verdict.BUSY);
        }
    }

    /** Always computes one hash, so that timing does not reveal names and SCRAM allows no faster guessing. */
    private boolean matches(Attempt attempt, Users snapshot) {
        Login login = attempt.login();
        Optional<PasswordHash> kept = snapshot.hashOf(login.user());
        boolean passwordMatches = kept.orElseGet(snapshot::hashDecoy).matches(login.password()) && kept.isPresent();
        if (attempt.scram().isEmpty()) {
            return passwordMatches;
        }
        byte[] clientKey = Base64.getDecoder().decode(login.password());
        return snapshot.scramKeysOf(login.user())
                .filter(keys -> keys.matches(attempt.scram().get(), clientKey))
                .isPresent();
    }

    private void settle(Attempt attempt, HashCheck question, Verdict verdict) {
        if (verdict == Verdict.REJECTED) {
            LOG.warn(
                    "authentication failed for {}: {}",
                    attempt.login(),
                    attempt.scram().isEmpty()
                            ? "wrong user name or password"
                            : "wrong user name or password, or the user was not added with --scram");
        }
        List<CompletableFuture<Verdict>> responses;
        synchronized (this) {
            if (verdict == Verdict.ACCEPTED && users == question.snapshot) {
                known.put(attempt.subject(), question.proof);
            }
            responses = unproven.remove(question);
        }
        if (responses != null) {
            responses.forEach(response -> response.complete(verdict));
        }
    }

    private void refresh() {
        try {
            Stamp now = Stamp.of(file);
            if (stamp.filter(now::equals).isPresent()) {
                return;
            }
            users = Users.read(file);
            stamp = Optional.of(now);
            known.clear();
            LOG.info(
                    "users file reloaded: file={} users={}", file, users.names().size());
        } catch (IOException e) {
            if (stamp.isPresent()) { // once, not with each log-in
                LOG.error("cannot reload the users file; keeping the previous users: file={}", file, e);
            }
            stamp = Optional.empty();
        }
    }

    /** The cache's HMAC of the credentials, under a random key that never leaves this process. */
    private String proof(Attempt attempt) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(secret);
            mac.update(attempt.subject().getBytes(StandardCharsets.UTF_8));
            mac.update((byte) 0);
            return Base64.getEncoder()
                    .encodeToString(mac.doFinal(attempt.login().password().getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HMAC-SHA256 is not available", e);
        }
    }
}
