package io.corduroy.gateway;

/**
 * The thresholds of a gateway. These are not settings: production uses {@link #DEFAULTS}, and the simulator shrinks them.
 *
 * @param maxInTransit the messages that a receiver asks its partitions for at once; more credit is passed on in parts
 * @param maxInTransitBytes the same in bytes
 */
public record GatewayTuning(int maxInTransit, int maxInTransitBytes) {
    public static final GatewayTuning DEFAULTS = new GatewayTuning(1_024, 1 << 20);
}
