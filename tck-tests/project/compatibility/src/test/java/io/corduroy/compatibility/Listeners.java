package io.corduroy.compatibility;

import io.corduroy.transport.LocalPorts;
import java.util.stream.Stream;

/** The OpenWire, AMQP, STOMP and Kafka ports of one server. */
record Listeners(int openWire, int amqp, int stomp, int kafka) {
    static Listeners reserve() {
        return new Listeners(LocalPorts.reserve(), LocalPorts.reserve(), LocalPorts.reserve(), LocalPorts.reserve());
    }

    /** The given settings, and those of the listeners if the release has them. */
    String[] settings(Release release, String... others) {
        Stream<String> own = Stream.of(
                "openwire.address=127.0.0.1:" + openWire,
                "amqp.address=127.0.0.1:" + amqp,
                "stomp.address=127.0.0.1:" + stomp,
                "kafka.address=127.0.0.1:" + kafka);
        Stream<String> groups = Stream.of("kafka.group-session-timeout=30m", "kafka.group-heartbeat-interval=100ms");
        return Stream.of(
                        Stream.of(others),
                        own.filter(setting -> release.hasGateway()),
                        groups.filter(setting -> release.level() >= 5))
                .flatMap(settings -> settings)
                .toArray(String[]::new);
    }
}
