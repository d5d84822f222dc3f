package io.corduroy.server.config;

import java.net.InetSocketAddress;
import java.util.Optional;

/**
 * Where to listen.
 *
 * @param host name or address; IPv6 without brackets
 * @param port 0 for any free one
 */
public record ListenAddress(String host, int port) {

    /** Parses {@code host:port}; empty if invalid. */
    public static Optional<ListenAddress> parse(String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 1) {
            return Optional.empty();
        }
        String host = text.substring(0, colon);
        if (host.startsWith("[") && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
        } else if (host.contains(":")) {
            return Optional.empty(); // without brackets, the port of an IPv6 address is ambiguous
        }
        try {
            int port = Integer.parseInt(text.substring(colon + 1));
            return host.isBlank() || port < 0 || port > 65_535
                    ? Optional.empty()
                    : Optional.of(new ListenAddress(host, port));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    /** Whether only this machine can reach it; false if the name does not resolve. It may wait for DNS. */
    public boolean isLoopback() {
        InetSocketAddress socket = new InetSocketAddress(host, port);
        return !socket.isUnresolved() && socket.getAddress().isLoopbackAddress();
    }

    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
