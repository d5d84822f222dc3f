package io.corduroy.servers;

import io.corduroy.harness.Await;
import io.corduroy.harness.ProcessWatch;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.Nullable;

/** The application's server, started as its documentation says, with the application in its folder for deployments. */
final class ServerProcess implements AutoCloseable {

    private static final long READY_MS = 300_000;
    private static final long AWAY_MS = 20_000;
    private static final String NONE = "";
    private static final String QUICK_TO_START = "-XX:TieredStopAtLevel=1";

    private final List<String> command =
            List.of(System.getProperty("server.command").split(" "));
    private final Path log = Path.of(
            System.getProperty("work.dir"), "server-" + ProcessHandle.current().pid() + ".log");
    private final Path deployed = Path.of(System.getProperty("server.deployments"), "orders.war");
    private final URI probe = URI.create(System.getProperty("server.url") + "/orders/calls?call=build");
    /** Without HTTP/2, since Open Liberty keeps an application for as long as a connection that asked for it. */
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final Function<String, WebArchive> application;

    private @Nullable Process process;
    private @Nullable ProcessWatch watch;
    private int builds;
    /** What has to be served: GlassFish serves at its start what it remembers, until it looks. */
    private String build = NONE;

    ServerProcess() {
        this(Application::archive);
    }

    /** @param application makes the archive of a build, whose servlet {@code /calls} responds to the call "build" */
    ServerProcess(Function<String, WebArchive> application) {
        this.application = application;
    }

    /**
     * Starts the server without its old transaction log, whose broker and database are gone, and waits until the
     * application responds.
     */
    void start() throws IOException {
        deleteAll(Path.of(System.getProperty("server.transactions")));
        deleteAll(deployed.resolveSibling("orders")); // which TomEE has unpacked, and would go on with
        deploy();
        restart();
    }

    private static void deleteAll(Path folder) throws IOException {
        if (Files.exists(folder)) {
            try (Stream<Path> files = Files.walk(folder)) {
                files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
            }
        }
    }

    /** Puts a new build of the application in the place of the former one. */
    private void deploy() throws IOException {
        build = ProcessHandle.current().pid() + "-" + ++builds;
        Files.createDirectories(deployed.getParent());
        Path made = Path.of(System.getProperty("work.dir"), "orders-" + build);
        application.apply(build).as(ZipExporter.class).exportTo(made.toFile(), true);
        Files.move(made, deployed, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Takes the application away, and brings it back, while the server runs. */
    void redeploy() throws IOException {
        Files.delete(deployed);
        awaitServed(NONE, AWAY_MS);
        deploy();
        if (!awaitServed(build, READY_MS)) {
            throw new IOException("the server does not serve " + probe + " anew; its log is " + log);
        }
    }

    /** Starts it again with what it has. */
    void restart() throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .redirectInput(new File("/dev/null"));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("JAVA_TOOL_OPTIONS", QUICK_TO_START);
        Process started = builder.start();
        process = started;
        watch = ProcessWatch.ofServer(started, "the application server", () -> ProcessWatch.tail(log));
        if (!awaitServed(build, READY_MS)) {
            close();
            throw new IOException("the server does not serve " + probe + "; its log is " + log);
        }
    }

    /** Returns whether it serves this build, or none, in time and while it lives. */
    private boolean awaitServed(String wanted, long timeoutMs) {
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        while (!served().equals(wanted)) {
            Process present = process;
            if (present == null || !present.isAlive() || System.nanoTime() > deadlineNs) {
                return false;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
        }
        return true;
    }

    private String served() {
        HttpRequest question =
                HttpRequest.newBuilder(probe).timeout(Duration.ofSeconds(5)).build();
        try {
            HttpResponse<String> answer = http.send(question, HttpResponse.BodyHandlers.ofString());
            return answer.statusCode() == 200 ? answer.body().strip() : NONE;
        } catch (IOException e) {
            return NONE; // not yet
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** What the server's virtual machine says to a command of {@code jcmd}. */
    String ask(String... command) throws IOException {
        String machine = withDescendants(running()).stream()
                .filter(each -> each.info().command().orElse("").endsWith("java"))
                .filter(each -> each.children().findAny().isEmpty()) // GlassFish's is the child of another one
                .map(each -> String.valueOf(each.pid()))
                .findFirst()
                .orElseThrow();
        List<String> line = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(), machine));
        line.addAll(List.of(command));
        Process asking = new ProcessBuilder(line).redirectErrorStream(true).start();
        return new String(asking.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private static List<ProcessHandle> withDescendants(Process script) {
        return Stream.concat(script.descendants(), Stream.of(script.toHandle())).toList();
    }

    /** @param signal its name without SIG, for the server and the script that has started it */
    void signal(String signal) throws IOException {
        List<String> line = new ArrayList<>(List.of("kill", "-" + signal));
        withDescendants(running()).forEach(each -> line.add(String.valueOf(each.pid())));
        if (new ProcessBuilder(line).inheritIO().start().onExit().join().exitValue() != 0) {
            throw new IOException("failed: " + line);
        }
    }

    private Process running() {
        Process present = process;
        if (present == null) {
            throw new IllegalStateException("the server does not run");
        }
        return present;
    }

    /** Lets the server shut down in order. */
    void stop() {
        if (watch != null) {
            watch.expectExit();
        }
        List<ProcessHandle> all = withDescendants(running());
        all.stream().filter(each -> each.children().findAny().isEmpty()).forEach(ProcessHandle::destroy);
        Await.until("the server has stopped", () -> all.stream().noneMatch(ProcessHandle::isAlive));
        process = null;
    }

    /** As {@code kill -9}, of the server and of the script that has started it. */
    void kill() {
        Process script = process;
        if (script == null) {
            return;
        }
        if (watch != null) {
            watch.expectExit();
        }
        List<ProcessHandle> all = withDescendants(script);
        all.forEach(ProcessHandle::destroyForcibly);
        all.forEach(each -> each.onExit().join());
        process = null;
    }

    /** Undeploys the application before the kill, because GlassFish would otherwise deploy it at its next start. */
    @Override
    public void close() throws IOException {
        Files.deleteIfExists(deployed);
        awaitServed(NONE, AWAY_MS);
        // GlassFish stops serving it first, and removes this marker when its configuration no longer has it.
        Path marker = deployed.resolveSibling("orders.war_deployed");
        Await.atMost(READY_MS, () -> process == null || !process.isAlive() || !Files.exists(marker));
        kill();
    }
}
