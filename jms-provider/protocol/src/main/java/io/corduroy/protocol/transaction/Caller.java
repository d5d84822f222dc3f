package io.corduroy.protocol.transaction;

/**
 * The producer that sends a request, and its connection. A request can arrive after its client has repeated it on a new
 * connection and begun the next transaction, so the broker rejects requests of older connections.
 *
 * @param producerId {@link #NONE} in a producer's first request, and so is the epoch
 * @param connection a number that rises with each connection that the node accepts
 * @param connectedMs when the node accepted the connection, by its monotonic clock
 */
public record Caller(String transactionalId, long producerId, int epoch, long connection, long connectedMs) {
    /** No producer ID, or no epoch. */
    public static final int NONE = -1;
}
