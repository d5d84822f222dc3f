package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.corduroy.log.storage.FileStorage;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.transport.LocalPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@SuppressWarnings("EnumOrdinal") // it indexes this test's own ports
@Tag("slow")
class FailedStartTest {

    /** In the order of their port numbers. */
    enum Port {
        PEER,
        MEMBERSHIP,
        METRICS,
        KAFKA,
        HTTP
    }

    /** Started on first use and shared by the whole process. */
    private static final List<String> PROCESS_THREADS = List.of("ForkJoinPool", "CompletableFutureDelayScheduler");

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"false,METRICS", "false,KAFKA", "false,HTTP", "true,PEER", "true,MEMBERSHIP", "true,METRICS"})
    void releasesEveryPortAndThreadAndTheDirectory(boolean clustered, Port taken) throws Exception {
        int first = LocalPorts.reserve(Port.values().length);
        NodeConfig config = config(clustered, first);
        ThreadGroup threads = new ThreadGroup("failed-start");
        FutureTask<Throwable> start =
                new FutureTask<>(() -> catchThrowable(() -> Node.start(config).close()));

        try (ServerSocket occupied = bind(first + taken.ordinal())) {
            new Thread(threads, start).start();
            assertThat(start.get())
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining(String.valueOf(occupied.getLocalPort()));
        }

        for (Port port : Port.values()) {
            bind(first + port.ordinal()).close();
        }
        assertThat(FileStorage.isLocked(directory)).isFalse();
        assertThat(survivors(threads)).isEmpty();
    }

    private NodeConfig config(boolean clustered, int first) {
        NodeConfig config = NodeConfig.defaults()
                .withAssignment("node.data=" + directory)
                .withAssignment("node.partitions=1")
                .withAssignment("metrics.http-port=" + (first + Port.METRICS.ordinal()))
                .withAssignment("kafka.address=127.0.0.1:" + (first + Port.KAFKA.ordinal()))
                .withAssignment("http.address=127.0.0.1:" + (first + Port.HTTP.ordinal()));
        return clustered
                ? config.withAssignment("node.id=1").withAssignment("cluster.nodes=1=127.0.0.1:" + first)
                : config;
    }

    private static ServerSocket bind(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }

    private static List<String> survivors(ThreadGroup group) throws InterruptedException {
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        for (Thread thread : running(group)) {
            TimeUnit.NANOSECONDS.timedJoin(thread, deadlineNs - System.nanoTime());
        }
        return running(group).stream().map(Thread::getName).toList();
    }

    private static List<Thread> running(ThreadGroup group) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> group.equals(thread.getThreadGroup()))
                .filter(thread -> PROCESS_THREADS.stream().noneMatch(thread.getName()::startsWith))
                .toList();
    }
}
