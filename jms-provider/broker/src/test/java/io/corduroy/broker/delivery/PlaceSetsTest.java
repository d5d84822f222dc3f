package io.corduroy.broker.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlaceSetsTest {
    private static final int SETS = 3;

    @ParameterizedTest
    @ValueSource(ints = {0, 2, 6})
    void growingAndRemovingAgreeWithAList(int wordBits) {
        Random random = new Random(1);
        PlaceSets sets = new PlaceSets(SETS, wordBits);
        List<Integer> memberships = new ArrayList<>();
        for (int step = 0; step < 1_000; step++) {
            if (memberships.isEmpty() || random.nextInt(10) < (step < 600 ? 7 : 2)) {
                int bits = random.nextInt(1 << SETS);
                memberships.add(bits);
                sets.grow(memberships.size());
                for (int set = 0; set < SETS; set++) {
                    sets.put(set, memberships.size() - 1, (bits >> set & 1) != 0);
                }
            } else {
                int place = random.nextInt(memberships.size());
                memberships.remove(place);
                sets.removePlace(place);
            }

            List<Integer> found = new ArrayList<>();
            for (int place = 0; place < memberships.size(); place++) {
                int bits = 0;
                for (int set = 0; set < SETS; set++) {
                    bits |= sets.contains(set, place) ? 1 << set : 0;
                }
                found.add(bits);
            }
            assertThat(found).isEqualTo(memberships);
            assertThat(sets.next(0, 1, memberships.size())).isEqualTo(-1);
        }
    }
}
