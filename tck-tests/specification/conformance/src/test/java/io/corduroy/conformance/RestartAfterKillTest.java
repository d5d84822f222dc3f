package io.corduroy.conformance;

import io.corduroy.conformance.RestartableServer.Ending;
import org.junit.jupiter.api.Tag;

/** The same with a server that is killed. */
@Tag("full")
class RestartAfterKillTest extends RestartTest {

    @Override
    Ending ending() {
        return Ending.KILLED;
    }
}
