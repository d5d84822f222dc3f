package io.corduroy.features;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class ClassicFeaturesTest extends ClassicFeatures {
    @Override
    Broker start(Path directory) throws Exception {
        return Brokers.corduroy();
    }
}
