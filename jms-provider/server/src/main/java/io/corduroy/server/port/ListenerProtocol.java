package io.corduroy.server.port;

import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.GatewaySettings;
import io.corduroy.server.config.KafkaSettings;
import io.corduroy.server.config.ListenAddress;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.listener.ListenerService;
import java.util.List;
import java.util.Locale;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/** The protocols that a node can serve besides its own. */
public enum ListenerProtocol {
    KAFKA("kafka"),
    OPENWIRE("gateway"),
    AMQP("gateway"),
    STOMP("gateway"),
    ARTEMIS("gateway"),
    WEBSOCKET("gateway");

    /** The protocols of a group share their event loops. */
    public final String group;

    ListenerProtocol(String group) {
        this.group = group;
    }

    public List<ListenAddress> addresses(NodeConfig config) {
        return switch (this) {
            case KAFKA -> config.get(KafkaSettings.ADDRESS).stream().toList();
            case OPENWIRE -> config.get(GatewaySettings.OPENWIRE_ADDRESS);
            case AMQP -> config.get(GatewaySettings.AMQP_ADDRESS);
            case STOMP -> config.get(GatewaySettings.STOMP_ADDRESS);
            case ARTEMIS -> config.get(GatewaySettings.ARTEMIS_ADDRESS);
            case WEBSOCKET -> config.get(GatewaySettings.WEBSOCKET_ADDRESS);
        };
    }

    public String setting() {
        return key() + ".address";
    }

    public static List<ListenerProtocol> configured(NodeConfig config) {
        return Stream.of(values())
                .filter(protocol -> !protocol.addresses(config).isEmpty())
                .toList();
    }

    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Throws {@link ConfigException} if the protocol's module is missing. */
    public ListenerService service() {
        for (ListenerService service :
                ServiceLoader.load(ListenerService.class, ListenerProtocol.class.getClassLoader())) {
            if (service.protocol().equals(key())) {
                return service;
            }
        }
        throw new ConfigException(
                setting() + " needs io.corduroy:corduroy-" + (this == WEBSOCKET ? "stomp or corduroy-amqp" : key())
                        + " on the class path; add it or remove the setting");
    }
}
