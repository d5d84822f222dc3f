package io.corduroy.faults.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.corduroy.cli.Main;
import io.corduroy.faults.ClientProcess;
import io.corduroy.harness.Await;
import io.corduroy.harness.CommandProcess;
import io.corduroy.harness.Delay;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The files of {@code cluster init}, unedited, on hosts of their own, with the clients of three brokers and a real Prometheus. */
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class InitializedClusterTest {
    private static final int APPLICATION_HOST = 5;

    private final Path directory;
    private final Path files;
    private final Map<Integer, ClientProcess> nodes = new HashMap<>();

    InitializedClusterTest(@TempDir Path directory) {
        this.directory = directory;
        files = directory.resolve("the cluster's files");
    }

    /** That jar has only a part of the library that encodes certificates. */
    @Test
    @Tag("slow")
    void thePackagedCommandCreatesAndRenewsCertificates() throws Exception {
        init("mq1.test", "192.0.2.2");
        init("--renew");

        assertThat(files).isDirectoryRecursivelyContaining("glob:**/renewed-*/192.0.2.2/node.crt");
    }

    @Test
    @Tag("full")
    @SuppressWarnings("try") // the nodes must end before their network
    void allClientsSurviveTheLossOfEachNodeARenewalAndANewNode() throws Exception {
        try (Net net = net();
                NameServer dns = new NameServer(net, APPLICATION_HOST, directory);
                Closeable unused = () -> nodes.values().forEach(ClientProcess::close)) {
            for (int node = 1; node <= 4; node++) {
                dns.publish(Pods.name(node), net.address(node));
            }
            init(Pods.name(1), Pods.name(2), Pods.name(3));
            start(dns, 1, 2, 3);
            assertThat(administer(dns, "acl", "status")).containsPattern("\non +0");
            String password = administer(dns, "user", "add", InitializedApplications.USER, "--generate")
                    .strip();
            for (String pattern : List.of("queue:orders*", "topic:events")) {
                administer(
                        dns,
                        "acl",
                        "grant",
                        "user:" + InitializedApplications.USER,
                        "send,consume,create",
                        "--on",
                        pattern);
            }

            Process prometheus = startPrometheus(dns);
            try (ClientProcess applications = new ClientProcess(
                    in(dns, APPLICATION_HOST, files.resolve("clients")),
                    WatchedCluster.JVM_OPTIONS,
                    InitializedApplications.class,
                    password)) {
                check(applications, "start");
                awaitScraped(dns, 3);

                init("--renew");
                for (int node = 1; node <= 3; node++) {
                    Objects.requireNonNull(nodes.remove(node)).kill();
                    check(applications, "without node " + node);
                    PathUtils.copyDirectory(
                            renewed().resolve(Pods.name(node)), machine(node), StandardCopyOption.REPLACE_EXISTING);
                    start(dns, node);
                }

                init(Pods.name(4));
                start(dns, 4);
                administer(dns, "cluster", "join", "4");
                awaitScraped(dns, 4);
                check(applications, InitializedApplications.LAST);
            } finally {
                prometheus.destroyForcibly().waitFor();
            }
        }
    }

    private static Net net() {
        try {
            Tool.run("dnsmasq", "--version");
            Tool.run("promtool", "--version");
            return new Net(APPLICATION_HOST);
        } catch (IOException e) {
            return abort(
                    "SKIPPED: it needs root and the commands ip, dnsmasq, prometheus and promtool: " + e.getMessage());
        }
    }

    private void init(String... arguments) throws Exception {
        CommandProcess.run(Stream.concat(Stream.of("cluster", "init", "--to", files.toString()), Stream.of(arguments))
                        .toArray(String[]::new))
                .succeeded();
    }

    private Path renewed() throws IOException {
        try (Stream<Path> all = Files.list(files)) {
            return all.filter(each -> each.getFileName().toString().startsWith("renewed-"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private Path machine(int node) {
        return directory.resolve("machine-" + node);
    }

    private static List<String> in(NameServer dns, int host, Path workingDirectory) {
        return Stream.concat(dns.enter(host).stream(), Stream.of("env", "-C", workingDirectory.toString()))
                .toList();
    }

    /** The hosts share a file system, so each needs another data directory. */
    private void start(NameServer dns, int... numbers) throws Exception {
        for (int node : numbers) {
            if (Files.notExists(machine(node))) {
                PathUtils.copyDirectory(
                        files.resolve("nodes").resolve(Pods.name(node)),
                        machine(node),
                        StandardCopyOption.COPY_ATTRIBUTES);
            }
            nodes.put(
                    node,
                    new ClientProcess(
                            in(dns, node, machine(node)),
                            WatchedCluster.JVM_OPTIONS,
                            Main.class,
                            "server",
                            "start",
                            "--config",
                            "corduroy.yaml",
                            "--data",
                            "data"));
        }
        for (int node : numbers) {
            Objects.requireNonNull(nodes.get(node)).await("ready corduroy+ssl://", Await.LIMIT_MS);
        }
        Await.until(
                "the cluster is healthy",
                () -> command(dns, "cluster", "status", "--check").status() == 0);
    }

    private CommandProcess command(NameServer dns, String... arguments) throws Exception {
        List<String> words = new ArrayList<>(dns.enter(APPLICATION_HOST));
        words.addAll(List.of(
                "sh",
                "-c",
                ". \"$0\" && exec \"$@\"",
                files.resolve("admin/profile.sh").toString()));
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        words.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
        words.addAll(List.of(arguments));
        return CommandProcess.runIn(directory, words);
    }

    private String administer(NameServer dns, String... arguments) throws Exception {
        return command(dns, arguments).succeeded();
    }

    private static void check(ClientProcess applications, String step) throws IOException {
        applications.tell(step);
        applications.await("passed " + step, Await.LIMIT_MS);
    }

    private Process startPrometheus(NameServer dns) throws IOException {
        List<String> words = new ArrayList<>(dns.enter(APPLICATION_HOST));
        words.addAll(List.of(
                "prometheus",
                "--config.file=" + files.resolve("prometheus/prometheus.yml"),
                "--storage.tsdb.path=" + directory.resolve("tsdb"),
                "--web.listen-address=127.0.0.1:9090"));
        return new ProcessBuilder(words)
                .redirectError(directory.resolve("prometheus.log").toFile())
                .start();
    }

    private void awaitScraped(NameServer dns, int count) throws Exception {
        List<String> query = new ArrayList<>(dns.enter(APPLICATION_HOST));
        query.addAll(List.of("promtool", "query", "instant", "http://127.0.0.1:9090", "sum(up)"));
        Await.until("Prometheus scrapes " + count + " nodes", () -> {
            Delay.forMs(500);
            return CommandProcess.runIn(directory, query).output().contains("=> " + count + " @");
        });
    }
}
