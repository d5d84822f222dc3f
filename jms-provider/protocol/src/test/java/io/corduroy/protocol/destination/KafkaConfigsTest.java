package io.corduroy.protocol.destination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.List;
import org.junit.jupiter.api.Test;

class KafkaConfigsTest {

    @Test
    void storesOneSpellingSortedByName() throws Exception {
        KafkaConfigs configs =
                KafkaConfigs.NONE.with("segment.ms = +07; preallocate=TRUE;cleanup.policy=delete, compact");

        assertThat(configs.text()).isEqualTo("cleanup.policy=delete,compact;preallocate=true;segment.ms=7");
        assertThat(KafkaConfigs.NONE.with(configs.text())).isEqualTo(configs);
    }

    @Test
    void aSignedChangeKeepsTheOtherConfigsAndCanBeRepeated() throws Exception {
        KafkaConfigs before = KafkaConfigs.NONE.with("segment.ms=7;flush.ms=1");
        String change = "+cleanup.policy=;-flush.ms";

        assertThat(before.with(change).text()).isEqualTo("cleanup.policy=;segment.ms=7");
        assertThat(before.with(change).with(change)).isEqualTo(before.with(change));
        assertThat(before.with("flush.ms=2").text()).isEqualTo("flush.ms=2");
        assertThat(before.with("none")).isEqualTo(KafkaConfigs.NONE);
    }

    @Test
    void rejectsMalformedText() {
        for (String text : List.of(
                ";", "+", "-", "segment.ms", "-segment.ms=1", "+segment.ms=1;flush.ms=1", "segment.ms=1;", "other=1")) {
            assertThatThrownBy(() -> KafkaConfigs.NONE.with(text), text).isInstanceOf(InvalidArgumentException.class);
        }
    }

    @Test
    void timestampBoundsAreInclusiveAndDoNotOverflow() throws Exception {
        KafkaConfigs configs =
                KafkaConfigs.NONE.with("message.timestamp.before.max.ms=10;message.timestamp.after.max.ms=20");

        assertThat(List.of(-1L, 0L, 89L, 90L, 120L, 121L, Long.MAX_VALUE))
                .filteredOn(timestampMs -> configs.allowsTimestamp(timestampMs, 100))
                .containsExactly(-1L, 90L, 120L);
        assertThat(KafkaConfigs.NONE.allowsTimestamp(Long.MAX_VALUE, 100)).isTrue();
    }
}
