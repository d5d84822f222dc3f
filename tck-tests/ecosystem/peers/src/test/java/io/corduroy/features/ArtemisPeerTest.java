package io.corduroy.features;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** Shows that the cases describe Artemis. */
@Tag("full")
@Tag("peer")
class ArtemisPeerTest extends ArtemisFeatures {
    @Override
    Broker start(Path directory) throws Exception {
        return Brokers.artemis(directory);
    }

    @Override
    boolean countsIndividualReturns() {
        return false;
    }
}
