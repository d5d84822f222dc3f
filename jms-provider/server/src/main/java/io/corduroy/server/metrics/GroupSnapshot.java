package io.corduroy.server.metrics;

/**
 * A consumer group's progress on one topic.
 *
 * @param partition the log partition that coordinates the group
 * @param members of the whole group
 */
public record GroupSnapshot(int partition, String group, String topic, long lag, int members) {}
