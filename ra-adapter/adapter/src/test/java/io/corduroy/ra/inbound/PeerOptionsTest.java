package io.corduroy.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PeerOptionsTest {
    @Test
    void theRedeliveryIntervalOfOpenMqDoesNotGrow() {
        CorduroyActivationSpec spec = new CorduroyActivationSpec();
        spec.setEndpointExceptionRedeliveryInterval("500");

        assertThat(new BeanSettings(spec, null).options)
                .containsEntry("redeliveryDelayMs", "500")
                .containsEntry("redeliveryBackoff", "1");
    }
}
