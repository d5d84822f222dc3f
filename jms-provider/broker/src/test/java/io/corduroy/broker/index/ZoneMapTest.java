package io.corduroy.broker.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.tuning.Tuning;
import java.nio.ByteBuffer;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ZoneMapTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 5, 500})
    void staysBoundedAndMissesNothingThatItClaimsToCover(int keyCount) {
        int[] keys = new Random(keyCount).ints(2_000, 0, keyCount).toArray();
        ZoneMap written = new ZoneMap(64, Tuning.DEFAULTS);
        written.startAt(0);
        for (int i = 0; i < keys.length; i++) {
            written.add(keys[i], i, i, (long) i << 19);
        }
        ByteBuffer bytes = ByteBuffer.allocate(65 * ZoneMap.ZONE_BYTES);
        written.write(bytes, 0, written.size());
        ZoneMap zones = new ZoneMap(64, Tuning.DEFAULTS);
        zones.read(bytes.flip());

        assertThat(zones.size()).isBetween(1, 64);
        assertThat(zones.indexedFrom() == 0).as("merging alone makes room").isEqualTo(keyCount == 1);
        for (int i = 0; i < keys.length; i++) {
            long position = (long) i << 19;
            if (position >= zones.indexedFrom()) {
                assertThat(zones.find(keys[i], i))
                        .hasSize(1)
                        .allMatch(span -> span.firstPosition() <= position && position <= span.lastPosition());
            }
        }
    }
}
