package io.corduroy.server;

import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.ListenAddress;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import io.corduroy.server.port.ExposureCheck;
import io.corduroy.server.port.ListenerProtocol;
import io.corduroy.server.port.PortPlan;
import io.corduroy.server.port.TlsSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Optional;

/** Checks that a server could listen with a configuration, without serving any client. */
final class ServerPreflight {

    private ServerPreflight() {}

    /** Checks the addresses, the modules and the TLS files; throws {@link ConfigException} if one is missing or unusable. */
    static void requireUsable(NodeConfig config) {
        ExposureCheck.check(config);
        PortPlan unused = new PortPlan(config);
        boolean usesTls =
                NodeHttp.service(config).isPresent() && NodeHttp.tls(config).isPresent();
        ListenerProtocol.configured(config).forEach(ListenerProtocol::service);
        if (usesTls || config.get(Settings.TLS_ENABLED)) {
            try {
                TlsSettings.of(config).checkListening();
            } catch (IOException e) {
                throw new ConfigException(String.valueOf(e.getMessage()));
            }
        }
    }

    /** Why the server would fail to start now, also if an address cannot be bound. */
    static Optional<String> obstacle(NodeConfig config) {
        try {
            requireUsable(config);
        } catch (ConfigException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
        return new PortPlan(config)
                .uses().stream()
                        .flatMap(use -> unbindable(use.setting(), use.address()).stream())
                        .findFirst();
    }

    private static Optional<String> unbindable(String setting, ListenAddress address) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(address.host(), address.port()));
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("cannot listen on " + setting + " " + address + ": " + e.getMessage());
        }
    }
}
