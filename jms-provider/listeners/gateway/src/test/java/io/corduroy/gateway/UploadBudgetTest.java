package io.corduroy.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.transport.budget.BufferBudget;
import io.corduroy.transport.budget.MemoryPool;
import java.util.List;
import org.junit.jupiter.api.Test;

class UploadBudgetTest {
    private static final int LIMIT = 1 << 20;

    private final BufferBudget buffers = new BufferBudget(LIMIT, LIMIT);
    private final UploadBudget.Pool pool = new UploadBudget.Pool(MemoryPool.alone(LIMIT), buffers);

    /** Returns whether it reaches the size. */
    private static boolean grow(UploadBudget upload, int bytes) {
        for (int size = 0; size < bytes; size += 4_096) {
            upload.resize(size);
            if (!upload.mayGrow()) {
                return false;
            }
        }
        return true;
    }

    private List<UploadBudget> oneLargeAndTwoWaiting() {
        List<UploadBudget> all = List.of(new UploadBudget(pool), new UploadBudget(pool), new UploadBudget(pool));
        assertThat(all).map(each -> grow(each, 2 * LIMIT)).containsExactly(true, false, false);
        return all;
    }

    @Test
    void aSmallUploadPassesLargeOnesThatWait() {
        oneLargeAndTwoWaiting();

        assertThat(grow(new UploadBudget(pool), 100_000)).isTrue();
    }

    @Test
    void largeUploadsTakeTurnsInOrder() {
        List<UploadBudget> all = oneLargeAndTwoWaiting();

        assertThat(grow(all.get(0), 2 * LIMIT))
                .as("the first socket's next message")
                .isFalse();
        assertThat(all.get(1).mayGrow()).isTrue();
        all.forEach(each -> each.resize(0));
        assertThat(pool.usedBytes()).isZero();
    }

    @Test
    void onlyAStalledUploadBlocksOthersAndOnlyWhileTheyWait() {
        List<UploadBudget> all = oneLargeAndTwoWaiting();
        assertThat(all).noneMatch(each -> each.blocksOthers(false));
        assertThat(all.get(0).blocksOthers(false)).isFalse();

        assertThat(all.get(1).mayGrow()).isFalse();

        assertThat(all.get(0).blocksOthers(false)).isTrue();
        assertThat(all.get(1).blocksOthers(false)).isFalse();
    }

    @Test
    void anUploadThatTheServerHasPausedIsNotAtFault() {
        List<UploadBudget> all = oneLargeAndTwoWaiting();

        for (int period = 0; period <= 20; period++) {
            assertThat(all.get(1).mayGrow()).isFalse();
            assertThat(all.get(0).blocksOthers(period < 20)).isFalse();
        }
    }

    @Test
    void unconfirmedSendsHoldUpAllButSmallMessages() {
        buffers.chargeInput(LIMIT + 1);

        assertThat(grow(new UploadBudget(pool), 100_000)).isFalse();
        assertThat(grow(new UploadBudget(pool), BufferBudget.FREE_BYTES)).isTrue();
    }
}
