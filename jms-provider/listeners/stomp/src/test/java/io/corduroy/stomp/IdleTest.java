package io.corduroy.stomp;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.StompClient;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class IdleTest extends StompFixture {

    IdleTest() {
        super(Map.of("stomp.idle-timeout", "200ms"));
    }

    @Test
    void silenceEndsAConnectionUnlessItsHeartbeatsAreRarer() throws IOException {
        StompClient patient = connect("heart-beat:600000,0");

        assertThat(connect().readToEnd()).allMatch(frame -> frame.command().equals("ERROR"));

        patient.request("DISCONNECT");
    }
}
