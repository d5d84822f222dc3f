package io.corduroy.client.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedeliveryOptionsTest {

    @Test
    void eachStandsForASettingOfTheDestination() throws InvalidArgumentException {
        ClientOptions all = ClientOptions.of(Map.of(
                "maxDeliveries", "3",
                "redeliveryDelayMs", "604800000",
                "redeliveryBackoff", "1.5",
                "redeliveryMaxDelayMs", "2592000000",
                "deadLetterQueue", "failed"));

        DestinationSettings settings = DestinationSettings.DEFAULTS.with(all.redelivery());

        assertThat(settings.maxDeliveries()).isEqualTo(3);
        assertThat(settings.redeliveryDelayMs()).isEqualTo(604_800_000);
        assertThat(settings.redeliveryBackoff()).isEqualTo(1.5);
        assertThat(settings.redeliveryMaxDelayMs()).isEqualTo(2_592_000_000L);
        assertThat(settings.deadLetterQueue()).isEqualTo("failed");
    }

    @Test
    void whatIsNotSaidIsLeftToTheDestination() {
        assertThat(ClientOptions.of(Map.of("maxDeliveries", "")).redelivery()).isEmpty();
        assertThat(ClientOptions.of(Map.of("maxDeliveries", "-1")).redelivery())
                .containsExactly(Map.entry("max-deliveries", "unlimited"));
    }

    @ParameterizedTest
    @CsvSource({
        "maxDeliveries, 0",
        "redeliveryDelayMs, 604800001",
        "redeliveryBackoff, 0.5",
        "redeliveryMaxDelayMs, 5s",
    })
    void namesWhatIsOutOfRange(String option, String value) {
        assertThatThrownBy(() -> ClientOptions.of(Map.of(option, value)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("option " + option + " is \"" + value + "\", expected a number from ");
    }
}
