package io.corduroy.broker.record;

/** The length of a retained entry's record, including its large-message chunks. */
public record RetainedLength(int lane, long sequence, long lengthBytes) {}
