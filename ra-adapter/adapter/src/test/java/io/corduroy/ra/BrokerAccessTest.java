package io.corduroy.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

class BrokerAccessTest {

    @Test
    void showsNoPasswordFromTheUrl() {
        BrokerAccess valid = new BrokerAccess("corduroy://host?password=s3cret", null, null, null);
        BrokerAccess malformed = new BrokerAccess("corduroy://ada:s3cret@host", null, null, null);

        assertThat(valid + valid.broker()).doesNotContain("s3cret");
        assertThatIllegalArgumentException().isThrownBy(malformed::factory).withMessageNotContaining("s3cret");
    }
}
