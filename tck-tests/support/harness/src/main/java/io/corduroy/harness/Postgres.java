package io.corduroy.harness;

import io.corduroy.transport.LocalPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Debian's PostgreSQL in a child process, on a loopback port, with logical replication, XA and the user {@code test}. The caller brings the JDBC driver. */
public final class Postgres implements AutoCloseable {
    private static final Path VERSIONS = Path.of("/usr/lib/postgresql");

    /** PostgreSQL refuses to run as root. */
    private static final boolean ROOT = System.getProperty("user.name").equals("root");

    public final int port = LocalPorts.reserve();

    private final Path logs;
    private final Path programs;
    private final Path data;
    private Program server;

    public Postgres(Path logs) throws Exception {
        this.logs = logs;
        programs =
                findPrograms().orElseThrow(() -> new AssertionError("install PostgreSQL (apt-get install postgresql)"));
        data = Files.createTempDirectory(Path.of("/tmp"), "postgres-"); // Its user may be unable to reach the checkout.
        if (ROOT) {
            Files.setOwner(
                    data, data.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("postgres"));
        }
        try (Program initdb = start("initdb", "--username=test", "--auth=trust", "--no-sync", "--encoding=UTF8")) {
            initdb.finish();
        }
        server = startServer();
        awaitReady();
    }

    private Program startServer() throws IOException {
        return start(
                "postgres",
                "--listen_addresses=127.0.0.1",
                "--port=" + port,
                "--unix_socket_directories=",
                "--max_prepared_transactions=100",
                "--wal_level=logical");
    }

    private void awaitReady() throws IOException {
        Await.until("PostgreSQL accepts connections", this::isReady);
    }

    /** Sends SIGKILL to all its processes. */
    public void kill() {
        server.killWithDescendants();
    }

    /** Starts it again after {@link #kill}. */
    public void restart() throws IOException {
        server = startServer();
        awaitReady();
    }

    public Connection connect() throws SQLException {
        return DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=test");
    }

    public void execute(String sql) throws SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private boolean isReady() throws IOException {
        server.requireNoFailure();
        try {
            execute("SELECT 1");
            return true;
        } catch (SQLException e) {
            return false;
        }
    }

    private static Optional<Path> findPrograms() throws IOException {
        if (!Files.isDirectory(VERSIONS)) {
            return Optional.empty();
        }
        try (Stream<Path> versions = Files.list(VERSIONS)) {
            return versions.map(version -> version.resolve("bin"))
                    .filter(bin -> Files.exists(bin.resolve("initdb")))
                    .max(Path::compareTo);
        }
    }

    private Program start(String name, Object... arguments) throws IOException {
        List<String> command = new ArrayList<>();
        if (ROOT) {
            command.addAll(List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups"));
        }
        command.addAll(List.of(
                "env",
                "--chdir=" + data,
                "PGDATA=" + data,
                programs.resolve(name).toString()));
        return new Program(logs, name, command, arguments);
    }

    @Override
    public void close() throws IOException {
        try (Program stop = start("pg_ctl", "stop", "--mode=immediate")) {
            Await.until("PostgreSQL has stopped", () -> !stop.isRunning());
        } finally {
            server.close();
        }
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
