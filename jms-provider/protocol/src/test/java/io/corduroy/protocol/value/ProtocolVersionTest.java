package io.corduroy.protocol.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.FrameType;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ProtocolVersionTest {

    @Test
    void aClientAndAServerOfDifferentAgeSpeakTheNewestThatBothKnow() {
        assertThat(ProtocolVersion.choose(1, 3, 1, 2)).as("an older client").hasValue(2);
        assertThat(ProtocolVersion.choose(1, 2, 1, 3)).as("a newer client").hasValue(2);
        assertThat(ProtocolVersion.choose(2, 3, 1, 2)).hasValue(2);
    }

    @Test
    void noFrameIsAddedToAReleasedVersion() {
        assertThat(framesOf(ProtocolVersion.V8)).hasSize(75).doesNotContain(50, 114);
    }

    private static IntStream framesOf(int version) {
        return Stream.of(FrameType.values())
                .filter(type -> type.sinceVersion() == version)
                .mapToInt(FrameType::number)
                .sorted();
    }

    @Test
    void thereIsNothingToSpeakWhenOneHasDroppedAllThatTheOtherKnows() {
        assertThat(ProtocolVersion.choose(3, 4, 1, 2)).isEmpty();
        assertThat(ProtocolVersion.choose(1, 2, 3, 4)).isEmpty();
    }
}
