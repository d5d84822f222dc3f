package io.corduroy.conformance.artemis;

import io.corduroy.conformance.provider.RestartableBroker;
import java.nio.file.Path;
import java.util.Optional;

/** Artemis' client on Corduroy's Core listener. */
public final class CoreOnCorduroy extends CoreUnderTest {

    /** Starts it. */
    public CoreOnCorduroy() throws Exception {
        super(new CoreListener(Optional.empty()));
    }

    @Override
    public RestartableBroker startRestartable(Path directory) throws Exception {
        return new CoreListener(Optional.of(directory));
    }

    @Override
    public String toString() {
        return "Core";
    }
}
