package io.corduroy.endurance;

import io.corduroy.harness.Await;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.harness.Delay;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.JMSException;
import java.util.Map;

/** What happens to the cluster, in this order. Only one node ever restarts, because a restart would hide a leak. */
enum Fault {
    KILL(3),
    FREEZE_FIRST(1),
    DRAIN(2),
    RESTART(3),
    FREEZE_SECOND(2);

    private static final int OUTAGE_MS = 12_000;

    private final int node;

    Fault(int node) {
        this.node = node;
    }

    static boolean restarts(int node) {
        return node == KILL.node || node == RESTART.node;
    }

    /** Returns whether each node leads again. On a busy machine, a node can stay on probation for longer. */
    boolean inject(SecuredCluster cluster) throws Exception {
        BrokerProcess process = cluster.process(node);
        switch (this) {
            case KILL -> process.kill();
            case RESTART -> process.terminate(120_000);
            case FREEZE_FIRST, FREEZE_SECOND -> process.signal("STOP");
            case DRAIN -> drain(cluster, false);
        }
        Delay.forMs(OUTAGE_MS);
        switch (this) {
            case KILL, RESTART -> process.start();
            case FREEZE_FIRST, FREEZE_SECOND -> process.signal("CONT");
            case DRAIN -> drain(cluster, true);
        }
        return Await.atMost(120_000, cluster::isBalanced);
    }

    /** A busy machine can cause an election at any time, during which the command fails. */
    private void drain(SecuredCluster cluster, boolean undo) {
        Await.until("the cluster accepts the drain command", () -> {
            try {
                cluster.administer(AdminVerb.CLUSTER_DRAIN, Map.of("node", "" + node, "undo", "" + undo));
                return true;
            } catch (JMSException e) {
                System.out.println("repeating the drain command after " + e);
                return false;
            }
        });
    }
}
