package io.corduroy.server.port;

import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.HttpSettings;
import io.corduroy.server.config.KafkaSettings;
import io.corduroy.server.config.ListenAddress;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The addresses at which a node serves clients, and which of them share a port. */
public final class PortPlan {
    private static final Set<String> EXCLUSIVE = Set.of(KafkaSettings.ADDRESS.key(), HttpSettings.ADDRESS.key());

    /** One address of a setting. */
    public record Use(String setting, ListenAddress address, InetSocketAddress socket) {
        @Override
        public String toString() {
            return setting + " " + address;
        }

        private boolean isWildcard() {
            return !socket.isUnresolved() && socket.getAddress().isAnyLocalAddress();
        }
    }

    private final List<Use> uses = new ArrayList<>();

    /** Throws {@link ConfigException} if two addresses need the same port and cannot share it. */
    public PortPlan(NodeConfig config) {
        add(Settings.LISTEN_ADDRESS.key(), config.get(Settings.LISTEN_ADDRESS));
        for (ListenerProtocol protocol : ListenerProtocol.values()) {
            protocol.addresses(config).forEach(address -> add(protocol.setting(), address));
        }
        config.get(HttpSettings.ADDRESS).ifPresent(address -> add(HttpSettings.ADDRESS.key(), address));
    }

    private void add(String setting, ListenAddress address) {
        Use use = new Use(setting, address, new InetSocketAddress(address.host(), address.port()));
        for (Use other : uses) {
            boolean equal = other.socket.equals(use.socket);
            if (address.port() == 0
                    || address.port() != other.address.port()
                    || !(equal || use.isWildcard() || other.isWildcard())) {
                continue;
            }
            if (EXCLUSIVE.contains(setting) || EXCLUSIVE.contains(other.setting)) {
                throw new ConfigException(other + " and " + use
                        + " cannot share a port; kafka.address and http.address each need their own");
            }
            if (!equal) {
                throw new ConfigException(other + " and " + use
                        + " overlap; give both the same host to share the port, or different ports");
            }
        }
        uses.add(use);
    }

    public List<Use> uses() {
        return List.copyOf(uses);
    }

    /** The settings that name an address. Each port 0 becomes a port of its own, so it has none. */
    public List<String> settingsAt(InetSocketAddress socket) {
        return uses.stream()
                .filter(use -> socket.getPort() != 0 && use.socket.equals(socket))
                .map(Use::setting)
                .toList();
    }
}
