package io.corduroy.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.ClusterBuilder;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.VerbSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the API, the metrics and the console say on a node that is cut off from its cluster. */
@Tag("full")
class WithoutQuorumTest {
    private static final String NO_QUORUM = "this node has no quorum";
    private static final Set<AdminVerb> OF_THE_NODE =
            Set.of(AdminVerb.ACL_LIST, AdminVerb.ACL_STATUS, AdminVerb.USER_LIST, AdminVerb.NODE_LOG_LEVELS);

    private final List<TestNode> nodes = new ArrayList<>();
    private final ClusterBuilder cluster;
    private final Path directory;

    WithoutQuorumTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        cluster = new ClusterBuilder(directory, 3)
                .set(TestNode.users(directory, "admin"), "http.metrics-users=ada", "log.segment-size=8MiB");
    }

    @AfterEach
    void close() {
        nodes.forEach(TestNode::close);
    }

    @Test
    void theLastNodeRespondsOrSaysWhyNotBeforeAndAfterItsRestart() throws IOException {
        TestNode first = startCluster();
        first.ok("user/add", "name", "guest", "password", TestNode.PASSWORD);
        first.ok("acl/grant", "principal", "user:admin", "rights", "admin");
        first.ok("acl/grant", "principal", "user:ada", "rights", "admin");
        first.ok("queue/create", "name", "orders");
        first.ok("message/send", "name", "orders");
        nodes.get(2).close(); // so that node 1 has every later record
        TestNode.await(() -> "the rules", () -> first.post("acl/enable").status() == 200);
        TestNode.await(
                () -> "the rules on node 1",
                () -> first.post("acl/status").text().contains("\"on\""));
        nodes.get(1).close();

        try (Browser browser = new Browser()) {
            assertAlone(first, browser);
            copy(directory.resolve("node-1"), directory.resolve("killed")); // without the checkpoint of a shutdown
            first.close();
            TestNode restarted = start(1, "killed");
            assertAlone(restarted, browser);

            start(2, "node-2");
            TestNode.await(
                    () -> "the quorum", () -> restarted.post("queue/list").status() == 200);
            assertThat(restarted.ok("cluster/status").json()).doesNotContainKey("stale");
            TestNode.await(browser::text, () -> !browser.text().contains("has no quorum"));
        }
    }

    @Test
    void aUserWhoWasRemovedMeanwhileCanOnlyReadAndOnlyUntilTheNodeHasAQuorum() throws IOException {
        TestNode first = startCluster();
        first.user = "ada";
        first.ok("cluster/status");
        first.close();
        TestNode second = nodes.get(1);
        TestNode.await(() -> "the removal", () -> {
            second.post("user/remove", "name", "ada");
            TestNode.Response listed = second.post("user/list");
            return listed.status() == 200 && !listed.text().contains("ada");
        });
        nodes.forEach(TestNode::close);

        TestNode alone = start(1, "node-1");
        alone.user = "ada";
        awaitProblem(alone, "no-quorum");
        assertRefused(alone.post("queue/create", "name", "late"));

        start(2, "node-2");
        start(3, "node-3");
        TestNode.await(() -> "a rejection", () -> alone.post("cluster/status").status() == 401);
    }

    @Test
    void aRemovedNodeSaysSoAndHasNoMovesToWaitFor() throws IOException {
        TestNode first = startCluster();

        first.ok("cluster/leave", "node", 1, "force", true);

        awaitProblem(first, "node-removed");
        assertThat(first.ok("cluster/problems").column("problem")).containsExactly("node-removed");
        assertThat(first.ok("cluster/moves").rows()).isEmpty();
        assertThat(first.ok("cluster/status").column("presence")).containsExactly("removed");
        assertThat(List.of(first.get("/health/ready"), first.post("queue/list"), first.post("cluster/partitions")))
                .allSatisfy(response -> {
                    assertThat(response.status()).isEqualTo(503);
                    assertThat(response.text()).contains("was removed from the cluster");
                });
    }

    private static void assertAlone(TestNode node, Browser browser) throws IOException {
        node.user = "ada";
        awaitProblem(node, "no-quorum");
        assertThat(node.ok("cluster/status").column("presence")).containsExactly("here", "gone", "gone");
        assertThat(node.ok("cluster/problems").column("problem"))
                .filteredOn("node-unreachable"::equals)
                .hasSize(2);
        TestNode.await(
                () -> "no leaders",
                () -> node.ok("cluster/partitions").column("leader").equals(List.of("", "", "")));
        assertThat(node.ok("user/list").text()).contains("ada", "guest");
        assertThat(node.ok("node/resources").column("detail")).containsExactly("null", "offline", "offline");
        Stream.of(AdminVerb.values()).filter(AdminVerb::isReadOnly).forEach(verb -> assertResponds(node, verb));
        assertRefused(node.post("message/browse", "name", "orders"));
        assertRefused(node.get(HttpRouter.QUEUE_DEPTH + "?name=orders"));
        assertRefused(node.get(HttpRouter.QUEUE_METRICS));
        node.node.metrics().sample();
        assertThat(node.get(HttpRouter.METRICS).text())
                .contains("kind=\"no-quorum\"")
                .containsPattern("corduroy_node_stale_\\w+ [1-9]");

        node.user = "guest";
        assertThat(node.post("user/list").status()).isEqualTo(403);
        node.user = "unknown";
        assertThat(node.post("cluster/status").status()).isIn(401, 503);
        node.user = "ada";
        assertPages(node, browser);
    }

    private static void assertResponds(TestNode node, AdminVerb verb) {
        Object[] arguments = VerbSpec.of(verb).required().stream()
                .flatMap(argument -> Stream.of(
                        argument.key(), verb == AdminVerb.MESSAGE_TRACE ? "ID:5f3a91c0d2e4b687-12-340" : "orders"))
                .toArray();
        TestNode.Response response = node.post(verb.key().replace('.', '/'), arguments);
        if (verb == AdminVerb.NODE_LOG_LEVELS) {
            assertThat(response.text()).contains("its application controls the logging");
        } else if (VerbSpec.of(verb).isOfCluster() || OF_THE_NODE.contains(verb)) {
            assertThat(response.field("stale").toString()).contains(NO_QUORUM, "age-ms");
        } else {
            assertRefused(response);
        }
    }

    private static void assertPages(TestNode node, Browser browser) throws IOException {
        browser.open(node, "overview")
                .type("user", "ada")
                .type("password", TestNode.PASSWORD)
                .press("Sign in")
                .sees("Node 1: no-quorum", "Node 2: node-unreachable")
                .screenshot("no-quorum-overview");
        String pages = "queues queue?name=orders topics topic?name=news connections producers consumers groups"
                + " group?name=g transactions trace access nodes";
        for (String page : pages.split(" ", -1)) {
            String title = browser.script("return document.title");
            browser.open(node, page);
            TestNode.await(
                    () -> page + ": " + browser.text(),
                    () -> !browser.script("return document.title").equals(title)
                            && !browser.text().contains("Loading"));
            browser.sees("This node has no quorum");
        }
        browser.sees("Offline").screenshot("no-quorum-nodes");
        assertThat(browser.errors()).isEmpty();
    }

    private static void assertRefused(TestNode.Response response) {
        assertThat(response.text()).contains(NO_QUORUM);
        assertThat(response.status()).isEqualTo(503);
    }

    private static void awaitProblem(TestNode node, String problem) {
        TestNode.await(
                () -> problem + ": " + node.post("cluster/problems").text(),
                () -> node.post("cluster/problems").text().contains(problem));
    }

    private TestNode startCluster() throws IOException {
        for (int id = 1; id <= 3; id++) {
            start(id, "node-" + id);
        }
        nodes.forEach(node -> node.awaitReadiness(200));
        TestNode first = nodes.get(0);
        TestNode.await(
                () -> "no problems", () -> first.ok("cluster/problems").rows().isEmpty());
        first.ok("user/add", "name", "ada", "password", TestNode.PASSWORD);
        return first;
    }

    private TestNode start(int id, String data) throws IOException {
        TestNode node = new TestNode(cluster.settings(id, "node.data=" + directory.resolve(data)));
        node.user = "admin";
        nodes.add(node);
        return node;
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }
}
