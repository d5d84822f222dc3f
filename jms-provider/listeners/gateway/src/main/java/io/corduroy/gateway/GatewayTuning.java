package io.corduroy.gateway;

/**
 * The thresholds of a gateway. These are not settings: production uses {@link #DEFAULTS}, and the simulator shrinks them.
 *
 * @param maxInTransit the messages that a receiver asks its partitions for at once; more credit is passed on in parts
 * @param maxInTransitBytes the same in bytes
 * @param maxCalls a socket is not read while it has more unfinished calls; fewer than any broker deduplicates after a failover
 * @param maxLookups the same for calls that open or close something, each of which may hold long texts; also how many
 *     {@link DestinationFinder} run at once
 * @param maxSendBytes the same for the bytes of its unfinished sends
 */
public record GatewayTuning(int maxInTransit, int maxInTransitBytes, int maxCalls, int maxLookups, int maxSendBytes) {
    public static final GatewayTuning DEFAULTS = new GatewayTuning(1_024, 1 << 20, 1_000, 16, 4 << 20);
}
