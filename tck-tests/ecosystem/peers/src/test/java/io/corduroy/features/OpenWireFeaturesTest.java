package io.corduroy.features;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** Classic's features on Corduroy, through Classic's own client. */
@Tag("full")
class OpenWireFeaturesTest extends ClassicFeatures {
    @Override
    Broker start(Path directory) throws Exception {
        return Brokers.openWire();
    }
}
