package io.corduroy.faults.cluster;

import io.corduroy.harness.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A {@code dnsmasq} on one host of a {@link Net}, which knows only the names that it is given. Thread-safe. */
final class NameServer implements AutoCloseable {
    private final Net net;
    private final Path hosts;
    private final Path resolver;
    private final Process process;
    private final Map<String, String> records = new TreeMap<>();

    NameServer(Net net, int host, Path directory) throws IOException {
        this.net = net;
        hosts = Files.writeString(directory.resolve("hosts"), "");
        resolver = Files.writeString(directory.resolve("resolv.conf"), "nameserver " + net.address(host) + "\n");
        Path log = directory.resolve("dnsmasq.log");
        List<String> command = new ArrayList<>(net.enter(host));
        command.addAll(
                List.of("dnsmasq", "--no-daemon", "--conf-file=/dev/null", "--no-resolv", "--no-hosts", "--local=/#/"));
        command.add("--addn-hosts=" + hosts);
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Await.until(
                "dnsmasq starts",
                () -> !process.isAlive() || Files.readString(log).contains(hosts.toString()));
        if (!process.isAlive()) {
            throw new IOException("dnsmasq has ended: " + Files.readString(log));
        }
    }

    /** What to write before a command so that it runs on a host, and asks only this server. */
    List<String> enter(int host) {
        List<String> prefix = new ArrayList<>(net.enter(host));
        prefix.addAll(List.of("unshare", "--mount", "sh", "-c"));
        prefix.addAll(List.of("mount --bind \"$0\" /etc/resolv.conf && exec \"$@\"", resolver.toString()));
        return prefix;
    }

    synchronized void publish(String name, String address) throws IOException {
        records.put(name, address);
        String text = records.entrySet().stream()
                .map(record -> record.getValue() + " " + record.getKey() + "\n")
                .collect(Collectors.joining());
        Files.move(Files.writeString(hosts.resolveSibling("next"), text), hosts, StandardCopyOption.ATOMIC_MOVE);
        Tool.run("sh", "-c", "kill -HUP " + process.pid());
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
