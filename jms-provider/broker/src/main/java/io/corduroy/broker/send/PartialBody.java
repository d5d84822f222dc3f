package io.corduroy.broker.send;

/** The progress of a large-message body whose chunks are being appended. */
final class PartialBody {
    final long sequence;
    final boolean persistent;
    int pieces;
    long bytes;
    /** Only the last chunk may be short. */
    int lastPieceBytes = Integer.MAX_VALUE;

    PartialBody(long sequence, boolean persistent) {
        this.sequence = sequence;
        this.persistent = persistent;
    }
}
