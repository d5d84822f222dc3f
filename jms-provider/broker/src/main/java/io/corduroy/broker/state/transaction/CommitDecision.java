package io.corduroy.broker.state.transaction;

import java.util.List;

/**
 * A commit that this partition coordinated, kept until all participants acknowledge it. Rollbacks are not kept
 * (presumed abort).
 *
 * @param transaction this partition's transaction ID
 * @param name the cluster-wide name
 * @param others the other participating partitions
 */
public record CommitDecision(long transaction, TransactionName name, List<Integer> others) {
    public CommitDecision {
        others = List.copyOf(others);
    }
}
