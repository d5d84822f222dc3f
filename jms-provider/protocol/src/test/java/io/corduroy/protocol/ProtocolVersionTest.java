package io.corduroy.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.FrameType;
import io.corduroy.protocol.frame.FrameVersions;
import java.util.Set;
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
        assertThat(framesOf(ProtocolVersion.V1))
                .allMatch(type -> type <= 32 || (type >= 64 && type <= 82))
                .hasSize(45);
        assertThat(framesOf(ProtocolVersion.V2)).containsExactly(36, 37, 44, 45, 46, 47, 83, 89, 100, 101, 102, 103);
        assertThat(framesOf(ProtocolVersion.V3))
                .containsExactly(4, 5, 38, 39, 40, 41, 42, 48, 84, 85, 110, 111, 112, 113);
        assertThat(framesOf(ProtocolVersion.V4)).isEmpty();
        assertThat(framesOf(ProtocolVersion.V5)).containsExactly(86, 88);
        assertThat(framesOf(ProtocolVersion.V6)).isEmpty();
        assertThat(framesOf(ProtocolVersion.V7)).containsExactly(49, 90);
        assertThat(framesOf(ProtocolVersion.V8)).isEmpty();
    }

    private static IntStream framesOf(int version) {
        return Stream.of(FrameType.values())
                .filter(type -> type.sinceVersion() == version)
                .mapToInt(FrameType::number)
                .sorted();
    }

    @Test
    void everySettingDeclaresItsVersionAndNoneIsAddedToAReleasedOne() {
        assertThat(ProtocolVersion.ADDED_SETTINGS.stream().flatMap(Set::stream))
                .containsExactlyInAnyOrderElementsOf(Stream.of(DestinationSetting.values())
                        .map(DestinationSetting::key)
                        .toList());
        assertThat(ProtocolVersion.ADDED_SETTINGS)
                .hasSize(ProtocolVersion.NEWEST)
                .extracting(Set::size)
                .startsWith(14, 3, 7, 1, 4, 0, 0, 0);
    }

    @Test
    void anOlderServerIsNotSentNewerSettingsThatHaveTheirDefaults() {
        ClientFrame.Admin all = new ClientFrame.Admin(1, 2, "queue.create", DestinationSettings.DEFAULTS.toMap());

        assertThat(FrameVersions.fit(all, ProtocolVersion.V2).arguments().keySet())
                .hasSize(17)
                .allMatch(key -> ProtocolVersion.ofSetting(key) <= ProtocolVersion.V2);
    }

    @Test
    void thereIsNothingToSpeakWhenOneHasDroppedAllThatTheOtherKnows() {
        assertThat(ProtocolVersion.choose(3, 4, 1, 2)).isEmpty();
        assertThat(ProtocolVersion.choose(1, 2, 3, 4)).isEmpty();
    }
}
