package io.corduroy.protocol.value;

/**
 * How far a client has seen a partition's log. A server on a disk snapshot or a copied directory gives the same sequences and
 * destination IDs to other things, so it must refuse a client whose point its log lacks.
 *
 * @param epochStartedMs tells apart the epochs that two copies of a log have started under one number
 * @param position the log is durable below it
 */
public record LogPoint(long epoch, long epochStartedMs, long position) {
    /** Of a client that has seen nothing. */
    public static final LogPoint NONE = new LogPoint(0, 0, 0);
}
