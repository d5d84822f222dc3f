package io.corduroy.faults.cluster;

import io.corduroy.harness.Await;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.ClusterBuilder.Place;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Hosts on one switch, each a network namespace, numbered from 1. What they say reaches no other network, and each way from one to another can be cut or made bad by itself.
 *
 * <p>Hosts find each other by hardware addresses, and this class keeps their tables instead of ARP. With a wrong address there, what is sent is lost without a word, and in one direction only, as behind a
 * cut cable; with none, it waits until there is one. So {@code ip} is all that is needed: packet filters and traffic control are missing in many kernels, and their programs on many machines.
 */
final class Net implements AutoCloseable {
    private static final Pattern OURS = Pattern.compile("^corduroy-(\\d+)-\\w+", Pattern.MULTILINE);
    private static final int NONE = 255;
    static final String SUBNET = "10.99.0.";

    private final String prefix = "corduroy-" + ProcessHandle.current().pid() + "-";
    private final int hosts;
    /** The last byte of the address, for hosts that have moved. */
    private final Map<Integer, Integer> moved = new ConcurrentHashMap<>();

    private final Thread removal = new Thread(this::removeQuietly, "remove-net");

    /**
     * Makes them, and removes those that a killed process has left.
     *
     * @throws IOException if that is not possible here; the text says why
     */
    Net(int hosts) throws IOException {
        this.hosts = hosts;
        removeOfTheDead();
        Runtime.getRuntime().addShutdownHook(removal);
        try {
            make();
            openAll();
        } catch (IOException e) {
            removeQuietly();
            throw e;
        }
    }

    private void make() throws IOException {
        StringBuilder outside = new StringBuilder("netns add " + prefix + "switch\n");
        StringBuilder onSwitch = new StringBuilder("link add name switch type bridge\nlink set switch up\n");
        for (int host = 1; host <= hosts; host++) {
            outside.append("netns add " + name(host) + "\n");
            outside.append("link add name eth0 netns " + name(host) + " address " + hardware(host)
                    + " type veth peer name to-" + host + " netns " + prefix + "switch\n");
            onSwitch.append("link set to-" + host + " master switch up\n");
        }
        Tool.feed(outside.toString(), "ip", "-batch", "-");
        Tool.feed(onSwitch.toString(), "ip", "-n", prefix + "switch", "-batch", "-");
        for (int host = 1; host <= hosts; host++) {
            String inside = "link set lo up\naddress add " + address(host) + "/24 dev eth0\nlink set eth0 up\n";
            Tool.feed(inside, "ip", "-n", name(host), "-batch", "-");
            List<String> silence = new ArrayList<>(enter(host));
            silence.addAll(List.of("sh", "-c", "echo 8 > /proc/sys/net/ipv4/conf/all/arp_ignore"));
            Tool.run(silence.toArray(String[]::new));
        }
        for (int host = 1; host <= hosts; host++) {
            awaitCarrier(host);
        }
    }

    /** The kernel reports a link as running up to a second later, and JGroups ignores it until then. */
    private void awaitCarrier(int host) throws IOException {
        if (!Await.atMost(
                30_000,
                () -> Tool.run("ip", "-n", name(host), "link", "show", "eth0").contains("state UP"))) {
            throw new IOException("eth0 in " + name(host) + " did not come up");
        }
    }

    String name(int host) {
        return prefix + host;
    }

    /** Lays out a cluster on the first hosts. Its addresses are not loopback, so it needs a secret and a login rule. */
    ClusterBuilder cluster(Path directory, int size) {
        return new ClusterBuilder(
                        size,
                        node -> new Place(enter(node), address(node), 9750, 9760, directory.resolve("node-" + node)))
                .set("login.anonymous=true", "cluster.secret=" + "0".repeat(16));
    }

    String address(int host) {
        return SUBNET + moved.getOrDefault(host, host);
    }

    /** Gives a host another address. What is sent to the old one is lost until another host gets that. */
    void move(int host, int lastByte) throws IOException {
        moved.put(host, lastByte);
        String lines = "address flush dev eth0\naddress add " + address(host) + "/24 dev eth0\n";
        Tool.feed(lines, "ip", "-n", name(host), "-batch", "-");
        openAll();
    }

    /** What to write before a command so that it runs there. (Not {@code ip netns exec}: it would keep disks mounted that others unmount.) */
    List<String> enter(int host) {
        return List.of("nsenter", "--net=/run/netns/" + name(host));
    }

    private static String hardware(int host) {
        return String.format("02:00:00:00:00:%02x", host);
    }

    // Ways

    /** Nothing that the first one sends arrives at the second one any more. */
    void cut(int from, int to) throws IOException {
        Tool.feed(lost(to), "ip", "-n", name(from), "-batch", "-");
    }

    /** Neither hears the other one. */
    void separate(int one, int other) throws IOException {
        cut(one, other);
        cut(other, one);
    }

    /** Separates a host from all others. */
    void unplug(int host) throws IOException {
        for (int other = 1; other <= hosts; other++) {
            if (other != host) {
                separate(host, other);
            }
        }
    }

    /** Limits what a host sends, with a queue of five seconds. Unlike the other faults, it needs {@code tc}. */
    void throttle(int host, int kilobits) throws IOException {
        Tool.feed(
                "qdisc add dev eth0 root tbf rate " + kilobits + "kbit burst 4k latency 5s\n",
                "tc",
                "-n",
                name(host),
                "-batch",
                "-");
    }

    void unthrottle(int host) throws IOException {
        Tool.run("tc", "-n", name(host), "qdisc", "delete", "dev", "eth0", "root");
    }

    /** Restores all connectivity. */
    void openAll() throws IOException {
        for (int from = 1; from <= hosts; from++) {
            StringBuilder lines = new StringBuilder();
            for (int to = 1; to <= hosts; to++) {
                lines.append(to == from ? "" : open(to));
            }
            Tool.feed(lines.toString(), "ip", "-n", name(from), "-batch", "-");
        }
    }

    /** Makes the ways from a host to others bad until that is closed. */
    BadWays disturb(int from, Collection<Integer> to, BadWays.Kind kind, Random random) throws IOException {
        return new BadWays(this, from, List.copyOf(to), kind, random);
    }

    // Lines for ip -batch

    String open(int to) {
        return "neighbour replace " + address(to) + " lladdr " + hardware(to) + " nud permanent dev eth0\n";
    }

    String lost(int to) {
        return "neighbour replace " + address(to) + " lladdr " + hardware(NONE) + " nud permanent dev eth0\n";
    }

    String held(int to) {
        return "neighbour delete " + address(to) + " dev eth0\n";
    }

    // The end

    private static void removeOfTheDead() throws IOException {
        Matcher found = OURS.matcher(Tool.run("ip", "netns", "list"));
        while (found.find()) {
            if (ProcessHandle.of(Long.parseLong(found.group(1))).isEmpty()) {
                remove(found.group());
            }
        }
    }

    /** Also kills the namespace's processes, which would otherwise keep running. */
    private static void remove(String name) throws IOException {
        for (String pid : Tool.run("ip", "netns", "pids", name).lines().toList()) {
            ProcessHandle.of(Long.parseLong(pid)).ifPresent(process -> {
                process.destroyForcibly();
                process.onExit().join();
            });
        }
        Tool.run("ip", "netns", "delete", name);
    }

    private void removeQuietly() {
        try {
            Matcher found = OURS.matcher(Tool.run("ip", "netns", "list"));
            while (found.find()) {
                if (found.group().startsWith(prefix)) {
                    remove(found.group());
                }
            }
        } catch (IOException e) {
            System.err.println("some of the network " + prefix + " is left, and removed by the next run: " + e);
        }
    }

    @Override
    public void close() {
        removeQuietly();
        Runtime.getRuntime().removeShutdownHook(removal);
    }
}
