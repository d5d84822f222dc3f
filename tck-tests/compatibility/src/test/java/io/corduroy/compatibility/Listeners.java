package io.corduroy.compatibility;

import io.corduroy.transport.LocalPorts;
import java.util.stream.Stream;

/** The OpenWire, AMQP and STOMP ports of one server. */
record Listeners(int openWire, int amqp, int stomp) {
    static Listeners reserve() {
        return new Listeners(LocalPorts.reserve(), LocalPorts.reserve(), LocalPorts.reserve());
    }

    /** The given settings, and those of the listeners if the release has them. */
    String[] settings(Release release, String... others) {
        Stream<String> own = Stream.of(
                "openwire.address=127.0.0.1:" + openWire,
                "amqp.address=127.0.0.1:" + amqp,
                "stomp.address=127.0.0.1:" + stomp);
        return Stream.concat(Stream.of(others), own.filter(setting -> release.hasGateway()))
                .toArray(String[]::new);
    }
}
