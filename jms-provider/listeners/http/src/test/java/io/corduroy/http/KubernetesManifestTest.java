package io.corduroy.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.http.transport.Request;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Applies the manifest's environment as pod 2 in the namespace "shop" gets it. */
class KubernetesManifestTest {
    private static final Path MANIFEST = Path.of("../../distribution/src/main/dist/kubernetes/corduroy.yaml");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "corduroy",
                "corduroy.shop",
                "corduroy.shop.svc",
                "corduroy.shop.svc.cluster.local",
                "corduroy-2.corduroy-nodes",
                "corduroy-2.corduroy-nodes.shop.svc",
                "corduroy-2.corduroy-nodes.shop.svc.cluster.local"
            })
    void theNamesOfTheServiceAndThePodAreAllowed(String host) {
        assertThatCode(() -> checkHost(host)).doesNotThrowAnyException();
    }

    @Test
    void otherNamesAreNot() {
        assertThatThrownBy(() -> checkHost("corduroy.example.com")).hasMessageContaining("http.allowed-hosts");
    }

    /** With the policy Parallel, Kubernetes before 1.34 ignores {@code minReadySeconds}. */
    @Test
    void theReadinessProbePacesARollingUpdate() throws IOException {
        assertThat(at(container(), "readinessProbe", "httpGet", "path")).isEqualTo("/health/ready");
    }

    @Test
    void podsSpreadOverTheZonesThatTheirNodesAreTold() throws IOException {
        String label = "topology.kubernetes.io/zone";

        assertThat((List<?>) at(pod(), "topologySpreadConstraints"))
                .extracting(each -> at(each, "topologyKey"))
                .contains(label);
        assertThat((List<?>) at(container(), "env"))
                .filteredOn(each -> at(each, "name").equals("CORDUROY_NODE_ZONE"))
                .extracting(each -> at(each, "valueFrom", "fieldRef", "fieldPath"))
                .containsExactly("metadata.labels['" + label + "']");
    }

    /** The variable is empty in a pod without the label. */
    @ParameterizedTest
    @ValueSource(strings = {"", "eu-west-1a", "0"})
    void theZoneLabelBecomesTheSetting(String label) {
        NodeConfig config = NodeConfig.defaults().withEnvironment(Map.of("CORDUROY_NODE_ZONE", label));

        assertThat(config.get(Settings.NODE_ZONE)).isEqualTo(label);
    }

    private static void checkHost(String host) throws IOException {
        Map<String, String> environment = new HashMap<>(Map.of("NAMESPACE", "shop", "CORDUROY_NODE_ID", "2"));
        for (Object entry : (List<?>) at(container(), "env")) {
            if (((Map<?, ?>) entry).get("value") instanceof String value) {
                environment.put(
                        (String) at(entry, "name"),
                        Pattern.compile("\\$\\((\\w+)\\)")
                                .matcher(value)
                                .replaceAll(name -> environment.get(name.group(1))));
            }
        }
        environment.remove("CORDUROY_CLUSTER_SECRET_FILE"); // it exists only in the pod
        new RequestGuard(NodeConfig.defaults().withEnvironment(environment))
                .checkHost(new Request(
                        "GET",
                        "/",
                        Map.of(),
                        Map.of("host", host + ":9780"),
                        ByteBuffer.allocate(0),
                        "",
                        Optional.empty()));
    }

    private static Object container() throws IOException {
        return ((List<?>) at(pod(), "containers")).get(0);
    }

    private static Object pod() throws IOException {
        for (Object document : new Load(LoadSettings.builder().build()).loadAllFromString(Files.readString(MANIFEST))) {
            if (at(document, "kind").equals("StatefulSet")) {
                return at(document, "spec", "template", "spec");
            }
        }
        throw new AssertionError("no StatefulSet");
    }

    private static Object at(Object root, String... path) {
        Object value = root;
        for (String key : path) {
            value = Objects.requireNonNull(((Map<?, ?>) value).get(key), key);
        }
        return value;
    }
}
