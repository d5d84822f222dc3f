package io.corduroy.protocol.codec;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class ForeignGreetingTest {
    @Test
    void anOpenWireGreetingNamesTheSetting() {
        assertThatThrownBy(() ->
                        ProtocolCodec.ofServer(1_024).decode(StandardCharsets.US_ASCII.encode("\1ActiveMQ\0\0\0\14")))
                .hasMessageContaining("openwire.address");
    }
}
