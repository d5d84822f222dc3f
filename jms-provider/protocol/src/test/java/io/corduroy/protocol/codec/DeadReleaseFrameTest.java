package io.corduroy.protocol.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.Golden;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.FrameVersions;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeadReleaseFrameTest {
    private final ClientFrame.Release dead = new ClientFrame.Release(1, 209, 9, 30, true, List.of(), false, true);

    @Test
    void keepsItsFormat() throws Exception {
        ByteBuffer encoded = BytesOutput.encode(FrameGoldenTest.receiverOf(dead), dead);
        ByteBuffer golden = Golden.read("frame/Release-dead", encoded);

        assertThat(Golden.toHex(encoded)).isEqualTo(Golden.toHex(golden));
        assertThat(FrameGoldenTest.receiverOf(dead).decode(golden)).isEqualTo(dead);
    }

    @Test
    void aReportOfTooLargeMessagesKeepsItsFormatAndReleasesNothingOnAnOlderServer() throws Exception {
        ClientFrame.Release tooLarge = ClientFrame.Release.tooLarge(1, 209, 30, List.of());
        ByteBuffer encoded = BytesOutput.encode(FrameGoldenTest.receiverOf(tooLarge), tooLarge);
        ByteBuffer golden = Golden.read("frame/Release-too-large", encoded);

        assertThat(Golden.toHex(encoded)).isEqualTo(Golden.toHex(golden));
        assertThat(FrameGoldenTest.receiverOf(tooLarge).decode(golden)).isEqualTo(tooLarge);
        assertThat(FrameVersions.fit(tooLarge, 8)).isEqualTo(ClientFrame.Release.report(1, 209, 30, List.of()));
    }
}
