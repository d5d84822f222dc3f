package io.corduroy.log;

/**
 * One file of a {@link LogCopy}.
 *
 * @param name file name in the log's directory
 * @param lengthBytes bytes to copy; the remainder of a segment is zeros
 */
public record CopiedFile(String name, long lengthBytes) {}
