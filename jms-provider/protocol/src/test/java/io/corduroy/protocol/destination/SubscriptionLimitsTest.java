package io.corduroy.protocol.destination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.protocol.destination.SubscriptionLimits.Limit;
import io.corduroy.protocol.destination.SubscriptionSpec.Kind;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SubscriptionLimitsTest {
    @Test
    void aNameComesBeforeItsKind() {
        SubscriptionLimits limits = SubscriptionLimits.parse(" a=b:c = 5 : block , non-durable=7:drop-oldest")
                .orElseThrow();

        assertThat(limits.of(new SubscriptionSpec(Kind.SHARED, "", "a=b:c", false)))
                .contains(new Limit(5, OverflowPolicy.BLOCK));
        assertThat(limits.of(new SubscriptionSpec(Kind.UNSHARED, "", "", false)))
                .contains(new Limit(7, OverflowPolicy.DROP_OLDEST));
        assertThat(limits.of(new SubscriptionSpec(Kind.SHARED_DURABLE, "", "other", false)))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"a", "a=5", "a:block", "=5:block", "a=0:block", "a=5:drop", "a=5:block,", "a=1:block,a=2:reject"
            })
    void rejectsMalformedLimits(String text) {
        assertThatThrownBy(() -> DestinationSettings.DEFAULTS.with(Map.of("subscription-limits", text)))
                .hasMessageContaining("audit=100000:block");
    }
}
