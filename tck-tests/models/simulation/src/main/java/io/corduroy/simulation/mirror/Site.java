package io.corduroy.simulation.mirror;

import io.corduroy.protocol.DestinationName;
import io.corduroy.simulation.node.PartitionFinalCheck;
import java.util.List;
import java.util.function.Consumer;

/** A server or a cluster that can be mirrored. */
public interface Site {

    List<String> addresses();

    /**
     * Starts to inject faults and to add partitions.
     *
     * @param whenPlaced receives a queue that was created on an added partition
     */
    void startFaults(Consumer<DestinationName> whenPlaced);

    /** Stops injecting faults. */
    void calmDown();

    /** The leaders of all partitions; empty until every fault is repaired and every change is complete. */
    List<PartitionFinalCheck> atRest();

    /** Whether it is at rest, and has no prepared transaction or unconfirmed decision. */
    default boolean isSettled() {
        List<PartitionFinalCheck> leaders = atRest();
        boolean[] inDoubt = {leaders.isEmpty()};
        for (PartitionFinalCheck leader : leaders) {
            leader.state().transactions().forEach(transaction -> inDoubt[0] |= transaction.prepared() != null);
            leader.state().preparations().decisions().forEach(decision -> inDoubt[0] = true);
        }
        return !inDoubt[0];
    }
}
