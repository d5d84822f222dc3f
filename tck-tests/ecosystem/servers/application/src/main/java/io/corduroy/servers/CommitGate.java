package io.corduroy.servers;

import io.corduroy.harness.ProxyConnection;
import io.corduroy.harness.TcpProxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;

/** Stops a transaction just before or after its commit decision, in a proxy between the application server and PostgreSQL. */
final class CommitGate implements AutoCloseable {

    /** Where a transaction stops. Its branch in the database is prepared in both cases. */
    enum Moment {
        /** The server never gets the database's vote. */
        BEFORE("PREPARE TRANSACTION"),
        /** The database never gets the server's decision. */
        AFTER("COMMIT PREPARED");

        private final String statement;

        Moment(String statement) {
            this.statement = statement;
        }
    }

    private record Stop(Moment moment, CompletableFuture<Void> reached) {}

    private final TcpProxy proxy;
    private final Map<ProxyConnection, Stop> losingResponses = new ConcurrentHashMap<>();
    private final AtomicReference<Stop> next = new AtomicReference<>();
    private final CountDownLatch opened = new CountDownLatch(1);

    CommitGate(int port, int databasePort) throws IOException {
        proxy = new TcpProxy(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), databasePort);
        proxy.toServer().filter(this::passesRequest);
        proxy.toClient().filter((connection, bytes) -> passesResponse(connection));
    }

    /** Stops the next transaction. The result completes when it has stopped. */
    CompletableFuture<Void> stopNext(Moment moment) {
        Stop stop = new Stop(moment, new CompletableFuture<>());
        next.set(stop);
        return stop.reached();
    }

    /** Passes on the decisions that are stopped, and all later ones. */
    void open() {
        opened.countDown();
    }

    private boolean passesRequest(ProxyConnection connection, ByteBuffer bytes) throws InterruptedException {
        Stop stop = next.get();
        boolean stops = stop != null
                && StandardCharsets.ISO_8859_1.decode(bytes).toString().contains(stop.moment().statement)
                && next.compareAndSet(stop, null);
        if (stops && stop.moment() == Moment.BEFORE) {
            losingResponses.put(connection, stop);
        } else if (stops) {
            stop.reached().complete(null);
            opened.await();
        }
        return true;
    }

    private boolean passesResponse(ProxyConnection connection) {
        Stop stop = losingResponses.get(connection);
        if (stop != null) {
            stop.reached().complete(null);
        }
        return stop == null;
    }

    @Override
    public void close() throws IOException {
        proxy.close();
    }
}
