package io.corduroy.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.ClusterBuilder;
import io.corduroy.server.login.Users;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class ClusterSessionsTest {
    @TempDir
    private Path directory;

    @Test
    void aSessionWorksOnEveryNodeUntilSignOutRemovalOrTheLossOfItsNode() throws IOException {
        ClusterBuilder cluster = new ClusterBuilder(directory, 3).set(TestNode.users(directory, "ann", "bob"));
        try (TestNode second = new TestNode(cluster.settings(2));
                TestNode third = new TestNode(cluster.settings(3))) {
            try (TestNode first = new TestNode(cluster.settings(1))) {
                List<TestNode> all = List.of(first, second, third);
                all.forEach(each -> each.awaitReadiness(200));

                signIn("ann", first, all);
                assertThat(all)
                        .allMatch(each -> each.ok("session/open").field("user").equals("ann"));
                assertThat(second.ok("node/resources").column("node")).containsExactly("1", "2", "3");
                assertThat(second.ok("node/resources").column("disk-free-bytes"))
                        .allMatch(free -> free.matches("\\d+"));
                second.ok("session/close");
                assertThat(all).allMatch(each -> each.post("queue/list").status() == 401);

                for (int owner : List.of(1, 99)) {
                    third.token = owner + "." + UUID.randomUUID();
                    assertThat(third.post("queue/list").status()).isEqualTo(401);
                }

                signIn("bob", first, all);
                third.ok("queue/list");
                Users.read(directory.resolve("users")).without("bob").write(directory.resolve("users"));
                TestNode.await(
                        () -> "the end of bob's session",
                        () -> third.post("queue/list").status() == 401);

                signIn("ann", first, all);
            }
            TestNode.await(
                    () -> "the end of node 1's sessions",
                    () -> third.post("cluster/status").status() == 401);
            signIn("ann", third, List.of(second, third));
            TestNode.await(
                    () -> "node 1 offline in " + second.post("node/resources"),
                    () -> second.post("node/resources").text().contains("offline"));
        }
    }

    private static void signIn(String user, TestNode at, List<TestNode> all) {
        at.token = "";
        at.user = user;
        String token = at.ok("session/open").field("token").toString();
        all.forEach(each -> each.token = token);
    }
}
