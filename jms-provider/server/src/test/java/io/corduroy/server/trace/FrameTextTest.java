package io.corduroy.server.trace;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FrameTextTest {
    private final FrameText text = new FrameText("io.corduroy.", Set.of("name", "verb"), value -> value);

    public record Tree(String name, List<Tree> children) {}

    @Test
    void showsNumbersAndTheSizesOfBuffers() {
        assertThat(text.of(new ServerFrame.Chunk(1, 7, ByteBuffer.allocate(20))))
                .isEqualTo("Chunk(partition=1 requestId=7 bytes=20B)");
    }

    @Test
    void hidesMapsAndUnlistedText() {
        assertThat(text.of(new ClientFrame.Admin(1, 7, "user.add", Map.of("name", "ann", "password", "secret"))))
                .isEqualTo("Admin(partition=1 requestId=7 verb=\"user.add\")");
        assertThat(text.of(new ClientFrame.Reauthenticate("token"))).isEqualTo("Reauthenticate");
        assertThat(text.of(new ServerFrame.LoginProof("proof"))).isEqualTo("LoginProof");
    }

    @Test
    void theLineOfAHugeFrameIsShort() {
        Tree tree = new Tree("\n".repeat(1_000_000), List.of());
        for (int depth = 0; depth < 1_000; depth++) {
            tree = new Tree(tree.name(), Collections.nCopies(1_000_000, tree));
        }

        assertThat(text.of(tree)).hasSizeLessThan(32 << 10).doesNotContain("\n").contains("... 1000000 in all");
    }
}
