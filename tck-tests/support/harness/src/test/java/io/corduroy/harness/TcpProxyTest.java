package io.corduroy.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A fault that the proxy silently omits would let the tests that rely on it pass. */
class TcpProxyTest {
    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final TcpProxy proxy = new TcpProxy(listener.getLocalPort());

    TcpProxyTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        proxy.close();
        listener.close();
    }

    @Test
    void holdsOneDirectionAfterANumberOfBytes() throws IOException {
        proxy.toServer().holdAfter(1);
        try (Socket client = connect();
                Socket server = listener.accept()) {
            assertPasses(client, server);
            client.getOutputStream().write(2);
            Await.until("the byte is held", proxy.toServer()::isHolding);
            assertPasses(server, client);
            assertSilent(server);

            proxy.release();

            assertThat(server.getInputStream().read()).isEqualTo(2);
        }
    }

    @Test
    void aTimedHoldAThrottleAndADelayAddUpAndTheEndComesLast() throws IOException {
        proxy.toServer().throttle(100_000);
        proxy.toServer().delayNs(TimeUnit.MILLISECONDS.toNanos(100));
        try (Socket client = connect();
                Socket server = listener.accept()) {
            long startNs = System.nanoTime();
            proxy.toServer().holdForMs(100);
            client.getOutputStream().write(new byte[10_000]);
            client.shutdownOutput();

            assertThat(server.getInputStream().readAllBytes()).hasSize(10_000);
            assertThat(System.nanoTime() - startNs).isGreaterThanOrEqualTo(TimeUnit.MILLISECONDS.toNanos(300));
            assertThat(proxy.toServer().carriedBytes()).isEqualTo(10_000);
        }
    }

    @Test
    void aFilterDropsWholeFrames() throws IOException {
        proxy.toServer().filterFrames((connection, frame) -> frame.get(0) != 7);
        try (Socket client = connect();
                Socket server = listener.accept()) {
            client.getOutputStream().write(new byte[] {0, 0, 0, 2, 7, 8, 0, 0, 0, 1, 9});
            client.shutdownOutput();

            assertThat(server.getInputStream().readAllBytes()).containsExactly(0, 0, 0, 1, 9);
        }
    }

    @Test
    void theServerMissesACutOfTheClientSideButNotAReset() throws IOException {
        try (Socket client = connect();
                Socket server = listener.accept()) {
            proxy.connections().get(0).cutClientSideOnly();
            assertThat(client.getInputStream().read()).isNegative();
            assertSilent(server);

            proxy.reset();

            assertThatThrownBy(server.getInputStream()::read).isInstanceOf(SocketException.class);
        }
    }

    @Test
    void refusesClientsUntilItIsReleased() throws IOException {
        proxy.refuse();
        try (Socket refused = connect()) {
            assertThat(refused.getInputStream().read()).isNegative();
        }

        proxy.release();

        try (Socket client = connect();
                Socket server = listener.accept()) {
            assertPasses(client, server);
        }
    }

    private Socket connect() throws IOException {
        return new Socket(InetAddress.getLoopbackAddress(), proxy.port());
    }

    private static void assertPasses(Socket from, Socket to) throws IOException {
        from.getOutputStream().write(1);
        assertThat(to.getInputStream().read()).isOne();
    }

    private static void assertSilent(Socket socket) throws IOException {
        socket.setSoTimeout(100);
        assertThatThrownBy(socket.getInputStream()::read).isInstanceOf(SocketTimeoutException.class);
        socket.setSoTimeout(0);
    }
}
