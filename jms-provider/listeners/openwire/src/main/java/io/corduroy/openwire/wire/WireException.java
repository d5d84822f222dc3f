package io.corduroy.openwire.wire;

/** An exception on the wire. Its class is only a name, which the broker never loads. */
public record WireException(String className, String message) {}
