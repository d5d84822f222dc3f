package io.corduroy.broker.index;

/**
 * The place of a message in a destination, by which acknowledgments and moves name it.
 *
 * @param destination ID of the destination
 * @param lane number of the lane
 * @param sequence sequence in the lane
 */
public record LaneEntry(int destination, int lane, long sequence) {}
