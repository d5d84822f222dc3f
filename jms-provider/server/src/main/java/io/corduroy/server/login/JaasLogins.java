package io.corduroy.server.login;

import io.corduroy.server.login.Authenticator.Login;
import io.corduroy.server.text.Printable;
import java.security.Principal;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.naming.CommunicationException;
import javax.naming.ServiceUnavailableException;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.FailedLoginException;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs JAAS logins, which block, on a few threads that end when idle. Client hosts take turns. Thread-safe. */
final class JaasLogins {

    private static final Logger LOG = LoggerFactory.getLogger(JaasLogins.class);
    private static final int THREADS = 8;
    private static final int MAX_WAITING = 1_000;
    private static final int MAX_WAITING_OF_HOST = 250;

    /** Short, because the directory does not say when a password changes. */
    private static final long REMEMBERED_NS = TimeUnit.SECONDS.toNanos(10);

    private final JaasFile file;
    private final RejectionCache<Long> rejectedNs = new RejectionCache<>();
    private final List<String> groupClasses;
    private final RoundRobinQueue<Runnable> turns = new RoundRobinQueue<>(MAX_WAITING_OF_HOST, MAX_WAITING);
    private final ThreadPoolExecutor threads;

    JaasLogins(JaasFile file, String groupClasses) {
        this.file = file;
        this.groupClasses = Arrays.stream(groupClasses.split(","))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
        threads = new ThreadPoolExecutor(THREADS, THREADS, 10, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> {
            Thread thread = new Thread(task, "corduroy-login-jaas");
            thread.setDaemon(true);
            thread.setContextClassLoader(file.loader());
            return thread;
        });
        threads.allowCoreThreadTimeOut(true);
    }

    CompletionStage<Authentication> identify(Login login) {
        String digest = rejectedNs.digest(login.user(), login.password());
        Long lastNs = rejectedNs.get(digest);
        if (lastNs != null && System.nanoTime() - lastNs < REMEMBERED_NS) {
            return RejectionCache.delayed(Authentication.REJECTED);
        }
        CompletableFuture<Authentication> result = new CompletableFuture<>();
        Runnable task = () -> {
            Authentication checked = check(login);
            if (checked.verdict() == Authenticator.Verdict.REJECTED) {
                rejectedNs.put(digest, System.nanoTime());
            }
            result.complete(checked);
        };
        if (turns.offer(login.host(), login.user(), task)) {
            threads.execute(() -> turns.poll().ifPresent(Runnable::run));
        } else {
            result.complete(Authentication.BUSY);
        }
        return result;
    }

    private Authentication check(Login login) {
        try {
            if (login.password().isEmpty()) { // LDAP would treat it as a successful anonymous bind (RFC 4513, 5.1.2)
                throw new FailedLoginException("the password is empty");
            }
            LoginContext context = file.newContext(callbacks -> supply(login, callbacks));
            context.login();
            Identity identity = identityOf(login, context.getSubject());
            context.logout();
            return Authentication.accepted(identity);
        } catch (LoginException e) {
            LOG.warn(
                    "authentication failed for {}: {}",
                    login,
                    Printable.line(e.getMessage() + (e.getCause() == null ? "" : ": " + e.getCause())));
            return isOutage(e) ? Authentication.BUSY : Authentication.REJECTED;
        } catch (RuntimeException | Error e) {
            LOG.error("authentication failed with an internal error", e);
            return Authentication.REJECTED;
        }
    }

    private static boolean isOutage(Throwable failure) {
        return failure instanceof LdapLoginModule.UnavailableException
                || failure instanceof CommunicationException
                || failure instanceof ServiceUnavailableException
                || (failure.getCause() != null && isOutage(failure.getCause()));
    }

    private static void supply(Login login, Callback[] callbacks) throws UnsupportedCallbackException {
        for (Callback callback : callbacks) {
            if (callback instanceof NameCallback name) {
                name.setName(login.user());
            } else if (callback instanceof PasswordCallback password) {
                password.setPassword(login.password().toCharArray());
            } else {
                throw new UnsupportedCallbackException(callback, "only a user name and a password are available");
            }
        }
    }

    private Identity identityOf(Login login, Subject subject) {
        String user = login.user();
        Set<String> groups = new TreeSet<>();
        for (Principal principal : subject.getPrincipals()) {
            Class<?> type = principal.getClass();
            if (principal instanceof LdapLoginModule.UserPrincipal) {
                user = principal.getName();
            } else if (groupClasses.contains(type.getName()) || groupClasses.contains(type.getSimpleName())) {
                groups.add(principal.getName());
            }
        }
        return new Identity(user, groups);
    }
}
