package io.corduroy.stomp;

import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs a class's tests in each version of STOMP. */
@ParameterizedClass
@ValueSource(strings = {"1.0", "1.1", "1.2"})
abstract class EveryVersion extends StompFixture {
    @Parameter
    String version = "";

    @Override
    String version() {
        return version;
    }
}
