package io.corduroy.interop;

import io.corduroy.harness.Await;
import io.corduroy.harness.Program;
import io.corduroy.harness.TcpProxy;
import io.corduroy.transport.LocalPorts;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Sends orders by JMS and runs a job over them. The broker is killed once during the sends and once during the job. */
public final class JobScenario {
    /** The number of orders. */
    public static final int ORDERS = Integer.getInteger("kafka.messages", 100_000);

    /** The number of partitions of the stream. */
    public static final int PARTITIONS = 4;

    /** Less than an order's key and value, so a job that has received this much per order is not finished. */
    private static final long BYTES_PER_ORDER_BEFORE_KILL = 35;

    private JobScenario() {}

    /**
     * Runs the job of the module under test, and returns its output.
     *
     * @param launch VM options and the main class, which takes the bootstrap address, the topic and the arguments
     */
    public static List<String> run(Path directory, List<String> launch, Object... arguments) throws Exception {
        InetSocketAddress advertised = new InetSocketAddress(InetAddress.getLoopbackAddress(), LocalPorts.reserve());
        String bootstrap = "127.0.0.1:" + advertised.getPort();
        try (Cluster cluster = new Cluster(directory, 1, "kafka.advertised=" + bootstrap);
                TcpProxy proxy = new TcpProxy(advertised, cluster.kafkaPort(1))) {
            proxy.toClient().holdAfter(ORDERS * BYTES_PER_ORDER_BEFORE_KILL);
            cluster.createStream("orders", PARTITIONS);
            send(cluster);

            List<String> command = new ArrayList<>(Program.javaOfModule(directory));
            command.addAll(launch);
            command.addAll(List.of(bootstrap, "orders"));
            try (Program job = new Program(directory, "job", command, arguments)) {
                Await.until(
                        "the job has read part of the stream",
                        () -> proxy.toClient().isHolding() || !job.isRunning());
                kill(cluster, job);
                proxy.cut(); // loses the held bytes
                proxy.release();
                cluster.node(1).start();
                return job.finish();
            }
        }
    }

    /** Returns a line per customer with the number of orders and their sum in cents. No two orders have the same amount. */
    public static List<String> expectedTotals() {
        return IntStream.range(0, 100)
                .mapToObj(customer -> {
                    var cents = IntStream.iterate(customer, id -> id < ORDERS, id -> id + 100)
                            .map(id -> 500 + id)
                            .summaryStatistics();
                    return "customer-" + customer + " " + cents.getCount() + " " + cents.getSum();
                })
                .toList();
    }

    private static void send(Cluster cluster) throws Exception {
        try (Program sender = cluster.jmsExample("SendOrders.java", "orders", ORDERS)) {
            Await.until(
                    "a quarter of the orders is committed",
                    () -> sender.output().size() * 1000L >= ORDERS / 4);
            kill(cluster, sender);
            cluster.node(1).start();
            sender.finish();
        }
    }

    private static void kill(Cluster cluster, Program client) throws Exception {
        cluster.node(1).kill();
        if (!client.isRunning()) {
            throw new AssertionError("the client ended before the broker was killed: " + client.output());
        }
    }
}
