package io.corduroy.cli.cluster;

import io.corduroy.client.AdminConnection;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminColumn;
import jakarta.jms.JMSException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/** Waits for replica reassignments and prints their progress on standard error. Interrupting it does not stop them. */
public final class MovesWatch {
    /** Verbs whose work continues after their response. */
    private static final Set<AdminVerb> ASYNCHRONOUS = Set.of(
            AdminVerb.CLUSTER_MOVE,
            AdminVerb.CLUSTER_REBALANCE,
            AdminVerb.CLUSTER_JOIN,
            AdminVerb.CLUSTER_LEAVE,
            AdminVerb.CLUSTER_GROW,
            AdminVerb.CLUSTER_LEADER_ZONE,
            AdminVerb.CLUSTER_REPLICATION_FACTOR);

    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(300);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    private final AdminConnection connection;
    private final PrintWriter err;
    private String reported = "";

    public MovesWatch(AdminConnection connection, PrintWriter err) {
        this.connection = connection;
        this.err = err;
    }

    public static boolean isOf(AdminVerb verb) {
        return ASYNCHRONOUS.contains(verb);
    }

    /**
     * Blocks until no replica is moving.
     *
     * @throws JMSException if no node responds for 30 seconds
     */
    public void await() throws JMSException {
        long heardNs = System.nanoTime();
        while (true) {
            try {
                List<Map<String, String>> moves = connection.administer(AdminVerb.CLUSTER_MOVES, Map.of());
                if (moves.isEmpty()) {
                    return;
                }
                heardNs = System.nanoTime();
                say(moves);
            } catch (JMSException e) {
                // The queried node may be the one that is leaving.
                if (System.nanoTime() - heardNs > TIMEOUT_NS
                        || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
            }
            LockSupport.parkNanos(POLL_NS);
        }
    }

    private void say(List<Map<String, String>> moves) {
        String now = moves.stream().map(MovesWatch::line).collect(Collectors.joining("; "));
        if (reported.isEmpty()) {
            err.println("The reassignment continues if you interrupt this command; see \"corduroy cluster moves\".");
        }
        if (!now.equals(reported)) {
            err.println(now);
            err.flush();
        }
        reported = now;
    }

    private static String line(Map<String, String> move) {
        String percent = AdminColumn.PROGRESS.textIn(move);
        return move.get(AdminColumn.MOVE.key()) + (percent.isEmpty() ? "" : ", " + percent + " %");
    }
}
