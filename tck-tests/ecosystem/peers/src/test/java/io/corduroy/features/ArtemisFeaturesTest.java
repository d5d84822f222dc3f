package io.corduroy.features;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class ArtemisFeaturesTest extends ArtemisFeatures {
    @Override
    Broker start(Path directory) throws Exception {
        return Brokers.corduroy();
    }
}
