package io.corduroy.server.config;

import java.util.Optional;

/** The settings of the listeners whose clients the gateway serves. */
public final class GatewaySettings {

    private static final long MIB = 1024 * 1024;

    public static final Setting<Optional<ListenAddress>> OPENWIRE_ADDRESS = Setting.of(
            "openwire.address",
            ValueType.addressOrNone(),
            Optional.empty(),
            "Serve ActiveMQ Classic clients at this address, with TLS if tls.enabled is set. Empty: off.");

    public static final Setting<Long> MAX_MESSAGE_SIZE = Setting.of(
            "gateway.max-message-size",
            ValueType.bytes(MIB / 16, 1024 * MIB),
            100 * MIB,
            "Maximum size of an OpenWire message, also after decompression. The node holds each one in memory.");

    private GatewaySettings() {}
}
