package io.corduroy.cli.brokerconfig;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongBinaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Turns connectors into listeners. A TLS connector that cannot be converted opens no port. */
final class ConnectorConverter {
    /** The settings for each protocol. Corduroy's client shares a Core port, because it accepts the URLs of Artemis's client. */
    private static final List<Map.Entry<String, String>> LISTENERS = List.of(
            Map.entry("openwire", "openwire.address"),
            Map.entry("amqp", "amqp.address"),
            Map.entry("stomp", "stomp.address"),
            Map.entry("ws", "websocket.address"),
            Map.entry("core", "artemis.address"),
            Map.entry("core", "listen.address"));

    /** Artemis's options that say what a listener does anyway. */
    private static final Map<String, List<String>> BUILT_IN_PREFIXES = Map.of(
            "amqp", List.of("anycastPrefix=queue://", "multicastPrefix=topic://"),
            "stomp", List.of("anycastPrefix=/queue/", "multicastPrefix=/topic/"));

    private static final long GATEWAY_DEFAULT_BYTES = 100 << 20;
    private static final long GATEWAY_MAX_BYTES = 1 << 30;

    private static final Pattern URL =
            Pattern.compile("(?s)([\\w+]+)://([\\w.-]+|\\[[\\w:.%]+])(?::(\\d+))?/?(?:\\?(.*))?");

    private record Connector(
            ConfigItem item, String address, List<String> protocols, boolean secure, ConfigItem stores) {}

    private final TlsStores tls;
    private final TargetConfig target;
    private final List<Connector> connectors = new ArrayList<>();
    private final List<ConfigItem> opened = new ArrayList<>();

    ConnectorConverter(SourceFiles sources, TargetConfig target) {
        this.tls = new TlsStores(sources, target);
        this.target = target;
    }

    void addClassic(ConfigItem item, Optional<ConfigItem> sslContext) {
        parse(item, item.take("uri", ""), "&").ifPresent(url -> {
            List<String> layers = List.of(url.group(1).toLowerCase(Locale.ROOT).split("\\+", -1));
            String protocols = switch (layers.get(0)) {
                case "tcp", "nio", "ssl" -> "openwire";
                case "wss" -> "ws";
                case "auto" ->
                    item.take("auto.protocols", "default,amqp,stomp,mqtt").replace("default", "openwire");
                default -> layers.get(0);
            };
            ConfigItem stores = item.at("sslContext/sslContext").stream()
                    .findFirst()
                    .orElse(item.child("sslContext").or(() -> sslContext).orElse(item));
            add(item, url, protocols, layers.contains("ssl") || layers.contains("wss"), stores);
        });
    }

    void addArtemis(ConfigItem item) {
        parse(item, item.value(), "[&;]").ifPresent(url -> {
            item.named("securityDomain").forEach(target.access::distrust);
            item.child("saslMechanisms")
                    .filter(offered -> !ConfigItem.list(offered.value()).contains("PLAIN"))
                    .ifPresent(target.access::distrust);
            if (item.take("autoStart", "").equalsIgnoreCase("false")) {
                item.unnecessary("it is not started");
            } else {
                String protocols = item.take("protocols", item.take("protocol", "core,openwire,amqp,stomp,mqtt"));
                boolean upgrades = protocols.matches("(?is).*(amqp|stomp).*");
                add(item, url, protocols + (upgrades ? ",ws" : ""), item.isOn("sslEnabled"), item);
            }
        });
    }

    private void add(ConfigItem item, Matcher url, String protocols, boolean secure, ConfigItem stores) {
        if (url.group(3) == null) {
            item.unsupported("the URL has no port; add one and convert again");
        } else {
            connectors.add(new Connector(
                    item,
                    url.group(2) + ":" + url.group(3),
                    ConfigItem.list(protocols.toLowerCase(Locale.ROOT)),
                    secure,
                    stores));
        }
    }

    /** Adds the URL's options to the item. */
    private static Optional<Matcher> parse(ConfigItem item, String text, String separator) {
        item.take("name", "");
        Matcher url = URL.matcher(text);
        if (text.startsWith("vm:") || !url.matches()) {
            item.unsupported(
                    "not of the form SCHEME://HOST:PORT; set the listener's address by hand, or use an embedded broker for vm://");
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

    /** All listeners share the TLS settings, so a TLS connector displaces those with other settings or none. */
    void convert() {
        connectors.sort(Comparator.comparing((Connector connector) -> !connector.secure)
                .thenComparingInt(connector -> connector.protocols.size()));
        for (Connector connector : connectors) {
            List<Map.Entry<String, String>> served = LISTENERS.stream()
                    .filter(listener -> connector.protocols.contains(listener.getKey()))
                    .toList();
            if (!served.isEmpty() && fitsTls(connector)) {
                opened.add(connector.item);
                served.forEach(listener -> open(connector, listener.getValue()));
                prefixes(connector);
            }
            connector.protocols.stream()
                    .filter(protocol -> served.stream()
                            .noneMatch(listener -> listener.getKey().equals(protocol)))
                    .forEach(
                            protocol -> connector.item.unsupported(
                                    protocol
                                            + " is not served; use Core, OpenWire, AMQP, STOMP, Corduroy's client, Kafka or the HTTP API"));
        }
        shareLimit("listen.max-connections", Long::sum, "maximumConnections", "connectionsAllowed");
        shareLimit("message.max-size", Math::max, "wireFormat.maxFrameSize");
        frameSizes();
        // Otherwise a protocol that the port no longer serves would pass its verdict on to the options.
        opened.forEach(
                item -> item.children.forEach(option -> option.unhandled().forEach(ConfigItem::advise)));
    }

    private boolean fitsTls(Connector connector) {
        if (!connector.secure && target.settings.containsKey("tls.enabled")) {
            connector.item.unsupported(TlsStores.SHARED + "; add its address by hand if they fit");
            return false;
        }
        return !connector.secure || tls.convert(connector.item, connector.stores);
    }

    private void open(Connector connector, String setting) {
        Set<String> addresses = new LinkedHashSet<>(ConfigItem.list(target.settings.getOrDefault(setting, "")));
        if (setting.equals("websocket.address") && addresses.isEmpty()) {
            connector.item.unsupported(
                    "browsers are refused until websocket.allowed-origins lists their pages; * admits every page, as the original does");
        }
        addresses.add(connector.address);
        if (!setting.equals("listen.address") || addresses.size() == 1) { // Corduroy's client has one port
            target.set(connector.item, setting, String.join(",", addresses));
        }
    }

    private static void prefixes(Connector connector) {
        List<String> served = connector.protocols.stream()
                .filter(protocol -> protocol.matches("amqp|stomp|openwire|core"))
                .toList();
        connector.item.children.stream()
                .filter(option -> served.size() == 1
                        && BUILT_IN_PREFIXES
                                .getOrDefault(served.get(0), List.of())
                                .contains(option.name + "=" + option.text))
                .forEach(option -> option.unnecessary("this prefix is built in"));
    }

    /** These listeners hold a message in memory, and have a limit of their own for that. */
    private void frameSizes() {
        long largest = GATEWAY_DEFAULT_BYTES;
        for (ConfigItem connector : opened) {
            long bytes = connector.number("wireFormat.maxFrameSize", 0);
            if (bytes > largest) {
                largest = bytes;
                target.set(
                        connector.child("wireFormat.maxFrameSize").orElseThrow(),
                        "gateway.max-message-size",
                        Long.toString(Math.min(bytes, GATEWAY_MAX_BYTES)));
            }
        }
    }

    /** The setting covers all listeners, so it must admit what each connector did. */
    private void shareLimit(String setting, LongBinaryOperator combine, String... options) {
        List<ConfigItem> limits = opened.stream()
                .flatMap(item -> Stream.of(options)
                        .flatMap(option -> item.child(option).stream())
                        .limit(1))
                .toList();
        long[] numbers = limits.stream()
                .map(ConfigItem::value)
                .filter(text -> text.matches("\\d{1,18}"))
                .mapToLong(Long::parseLong)
                .toArray();
        for (ConfigItem limit : limits) {
            if (opened.size() == 1) {
                target.set(limit, setting, limit.value());
            } else if (numbers.length == opened.size()) {
                String shared = Long.toString(LongStream.of(numbers).reduce(0, combine));
                target.set(limit, setting, shared);
                if (!shared.equals(limit.value())) {
                    limit.unsupported("this port admits more, because " + setting + " covers all listeners");
                }
            } else {
                limit.unsupported(
                        setting + " covers all listeners, and not every connector gives a number; set it by hand");
            }
        }
    }
}
