package io.corduroy.protocol.group;

import java.nio.ByteBuffer;

/** A protocol with its metadata, or a member ID with its assignment. The buffer is never moved or changed. */
public record NamedBytes(String name, ByteBuffer bytes) {}
