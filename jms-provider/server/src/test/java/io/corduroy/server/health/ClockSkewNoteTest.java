package io.corduroy.server.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class ClockSkewNoteTest {
    private static final long TIME_MS = 1_700_000_000_000L;

    private final ClockSkew first = new ClockSkew();
    private final ClockSkew second = new ClockSkew();

    private void exchange(long secondAheadMs, long delayMs) {
        first.onNote(2, second.noteFor(1, TIME_MS + secondAheadMs, 0), TIME_MS + delayMs, 0);
        second.onNote(1, first.noteFor(2, TIME_MS + delayMs, 0), TIME_MS + secondAheadMs + 2 * delayMs, 0);
    }

    @Test
    void bothOfTwoNodesReportTheirDifferenceUntilTheOtherFallsSilent() {
        exchange(300_000, 3);

        assertThat(first.problem(1, 0).map(Problem::detail)).contains("its clock is 300 s behind node 2");
        assertThat(second.problem(2, 0).map(Problem::detail)).contains("its clock is 300 s ahead of node 1");
        assertThat(first.problem(1, 5_000_000_000L)).isEmpty();
    }

    @Test
    void aLateNoteIsNoSkew() {
        exchange(0, 60_000);

        assertThat(first.problem(1, 0)).isEmpty();
        assertThat(second.problem(2, 0)).isEmpty();
    }

    @Test
    void theNoteKeepsItsFormat() throws IOException {
        exchange(300_000, 0);

        assertThat(HexFormat.of().formatHex(first.noteFor(2, TIME_MS, 0).array()))
                .isEqualTo(Files.readString(Path.of("src/test/resources/golden/clock-level-6.hex"))
                        .strip());
        assertThatIllegalArgumentException().isThrownBy(() -> first.onNote(2, ByteBuffer.allocate(15), 0, 0));
    }
}
