package io.corduroy.servers;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

/** A proxy between the application server and PostgreSQL that stops a transaction just before or after its commit decision. */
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

    private final ServerSocket listener;
    private final int databasePort;
    private final AtomicReference<Stop> next = new AtomicReference<>();
    private final CompletableFuture<Void> opened = new CompletableFuture<>();

    CommitGate(int port, int databasePort) throws IOException {
        this.databasePort = databasePort;
        listener = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
        begin(this::accept);
    }

    /** Stops the next transaction. The result completes when it has stopped. */
    CompletableFuture<Void> stopNext(Moment moment) {
        Stop stop = new Stop(moment, new CompletableFuture<>());
        next.set(stop);
        return stop.reached();
    }

    /** Passes on the decisions that are stopped, and all later ones. */
    void open() {
        opened.complete(null);
    }

    private void accept() throws IOException {
        while (true) {
            Socket server = listener.accept();
            begin(() -> relay(server));
        }
    }

    private void relay(Socket server) throws IOException {
        try (server;
                Socket database = new Socket(InetAddress.getLoopbackAddress(), databasePort)) {
            AtomicReference<Stop> stopped = new AtomicReference<>();
            begin(() -> relayResponses(database, server, stopped));
            byte[] bytes = new byte[65_536];
            for (int count; (count = server.getInputStream().read(bytes)) >= 0; ) {
                Stop stop = next.get();
                boolean stops = stop != null
                        && new String(bytes, 0, count, StandardCharsets.ISO_8859_1).contains(stop.moment().statement)
                        && next.compareAndSet(stop, null);
                if (stops && stop.moment() == Moment.BEFORE) {
                    stopped.set(stop);
                } else if (stops) {
                    stop.reached().complete(null);
                    opened.join();
                }
                database.getOutputStream().write(bytes, 0, count);
            }
        }
    }

    private static void relayResponses(Socket database, Socket server, AtomicReference<Stop> stopped)
            throws IOException {
        try (server) {
            byte[] bytes = new byte[65_536];
            for (int count; (count = database.getInputStream().read(bytes)) >= 0; ) {
                Stop stop = stopped.get();
                if (stop == null) {
                    server.getOutputStream().write(bytes, 0, count);
                } else {
                    stop.reached().complete(null);
                }
            }
        }
    }

    private interface Loop {
        void run() throws IOException;
    }

    private static void begin(Loop loop) {
        Thread thread = new Thread(() -> {
            try {
                loop.run();
            } catch (IOException e) {
                // One side was killed, and the sockets are closed.
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
