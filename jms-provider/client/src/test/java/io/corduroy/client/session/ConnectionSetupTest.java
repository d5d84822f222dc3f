package io.corduroy.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.config.BrokerUrl;
import org.junit.jupiter.api.Test;

class ConnectionSetupTest {
    @Test
    void aFailureOnTheDefaultTlsPortNamesTheServersDefault() {
        assertThat(ConnectionSetup.advice(BrokerUrl.parse("corduroy+ssl://broker"), "Connection refused"))
                .contains("defaults to port 9751", "listens on 9750");
        assertThat(ConnectionSetup.advice(BrokerUrl.parse("corduroy+ssl://broker:9750"), "Connection refused"))
                .doesNotContain("9751");
    }
}
