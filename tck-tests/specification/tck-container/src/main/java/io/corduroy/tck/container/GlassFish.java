package io.corduroy.tck.container;

import io.corduroy.transport.LocalPorts;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A new GlassFish domain on the loopback interface. One asadmin process runs all commands, since concurrent deployments fail. */
final class GlassFish implements AutoCloseable {

    static final String HOST = "127.0.0.1";

    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final Pattern COMMAND_END =
            Pattern.compile("Command \\S+ (executed successfully|completed with warnings|failed)");
    private static final String QUICK_START = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

    private final Path home;
    private final Path work;
    private final Path domain;
    private final int adminPort = LocalPorts.reserve();
    private final int httpPort = LocalPorts.reserve();
    private final Path helpers;
    private final Process server;
    private final Dialog asadmin;

    /** Starts it. */
    GlassFish(Path home, Path work) throws IOException, InterruptedException {
        this.home = home;
        this.work = work;
        this.domain = work.resolve("domain");
        create();
        helpers = Libraries.writeHelpers(domain.resolve("lib"));
        server = asadmin("start-domain", "--verbose", "--domaindir", work.toString(), "domain")
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            awaitAdminPort();
            asadmin = new Dialog(asadmin("multimode"), COMMAND_END, work.resolve("asadmin.log"));
        } catch (IOException | InterruptedException e) {
            Dialog.end(server);
            throw e;
        }
    }

    /** The jars of the Jakarta APIs in an installation. */
    static List<Path> apisIn(Path home) throws IOException {
        try (Stream<Path> modules = Files.list(home.resolve("glassfish/modules"))) {
            return modules.filter(jar -> jar.getFileName().toString().startsWith("jakarta."))
                    .toList();
        }
    }

    private ProcessBuilder asadmin(String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                home.resolve("bin/asadmin").toString(),
                "--host=" + HOST,
                "--port=" + adminPort,
                "--interactive=false"));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("JAVA_TOOL_OPTIONS", QUICK_START);
        return builder;
    }

    private void create() throws IOException, InterruptedException {
        String ports = Stream.of(
                        "jms.port",
                        "orb.listener.port",
                        "http.ssl.port",
                        "orb.ssl.port",
                        "orb.mutualauth.port",
                        "domain.jmxPort",
                        "osgi.shell.telnet.port",
                        "java.debugger.port")
                .map(port -> port + "=" + LocalPorts.reserve())
                .collect(Collectors.joining(":"));
        Path log = work.resolve("create-domain.log");
        Process creation = asadmin(
                        "create-domain",
                        "--nopassword",
                        "--checkports=false",
                        "--domaindir=" + work,
                        "--adminport=" + adminPort,
                        "--instanceport=" + httpPort,
                        "--domainproperties=" + ports,
                        "domain")
                .redirectOutput(log.toFile())
                .start();
        if (creation.waitFor() != 0) {
            throw new IOException("cannot create a GlassFish domain; see " + log);
        }
        Path file = domain.resolve("config/domain.xml");
        // Without a jms-host of its own, the server's configuration binds the built-in broker's port to every
        // interface.
        String jmsHost = "<jms-service type=\"EMBEDDED\" default-jms-host=\"default_JMS_host\">"
                + "<jms-host name=\"default_JMS_host\" host=\"" + HOST + "\" port=\"" + LocalPorts.reserve() + "\"/>"
                + "</jms-service>";
        Files.writeString(
                file,
                Files.readString(file)
                        .replace("0.0.0.0", HOST)
                        .replace("<network-listener port=", "<network-listener address=\"" + HOST + "\" port=")
                        .replace("<jmx-connector ", "<jmx-connector enabled=\"false\" ")
                        .replace(
                                "name=\"http-thread-pool\" max-queue",
                                "name=\"http-thread-pool\" max-thread-pool-size=\"64\" max-queue")
                        .replace("-Xmx512m", "-Xmx2g</jvm-options><jvm-options>-Djava.io.tmpdir=" + work)
                        .replaceFirst("<connector-service ", jmsHost + "$0"));
    }

    private void awaitAdminPort() throws IOException, InterruptedException {
        long deadlineNs = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            try {
                new Socket(InetAddress.getLoopbackAddress(), adminPort).close();
                return;
            } catch (IOException e) {
                if (server.waitFor(500, TimeUnit.MILLISECONDS) || System.nanoTime() - deadlineNs > 0) {
                    throw new IOException("GlassFish does not start; see " + domain.resolve("logs"), e);
                }
            }
        }
    }

    /** Runs an asadmin command. */
    void run(String command) throws IOException, InterruptedException {
        if (asadmin.ask(command, PATIENCE).contains(" failed")) {
            throw new IOException("asadmin " + command + " failed; see " + work.resolve("asadmin.log"));
        }
    }

    int httpPort() {
        return httpPort;
    }

    String url(String path) {
        return "http://" + HOST + ":" + httpPort + path;
    }

    /** The command that starts an application client. */
    ProcessBuilder applicationClient(Path client, List<Path> libraries, Path properties) {
        Path folder = client.resolveSibling(".").normalize();
        ProcessBuilder builder = new ProcessBuilder(
                home.resolve("glassfish/bin/appclient").toString(),
                "-Djava.io.tmpdir=" + folder,
                "-xml",
                domain.resolve("config/glassfish-acc.xml").toString(),
                "-client",
                client.toString(),
                properties.toString());
        builder.environment().put("JAVA_TOOL_OPTIONS", QUICK_START);
        builder.environment()
                .put(
                        "APPCPATH",
                        Stream.concat(Stream.of(helpers), libraries.stream())
                                .map(Path::toString)
                                .collect(Collectors.joining(File.pathSeparator)));
        return builder.directory(folder.toFile());
    }

    @Override
    public void close() {
        asadmin.close();
        Dialog.end(server);
    }
}
