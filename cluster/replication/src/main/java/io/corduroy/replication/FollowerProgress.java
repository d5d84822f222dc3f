package io.corduroy.replication;

/**
 * A follower as its leader sees it.
 *
 * @param matchPosition how far it has acknowledged the log
 * @param lagBytes committed bytes that it has not acknowledged
 * @param reachable whether it has responded within the last lease
 * @param caughtUp whether the lag fits the replication window and, if it is a voter, its vote counts
 */
public record FollowerProgress(int node, long matchPosition, long lagBytes, boolean reachable, boolean caughtUp) {}
