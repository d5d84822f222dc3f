package io.corduroy.client.large;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class BodySpaceTest {
    private static final long BODY_BYTES = 10_000;

    @Test
    void finishedBodiesLeaveMostOfASmallDirectoryFree() throws IOException {
        BodySpace space = new BodySpace(() -> 40 * BODY_BYTES);

        for (int i = 0; i < 8; i++) {
            space.newFile(BODY_BYTES);

            assertThat(space.openBytes()).isLessThanOrEqualTo(3 * BODY_BYTES);
        }
    }
}
