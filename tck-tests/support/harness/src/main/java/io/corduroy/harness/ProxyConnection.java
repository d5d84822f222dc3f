package io.corduroy.harness;

import java.io.IOException;
import java.net.Socket;
import java.util.List;

/** One client's connection through a {@link TcpProxy}: a socket to the client and one to the server. Thread-safe. */
public final class ProxyConnection {
    private final int number;
    private final Socket client;
    private final Socket server;
    private volatile boolean keepsServerSide;

    ProxyConnection(int number, Socket client, Socket server) {
        this.number = number;
        this.client = client;
        this.server = server;
    }

    /** The index in {@link TcpProxy#connections}. */
    public int number() {
        return number;
    }

    /** Whether neither side has ended. */
    public boolean isOpen() {
        return !client.isClosed() && !server.isClosed();
    }

    /** Closes both sides. Held and delayed bytes are lost. */
    public void cut() {
        close(client);
        close(server);
    }

    /** Closes the server's side at once. The client still gets the delayed bytes, and then the end. */
    public void cutServerSide() {
        close(server);
    }

    /** Closes the client's side. The server notices nothing, as when a firewall forgets the connection. */
    public void cutClientSideOnly() {
        keepsServerSide = true;
        close(client);
    }

    void reset() {
        for (Socket socket : List.of(client, server)) {
            try {
                socket.setSoLinger(true, 0);
            } catch (IOException e) {
                // It is closed already.
            }
        }
        cut();
    }

    /** Tells one side that the other has ended. */
    void passEndTo(Socket side) {
        if (!keepsServerSide) {
            close(side);
        }
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // The socket is unusable either way.
        }
    }
}
