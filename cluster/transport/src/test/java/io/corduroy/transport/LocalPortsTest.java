package io.corduroy.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.transport.LocalPorts.Range;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class LocalPortsTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final Range EVERY_PORT = new Range(1_024, 65_535);

    /** Prints the port that another process gets when it prefers the given one. */
    public static void main(String[] arguments) {
        System.out.println(new LocalPorts(LocalPorts.ephemeralRange()).take(1, Integer.parseInt(arguments[0])));
    }

    @Test
    void aServerCanBindEachReservedPortRepeatedly() throws IOException {
        int first = LocalPorts.reserve(3);

        for (int port = first; port < first + 3; port++) {
            serveOnce(port);
            serveOnce(port);
        }
    }

    @Test
    void readsTheRangeFromWhichTheSystemAssignsPorts() throws IOException {
        try (ServerSocket any = new ServerSocket(0, 1, LOOPBACK)) {
            assertThat(LocalPorts.ephemeralRange().contains(any.getLocalPort())).isTrue();
        }
    }

    @Test
    void avoidsTheEphemeralRange() {
        assertThat(new LocalPorts(new Range(32_768, 60_999)).take(2, 32_767)).isLessThan(32_767);
        assertThat(new LocalPorts(new Range(10_000, 62_000)).take(1, 30_000)).isGreaterThan(62_000);
    }

    @Test
    void anotherProcessDoesNotGetAReservedPort() throws Exception {
        int first = LocalPorts.reserve(2);

        Process other = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        LocalPortsTest.class.getName(),
                        String.valueOf(first))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();

        String output = new String(other.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(other.waitFor()).as(output).isZero();
        assertThat(Integer.parseInt(output.trim())).isNotIn(first, first + 1);
    }

    @Test
    void skipsAPortOnWhichAServerListens() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, LOOPBACK)) {
            assertThat(new LocalPorts(EVERY_PORT).take(1, server.getLocalPort()))
                    .isNotEqualTo(server.getLocalPort());
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void worksWhereEveryPortIsEphemeral() throws IOException {
        int port = new LocalPorts(EVERY_PORT).take(1, 40_000);

        serveOnce(port);
        serveOnce(port);
    }

    @Test
    void rejectsImpossibleCounts() {
        assertThatThrownBy(() -> LocalPorts.reserve(0)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> LocalPorts.reserve(70_000))
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining("no 70000 consecutive free ports");
    }

    /** The server closes first, which leaves its port in TIME_WAIT. */
    private static void serveOnce(int port) throws IOException {
        try (ServerSocket server = new ServerSocket(port, 1, LOOPBACK);
                Socket client = new Socket(LOOPBACK, port)) {
            server.accept().close();
            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }
    }
}
