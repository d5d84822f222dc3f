package io.corduroy.server.trace;

import io.corduroy.transport.Link;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The loggers of frames: one for each protocol, and one for each client address that an operator has named. Connections get no
 * logger of their own, because logging libraries never free one. The state is static, like the loggers. Any thread.
 */
public final class TraceLoggers {
    /** The parent of all of them. */
    public static final String PARENT = "io.corduroy.frames";

    private static final String PEER = PARENT + ".peer.";
    private static final List<String> PROTOCOLS = List.of("corduroy", "amqp", "stomp", "openwire", "artemis", "kafka");

    /** An address as {@link Link#peer} writes it, with or without the port. */
    private static final Pattern ADDRESS = Pattern.compile(
            "(\\d{1,3}(\\.\\d{1,3}){3}|\\[[0-9a-f]{1,4}(:[0-9a-f]{1,4}){7}(%[\\w.-]{1,32})?])(:\\d{1,5})?");

    private static final Map<String, Logger> BY_ADDRESS = new ConcurrentHashMap<>();

    private TraceLoggers() {}

    static Logger ofProtocol(String protocol) {
        return LoggerFactory.getLogger(PARENT + "." + protocol);
    }

    /** The logger of the connection if it has one, then that of its host, then the protocol's. */
    static Logger of(Link<?> link, Logger ofProtocol) {
        if (BY_ADDRESS.isEmpty()) {
            return ofProtocol;
        }
        String peer = link.peer();
        Logger own = BY_ADDRESS.get(peer);
        return own != null
                ? own
                : BY_ADDRESS.getOrDefault(peer.substring(0, Math.max(0, peer.lastIndexOf(':'))), ofProtocol);
    }

    /**
     * Creates a logger of frames that is not in use yet. Other names are ignored.
     *
     * @throws IllegalArgumentException if the name is below {@link #PARENT}, and is neither a protocol nor an address
     */
    public static void create(String name) {
        if (name.equals(PARENT)
                || PROTOCOLS.stream().anyMatch(protocol -> name.equals(PARENT + "." + protocol))
                || (name.startsWith(PEER)
                        && ADDRESS.matcher(name.substring(PEER.length())).matches())) {
            LoggerFactory.getLogger(name);
        } else if (name.startsWith(PARENT + ".")) {
            throw new IllegalArgumentException("after \"" + PARENT + ".\", give one of " + PROTOCOLS
                    + ", or \"peer.\" and an address as \"connection list\" shows it, with or without the port");
        }
    }

    /** Says whether a logger has a level of its own. That of an address is used only while it has. */
    public static void onLevelChanged(String name, boolean hasLevel) {
        if (name.startsWith(PEER)) {
            BY_ADDRESS.compute(
                    name.substring(PEER.length()), (address, old) -> hasLevel ? LoggerFactory.getLogger(name) : null);
        }
    }
}
