package io.corduroy.scale.isolation;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.harness.Sizes;
import io.corduroy.transport.LocalPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A server process on loopback with one partition, all listeners, and by default a 128 MiB heap. */
final class Target implements AutoCloseable {
    private static final String HOST = "127.0.0.1";

    /** The options that the launcher passes. */
    private static final List<String> JVM_OPTIONS = List.of(
            "-XX:+AlwaysPreTouch",
            "-XX:+UseG1GC",
            "-XX:-ClassUnloadingWithConcurrentMark",
            "-XX:MetaspaceSize=256m",
            "-XX:SurvivorRatio=2",
            "-XX:TargetSurvivorRatio=90",
            "-XX:GCTimeRatio=3",
            "-XX:FreqInlineSize=100",
            "-XX:InlineSmallCode=500",
            "-Dio.netty.leakDetection.level=disabled");

    private final Path directory;
    private final List<String> settings;
    private final int httpPort = LocalPorts.reserve();
    private final int kafkaPort = LocalPorts.reserve();
    private final int openWirePort = LocalPorts.reserve();
    private final int amqpPort = LocalPorts.reserve();
    private final int stompPort = LocalPorts.reserve();
    private final int artemisPort = LocalPorts.reserve();
    private final int sharedPort = LocalPorts.reserve();
    private final BrokerProcess process;

    Target(Path directory, List<String> settings) throws IOException {
        this(directory, 128, settings);
    }

    Target(Path directory, int heapMib, List<String> settings) throws IOException {
        this.directory = directory;
        this.settings = settings;
        List<String> options = new ArrayList<>();
        options.addAll(List.of("--set", "http.address=" + HOST + ":" + httpPort));
        options.addAll(List.of("--set", "kafka.address=" + HOST + ":" + kafkaPort));
        options.addAll(List.of("--set", "kafka.initial-rebalance-delay=0s"));
        options.addAll(List.of("--set", "openwire.address=" + HOST + ":" + openWirePort));
        options.addAll(List.of("--set", "amqp.address=" + HOST + ":" + amqpPort));
        options.addAll(List.of("--set", "stomp.address=" + HOST + ":" + stompPort + "," + HOST + ":" + sharedPort));
        options.addAll(List.of("--set", "artemis.address=" + HOST + ":" + artemisPort));
        options.addAll(List.of("--set", "gateway.default-kinds=topic:unrouted*"));
        options.addAll(List.of("--set", "websocket.address=" + HOST + ":" + sharedPort));
        settings.forEach(setting -> options.addAll(List.of("--set", setting)));
        List<String> jvmOptions = new ArrayList<>(JVM_OPTIONS);
        jvmOptions.addAll(List.of("-Xms" + heapMib + "m", "-Xmx" + heapMib + "m"));
        this.process = new BrokerProcess(directory.resolve("data"), jvmOptions, options);
        process.start();
    }

    /** Chooses an input's size: the full one in the benchmark and with {@code -Pfull}. */
    static int size(int quick, int full) {
        return Sizes.of(quick, full);
    }

    String url() {
        return process.url();
    }

    CorduroyConnectionFactory factory() {
        return new CorduroyConnectionFactory(url());
    }

    InetSocketAddress clientAddress() {
        return new InetSocketAddress(
                InetAddress.getLoopbackAddress(), URI.create(url()).getPort());
    }

    InetSocketAddress kafkaAddress() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), kafkaPort);
    }

    InetSocketAddress openWireAddress() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), openWirePort);
    }

    InetSocketAddress amqpAddress() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), amqpPort);
    }

    InetSocketAddress stompAddress() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), stompPort);
    }

    InetSocketAddress artemisAddress() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), artemisPort);
    }

    /** A port that WebSocket shares with STOMP. */
    InetSocketAddress webSocketAddress() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), sharedPort);
    }

    InetSocketAddress httpAddress() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), httpPort);
    }

    /** The URI of a path such as {@code /metrics}. */
    URI http(String path) {
        return URI.create("http://" + HOST + ":" + httpPort + path);
    }

    /** Holds the server's data and log. Inputs may write their own files here. */
    Path directory() {
        return directory;
    }

    List<String> settings() {
        return settings;
    }

    BrokerProcess process() {
        return process;
    }

    /** What the server has logged so far. */
    String log() throws IOException {
        return new String(Files.readAllBytes(process.log()), StandardCharsets.UTF_8);
    }

    /** Waits until the server logs a text after so many characters of its log. */
    void awaitLog(String text, int from) throws IOException {
        Await.until("the server logs: " + text, () -> log().indexOf(text, from) >= 0);
    }

    @Override
    public void close() {
        process.close();
    }
}
