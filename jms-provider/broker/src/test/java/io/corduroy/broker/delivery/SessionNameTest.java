package io.corduroy.broker.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.value.ClientInstanceId;
import org.junit.jupiter.api.Test;

class SessionNameTest {
    @Test
    void theStoredFingerprintNeverChanges() {
        assertThat(new SessionName(new ClientInstanceId(1, 2), 3).fingerprint()).isEqualTo(0xD3A52C468468D676L);
    }
}
