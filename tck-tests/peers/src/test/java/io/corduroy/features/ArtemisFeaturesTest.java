package io.corduroy.features;

import java.nio.file.Path;

class ArtemisFeaturesTest extends ArtemisFeatures {
    @Override
    Broker start(Path directory) throws Exception {
        return Brokers.corduroy();
    }
}
