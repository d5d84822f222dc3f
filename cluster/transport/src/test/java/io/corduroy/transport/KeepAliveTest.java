package io.corduroy.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.transport.loop.Loops;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(OS.LINUX)
class KeepAliveTest {

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void theKernelProbesAnAcceptedSocketWithinHalfAMinute(boolean jdkSockets, boolean atHome) throws Exception {
        CompletableFuture<Link<Note>> accepted = new CompletableFuture<>();
        TcpTransport<Note> transport = new TcpTransport<>(new Note.Codec(1024), LinkOptions.defaults());
        transport.acceptAtHome();
        try (Loops loops = start(jdkSockets, atHome);
                TcpListener listener =
                        transport.listen(loops, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), link -> {
                            accepted.complete(link);
                            return new Recorder((from, note) -> {});
                        });
                Socket client = new Socket(InetAddress.getLoopbackAddress(), listener.port())) {
            accepted.get();

            String[] timer = timerOf(client).split(":", -1);

            assertThat(timer[0]).as("the kind of timer").isEqualTo("02");
            assertThat(Long.parseLong(timer[1], 16))
                    .as("hundredths of a second")
                    .isLessThanOrEqualTo(3_000);
        }
    }

    private static Loops start(boolean jdkSockets, boolean atHome) {
        Loops loops = jdkSockets ? Loops.startForDirectWrites("probed", 1, () -> {}) : Loops.start("probed", 1);
        loops.setHome(atHome ? loops.next() : null);
        return loops;
    }

    /** The timer of the socket's other end. The kernel's table can skip a row while other sockets change. */
    private static String timerOf(Socket client) throws Exception {
        String ends = String.format(".*:%04X \\w+:%04X 01 .*", client.getPort(), client.getLocalPort());
        while (true) {
            List<String> rows = new ArrayList<>();
            for (Path table : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
                rows.addAll(Files.exists(table) ? Files.readAllLines(table) : List.of());
            }
            for (String row : rows) {
                if (row.matches(ends)) {
                    return row.strip().split(" +", -1)[5];
                }
            }
        }
    }
}
