package io.corduroy.conformance.artemis;

import io.corduroy.conformance.provider.RestartableBroker;
import java.nio.file.Path;
import java.util.Optional;

/** Artemis as it comes. */
public final class ArtemisUnderTest extends CoreUnderTest {

    /** Starts it. */
    public ArtemisUnderTest() throws Exception {
        super(new ArtemisBroker(Optional.empty()));
    }

    @Override
    public RestartableBroker startRestartable(Path directory) throws Exception {
        return new ArtemisBroker(Optional.of(directory));
    }

    @Override
    public String toString() {
        return "Artemis";
    }
}
