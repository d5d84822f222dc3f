package io.corduroy.features;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** Shows that the cases describe Classic. */
@Tag("full")
@Tag("peer")
class ClassicPeerTest extends ClassicFeatures {
    @Override
    Broker start(Path directory) throws Exception {
        return Brokers.classic(directory);
    }
}
