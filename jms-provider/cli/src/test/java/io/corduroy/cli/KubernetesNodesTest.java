package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import io.corduroy.server.login.PasswordHash;
import io.corduroy.server.login.Users;
import io.corduroy.transport.LocalPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Starts nodes from the manifest's environment. Only hosts, ports and the root of paths are replaced. */
@Tag("slow")
class KubernetesNodesTest {
    private static final Path MANIFEST = Path.of("../distribution/src/main/dist/kubernetes/corduroy.yaml");
    private static final Pattern ADDRESS = Pattern.compile("(?:0\\.0\\.0\\.0|corduroy-(\\d)\\.[\\w.-]+):(\\d+)");
    private static final int REPLICATION_PORT = 9760;

    private final Path root;
    private final Map<String, Integer> localPorts = new HashMap<>();

    KubernetesNodesTest(@TempDir Path root) {
        this.root = root;
    }

    @Test
    void everyVariableIsASettingAndEveryListenerHasItsPorts() throws IOException {
        List<String> known = Settings.ALL.stream()
                .map(setting ->
                        "CORDUROY_" + setting.key().toUpperCase(Locale.ROOT).replaceAll("[.-]", "_"))
                .toList();
        Map<String, String> environment = environment(1);
        List<Integer> listening = environment.values().stream()
                .filter(value -> value.startsWith("0.0.0.0:"))
                .map(value -> Integer.valueOf(value.substring("0.0.0.0:".length())))
                .distinct()
                .toList();

        assertThat(environment.keySet()).allMatch(name -> known.contains(name.replaceFirst("_FILE$", "")));
        assertThat(listening).hasSize(7);
        assertThat(each(at(container(), "ports"), "containerPort")).containsAll(listening);
        assertThat(each(at(document("Service", "corduroy"), "spec", "ports"), "port"))
                .containsExactlyInAnyOrderElementsOf(listening.stream()
                        .filter(port -> port != REPLICATION_PORT)
                        .toList());
        for (String probe : List.of("startupProbe", "livenessProbe", "readinessProbe")) {
            assertThat(at(container(), probe, "httpGet", "scheme")).isEqualTo("HTTPS");
        }
    }

    @Test
    void nodesAreKnownByTheirFullNames() throws IOException {
        String name = "corduroy-2.corduroy-nodes.shop.svc.cluster.local:";

        assertThat(environment(2))
                .containsEntry("CORDUROY_LISTEN_ADVERTISED", name + 9750)
                .containsEntry("CORDUROY_KAFKA_ADVERTISED", name + 9093);
        assertThat(environment(1).get("CORDUROY_CLUSTER_NODES")).contains("2=" + name + REPLICATION_PORT);
    }

    @Test
    void aNodeStartsWithTlsOnEveryClientPort() throws Exception {
        writeSecrets();
        try (Node node = Node.start(config(1))) {
            node.listen();

            for (Object port : each(at(document("Service", "corduroy"), "spec", "ports"), "port")) {
                try (SSLSocket socket = (SSLSocket) connect(localPort(1, (Integer) port))) {
                    socket.startHandshake();
                }
            }
            assertThat(health(1, "live")).startsWith("HTTP/1.1 200");
        }
    }

    @Test
    @Tag("full")
    void thePodsFormAClusterThatTheAdministratorManages() throws Exception {
        writeSecrets();
        List<Node> nodes = new ArrayList<>();
        try {
            for (int pod = 1; pod <= 3; pod++) {
                nodes.add(Node.start(config(pod)));
                nodes.get(pod - 1).listen();
            }
            Await.until("pod 2 is ready", () -> health(2, "ready").startsWith("HTTP/1.1 200"));
            String url = "corduroy+ssl://127.0.0.1:" + localPort(2, 9750) + "?tls.trustedCertificates=" + root
                    + "/etc/corduroy-tls/tls.crt&user=admin&password=";

            assertThat(CommandRun.of("acl", "enable", "--url", url + "secret").err())
                    .isEmpty();
            assertThat(CommandRun.of("queue", "create", "orders", "--url", url + "secret")
                            .status())
                    .isZero();
            assertThat(CommandRun.of("queue", "list", "--url", url + "wrong").status())
                    .isNotZero();
        } finally {
            nodes.forEach(Node::close);
        }
    }

    private String health(int pod, String check) throws IOException {
        try (Socket socket = connect(localPort(pod, 9780))) {
            String request = "GET /health/" + check + " HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readNBytes(12), StandardCharsets.UTF_8);
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    private static Socket connect(int port) throws IOException, GeneralSecurityException {
        Socket socket = CertificateLogins.socket(false);
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        return socket;
    }

    /** The files of the Secrets that docs/installation.md creates, where the volumes put them. */
    private void writeSecrets() throws IOException, GeneralSecurityException {
        assertThat(each(at(container(), "volumeMounts"), "mountPath")).contains("/etc/corduroy", "/etc/corduroy-tls");
        Path secrets = Files.createDirectories(root.resolve("etc/corduroy"));
        Users.none()
                .with("admin", PasswordHash.of("secret", 1_000, new SecureRandom()))
                .write(secrets.resolve("users"));
        Files.writeString(secrets.resolve("cluster-secret"), "0123456789abcdef".repeat(4) + "\n");
        writePem("elsewhere.p12", secrets, "cluster");
        writePem("listener.p12", Files.createDirectories(root.resolve("etc/corduroy-tls")), "tls");
    }

    private static void writePem(String store, Path directory, String name)
            throws IOException, GeneralSecurityException {
        char[] password = CertificateLogins.STORE_PASSWORD.toCharArray();
        KeyStore keys =
                KeyStore.getInstance(CertificateLogins.KEYS.resolve(store).toFile(), password);
        Files.writeString(
                directory.resolve(name + ".key"),
                pem("PRIVATE KEY", keys.getKey("it", password).getEncoded()));
        Files.writeString(
                directory.resolve(name + ".crt"),
                pem("CERTIFICATE", keys.getCertificate("it").getEncoded()));
    }

    private static String pem(String kind, byte[] der) {
        return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
                .formatted(kind, Base64.getMimeEncoder().encodeToString(der), kind);
    }

    private NodeConfig config(int pod) throws IOException {
        Map<String, String> environment = environment(pod);
        environment.put("CORDUROY_NODE_DATA", "/data-" + pod); // the image sets it
        environment.replaceAll((name, value) -> value.startsWith("/")
                ? root + value
                : ADDRESS.matcher(value)
                        .replaceAll(found -> "127.0.0.1:"
                                + localPort(
                                        found.group(1) == null ? pod : Integer.parseInt(found.group(1)),
                                        Integer.parseInt(found.group(2)))));
        return NodeConfig.defaults().withEnvironment(environment).withAssignment("log.segment-size=8MiB");
    }

    private int localPort(int pod, int port) {
        return localPorts.computeIfAbsent(pod + ":" + port, key -> LocalPorts.reserve(2));
    }

    private static Map<String, String> environment(int pod) throws IOException {
        Map<String, String> all = new HashMap<>(
                Map.of("NAMESPACE", "shop", "CORDUROY_NODE_ID", String.valueOf(pod), "CORDUROY_NODE_ZONE", ""));
        for (Object entry : (List<?>) at(container(), "env")) {
            if (((Map<?, ?>) entry).get("value") instanceof String value) {
                Matcher references = Pattern.compile("\\$\\((\\w+)\\)").matcher(value);
                all.put((String) at(entry, "name"), references.replaceAll(name -> all.get(name.group(1))));
            }
        }
        all.keySet().removeIf(name -> !name.startsWith("CORDUROY_"));
        return all;
    }

    private static Object container() throws IOException {
        return ((List<?>) at(document("StatefulSet", "corduroy"), "spec", "template", "spec", "containers")).get(0);
    }

    private static Object document(String kind, String name) throws IOException {
        for (Object document : new Load(LoadSettings.builder().build()).loadAllFromString(Files.readString(MANIFEST))) {
            if (at(document, "kind").equals(kind)
                    && at(document, "metadata", "name").equals(name)) {
                return document;
            }
        }
        throw new AssertionError("no " + kind + " " + name);
    }

    private static List<Object> each(Object list, String key) {
        return ((List<?>) list).stream().map(item -> at(item, key)).toList();
    }

    private static Object at(Object start, String... path) {
        Object value = start;
        for (String key : path) {
            value = Objects.requireNonNull(((Map<?, ?>) value).get(key), key);
        }
        return value;
    }
}
