package io.corduroy.load.bench;

import io.corduroy.load.CallPattern;
import io.corduroy.load.Driver;
import io.corduroy.load.bare.BareProvider;
import io.corduroy.load.bare.BareServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A provider under test: how to start its servers and connect its clients.
 *
 * @param name its name on the command line and in reports
 * @param module of {@code benchmarks/contenders}, whose class path it runs on
 * @param factory class of its connection factory or provider, whose constructor takes a URL
 * @param url for {@link String#format} with the ports of all servers
 * @param lastingUrl the URL for clients that must survive a server restart
 * @param jms whether it has the API of Jakarta Messaging
 * @param options provider-specific workload options
 * @param vm the server's JVM options from its distribution's start script, without console options
 * @param servers the number of server processes; the first one leads
 * @param server the main class and arguments, or Corduroy's command arguments; {@code --set} values and output lines
 *     that begin with {@link #SETTINGS} are reported as its settings
 */
record Contender(
        String name,
        String module,
        String factory,
        String url,
        String lastingUrl,
        boolean jms,
        List<String> options,
        List<String> vm,
        int servers,
        StartCommand server) {

    static final String SETTINGS = "settings: ";

    private static final String ARTEMIS = "io.corduroy.contender.ArtemisServer";
    static final int PORTS_PER_SERVER = 12;

    private static final String KAFKA = "io.corduroy.contender.KafkaServer";
    private static final String QPID = "org.apache.qpid.jms.JmsConnectionFactory";

    /** Makes a peer's server speak AMQP instead of its own protocol. */
    private static final String AMQP = "-Dcontender.amqp=true";

    private static final String STREAMS = "corduroy-streams";
    private static final int NODES = 3;
    private static final int BETWEEN_NODES = 10;
    private static final Path OUR_SCRIPT = Path.of("..", "..", "jms-provider", "cli", "target", "corduroy");

    /** Makes the command line of a server. */
    interface StartCommand {
        /**
         * The command of the server with this zero-based index.
         *
         * @param ports the first port of each server; the 11 after each are free as well
         */
        List<String> command(int index, List<Integer> ports, Path data, Durability durability);
    }

    static final List<Contender> ALL = List.of(
            corduroy("corduroy", ""),
            corduroy("corduroy-4-loops", "", "node.loops=4"),
            corduroy("corduroy-bare", "", "metrics.jmx=false"),
            corduroy(
                    SecuredSetup.NAME,
                    SecuredSetup.URL_OPTIONS,
                    (index, ports, data, durability) ->
                            corduroy(data, ports.get(0), durability, SecuredSetup.settings(data, ports.get(0)))),
            corduroy(STREAMS, "", "destinations.defaults.stream=true"),
            corduroy("corduroy-unshared", "?multiplex=false"),
            corduroy("corduroy-async-ack", "?clientAckSync=false"),
            corduroy("corduroy-window-256", "?sendWindow=256"),
            corduroy("corduroy-lz4", "?compression=lz4"),
            corduroy("corduroy-zstd", "?compression=zstd"),
            corduroy("corduroy-1-of-4", "", "node.partitions=4"),
            corduroy("corduroy-spread-4", "", "node.partitions=4", "destinations.defaults.partitions=4"),
            artemis("artemis-nio", "NIO"),
            artemis("artemis-aio", "ASYNCIO"),
            artemis(
                    "corduroy-core",
                    "tcp://127.0.0.1:%d",
                    "tcp://127.0.0.1:%d?reconnectAttempts=-1",
                    1,
                    (index, ports, data, durability) ->
                            corduroy(data, ports.get(0) + 1, durability, "artemis.address=127.0.0.1:" + ports.get(0))),
            corduroyCluster("corduroy-cluster", ""),
            corduroyCluster("corduroy-cluster-unshared", "?multiplex=false"),
            corduroyCluster("corduroy-cluster-6", "", "node.partitions=6"),
            corduroyCluster("corduroy-cluster-6-async-ack", "?clientAckSync=false", "node.partitions=6"),
            artemisPair(),
            classic("classic", true),
            classic("classic-store-first", false),
            classicClient(
                    "corduroy-openwire",
                    (index, ports, data, durability) ->
                            corduroy(data, ports.get(0) + 1, durability, "openwire.address=127.0.0.1:" + ports.get(0))),
            corduroy(
                            "corduroy-amqp",
                            "",
                            (index, ports, data, durability) -> corduroy(
                                    data, ports.get(0) + 1, durability, "amqp.address=127.0.0.1:" + ports.get(0)))
                    .withQpid(),
            artemis("artemis-nio-amqp", "NIO").withQpid(AMQP),
            artemis("artemis-aio-amqp", "ASYNCIO").withQpid(AMQP),
            classic("classic-amqp", true).withQpid(AMQP),
            classic("classic-store-first-amqp", false).withQpid(AMQP),
            new Contender(
                    "openmq",
                    "openmq",
                    "io.corduroy.contender.OpenMqProvider",
                    "mqtcp://127.0.0.1:%d/jms",
                    "mqtcp://127.0.0.1:%d/jms",
                    true,
                    List.of(),
                    List.of("-Xms192m", "-Xss256k", "-XX:MaxGCPauseMillis=5000"),
                    1,
                    started("io.corduroy.contender.OpenMqServer")),
            new Contender(
                    BareServer.NAME,
                    "corduroy",
                    BareProvider.class.getName(),
                    "%d",
                    "%d",
                    false,
                    List.of(),
                    List.of(),
                    1,
                    started(BareServer.class.getName())),
            kafka("kafka", started(KAFKA)),
            kafka(
                    "kafka-no-fsync",
                    (index, ports, data, durability) -> started(KAFKA).command(index, ports, data, Durability.OS)));

    private static Contender classic(String name, boolean dispatchesWhileStoring) {
        return classicClient(
                name,
                (index, ports, data, durability) -> List.of(
                        "io.corduroy.contender.ClassicServer",
                        data.toString(),
                        Integer.toString(ports.get(0)),
                        durability.name(),
                        Boolean.toString(dispatchesWhileStoring)));
    }

    private static Contender classicClient(String name, StartCommand server) {
        return new Contender(
                name,
                "classic",
                "io.corduroy.contender.ClassicProvider",
                "tcp://127.0.0.1:%d",
                "failover:(tcp://127.0.0.1:%d)",
                true,
                List.of(),
                List.of("-Xms64M"),
                1,
                server);
    }

    /** The same server with Qpid JMS as its client. */
    private Contender withQpid(String... serverVm) {
        return new Contender(
                name,
                module,
                QPID,
                "amqp://127.0.0.1:%d",
                "failover:(amqp://127.0.0.1:%d)",
                true,
                List.of(),
                Stream.concat(vm.stream(), Stream.of(serverVm)).toList(),
                servers,
                server);
    }

    private static Contender kafka(String name, StartCommand server) {
        return new Contender(
                name,
                "kafka",
                "io.corduroy.contender.KafkaProvider",
                "127.0.0.1:%d",
                "127.0.0.1:%d",
                false,
                List.of(),
                List.of(
                        "-Xms1G",
                        "-server",
                        "-XX:+UseG1GC",
                        "-XX:MaxGCPauseMillis=20",
                        "-XX:InitiatingHeapOccupancyPercent=35",
                        "-XX:+ExplicitGCInvokesConcurrent",
                        "-Djava.awt.headless=true"),
                1,
                server);
    }

    private static StartCommand started(String server) {
        return (index, ports, data, durability) ->
                List.of(server, data.toString(), Integer.toString(ports.get(0)), durability.name());
    }

    private static Contender corduroy(String name, String options, String... settings) {
        return corduroy(
                name, options, (index, ports, data, durability) -> corduroy(data, ports.get(0), durability, settings));
    }

    private static Contender corduroy(String name, String options, StartCommand server) {
        String url = "corduroy://127.0.0.1:%d" + options;
        return new Contender(
                name,
                "corduroy",
                "io.corduroy.client.CorduroyXAConnectionFactory",
                url,
                url,
                true,
                List.of(),
                List.of(), // its own script runs it
                1,
                server);
    }

    /** Three nodes, two of which fsync each message before it is confirmed. */
    private static Contender corduroyCluster(String name, String options, String... settings) {
        String url = "corduroy://127.0.0.1:%d,127.0.0.1:%d,127.0.0.1:%d" + options;
        return new Contender(
                name,
                "corduroy",
                "io.corduroy.client.CorduroyXAConnectionFactory",
                url,
                url,
                true,
                List.of(),
                List.of(),
                NODES,
                (index, ports, data, durability) -> {
                    String nodes = IntStream.range(0, NODES)
                            .mapToObj(node -> (node + 1) + "=127.0.0.1:" + (ports.get(node) + BETWEEN_NODES))
                            .collect(Collectors.joining(","));
                    List<String> command = new ArrayList<>(corduroy(data, ports.get(index), durability, settings));
                    command.addAll(List.of("--set", "node.id=" + (index + 1), "--set", "cluster.nodes=" + nodes));
                    return command;
                });
    }

    private static List<String> corduroy(Path data, int port, Durability durability, String... settings) {
        List<String> command = new ArrayList<>(List.of("server", "start", "--data", data.toString()));
        command.addAll(List.of("--set", "listen.address=127.0.0.1:" + port));
        command.addAll(List.of("--set", "log.durability=" + durability.name().toLowerCase(Locale.ROOT)));
        for (String setting : settings) {
            command.addAll(List.of("--set", setting));
        }
        return command;
    }

    private static Contender artemis(String name, String journal) {
        return artemis(
                name,
                "tcp://127.0.0.1:%d",
                "tcp://127.0.0.1:%d?reconnectAttempts=-1",
                1,
                (index, ports, data, durability) ->
                        List.of(ARTEMIS, data.toString(), Integer.toString(ports.get(0)), journal, durability.name()));
    }

    /** A primary and its backup, which has each message before it is confirmed. */
    private static Contender artemisPair() {
        String url = "(tcp://127.0.0.1:%d,tcp://127.0.0.1:%d)?ha=true&reconnectAttempts=-1";
        return artemis(
                "artemis-pair",
                url,
                url,
                2,
                (index, ports, data, durability) -> List.of(
                        ARTEMIS,
                        data.toString(),
                        Integer.toString(ports.get(index)),
                        "NIO",
                        durability.name(),
                        index == 0 ? "PRIMARY" : "BACKUP",
                        Integer.toString(ports.get(1 - index))));
    }

    private static Contender artemis(String name, String url, String lastingUrl, int servers, StartCommand server) {
        return new Contender(
                name,
                "artemis",
                "org.apache.activemq.artemis.jms.client.ActiveMQJMSConnectionFactory",
                url,
                lastingUrl,
                true,
                List.of("input-property=JMS_AMQ_InputStream", "save-property=JMS_AMQ_SaveStream"),
                List.of(
                        "-XX:AutoBoxCacheMax=20000",
                        "-XX:+PrintClassHistogram",
                        "-XX:+UseG1GC",
                        "-XX:+UseStringDeduplication",
                        "-Xms512M",
                        "-Dlog4j2.disableJmx=true",
                        "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED"),
                servers,
                server);
    }

    /** A broker that is already running. Its module is the class path of its client. */
    static Contender external(String classPath, String factory, String url) {
        String literal = url.replace("%", "%%");
        return new Contender(
                "your-broker",
                classPath,
                factory,
                literal,
                literal,
                true,
                List.of(),
                List.of(),
                0,
                (index, ports, data, durability) -> List.of());
    }

    boolean isExternal() {
        return servers == 0;
    }

    /** Finds a contender. {@code NAME@DIRECTORY} selects its build in another checkout. */
    static Contender named(String name) {
        int at = name.indexOf('@');
        if (at > 0) {
            return named(name.substring(0, at)).from(Path.of(name.substring(at + 1)));
        }
        return ALL.stream()
                .filter(each -> each.name.equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown contender " + name + "; expected one of "
                        + String.join(", ", ALL.stream().map(Contender::name).toList())));
    }

    private Contender from(Path checkout) {
        Path place = checkout.toAbsolutePath().normalize();
        return new Contender(
                name + "@" + place.getFileName(),
                place.resolve("benchmarks")
                        .resolve("contenders")
                        .resolve(module)
                        .toString(),
                factory,
                url,
                lastingUrl,
                jms,
                options,
                vm,
                servers,
                server);
    }

    /** The ports on which servers with these first ports may listen for clients and for each other. */
    static List<Integer> dataPorts(List<Integer> ports) {
        return ports.stream()
                .flatMap(port -> Stream.of(port, port + BETWEEN_NODES))
                .toList();
    }

    /** What clients connect to. */
    String urlOf(Scenario scenario, List<Integer> ports) {
        String plain = String.format(scenario.killsServer() ? lastingUrl : url, ports.toArray());
        return scenario.isDispatch() && !isExternal()
                ? plain + (plain.contains("?") ? "&" : "?") + dispatchOptions()
                : plain;
    }

    /** A prefetch of about 10 small messages, or many consumers would hold a whole backlog; and redelivery without a delay. */
    String dispatchOptions() {
        if (factory.equals(QPID)) {
            return "jms.prefetchPolicy.all=10";
        }
        if (factory.endsWith(".ClassicProvider")) {
            return "jms.prefetchPolicy.all=10&jms.redeliveryPolicy.initialRedeliveryDelay=0&jms.redeliveryPolicy.redeliveryDelay=0";
        }
        return factory.contains(".artemis.") ? "consumerWindowSize=4096" : "prefetch=10";
    }

    /** Whether it supports the scenario. */
    boolean can(Scenario scenario) {
        return (jms || !scenario.needsJms())
                && (!scenario.needsStreams() || !jms || name.startsWith(STREAMS))
                && !(factory.equals(QPID) && scenario.name().equals(CallPattern.XA_FORWARD.scenario()))
                && !(isExternal() && (scenario.driverStarts() || scenario.killsServer()))
                && !(name.startsWith("openmq") && scenario.isDispatch())
                && !(isSecured() && scenario.driverStarts())
                && (!name.startsWith(BareServer.NAME) || isBare(scenario));
    }

    private static boolean isBare(Scenario scenario) {
        return scenario.durability() == Durability.FSYNC
                && scenario.processes() == 1
                && BareProvider.supports(Driver.workloadOf(scenario.options()));
    }

    boolean isSecured() {
        return name.startsWith(SecuredSetup.NAME);
    }

    /** The number of {@link #SETTINGS} lines that show that all servers are ready. */
    int announcements() {
        return isOurs() ? 0 : servers;
    }

    /**
     * The command lines of the servers, in start order.
     *
     * @param contenders where contenders were built
     * @param common JVM options shared by all contenders
     * @param data the data directory, with a subdirectory per server if there are several
     */
    List<List<String>> serverCommands(
            Path contenders, List<String> common, Path data, List<Integer> ports, Durability durability)
            throws IOException {
        List<List<String>> commands = new ArrayList<>();
        for (int index = 0; index < servers; index++) {
            Path own = servers == 1 ? data : data.resolve("server-" + (index + 1));
            List<String> command = beginning(contenders, common);
            command.addAll(server.command(index, ports, own, durability));
            commands.add(command);
        }
        return commands;
    }

    List<String> beginning(Path contenders, List<String> common) throws IOException {
        List<String> command = new ArrayList<>();
        if (isOurs()) {
            command.add("env");
            command.add("JAVA_HOME=" + System.getProperty("java.home"));
            command.add("JAVA_OPTS=" + String.join(" ", common));
            command.add(contenders
                    .resolve(module)
                    .resolveSibling(OUR_SCRIPT)
                    .normalize()
                    .toString());
        } else {
            List<String> all = new ArrayList<>(vm);
            all.addAll(common);
            Path libraries = contenders.resolve(module).resolve("target/native/lib/linux-x86_64");
            if (Files.isDirectory(libraries)) {
                all.add("-Djava.library.path=" + libraries); // unpacked by its build
            }
            command.addAll(ChildProcess.java(all, classPathOf(contenders.resolve(module))));
        }
        return command;
    }

    /** Whether the server is Corduroy, whatever the client is. */
    boolean isOurs() {
        return name.startsWith("corduroy");
    }

    /** The class path of its clients. Qpid JMS has the same one for every server. */
    List<Path> classPath(Path contenders) throws IOException {
        if (isExternal()) {
            return Stream.of((module + ":" + System.getProperty("java.class.path")).split(":", -1))
                    .map(Path::of)
                    .toList();
        }
        Path own = contenders.resolve(module);
        return classPathOf(factory.equals(QPID) ? own.resolveSibling("qpid") : own);
    }

    /** The class path that a module's build recorded, plus the jars of an unpacked distribution. */
    private static List<Path> classPathOf(Path module) throws IOException {
        Path target = module.resolve("target");
        Path file = target.resolve("classpath.txt");
        try {
            List<Path> path = new ArrayList<>(List.of(target.resolve("classes")));
            Arrays.stream(Files.readString(file).strip().split(":", -1))
                    .map(Path::of)
                    .forEach(path::add);
            Path unpacked = target.resolve("mq").resolve("lib");
            if (Files.isDirectory(unpacked)) {
                path.add(unpacked.resolve("imqbroker.jar")); // its manifest lists the others
            }
            return path;
        } catch (NoSuchFileException e) {
            throw new IOException(file + " does not exist: build with mvn -Pbenchmarks package -DskipTests first", e);
        }
    }
}
