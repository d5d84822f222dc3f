package io.corduroy.harness;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Forwards TCP connections to a server on the loopback interface. A test can cut them, and can hold, delay, throttle
 * or filter {@linkplain ProxyDirection each direction}. While the server is down, new connections are closed at once.
 * Thread-safe.
 */
public final class TcpProxy implements AutoCloseable {
    private final ServerSocket listener;
    private final int serverPort;
    private final ExecutorService threads = Executors.newCachedThreadPool(TcpProxy::daemon);
    private final ProxyDirection toServer = new ProxyDirection();
    private final ProxyDirection toClient = new ProxyDirection();

    // Guarded by this
    private final List<ProxyConnection> connections = new ArrayList<>();
    private boolean refusing;

    /** Listens on a free loopback port, and forwards to the port of a URL. */
    public TcpProxy(String serverUrl) throws IOException {
        this(URI.create(serverUrl).getPort());
    }

    /** Listens on a free loopback port. */
    public TcpProxy(int serverPort) throws IOException {
        this(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), serverPort);
    }

    /** Listens on a given address. */
    public TcpProxy(InetSocketAddress address, int serverPort) throws IOException {
        this.serverPort = serverPort;
        listener = new ServerSocket(address.getPort(), 0, address.getAddress());
        threads.execute(this::accept);
    }

    /** The port that clients connect to. */
    public int port() {
        return listener.getLocalPort();
    }

    /** The URL for Corduroy's client. */
    public String url() {
        return "corduroy://" + listener.getInetAddress().getHostAddress() + ":" + port();
    }

    /** What the clients send. */
    public ProxyDirection toServer() {
        return toServer;
    }

    /** What the server sends. */
    public ProxyDirection toClient() {
        return toClient;
    }

    /** All connections that have reached the server, in order, also those that have ended. */
    public synchronized List<ProxyConnection> connections() {
        return List.copyOf(connections);
    }

    /** Shrinks the receive buffer of later connections, so that a client soon notices a slow or held direction. */
    public void limitReceiveBuffer(int bytes) throws IOException {
        listener.setReceiveBufferSize(bytes);
    }

    /** Closes the open connections. Clients can connect again. */
    public void cut() {
        connections().forEach(ProxyConnection::cut);
    }

    /** Like {@link #cut}, but with a TCP reset, so that neither side knows what has arrived. */
    public void reset() {
        connections().forEach(ProxyConnection::reset);
    }

    /** Closes the open connections, and each new one until {@link #release}. */
    public synchronized void refuse() {
        refusing = true;
        cut();
    }

    /** Keeps the connections open, but passes nothing in either direction until {@link #release}. */
    public void hold() {
        toServer.hold();
        toClient.hold();
    }

    /** Accepts connections again, and passes the held bytes of both directions. */
    public synchronized void release() {
        refusing = false;
        toServer.release();
        toClient.release();
    }

    @Override
    public synchronized void close() throws IOException {
        listener.close();
        cut();
        threads.shutdownNow();
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                forward(listener.accept());
            } catch (IOException e) {
                // The proxy was closed, or the server is down.
            }
        }
    }

    private synchronized void forward(Socket client) throws IOException {
        if (refusing || listener.isClosed()) {
            client.close();
            return;
        }
        Socket server;
        try {
            server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
        } catch (IOException e) {
            client.close();
            throw e;
        }
        ProxyConnection connection = new ProxyConnection(connections.size(), client, server);
        connections.add(connection);
        threads.execute(() -> toServer.carry(connection, client, server));
        threads.execute(() -> toClient.carry(connection, server, client));
    }

    static Thread daemon(Runnable task) {
        Thread thread = new Thread(task, "tcp-proxy");
        thread.setDaemon(true);
        return thread;
    }
}
