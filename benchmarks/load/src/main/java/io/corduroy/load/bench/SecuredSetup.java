package io.corduroy.load.bench;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Gives the contender {@value #NAME} users, enforced access rules, and a scrape of its metrics every second. */
final class SecuredSetup {
    static final String NAME = "corduroy-acl";
    static final String URL_OPTIONS = "?user=load&password=benchmark";
    private static final int METRICS_PORT_OFFSET = 10;

    private final List<String> launcher;
    private final Path data;
    private final int port;
    private final Path log;

    SecuredSetup(List<String> launcher, Path data, int port, Path log) {
        this.launcher = launcher;
        this.data = data;
        this.port = port;
        this.log = log;
    }

    static String[] settings(Path data, int port) {
        return new String[] {
            "login.users=" + users(data), "login.superusers=root", "metrics.http-port=" + (port + METRICS_PORT_OFFSET)
        };
    }

    private static String users(Path data) {
        return data + ".users";
    }

    /**
     * Starts the server and sets up its rules. The load's user is not an administrator, whose checks would be cheaper.
     */
    void start(Server server) throws IOException, InterruptedException {
        for (String user : List.of("root", "load")) {
            run("user", "add", user, "--password", "benchmark", "--users", users(data));
        }
        Path.of(users(data)).toFile().deleteOnExit();
        server.start();
        server.awaitReady();
        String url = "--url=corduroy://127.0.0.1:" + port + "?user=root&password=benchmark";
        run("acl", "grant", "user:load", "send,consume,browse,create", "--on=*", url);
        run("acl", "enable", url);
        scrape();
        ProcessHandle process = ProcessHandle.of(server.pid()).orElseThrow();
        Thread scraper = new Thread(() -> scrapeWhileAlive(process), "scraper");
        scraper.setDaemon(true);
        scraper.start();
    }

    private void scrapeWhileAlive(ProcessHandle process) {
        while (process.isAlive()) {
            try {
                scrape();
            } catch (IOException e) {
                System.err.println("scrape failed: " + e.getMessage());
            }
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
        }
    }

    private void scrape() throws IOException {
        URLConnection page = URI.create("http://127.0.0.1:" + (port + METRICS_PORT_OFFSET) + "/metrics")
                .toURL()
                .openConnection();
        byte[] login = "root:benchmark".getBytes(StandardCharsets.UTF_8);
        page.setRequestProperty("Authorization", "Basic " + Base64.getEncoder().encodeToString(login));
        try (InputStream in = page.getInputStream()) {
            if (in.readAllBytes().length == 0) {
                throw new IOException("the metrics page is empty");
            }
        }
    }

    private void run(String... words) throws IOException, InterruptedException {
        List<String> command =
                Stream.concat(launcher.stream(), Stream.of(words)).toList();
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        if (process.waitFor() != 0) {
            throw new IOException(words[0] + " " + words[1] + " failed; see " + log);
        }
    }
}
