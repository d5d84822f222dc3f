package io.corduroy.cli.cluster;

import java.util.List;

/**
 * The load of a log partition on its leader, between two samples.
 *
 * @param node the leader
 * @param loops how many of its event loops can run log partitions
 * @param busiest the destinations that producers send to, the busiest first
 */
record LogLoad(
        int partition, int node, int loops, List<Integer> replicas, Rates rates, Busy busy, List<Destination> busiest) {

    /** Per second. */
    record Rates(double sent, double acknowledged, double bytes, double fsyncs) {
        double messages() {
            return sent + acknowledged;
        }
    }

    /**
     * Shares of the time, where 1 is all of it.
     *
     * @param loop of the event loop that runs the log partition
     * @param connectionLoop of the node's busiest event loop that leads no log partition
     * @param disk spent in writes and fsyncs
     * @param sends spent waiting for confirmations, summed over all sends
     */
    record Busy(double loop, double connectionLoop, double disk, double sends) {}

    /**
     * A destination's part on this log partition.
     *
     * @param whole whether it uses no other
     */
    record Destination(String kind, String name, double sendRate, boolean whole, Backlog backlog) {}

    /** What waits in a queue's part on this log partition, and by how much that grows per second. */
    record Backlog(double messages, double growth, long consumers) {
        static final Backlog NONE = new Backlog(0, 0, 0);
    }

    /** The average duration of a write with its fsync, in seconds. */
    double flushS() {
        return rates.fsyncs == 0 ? 0 : busy.disk / rates.fsyncs;
    }
}
