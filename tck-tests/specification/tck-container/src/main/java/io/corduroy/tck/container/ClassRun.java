package io.corduroy.tck.container;

import io.corduroy.tck.TckResult;
import io.corduroy.tck.container.TestClass.Vehicle;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;

/** Deploys the application of a test class once, runs its tests and removes it. */
record ClassRun(
        GlassFish server,
        ServerVehicles vehicles,
        Resources resources,
        List<Path> clientLibraries,
        Results results,
        int timeoutMs) {

    static final String USER = "j2ee";

    private static final Duration PATIENCE = Duration.ofMinutes(5);

    /** Runs one test and returns its failure. */
    private interface Caller {
        String call(String test) throws IOException, InterruptedException;
    }

    void run(TestClass tests, Shard shard, Path folder)
            throws IOException, InterruptedException, ReflectiveOperationException, JMSException {
        String name = new Application(tests, shard, resources).write(folder);
        boolean inClient = tests.vehicle() == Vehicle.APPCLIENT;
        try {
            server.run("deploy " + (inClient ? "--retrieve " + folder + " " : "") + folder.resolve(name + ".ear"));
        } catch (IOException e) {
            runAll(tests, shard, test -> e.toString());
            return;
        }
        Properties properties = propertiesOf(tests);
        if (inClient) {
            runInClient(tests, shard, properties, folder.resolve(name + "Client.jar"));
        } else {
            runAll(tests, shard, test -> {
                properties.setProperty("testName", test);
                return vehicles.run(tests.vehicle(), shard, properties, PATIENCE);
            });
        }
        server.run("undeploy " + name);
        if (tests.part() != TestClass.Part.CORE) {
            shard.releaseClientId(server);
        }
        shard.clear();
    }

    private void runInClient(TestClass tests, Shard shard, Properties properties, Path jar)
            throws IOException, InterruptedException, JMSException {
        Path file = jar.resolveSibling("test.properties");
        try (Writer writer = Files.newBufferedWriter(file)) {
            properties.store(writer, null);
        }
        try (Dialog client = new Dialog(
                server.applicationClient(jar, clientLibraries, file),
                Pattern.compile("^" + ClientMain.RESULT),
                jar.resolveSibling("client.log"))) {
            runAll(tests, shard, test -> client.ask(test, PATIENCE).substring(ClientMain.RESULT.length()));
        }
    }

    private void runAll(TestClass tests, Shard shard, Caller caller)
            throws IOException, InterruptedException, JMSException {
        for (String test : tests.tests()) {
            long startNs = System.nanoTime();
            String failure;
            try {
                failure = caller.call(test);
            } catch (IOException e) {
                failure = e.toString();
            }
            long tookMs = (System.nanoTime() - startNs) / 1_000_000;
            results.add(new TckResult(tests.type().getName() + '#' + test, failure, tookMs));
            if (tests.type().getName().contains(".txtopictests.")) {
                shard.clear(); // two of them leave a durable subscription, whose backlog the next would get from any
                // provider
            }
        }
    }

    private Properties propertiesOf(TestClass tests) {
        Properties properties = new Properties();
        properties.setProperty("test_classname", tests.type().getSuperclass().getName());
        properties.setProperty("vehicle", tests.vehicle().key());
        properties.setProperty("finder", "cts");
        properties.setProperty("platform.mode", "jakartaEE");
        properties.setProperty("user", USER);
        properties.setProperty("password", USER);
        properties.setProperty("jms_timeout", String.valueOf(timeoutMs));
        properties.setProperty("webServerHost", GlassFish.HOST);
        properties.setProperty("webServerPort", String.valueOf(server.httpPort()));
        properties.setProperty("harness.host", GlassFish.HOST);
        properties.setProperty("harness.log.port", String.valueOf(vehicles.logPort()));
        properties.setProperty("harness.log.traceflag", "false");
        properties.setProperty("line.separator", System.lineSeparator());
        return properties;
    }
}
