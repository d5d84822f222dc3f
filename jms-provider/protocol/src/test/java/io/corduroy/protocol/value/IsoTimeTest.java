package io.corduroy.protocol.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.admin.ReplayPoint;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class IsoTimeTest {
    @Test
    void agreesWithTheJdk() {
        new Random(1).longs(1_000, -62_000_000_000_000L, 253_000_000_000_000L).forEach(timeMs -> {
            Instant time = Instant.ofEpochMilli(timeMs);
            assertThat(Instant.parse(IsoTime.format(timeMs))).isEqualTo(time);
            assertThat(IsoTime.parse(time.atOffset(ZoneOffset.ofTotalSeconds(900 * (int) (timeMs % 50)))
                            .toString()))
                    .hasValue(timeMs);
        });
        assertThat(IsoTime.parse("2000-02-29T00:00Z")).hasValue(951_782_400_000L);
    }

    @Test
    void aDateMeansItsStartInUtc() {
        assertThat(IsoTime.parse("2000-02-29")).hasValue(951_782_400_000L);
        assertThat(ReplayPoint.parse("2000-02-29"))
                .isEqualTo(ReplayPoint.parse("2000-02-29T00:00Z"))
                .isPresent();
        assertThat(List.of("2100-02-29", "01.03.2026", "2026-3-1", "1772323200"))
                .allMatch(text -> IsoTime.parse(text).isEmpty());
    }

    @Test
    void textsHaveAFixedWidth() {
        assertThat(IsoTime.format(0)).isEqualTo("1970-01-01T00:00:00.000Z");
        assertThat(IsoTime.format(Long.MIN_VALUE)).isEqualTo("0000-01-01T00:00:00.000Z");
        assertThat(IsoTime.format(Long.MAX_VALUE)).isEqualTo("9999-12-31T23:59:59.999Z");
        assertThat(IsoTime.parse("1970-01-01t01:00:00.0019+01")).hasValue(1);
    }

    @Test
    void refusesImpossibleDatesAndTimesWithoutAZone() {
        assertThat(List.of(
                        "2100-02-29T00:00Z",
                        "2026-04-31T00:00Z",
                        "2026-04-00T00:00Z",
                        "2026-04-01T24:00Z",
                        "+999999999-04-01T10:00Z",
                        "2026-04-01T10:00"))
                .allMatch(text -> IsoTime.parse(text).isEmpty());
    }
}
