package io.corduroy.transport.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.internal.PlatformDependent;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Netty reads its properties once for each process, so each case has its own. */
@Tag("slow")
final class NettyStartTest {

    @Test
    void leavesOutTheEventsForFlightRecorderAndNoTraceOfThat() throws Exception {
        assertThat(said()).isEqualTo("recorder events false, property null");
    }

    @Test
    void keepsAnExplicitSystemProperty() throws Exception {
        assertThat(said("-Dio.netty.jfr.enabled=true")).isEqualTo("recorder events true, property true");
    }

    private static String said(String... options) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of(options));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), Starting.class.getName()));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
        return said.lines().reduce("", (before, line) -> line);
    }

    /** Starts a loop and says what Netty makes of it. */
    static final class Starting {
        private Starting() {}

        public static void main(String[] args) {
            try (Loops loops = Loops.start("test", 1)) {
                loops.next();
                System.out.println("recorder events " + PlatformDependent.isJfrEnabled() + ", property "
                        + System.getProperty("io.netty.jfr.enabled"));
            }
        }
    }
}
