package io.corduroy.server.metrics;

/**
 * The delays above 10 ms in one stage.
 *
 * @param count so far
 * @param totalMs so far
 * @param longestMs in the last one to two minutes; 0 for none
 */
public record StallSnapshot(StallStage stage, long count, long totalMs, long longestMs) {}
