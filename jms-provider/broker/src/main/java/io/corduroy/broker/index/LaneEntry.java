package io.corduroy.broker.index;

/**
 * Identifies a message in a destination, as acknowledgments and moves do.
 *
 * @param destination ID of the destination
 * @param lane number of the lane
 * @param sequence sequence in the lane
 */
public record LaneEntry(int destination, int lane, long sequence) {}
