package io.corduroy.load.bench;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Corduroy servers that are administered with the packaged command, and loaded from this process. */
record LocalNodes(Servers servers) implements AutoCloseable {
    /** The options of their scenarios. */
    static final String OPTIONS = "disk-budget=true pinned=false set=log.segment-size=8MiB measure-ms=20000"
            + " vm=-Xms128m vm=-Xmx512m vm=-XX:TieredStopAtLevel=1";

    private static final long TIMEOUT_S = 300;

    /** The nodes of a comparison's first contender with further options, none of which runs yet. */
    static LocalNodes of(Comparison comparison, String name, String... options) throws IOException {
        Setup setup = Plan.of(comparison
                        .plan(comparison.first())
                        .workload()
                        .with(options)
                        .words())
                .setup();
        return new LocalNodes(new Servers(setup, comparison.directory(), name));
    }

    /** Starts nodes until there are so many, and waits for them. A single one is standalone. */
    void startUpTo(int count) throws Exception {
        servers.startUpTo(count);
        await(count + " nodes", () -> Collections.frequency(column("presence", "cluster", "status"), "here") == count);
    }

    /** Limits the bytes that each node writes in a second; 0 lifts the limit. */
    void limitDisks(long bytesPerSecond) {
        servers.budgets().forEach(disk -> disk.limit(bytesPerSecond));
    }

    /** Repeats a check until it passes, also if its commands fail. */
    void await(String what, Callable<Boolean> check) throws Exception {
        long startNs = System.nanoTime();
        IOException last = null;
        while (System.nanoTime() - startNs < TimeUnit.SECONDS.toNanos(TIMEOUT_S) && servers.areAlive()) {
            try {
                if (check.call()) {
                    return;
                }
            } catch (IOException e) {
                last = e;
            }
            Thread.sleep(2_000);
        }
        throw new IOException("gave up waiting for " + what + "; see " + servers.log(), last);
    }

    /** Runs a command that must succeed, and returns its output. */
    String run(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("env", "CORDUROY_URL=" + servers.url()));
        command.addAll(servers.setup().launcher());
        command.addAll(List.of(arguments));
        return ChildProcess.output(command);
    }

    /** One column of a command's result. */
    List<String> column(String key, String group, String command) throws IOException {
        return Pattern.compile("\"" + key + "\": \"?([^\",}]*)")
                .matcher(run(group, command, "--output=json"))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    /** This module is compiled without any provider. */
    Connection connect() throws ReflectiveOperationException, JMSException {
        Connection connection = Class.forName(servers.setup().factory())
                .asSubclass(ConnectionFactory.class)
                .getConstructor(String.class)
                .newInstance(servers.url())
                .createConnection();
        connection.start();
        return connection;
    }

    @Override
    public void close() throws IOException {
        servers.close();
    }
}
