package io.corduroy.client.spi;

/** A connection factory for read-only commands, whose connections a node accepts even without a quorum. */
public interface InspectingFactory {}
