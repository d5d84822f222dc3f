package io.corduroy.server.lifecycle;

import io.corduroy.broker.access.LoginTable;
import io.corduroy.client.engine.Completion;
import io.corduroy.server.admin.ClusterLogins;
import io.corduroy.server.link.ClientAcceptor;
import io.corduroy.server.login.UserDirectory;
import io.corduroy.transport.loop.SharedThread;
import io.corduroy.transport.loop.TaskGuard;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows the users once a second: ends the connections of those who are gone, and renews the proofs of the others. */
public final class LoginWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LoginWatch.class);
    private static final int INTERVAL_MS = 1_000;
    private static final int START_INTERVAL_MS = 50;

    private final UserDirectory directory;
    private final ClusterLogins cluster;
    private final ClientAcceptor acceptor;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(task -> SharedThread.of(task, "corduroy-login-watch"));

    /** Users who have left the file. Their proofs must not work for a later user of the same name. */
    private final Set<String> unrevoked = ConcurrentHashMap.newKeySet();

    private volatile boolean changing;

    @SuppressWarnings("FutureReturnValueIgnored")
    public // the task reports its own failures
    LoginWatch(UserDirectory directory, ClusterLogins cluster, ClientAcceptor acceptor) {
        this.directory = directory;
        this.cluster = cluster;
        this.acceptor = acceptor;
        thread.scheduleWithFixedDelay(this::look, START_INTERVAL_MS, INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the next look tries again
    private void look() {
        try {
            Set<String> gone = directory.poll();
            if (cluster.isAvailable()) {
                gone.forEach(name -> unrevoked.add(LoginTable.ofUser(name)));
            }
            cluster.refresh().thenRun(this::storeIfDue); // a node without replicas learns of changes only so
            acceptor.reviewLogins();
        } catch (RuntimeException | Error e) {
            TaskGuard.report(LOG, "the check of the open connections' users", e);
        }
    }

    private synchronized void storeIfDue() {
        List<String> subjects = List.copyOf(unrevoked);
        boolean lacksKey = cluster.policy().logins().proofKey().isEmpty();
        if (changing || !cluster.isAvailable() || !cluster.isKnown() || (subjects.isEmpty() && !lacksKey)) {
            return;
        }
        changing = true;
        cluster.revoke(
                subjects,
                Completion.of(
                        stored -> {
                            subjects.forEach(unrevoked::remove);
                            changing = false;
                        },
                        failure -> {
                            LOG.debug("cannot store the logins: {}", failure.text());
                            changing = false;
                        }));
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
