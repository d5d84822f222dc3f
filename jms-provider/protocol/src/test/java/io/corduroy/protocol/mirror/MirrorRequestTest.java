package io.corduroy.protocol.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.corduroy.protocol.Golden;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class MirrorRequestTest {

    private static final List<MirrorRequest> SAMPLES = List.of(
            new MirrorRequest.TakeCut(7, List.of(300L, 0L)),
            new MirrorRequest.Fetch(2, 300, 40),
            new MirrorRequest.ListFiles(-2, 1),
            new MirrorRequest.ReadFile(-2, 1, 3, 300, 40),
            new MirrorRequest.Release(-2),
            new MirrorRequest.BeginSwitch(6),
            new MirrorRequest.DecideSwitch(6),
            new MirrorRequest.Unfence(true));

    @Test
    void everyRequestKeepsItsFormat() {
        assertThat(SAMPLES).<Class<?>>map(Object::getClass).containsOnly(MirrorRequest.class.getPermittedSubclasses());
        for (MirrorRequest request : SAMPLES) {
            ByteBuffer golden = Golden.read("mirror/" + request.getClass().getSimpleName(), request.encode());

            assertThat(request.encode()).isEqualTo(golden);
            assertThat(MirrorRequest.decode(golden)).isEqualTo(request);
        }
    }

    @Test
    void aCutKeepsItsFormat() {
        Cut cut = new Cut(-2, 1, 1, 1, List.of(new LogEnd(1, -3, 5, 3, 300, 6, true)));
        ByteBuffer golden = Golden.read("mirror/Cut", cut.encode());

        assertThat(cut.encode()).isEqualTo(golden);
        assertThat(Cut.decode(golden)).isEqualTo(cut);
    }

    @Test
    void aRequestThatIsTooShortOrTooLongIsRefused() {
        for (MirrorRequest request : SAMPLES) {
            int whole = request.encode().remaining();
            for (int length = 0; length <= whole + 1; length += length == whole - 1 ? 2 : 1) {
                ByteBuffer bytes = ByteBuffer.allocate(whole + 1)
                        .put(request.encode())
                        .position(0)
                        .limit(length);

                assertThatIllegalArgumentException().isThrownBy(() -> MirrorRequest.decode(bytes));
            }
        }
    }

    @Test
    void valuesOutOfRangeAreRefused() {
        int tooLong = MirrorRequest.MAX_READ_BYTES + 1;

        assertThatIllegalArgumentException().isThrownBy(() -> new MirrorRequest.Fetch(1, 0, tooLong));
        assertThatIllegalArgumentException().isThrownBy(() -> new MirrorRequest.Fetch(1, Long.MAX_VALUE, 1));
        assertThatIllegalArgumentException().isThrownBy(() -> new MirrorRequest.ReadFile(1, 1, 0, -1, 1));
        assertThatIllegalArgumentException().isThrownBy(() -> new MirrorRequest.TakeCut(1, List.of(-1L)));
        assertThatIllegalArgumentException().isThrownBy(() -> new MirrorRequest.BeginSwitch(Fence.decided(6)));
        assertThatIllegalArgumentException().isThrownBy(() -> new MirrorRequest.DecideSwitch(Fence.NONE));
    }

    @Test
    void aDecisionAndAnUnfenceCannotBothSucceed() {
        long attempt = Fence.attempt(Long.MAX_VALUE, -1);
        long decided = Fence.change(attempt, attempt, Fence.decided(attempt));
        long lifted = Fence.change(attempt, Fence.UNDECIDED, Fence.NONE);

        assertThat(Fence.isAttempt(attempt) && Fence.isOf(decided, Long.MAX_VALUE))
                .isTrue();
        assertThat(Fence.change(decided, Fence.UNDECIDED, Fence.NONE)).isEqualTo(Fence.decided(attempt));
        assertThat(Fence.change(lifted, attempt, Fence.decided(attempt))).isEqualTo(Fence.NONE);
    }
}
