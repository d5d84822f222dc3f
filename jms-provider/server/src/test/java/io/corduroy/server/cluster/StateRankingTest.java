package io.corduroy.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.state.StateDigests.Digest;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StateRankingTest {
    private static DigestNote note(boolean hasLostMessages, Digest... digests) {
        return new DigestNote(true, hasLostMessages, List.of(digests));
    }

    private static List<Integer> best(DigestNote first, DigestNote second, DigestNote third) {
        return StateRanking.best(Map.of(1, first, 2, second, 3, third)).orElse(List.of());
    }

    @Test
    void oneReplicaThatAppliedTheAcknowledgmentsOutranksTwoThatIgnoredThem() {
        DigestNote stale = note(false, new Digest(100, 20, 200, 1));

        assertThat(best(stale, note(false, new Digest(100, 20, 100, 2)), stale)).containsExactly(2);
    }

    @Test
    void movedMessagesCountBeforeLostOnesAndThoseBeforePendingOnes() {
        DigestNote lost = note(true, new Digest(100, 20, 99, 1));
        DigestNote whole = note(false, new Digest(100, 20, 100, 2));
        DigestNote moved = note(true, new Digest(100, 21, 101, 3));

        assertThat(best(lost, whole, whole)).containsExactly(2, 3);
        assertThat(best(lost, whole, moved)).containsExactly(3);
    }

    @Test
    void statesAreComparedAtTheLatestPositionThatAllHave() {
        Digest agreed = new Digest(100, 20, 100, 1);
        DigestNote ahead = note(false, new Digest(50, 1, 1, 7), agreed, new Digest(200, 30, 0, 2));
        DigestNote behind = note(false, new Digest(50, 2, 2, 8), agreed);

        assertThat(best(ahead, behind, behind)).containsExactly(1, 2, 3);
        assertThat(best(ahead, behind, note(false, new Digest(200, 30, 0, 2)))).isEmpty();
    }

    @Test
    void aNoteKeepsItsBytes() {
        DigestNote note = note(true, new Digest(1, 2, 3, -1));
        ByteBuffer golden = ByteBuffer.wrap(HexFormat.of()
                .parseHex("00000005" + "03" + "01" + "0000000000000001" + "0000000000000002" + "0000000000000003"
                        + "ffffffffffffffff"));

        assertThat(note.encode(5)).isEqualTo(golden);
        assertThat(DigestNote.decode(golden.position(Integer.BYTES))).isEqualTo(note);
    }
}
