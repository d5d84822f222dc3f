package io.corduroy.cli.brokerconfig;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns connectors into listeners. A TLS connector that cannot be converted opens no port. */
final class Connectors {
    /** The setting for each protocol. A port that served several keeps the first that has no port yet. */
    private static final List<Map.Entry<String, String>> LISTENERS =
            List.of(Map.entry("openwire", "openwire.address"), Map.entry("core", "listen.address"));

    private static final Pattern URL =
            Pattern.compile("(?s)([\\w+]+)://([\\w.-]+|\\[[\\w:.%]+])(?::(\\d+))?/?(?:\\?(.*))?");

    private record Connector(Item item, String address, List<String> protocols, boolean secure, Item stores) {}

    private final Sources sources;
    private final Target target;
    private final List<Connector> connectors = new ArrayList<>();

    Connectors(Sources sources, Target target) {
        this.sources = sources;
        this.target = target;
    }

    void addClassic(Item item, Optional<Item> sslContext) {
        parse(item, item.take("uri", ""), "&").ifPresent(url -> {
            List<String> layers = List.of(url.group(1).toLowerCase(Locale.ROOT).split("\\+", -1));
            String protocols = switch (layers.get(0)) {
                case "tcp", "nio", "ssl" -> "openwire";
                case "auto" ->
                    item.take("auto.protocols", "default,amqp,stomp,mqtt").replace("default", "openwire");
                default -> layers.get(0);
            };
            Item stores = item.at("sslContext/sslContext").stream()
                    .findFirst()
                    .orElse(item.child("sslContext").or(() -> sslContext).orElse(item));
            add(item, url, protocols, layers.contains("ssl"), stores);
        });
    }

    void addArtemis(Item item) {
        parse(item, item.value(), "[&;]").ifPresent(url -> {
            item.named("securityDomain").forEach(target.access::distrust);
            if (item.take("autoStart", "").equalsIgnoreCase("false")) {
                item.unnecessary("it is not started");
            } else {
                add(
                        item,
                        url,
                        item.take("protocols", item.take("protocol", "core,openwire,amqp,stomp,mqtt")),
                        item.isOn("sslEnabled"),
                        item);
            }
        });
    }

    private void add(Item item, Matcher url, String protocols, boolean secure, Item stores) {
        if (url.group(3) == null) {
            item.unsupported("the URL has no port; add one and convert again");
        } else {
            connectors.add(new Connector(
                    item,
                    url.group(2) + ":" + url.group(3),
                    Item.list(protocols.toLowerCase(Locale.ROOT)),
                    secure,
                    stores));
        }
    }

    /** Adds the URL's options to the item. */
    private static Optional<Matcher> parse(Item item, String text, String separator) {
        item.take("name", "");
        Matcher url = URL.matcher(text);
        if (text.startsWith("vm:") || !url.matches()) {
            item.unsupported(
                    "not of the form SCHEME://HOST:PORT; set openwire.address by hand, or use an embedded broker for vm://");
            return Optional.empty();
        }
        for (String option : Objects.toString(url.group(4), "").split(separator, -1)) {
            String[] pair = option.strip().split("=", 2);
            if (pair.length == 2) {
                item.add(decode(pair[0]).strip().replaceFirst("^transport\\.", ""), decode(pair[1]));
            } else if (!option.isBlank()) {
                item.add("an option without a value", ""); // not named: it may be the rest of a password
            }
        }
        return Optional.of(url);
    }

    private static String decode(String text) {
        return URLDecoder.decode(text.replaceAll("%(?!\\p{XDigit}{2})", "%25"), StandardCharsets.UTF_8);
    }

    /** All listeners share the TLS settings, so a TLS connector displaces the others. */
    void convert() {
        connectors.sort(Comparator.comparing((Connector connector) -> !connector.secure)
                .thenComparingInt(connector -> connector.protocols.size()));
        for (Connector connector : connectors) {
            List<String> unserved = new ArrayList<>(connector.protocols);
            LISTENERS.stream()
                    .filter(listener ->
                            unserved.contains(listener.getKey()) && !target.listeners.containsKey(listener.getValue()))
                    .findFirst()
                    .ifPresent(listener -> {
                        unserved.remove(listener.getKey());
                        open(connector, listener.getValue());
                    });
            for (String protocol : unserved) {
                connector.item.unsupported(LISTENERS.stream()
                        .filter(listener -> listener.getKey().equals(protocol))
                        .findFirst()
                        .map(listener -> "each protocol has one port of its own; point " + protocol + " clients at "
                                + listener.getValue())
                        .orElse(protocol + " is not served; use OpenWire, Corduroy's client, Kafka or the HTTP API"));
            }
            if (connector.protocols.contains("core")) {
                connector.item.unsupported("Artemis's own client cannot connect; replace it with corduroy-client");
            }
        }
    }

    private void open(Connector connector, String setting) {
        Item item = connector.item;
        if (target.settings.containsKey("tls.enabled")) {
            item.unsupported(
                    "all listeners share the TLS settings of another connector; set " + setting + " if they fit");
        } else if (!connector.secure || new TlsStores(sources, target).convert(item, connector.stores)) {
            Target.put(item, target.listeners, "", setting, connector.address);
            item.child("maximumConnections")
                    .or(() -> item.child("connectionsAllowed"))
                    .ifPresent(limit -> target.set(limit, "listen.max-connections", limit.value()));
            item.child("wireFormat.maxFrameSize")
                    .ifPresent(limit -> target.set(limit, "message.max-size", limit.value()));
        }
    }
}
