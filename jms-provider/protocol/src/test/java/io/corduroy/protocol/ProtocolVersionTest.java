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
    void frameTypesThatNoReleasedVersionHasBelongToTheNewest() {
        assertThat(IntStream.range(1, 128).filter(type -> ProtocolVersion.ofFrameType(type) == ProtocolVersion.V2))
                .containsExactly(36, 37, 44, 45, 46, 47, 83, 89, 100, 101, 102, 103);
        assertThat(IntStream.range(1, 128).filter(type -> ProtocolVersion.ofFrameType(type) == ProtocolVersion.V5))
                .containsExactly(86, 88);
        assertThat(IntStream.range(1, 128).filter(type -> ProtocolVersion.ofFrameType(type) == ProtocolVersion.V7))
                .containsExactly(49, 90);
        assertThat(IntStream.of(1, 3, 10, 32, 64, 82).map(ProtocolVersion::ofFrameType))
                .containsOnly(ProtocolVersion.OLDEST);
        assertThat(IntStream.of(33, 63, 104).map(ProtocolVersion::ofFrameType)).containsOnly(ProtocolVersion.NEWEST);
    }

    @Test
    void noFrameIsAddedToAReleasedVersion() {
        assertThat(FrameType.values())
                .as("version 6 added no frame")
                .noneMatch(type -> type.sinceVersion() == ProtocolVersion.V6);
        assertThat(FrameType.values())
                .allMatch(type -> type.sinceVersion() == ProtocolVersion.ofFrameType(type.number()))
                .as("version 4 reserved the numbers 6 to 9, but has no frame of its own")
                .noneMatch(type -> type.sinceVersion() == ProtocolVersion.V4);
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
                .startsWith(14, 3, 7, 1, 4, 0, 0);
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
