package io.corduroy.server.config;

import io.corduroy.client.engine.routing.NameSyntax;
import java.util.List;

/** The settings of the listeners whose clients the gateway serves. */
public final class GatewaySettings {

    private static final long MIB = 1024 * 1024;

    public static final Setting<List<ListenAddress>> OPENWIRE_ADDRESS = Setting.of(
            "openwire.address",
            ValueType.addresses(),
            List.of(),
            "Serve ActiveMQ Classic clients at these addresses, with TLS if tls.enabled is set. Empty: off.");

    public static final Setting<Long> OPENWIRE_IDLE_TIMEOUT = Setting.of(
            "openwire.idle-timeout",
            ValueType.durationMs("0", "1d"),
            30_000L,
            "Disconnect an OpenWire client after this silence plus its initial delay of up to 10s. The client's wireFormat.maxInactivityDuration applies if it is shorter. 0: never.");

    public static final Setting<List<ListenAddress>> AMQP_ADDRESS = Setting.of(
            "amqp.address",
            ValueType.addresses(),
            List.of(),
            "Serve AMQP 1.0 clients at these addresses, with TLS if tls.enabled is set. Empty: off.");

    public static final Setting<Boolean> AMQP_FORCE_DURABLE = Setting.of(
            "amqp.force-durable",
            ValueType.flag(),
            false,
            "Store every AMQP message as durable. Many clients send non-durable messages by default, which a restart or failover loses.");

    public static final Setting<Long> AMQP_IDLE_TIMEOUT = Setting.of(
            "amqp.idle-timeout",
            ValueType.durationMs("0", "1d"),
            60_000L,
            "Disconnect an AMQP client after this silence. Clients are asked to send a frame within half of it. 0: never.");

    public static final Setting<List<ListenAddress>> STOMP_ADDRESS = Setting.of(
            "stomp.address",
            ValueType.addresses(),
            List.of(),
            "Serve STOMP clients at these addresses, with TLS if tls.enabled is set. Empty: off.");

    public static final Setting<Boolean> STOMP_FORCE_PERSISTENT = Setting.of(
            "stomp.force-persistent",
            ValueType.flag(),
            false,
            "Store every STOMP message as persistent, even one with the header persistent:false.");

    public static final Setting<Long> STOMP_IDLE_TIMEOUT = Setting.of(
            "stomp.idle-timeout",
            ValueType.durationMs("0", "1d"),
            0L,
            "Disconnect a STOMP client after this silence, or after twice its heart-beat interval if that is longer. 0: only heart-beats set a limit.");

    public static final Setting<List<ListenAddress>> ARTEMIS_ADDRESS = Setting.of(
            "artemis.address",
            ValueType.addresses(),
            List.of(),
            "Serve Artemis Core clients at these addresses, with TLS if tls.enabled is set. Empty: off.");
    public static final Setting<String> ARTEMIS_ADVERTISED = Setting.of(
            "artemis.advertised",
            ValueType.addressOr("none"),
            "",
            "Address that Core clients are told to connect to. Empty: in a cluster the first artemis.address, otherwise none. none: clients keep to their URL, as behind a load balancer.");
    public static final Setting<List<ListenAddress>> WEBSOCKET_ADDRESS = Setting.of(
            "websocket.address",
            ValueType.addresses(),
            List.of(),
            "Serve STOMP and AMQP 1.0 over WebSocket at these addresses, with TLS if tls.enabled is set. Empty: off.");

    public static final Setting<List<String>> WEBSOCKET_ALLOWED_ORIGINS = Setting.of(
            "websocket.allowed-origins",
            ValueType.origins(),
            List.of(),
            "The web pages that may connect. With *, any page that a user opens can reach the node through that user's browser. Empty: none.");

    public static final Setting<Long> MAX_MESSAGE_SIZE = Setting.of(
            "gateway.max-message-size",
            ValueType.bytes(MIB / 16, 1024 * MIB),
            100 * MIB,
            "Maximum size of an OpenWire, AMQP, STOMP or Core message, also after decompression. The node holds each one in memory, so a sixteenth of the heap is the limit too.");

    public static final Setting<Long> OVERSIZED_GRACE = Setting.of(
            "gateway.oversized-grace-period",
            ValueType.durationMs("0", "36500d"),
            300_000L,
            "Until a message is this old, an OpenWire, AMQP, STOMP or Core consumer for which it is too large leaves it to others. Afterwards each such attempt also counts as a failed delivery.");

    public static final Setting<NameSyntax> NAME_SYNTAX = Setting.of(
            "gateway.name-syntax",
            ValueType.oneOf(NameSyntax.class),
            NameSyntax.MIXED,
            "How OpenWire, AMQP, STOMP and Core names are read. classic: :: and # are ordinary characters, and other brokers' STOMP headers are plain properties. artemis: a pattern needs no kind, and STOMP names no prefix. Use the same on all nodes.");

    public static final Setting<DefaultKinds> DEFAULT_KINDS = Setting.of(
            "gateway.default-kinds",
            ValueType.defaultKinds(),
            DefaultKinds.NONE,
            "What an address without a kind becomes if no queue or topic has its name. The first match decides; without one it is a queue, but a Core message is refused unless a wildcard matches. Use the same on all nodes.");

    private GatewaySettings() {}
}
