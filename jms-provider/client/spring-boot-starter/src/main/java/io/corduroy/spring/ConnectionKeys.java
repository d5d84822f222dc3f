package io.corduroy.spring;

import static io.corduroy.spring.Translation.CLASSIC;

import io.corduroy.client.config.BrokerUrl;
import io.corduroy.client.url.ForeignOptions;
import io.corduroy.spring.RankedProperties.RankedKey;
import io.corduroy.spring.Translation.BoundKey;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The rules for Boot's keys that configure connections: credentials, the pool and the options of Classic's factory. */
final class ConnectionKeys {

    private static final String OPTIONS = "corduroy.options.";

    private static final List<String> POOL = List.of(
            "enabled",
            "max-connections",
            "max-sessions-per-connection",
            "block-if-full",
            "block-if-full-timeout",
            "idle-timeout",
            "time-between-expiration-check",
            "use-anonymous-producers");

    /** Boot's metadata lists these, but Boot has not read them since 2.1. */
    private static final List<String> REMOVED_FROM_POOL = List.of(
            "create-connection-on-startup",
            "expiry-timeout",
            "maximum-active-session-per-connection",
            "reconnect-on-exception");

    private final Translation keys;
    private final Map<String, String> urlOptions;

    ConnectionKeys(Translation keys, CorduroyProperties own) {
        this.keys = keys;
        urlOptions = Optional.ofNullable(own.url())
                .map(url -> BrokerUrl.parse(url.strip()).options())
                .orElse(Map.of());
    }

    void translate() {
        for (String prefix : Translation.PREFIXES) {
            credential(prefix, "user");
            credential(prefix, "password");
            for (String name : POOL) {
                keys.read(prefix + ".pool." + name, String.class)
                        .ifPresent(entry -> keys.translate(entry.key(), "corduroy.pool." + name, entry.value()));
            }
            for (String name : REMOVED_FROM_POOL) {
                keys.present(prefix + ".pool." + name)
                        .ifPresent(
                                key -> keys.warn(key, "is ignored, as by Boot, which removed it; see corduroy.pool.*"));
            }
        }
        timeout("close-timeout", "closeTimeout");
        timeout("send-timeout", "sendTimeout");
        trustedPackages();
        keys.read(CLASSIC + ".non-blocking-redelivery", Boolean.class)
                .ifPresent(entry ->
                        keys.translate(entry.key(), OPTIONS + "redeliveryBlocking", Boolean.toString(!entry.value())));
        warnOfClassicRedelivery();
    }

    private void credential(String prefix, String name) {
        keys.read(prefix + "." + name, String.class)
                .ifPresent(entry -> keys.ours(OPTIONS + name)
                        .or(() -> keys.ours("corduroy.url").filter(url -> urlOptions.containsKey(name)))
                        .ifPresentOrElse(
                                winner -> keys.override(entry.key(), winner),
                                () -> keys.translate(entry.key(), "corduroy." + name, entry.value())));
    }

    private void timeout(String name, String factoryProperty) {
        keys.read(CLASSIC + "." + name, Duration.class)
                .ifPresent(entry -> setOnFactory(
                        entry.key(),
                        factoryProperty,
                        Long.toString(entry.value().toMillis())));
    }

    private void trustedPackages() {
        Optional<BoundKey<Boolean>> all = keys.read(CLASSIC + ".packages.trust-all", Boolean.class);
        Optional<BoundKey<List<String>>> trusted = keys.readList(CLASSIC + ".packages.trusted");
        if (all.filter(BoundKey::value).isPresent()) {
            setOnFactory(all.get().key(), "trustAllPackages", "true");
            trusted.ifPresent(entry -> keys.warn(entry.key(), "has no effect, because all packages are trusted"));
        } else if (trusted.isPresent()) {
            all.ifPresent(entry -> keys.accept(entry.key(), "leaves the list of trusted packages in force"));
            setOnFactory(
                    trusted.get().key(),
                    "trustedPackages",
                    String.join(",", trusted.get().value()));
        } else {
            all.ifPresent(entry -> trustNoMore(entry.key()));
        }
    }

    /** Withdraws a URL's trust in all classes, as on Classic's factory, and keeps a list of packages. */
    private void trustNoMore(RankedKey key) {
        List<String> patterns =
                List.of(urlOptions.getOrDefault("deserialization", "").split("[,;]", -1));
        keys.translate(
                key,
                OPTIONS + "deserialization",
                String.join(
                        ",",
                        patterns.stream()
                                .filter(each -> !each.strip().equals("*"))
                                .toList()));
    }

    private void setOnFactory(RankedKey key, String factoryProperty, String value) {
        ForeignOptions.ofFactoryProperties(Map.of(factoryProperty, value))
                .forEach((option, translated) -> keys.translate(key, OPTIONS + option, translated));
    }

    /** Classic's default policy is not adopted: a client's policy would override the settings of every destination. */
    private void warnOfClassicRedelivery() {
        boolean hasPolicy = Stream.of("maxDeliveries", "redeliveryDelayMs")
                .anyMatch(name -> urlOptions.containsKey(name)
                        || keys.ours(OPTIONS + name).isPresent());
        if (keys.hasKeysBelow(CLASSIC) && !hasPolicy) {
            keys.warn(
                    new RankedKey(CLASSIC + ".*", 0),
                    "suggests ActiveMQ Classic, which delivers a message 7 times, 1 s apart, and blocks its consumer"
                            + " meanwhile. Corduroy follows the destination's settings, by default 10 deliveries"
                            + " without delay. For Classic's policy set corduroy.options.maxDeliveries=7,"
                            + " redeliveryDelayMs=1000, redeliveryBackoff=1 and redeliveryBlocking=true");
        }
    }
}
