package io.corduroy.features;

import java.nio.file.Path;

class ClassicFeaturesTest extends ClassicFeatures {
    @Override
    Broker start(Path directory) throws Exception {
        return Brokers.corduroy();
    }
}
