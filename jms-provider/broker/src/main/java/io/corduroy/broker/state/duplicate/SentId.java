package io.corduroy.broker.state.duplicate;

/** A duplicate ID, and the ID of the destination that its message was sent to. */
public record SentId(int destination, DuplicateId id) {}
