package io.corduroy.protocol.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.value.BranchId;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The flag of a prepare that another one of the same XA branch follows. */
class PartialPrepareFrameTest {
    private static final BranchId BRANCH = new BranchId(1, new byte[] {2}, new byte[0]);
    private static final Frame LAST = new ClientFrame.PrepareBranch(1, 2, 3, 4, 5, 6, false, BRANCH, List.of(1), false);
    private static final Frame PARTIAL =
            new ClientFrame.PrepareBranch(1, 2, 3, 4, 5, 6, false, BRANCH, List.of(1), true);

    private static ByteBuffer encode(Frame frame) {
        return BytesOutput.encode(FrameGoldenTest.receiverOf(frame), frame);
    }

    @Test
    void isOneTrailingByte() throws Exception {
        ByteBuffer expected = ByteBuffer.allocate(encode(LAST).remaining() + 1)
                .put(encode(LAST))
                .put((byte) 1)
                .flip();

        assertThat(encode(PARTIAL)).isEqualTo(expected);
        assertThat(FrameGoldenTest.receiverOf(PARTIAL).decode(expected)).isEqualTo(PARTIAL);
    }
}
