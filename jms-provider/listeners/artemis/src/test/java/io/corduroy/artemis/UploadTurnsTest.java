package io.corduroy.artemis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UploadTurnsTest {
    private final UploadTurns turns = new UploadTurns();
    private final List<Integer> granted = new ArrayList<>();

    @BeforeEach
    void requestTen() {
        for (int upload = 0; upload < 10; upload++) {
            request(upload);
        }
    }

    private void request(int upload) {
        turns.request(upload, () -> granted.add(upload));
    }

    @Test
    void aChunkPassesItsTurnToTheLongestWaiting() {
        turns.endTurn(1);
        request(1);

        assertThat(granted).containsExactly(0, 1, 2, 3, 4);
    }

    @Test
    void silentUploadsLoseTheirTurns() {
        turns.onIdle();

        assertThat(granted).containsExactly(0, 1, 2, 3, 4, 5, 6, 7);
    }

    @Test
    void noRequestIsLost() {
        request(8);
        turns.remove(9);
        turns.onIdle();
        turns.onIdle();

        assertThat(granted).containsExactly(0, 1, 2, 3, 8, 9, 4, 5, 6, 7, 8);
    }
}
