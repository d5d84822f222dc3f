package io.corduroy.cli.brokerconfig;

import java.util.Optional;
import java.util.stream.Stream;

/** Converts {@code broker.xml}. */
record ArtemisBroker(SourceFiles sources, TargetConfig target) {

    void convert(ConfigItem root, ConfigItem core) {
        root.at("core");
        target.set(core, "gateway.name-syntax", "artemis");
        core.child("persistence-enabled").ifPresent(target::persistence);
        core.child("populate-validated-user")
                .ifPresent(flag -> target.set(flag, "login.populate-user-id", flag.value()));
        Optional<ConfigItem> dialect = core.child("wildcard-addresses")
                .filter(item -> !(item.value("delimiter", ".")
                                + item.value("any-words", "#")
                                + item.value("single-word", "*"))
                        .equals(".#*"));
        ArtemisAddresses addresses = new ArtemisAddresses(core, target);
        addresses.convert();
        ArtemisSettings settings = new ArtemisSettings(core, addresses, target);
        if (dialect.isEmpty()) {
            core.named("wildcard-addresses").stream()
                    .filter(item -> Boolean.parseBoolean(item.value("routing-enabled", item.value("enabled", "true"))))
                    .forEach(item -> item.unnecessary("this syntax is built in"));
            settings.convert();
        } else {
            target.settings.put(TargetConfig.DEFAULTS + "expiry-queue", "DLQ");
            Stream.concat(dialect.stream(), core.named("address-settings").stream())
                    .forEach(
                            item -> item.unsupported(
                                    "with other wildcards no destination settings are read, and dead and expired messages go to DLQ; convert a copy that uses . * and #"));
        }
        ConnectorConverter connectors = new ConnectorConverter(sources, target);
        core.at("acceptors/acceptor").forEach(connectors::addArtemis);
        connectors.convert();
        new ArtemisSecurity(sources, target, addresses).convert(core, dialect);
        boolean hasBareNames =
                target.settings.containsKey("amqp.address") || target.settings.containsKey("stomp.address");
        if (dialect.isEmpty()) {
            settings.convertDefaultKinds(hasBareNames);
        } else if (hasBareNames) {
            core.differsByDefault("default-address-routing-type", Advice.NEW_NAMES);
        }
        if (target.settings.containsKey("stomp.address")) {
            core.differsByDefault(
                    "STOMP",
                    "/queue/ and /topic/ are not part of a name, and a NACK causes a redelivery unless it has requeue:false");
        }
    }
}
