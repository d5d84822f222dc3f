package io.corduroy.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A released constructor has to stay, so each new component of these records would cost another one. */
class RecordGrowthTest {

    /** The counts leave out the component {@code Extras} and the one constructor that takes it. */
    @ParameterizedTest
    @CsvSource({
        "io.corduroy.protocol.DestinationSettings, 23, 4",
        "io.corduroy.broker.BrokerConfig, 14, 3",
        "io.corduroy.server.metrics.NodeSnapshot, 12, 5",
        "io.corduroy.server.metrics.PartitionSnapshot, 19, 3",
        "io.corduroy.server.metrics.DestinationSnapshot, 17, 3"
    })
    void newValuesGoIntoTheNestedRecord(Class<?> type, int components, int constructors) {
        boolean hasExtras = Arrays.stream(type.getRecordComponents())
                .anyMatch(each -> each.getType().getName().equals(type.getName() + "$Extras"));
        int added = hasExtras ? 1 : 0;
        String advice = "a new value belongs in the nested record " + type.getSimpleName() + ".Extras"
                + (hasExtras ? "" : "; add it as the last component, as in NodeSnapshot");

        assertThat(type.getRecordComponents()).as(advice).hasSize(components + added);
        assertThat(type.getConstructors()).as(advice).hasSize(constructors + added);
    }
}
