package io.corduroy.server;

import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.GatewaySettings;
import io.corduroy.server.config.KafkaSettings;
import io.corduroy.server.config.ListenAddress;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Setting;
import io.corduroy.server.listener.ListenerService;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/** The protocols that a node can serve besides its own. */
enum ListenerProtocol {
    KAFKA("kafka", KafkaSettings.ADDRESS),
    OPENWIRE("gateway", GatewaySettings.OPENWIRE_ADDRESS),
    AMQP("gateway", GatewaySettings.AMQP_ADDRESS),
    STOMP("gateway", GatewaySettings.STOMP_ADDRESS);

    /** The protocols of a group share their event loops. */
    final String group;

    @SuppressWarnings("ImmutableEnumChecker") // settings never change
    final Setting<Optional<ListenAddress>> address;

    ListenerProtocol(String group, Setting<Optional<ListenAddress>> address) {
        this.group = group;
        this.address = address;
    }

    static List<ListenerProtocol> configured(NodeConfig config) {
        return Stream.of(values())
                .filter(protocol -> config.get(protocol.address).isPresent())
                .toList();
    }

    String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Throws {@link ConfigException} if the protocol's module is missing. */
    ListenerService service() {
        for (ListenerService service :
                ServiceLoader.load(ListenerService.class, ListenerProtocol.class.getClassLoader())) {
            if (service.protocol().equals(key())) {
                return service;
            }
        }
        throw new ConfigException(address.key() + " needs io.corduroy:corduroy-" + key()
                + " on the class path; add it or remove the setting");
    }
}
