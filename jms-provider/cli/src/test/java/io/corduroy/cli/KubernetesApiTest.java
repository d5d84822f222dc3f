package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.corduroy.harness.Await;
import io.corduroy.harness.Delay;
import io.corduroy.harness.Program;
import io.corduroy.transport.LocalPorts;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Applies the manifest to a Kubernetes control plane on loopback. It has no machines, so the pods are admitted but never run. */
@Tag("full")
@Timeout(900)
class KubernetesApiTest {
    private static final Path MANIFEST =
            Path.of("../distribution/src/main/dist/kubernetes/corduroy.yaml").toAbsolutePath();
    private static final List<String> PROGRAMS =
            List.of("etcd", "kube-apiserver", "kube-controller-manager", "kubectl");

    private final Path root;
    private final List<Program> controlPlane = new ArrayList<>();

    private record Result(int status, String text) {}

    KubernetesApiTest(@TempDir Path root) {
        this.root = root;
    }

    @Test
    void aRestrictedNamespaceAdmitsThePodsUnderTheNamesOfClusterNodes() throws Exception {
        assumeTrue(PROGRAMS.stream().allMatch(KubernetesApiTest::isInstalled), "SKIPPED: it needs " + PROGRAMS);
        try {
            startControlPlane();
            System.out.println(run("version"));
            run("create", "namespace", "shop");
            for (String mode : List.of("enforce", "warn")) {
                run("label", "namespace", "shop", "pod-security.kubernetes.io/" + mode + "=restricted");
            }
            await("the namespace has its account", "default", "get", "serviceaccounts");
            String manifest = Files.readString(MANIFEST);

            assertThat(apply(manifest.replace("runAsNonRoot: true", ""), "--dry-run=server"))
                    .matches(result -> result.status() != 0 && result.text().contains("would violate PodSecurity"));
            assertThat(apply(manifest.replace("minReadySeconds", "minReadySecs"), "--dry-run=server"))
                    .matches(result -> result.status() != 0 && result.text().contains("unknown field"));
            assertThat(apply(manifest, "--dry-run=none")).matches(result -> result.status() == 0);

            String columns = "{.metadata.labels.apps\\.kubernetes\\.io/pod-index}={.spec.hostname}.{.spec.subdomain}";
            await(
                    "the pods exist",
                    "1=corduroy-1.corduroy-nodes 2=corduroy-2.corduroy-nodes 3=corduroy-3.corduroy-nodes",
                    "get",
                    "pods",
                    "--output=jsonpath={range .items[*]}" + columns + " {end}");
        } finally {
            controlPlane.forEach(Program::close);
        }
    }

    private static boolean isInstalled(String program) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
    }

    private void startControlPlane() throws IOException, GeneralSecurityException {
        String store = "http://127.0.0.1:" + LocalPorts.reserve();
        int port = LocalPorts.reserve();
        Files.writeString(root.resolve("tokens"), "token,admin,1,system:masters\n");
        byte[] key = KeyPairGenerator.getInstance("RSA")
                .generateKeyPair()
                .getPrivate()
                .getEncoded();
        Files.writeString(
                root.resolve("accounts.key"),
                "-----BEGIN PRIVATE KEY-----\n%s\n-----END PRIVATE KEY-----\n"
                        .formatted(Base64.getMimeEncoder().encodeToString(key)));
        Files.writeString(root.resolve("config"), """
                apiVersion: v1
                kind: Config
                clusters: [{name: test, cluster: {server: "https://127.0.0.1:%d", certificate-authority: apiserver.crt}}]
                users: [{name: admin, user: {token: token}}]
                contexts: [{name: test, context: {cluster: test, user: admin, namespace: shop}}]
                current-context: test
                """.formatted(port));
        start(
                "etcd",
                "--listen-client-urls=" + store,
                "--advertise-client-urls=" + store,
                "--listen-peer-urls=http://127.0.0.1:" + LocalPorts.reserve());
        start(
                "kube-apiserver",
                "--etcd-servers=" + store,
                "--bind-address=127.0.0.1",
                "--advertise-address=127.0.0.1",
                "--endpoint-reconciler-type=none",
                "--secure-port=" + port,
                "--cert-dir=.",
                "--token-auth-file=tokens",
                "--service-cluster-ip-range=10.96.0.0/24",
                "--service-account-issuer=test",
                "--service-account-key-file=accounts.key",
                "--service-account-signing-key-file=accounts.key");
        await("the API server is ready", "ok", "get", "--raw=/readyz");
        start(
                "kube-controller-manager",
                "--kubeconfig=config",
                "--secure-port=0",
                "--leader-elect=false",
                "--controllers=statefulset,serviceaccount");
    }

    private void start(String program, Object... arguments) throws IOException {
        controlPlane.add(new Program(root, program, List.of(program), arguments));
    }

    private void await(String description, String text, String... arguments) throws IOException {
        Await.until(description, () -> {
            Delay.forMs(500); // each look starts a process
            for (Program program : controlPlane) {
                program.requireNoFailure();
            }
            Result result = kubectl(arguments);
            return result.status() == 0 && result.text().contains(text);
        });
    }

    private Result apply(String manifest, String dryRun) throws IOException {
        Files.writeString(root.resolve("manifest.yaml"), manifest);
        return kubectl("apply", "--validate=strict", "--warnings-as-errors", dryRun, "--filename=manifest.yaml");
    }

    private String run(String... arguments) throws IOException {
        Result result = kubectl(arguments);
        assertThat(result.status()).as(result.text()).isZero();
        return result.text();
    }

    private Result kubectl(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("kubectl", "--kubeconfig=config", "--cache-dir=cache"));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command)
                .directory(root.toFile())
                .redirectErrorStream(true)
                .start();
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.onExit().join().exitValue(), text);
    }
}
