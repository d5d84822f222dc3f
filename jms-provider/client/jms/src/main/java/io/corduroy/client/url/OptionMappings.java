package io.corduroy.client.url;

import io.corduroy.protocol.value.BooleanText;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Foreign options that translate one by one. A mapping throws {@link IllegalArgumentException} to reject a value. */
final class OptionMappings {

    /** Turns a foreign value into zero or one Corduroy option. */
    interface Mapping {
        Map<String, String> apply(String value);
    }

    private static final String MAX_TIMEOUT_MS = "3600000";
    private static final Map<String, Mapping> BY_KEY = new HashMap<>();

    static {
        map(as("user"), "jms.userName", "user", "userName");
        map(password("password"), "jms.password", "password");
        map(as("clientID"), "jms.clientID", "clientID");

        map(positive("closeTimeoutMs", MAX_TIMEOUT_MS), "jms.closeTimeout");
        map(positive("connectTimeoutMs", MAX_TIMEOUT_MS), "connectionTimeout");
        map(ifPositive("connectTimeoutMs"), "connect-timeout-millis");
        map(positive("reconnectSendTimeoutMs", "-1"), "timeout");
        map(as("reconnectSendTimeoutMs"), "callFailoverTimeout");
        map(positive("sendTimeoutMs", "0"), "jms.sendTimeout", "callTimeout");
        map(flag("keepJvmAlive", "false", "true"), "daemon");

        map(as("prefetch"), "jms.prefetchPolicy.all", "jms.prefetchPolicy.queuePrefetch");
        map(
                value -> value.equals("0")
                        ? Map.of("prefetch", "0")
                        : ifPositive("prefetchBytes").apply(value),
                "consumerWindowSize");
        map(ifPositive("sendWindowBytes"), "producerWindowSize", "jms.producerWindowSize");
        map(flag("sendSync", "true", "false"), "blockOnNonDurableSend", "jms.alwaysSyncSend");
        map(flags("ackSync", "clientAckSync"), "blockOnAcknowledge");
        map(flag("exclusive", "true", "false"), "jms.exclusiveConsumer");
        map(flag("compression", "lz4", "none"), "jms.useCompression", "compressLargeMessage", "compressLargeMessages");
        map(as("compressionMinBytes"), "minLargeMessageSize");

        map(classes(""), "deserializationAllowList", "deserializationWhiteList", "jms.trustedPackages");
        map(classes("!"), "deserializationDenyList", "deserializationBlackList");
        map(flag("deserialization", "*", ""), "jms.trustAllPackages");

        for (String store : List.of("trustStore", "keyStore")) {
            map(as("tls." + store), store + "Path");
            for (String prefix : List.of("", "jms.", "javax.net.ssl.")) {
                map(as("tls." + store), prefix + store);
                map(password("tls." + store + "Password"), prefix + store + "Password");
                map(only("JKS", "PKCS12", "JCEKS"), prefix + store + "Type"); // detected from the file
            }
            map(only("SUN", "JKS", "PKCS12", "JCEKS"), store + "Provider");
        }
        map(flag("tls.verifyHostName", "true", "false"), "verifyHost", "verifyHostName", "socket.verifyHostName");

        map(only("CF", "QUEUE_CF", "TOPIC_CF", "XA_CF", "QUEUE_XA_CF", "TOPIC_XA_CF"), "type");
        map(only("true"), "blockOnDurableSend", "jms.consumerExpiryCheckEnabled");
        map(only("CORE"), "protocols"); // copied from an acceptor
        map(only("-1"), "consumerMaxRate", "producerMaxRate");
        map(
                only("false"),
                "preAcknowledge",
                "autoGroup",
                "trustAll",
                "useDefaultSslContext",
                "httpEnabled",
                "httpUpgradeEnabled",
                "socksEnabled",
                "enable1xPrefixes",
                "enableSharedClientID",
                "jms.useRetroactiveConsumer");
    }

    private OptionMappings() {}

    /** Finds the mapping for a lower-case name. */
    static Optional<Mapping> find(String key) {
        return Optional.ofNullable(BY_KEY.get(key));
    }

    private static void map(Mapping mapping, String... names) {
        for (String name : names) {
            BY_KEY.put(name.toLowerCase(Locale.ROOT), mapping);
        }
    }

    private static Mapping as(String ours) {
        return value -> Map.of(ours, value);
    }

    private static Mapping password(String ours) {
        return value -> {
            if (value.startsWith("ENC(") && value.endsWith(")")) {
                throw new IllegalArgumentException("masked passwords are not supported");
            }
            return Map.of(ours, value);
        };
    }

    private static Mapping positive(String ours, String otherwise) {
        return value -> Map.of(ours, Long.parseLong(value) > 0 ? value : otherwise);
    }

    private static Mapping ifPositive(String ours) {
        return value -> Long.parseLong(value) > 0 ? Map.of(ours, value) : Map.of();
    }

    private static Mapping flag(String ours, String ifTrue, String ifFalse) {
        return value -> Map.of(ours, BooleanText.require("the value", value) ? ifTrue : ifFalse);
    }

    private static Mapping flags(String first, String second) {
        return value -> {
            String flag = Boolean.toString(BooleanText.require("the value", value));
            return new TreeMap<>(Map.of(first, flag, second, flag));
        };
    }

    /** In both products an entry is a class, or a package with its subpackages. */
    private static Mapping classes(String sign) {
        return value -> Map.of(
                "deserialization",
                Arrays.stream(value.split(",", -1))
                        .map(String::strip)
                        .filter(entry -> !entry.isEmpty())
                        .map(entry -> entry.endsWith("*") ? sign + entry : sign + entry + "," + sign + entry + ".**")
                        .collect(Collectors.joining(",")));
    }

    /** Accepts the values that describe what Corduroy does anyway. */
    private static Mapping only(String... supported) {
        return value -> {
            if (Arrays.stream(supported).noneMatch(value::equalsIgnoreCase)) {
                throw new IllegalArgumentException("expected " + String.join(" or ", supported));
            }
            return Map.of();
        };
    }
}
