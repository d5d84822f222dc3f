package io.corduroy.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The routes that show a node's own state, and who may read them. */
@Tag("slow")
class NodeAccessTest {
    private static TestNode node;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        node = new TestNode(
                TestNode.users(directory, "root", "ann", "prometheus"),
                "login.superusers=root; rescue",
                "login.anonymous=true",
                "http.metrics-users=prometheus; other",
                "node.partitions=1",
                "log.segment-size=8MiB",
                "node.data=" + directory.resolve("data"));
        node.user = "root";
        node.ok("acl/grant", "principal", "user:ann", "rights", "monitor");
        node.ok("acl/enable");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void metricsAreForTheListedUsersAndHealthChecksForAll() throws IOException {
        assertThat(node.raw("GET /metrics HTTP/1.1", "Host: localhost")).contains(" 401 ", "WWW-Authenticate: Basic");
        assertThat(node.raw("GET /%6detrics?x HTTP/1.1", "Host: localhost")).contains(" 401 ");
        assertThat(node.raw("GET /health/live HTTP/1.1", "Host: localhost")).contains(" 200 ");
        node.user = "other";
        assertThat(node.get("/metrics").status()).isEqualTo(401);
        node.user = "ann";
        assertThat(node.get("/metrics").status()).isEqualTo(403);
        node.user = "prometheus";
        assertThat(node.get("/metrics").text()).contains("jvm_memory_used_bytes");
    }

    @Test
    void aLoginForMetricsNeedsAuthentication() {
        assertThatThrownBy(() -> new TestNode("http.metrics-users=*")).hasMessageContaining("needs authentication");
    }

    @Test
    void theHistoryNeedsTheRightsOfThePresentValues() {
        node.user = "prometheus";
        assertThat(node.post("node/history").status()).isEqualTo(403);
        assertThat(node.post("node/history", "queue", "q").status()).isEqualTo(403);
        node.user = "ann";
        assertThat(node.post("node/history").status()).isEqualTo(200);
    }

    @Test
    void resourcesNeedTheMonitorRight() {
        node.user = "prometheus";
        assertThat(node.post("node/resources").status()).isEqualTo(403);
        node.user = "ann";

        TestNode.Response response = node.ok("node/resources");

        assertThat(number(response, "disk-free-bytes")).isBetween(1L, number(response, "disk-total-bytes"));
        assertThat(number(response, "heap-used-bytes")).isBetween(1L, number(response, "heap-max-bytes"));
    }

    @Test
    void usersAreListedForAdministratorsWithoutTheirHashes() {
        node.user = "ann";
        assertThat(node.post("user/list").status()).isEqualTo(403);
        node.user = "root";

        TestNode.Response response = node.ok("user/list");

        assertThat(response.column("name")).containsExactly("ann", "prometheus", "rescue", "root");
        assertThat(response.column("local")).containsExactly("true", "true", "false", "true");
        assertThat(response.column("superuser")).containsExactly("false", "false", "true", "true");
        assertThat(response.text()).doesNotContain("pbkdf2");
        assertThat(node.ok("user/list?search=RO&count=1").column("name")).containsExactly("prometheus");
    }

    private static long number(TestNode.Response response, String column) {
        return Long.parseLong(response.column(column).get(0));
    }
}
