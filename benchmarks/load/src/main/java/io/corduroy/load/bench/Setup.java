package io.corduroy.load.bench;

import io.corduroy.load.Driver;
import io.corduroy.load.Options;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The processes of a contender in a scenario. {@link #of} has the keys and their defaults.
 *
 * @param servers the number of server processes; the first one leads
 * @param checkout where Corduroy's server and client were built
 * @param ownClient whether Corduroy's client comes from this checkout nevertheless
 * @param fsync whether a persistent message is confirmed after an fsync, instead of after the write to the page cache
 * @param settings of a Corduroy server
 * @param arguments of a peer's server
 * @param vm JVM options of the servers
 * @param corduroyVm further ones of a Corduroy server
 * @param http whether a Corduroy server has its HTTP API, which then also counts its fsyncs
 * @param queues those to create through that API, each as its name, a slash and its log partition
 * @param drivers the number of client processes, each with destinations of its own
 * @param jars the class path of a client that no module has
 * @param address the format of the URL, which takes the servers' ports
 * @param smallPrefetch whether consumers prefetch so little that many of them do not hold a whole backlog
 * @param tls whether clients connect with TLS
 * @param ownSockets whether each connection of Corduroy's client has its own socket, as if it were in a process of its own
 * @param pinned whether the servers share one processor and the drivers another
 * @param paused whether the servers are stopped during the other contenders' turns, because they may never become idle
 */
record Setup(
        Broker broker,
        int servers,
        Path checkout,
        boolean ownClient,
        boolean fsync,
        List<String> settings,
        List<String> arguments,
        List<String> vm,
        List<String> corduroyVm,
        boolean http,
        List<String> queues,
        Client client,
        int drivers,
        List<String> driverVm,
        String jars,
        String factory,
        String address,
        List<String> urlOptions,
        boolean smallPrefetch,
        boolean tls,
        boolean ownSockets,
        boolean pinned,
        boolean paused,
        Delays delays) {

    /** A server has so many consecutive ports. Its clients use the first. */
    static final int PORTS_PER_SERVER = 12;

    static final int HTTP_PORT = 2;
    static final int CLUSTER_PORT = 10;

    private static final Path HERE = Path.of("");

    static Setup of(Options options) {
        Client client = options.choice("client", Client.CORDUROY);
        return new Setup(
                options.choice("broker", Broker.CORDUROY),
                options.number("servers", 1),
                Path.of(options.text("checkout", "")),
                options.flag("own-client", false),
                options.flag("fsync", true),
                options.list("set"),
                options.list("argument"),
                options.list("vm"),
                options.list("corduroy-vm"),
                options.flag("http", false),
                options.list("queue"),
                client,
                options.number("drivers", 1),
                Stream.concat(Stream.of("-XX:+UseG1GC", "-Xms1g", "-Xmx1g"), options.list("driver-vm").stream())
                        .toList(),
                options.text("jars", ""),
                options.text("factory", client.factory),
                options.text("address", client.address),
                options.list("url"),
                options.flag("small-prefetch", false),
                options.flag("tls", false),
                options.flag("own-sockets", false),
                options.flag("pinned", true),
                options.flag("paused", false),
                new Delays(
                        options.number("fsync-ms", 0),
                        options.number("stall-ms", 0),
                        options.number("network-ms", 0),
                        options.flag("disk-budget", false)));
    }

    Setup {
        if (broker == Broker.RUNNING && !delays.suffix().isEmpty()) {
            throw new IllegalArgumentException("--fsync-ms, --stall-ms and --network-ms cannot delay a running broker");
        }
        if (arguments.contains("ASYNCIO") && delays.fsyncMs() + delays.stallMs() > 0) {
            throw new IllegalArgumentException(
                    "--fsync-ms and --stall-ms do not delay the writes of artemis-aio; use artemis-nio");
        }
        if (broker != Broker.CORDUROY && !checkout.equals(HERE)) {
            throw new IllegalArgumentException("only Corduroy can come from another checkout, not " + broker);
        }
    }

    boolean hasHttp() {
        return http && broker == Broker.CORDUROY;
    }

    /** The start of a command line that runs the {@code corduroy} command. */
    List<String> launcher() {
        return new ArrayList<>(List.of(
                "env",
                "JAVA_HOME=" + System.getProperty("java.home"),
                "JAVA_OPTS=" + String.join(" ", vm) + " " + String.join(" ", corduroyVm),
                checkout.resolve("jms-provider/cli/target/corduroy").toString()));
    }

    /**
     * The command line of a server.
     *
     * @param ports the first port of each server that is to run
     */
    List<String> serverCommand(int index, List<Integer> ports, Path data) throws IOException {
        return broker == Broker.CORDUROY ? corduroyCommand(index, ports, data) : peerCommand(index, ports, data);
    }

    private List<String> corduroyCommand(int index, List<Integer> ports, Path data) {
        int port = ports.get(index);
        List<String> all = new ArrayList<>();
        all.add(client.listener + ".address=127.0.0.1:" + port);
        all.add("log.durability=" + (fsync ? "fsync" : "os"));
        if (!client.listener.equals(Client.CORDUROY.listener)) {
            all.add("listen.address=127.0.0.1:" + (port + 1));
        }
        if (http) {
            all.add("http.address=127.0.0.1:" + (port + HTTP_PORT));
        }
        if (ports.size() > 1) {
            all.add("node.id=" + (index + 1));
            all.add(IntStream.range(0, ports.size())
                    .mapToObj(node -> (node + 1) + "=127.0.0.1:" + (ports.get(node) + CLUSTER_PORT))
                    .collect(Collectors.joining(",", "cluster.nodes=", "")));
        }
        if (tls) {
            all.addAll(new TlsKey(data).settings());
        }
        all.addAll(settings);
        List<String> command = launcher();
        command.addAll(List.of("server", "start", "--data", data.toString()));
        all.forEach(setting -> command.addAll(List.of("--set", setting)));
        return command;
    }

    private List<String> peerCommand(int index, List<Integer> ports, Path data) throws IOException {
        List<String> options = new ArrayList<>(broker.vm());
        options.addAll(vm);
        if (tls) {
            options.addAll(new TlsKey(data).vm("keyStore"));
        }
        Path libraries = target(HERE, broker.module).resolve("native/lib/linux-x86_64");
        if (Files.isDirectory(libraries)) {
            options.add("-Djava.library.path=" + libraries); // unpacked by its build
        }
        List<String> command = ChildProcess.java(options, classPath(HERE, broker.module));
        command.addAll(
                List.of(broker.mainClass, data.toString(), ports.get(index).toString(), fsync ? "FSYNC" : "OS"));
        command.addAll(arguments);
        if (ports.size() == 2) {
            command.addAll(List.of(
                    index == 0 ? "PRIMARY" : "BACKUP", ports.get(1 - index).toString()));
        }
        return command;
    }

    /** What clients connect to. */
    String url(List<Integer> ports) {
        List<String> options = new ArrayList<>(urlOptions);
        if (smallPrefetch && broker != Broker.RUNNING) {
            options.add(client.smallPrefetch);
        }
        if (ownSockets && client == Client.CORDUROY) {
            options.add("multiplex=false");
        }
        String url = address.formatted(ports.toArray()) + (options.isEmpty() ? "" : "?" + String.join("&", options));
        return tls ? TlsKey.secured(client, url) : url;
    }

    /** The command line of a driver. Its code is that of this process, wherever its client comes from. */
    List<String> driverCommand(List<Integer> ports, List<String> furtherVm) throws IOException {
        String classPath = jars.isEmpty()
                ? ownCode() + ":" + classPath(client == Client.CORDUROY && !ownClient ? checkout : HERE, client.module)
                : jars + ":" + System.getProperty("java.class.path");
        List<String> command = ChildProcess.java(
                Stream.concat(driverVm.stream(), furtherVm.stream()).toList(), classPath);
        command.addAll(List.of(Driver.class.getName(), factory, url(ports)));
        return command;
    }

    private static Path ownCode() {
        return Path.of(URI.create(
                Driver.class.getProtectionDomain().getCodeSource().getLocation().toString()));
    }

    private static Path target(Path checkout, String module) {
        return checkout.resolve(Path.of("benchmarks", "contenders", module, "target"));
    }

    private static String classPath(Path checkout, String module) throws IOException {
        Path file = target(checkout, module).resolve("classpath.txt");
        if (!Files.exists(file)) {
            throw new IOException(file + " does not exist: build with mvn -Pbenchmarks package -DskipTests first");
        }
        return file.resolveSibling("classes") + ":" + Files.readString(file).strip();
    }
}
