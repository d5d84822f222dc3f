package io.corduroy.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.harness.ClusterBuilder;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.admin.AdminAuthorizer;
import io.corduroy.server.admin.AdminAuthorizer.Caller;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.login.Identity;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Data with stored users is not served without authentication. */
@Tag("slow")
class RestoredUsersTest {
    private static final String SMALL = "log.segment-size=8MiB";

    private final Path directory;
    private final String users;

    RestoredUsersTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        users = TestNode.users(directory, "admin");
    }

    @Test
    void aBackupOpensOnlyWithAuthenticationOrOnExplicitRequest() throws IOException {
        String source = "node.data=" + directory.resolve("source");
        try (TestNode node = new TestNode(source, SMALL, users)) {
            addUser(node);
            node.ok("node/backup", "label", "monday");
        }
        String backup = source + "/backups/monday";

        assertDoesNotStart(backup, SMALL);
        assertDoesNotStart(source, SMALL);
        try (TestNode open = new TestNode(backup, SMALL, "login.ignore-stored-users=true")) {
            open.ok("queue/list");
        }
        try (TestNode secured = new TestNode(backup, SMALL, users)) {
            assertThat(secured.post("queue/list").status()).isEqualTo(401);
            secured.user = "shop";
            secured.ok("queue/list");
        }
    }

    @Test
    @Tag("full")
    void aNodeWithoutAuthenticationRefusesClientsOnceItsClusterStoresUsers() throws IOException {
        ClusterBuilder cluster = new ClusterBuilder(directory, 3).set(SMALL);
        String[] unsecured = cluster.settings(3);
        try (TestNode first = new TestNode(cluster.settings(1, users));
                TestNode second = new TestNode(cluster.settings(2, users));
                TestNode third = new TestNode(unsecured)) {
            first.awaitReadiness(200);
            second.awaitReadiness(200);
            third.awaitReadiness(200);
            addUser(first);

            TestNode.await(
                    () -> "a refusal", () -> third.post("queue/list").text().contains("login.users"));
            assertThatThrownBy(() -> third.jms("?user=shop&password=wrong").close())
                    .hasMessageContaining("login.users");
            assertThat(third.get("/health/ready").text()).contains("login.users");
        }
        assertDoesNotStart(unsecured);
    }

    /** A node that joins accepts logins before it has heard of the users. */
    @Test
    @Tag("full")
    void aLoginDoesNotOutlastTheNewsOfStoredUsers() throws IOException {
        ClusterBuilder cluster = new ClusterBuilder(directory, 3).set(SMALL);
        String anonymous = "login.anonymous=true";
        try (TestNode first = new TestNode(cluster.settings(1, users, anonymous));
                TestNode second = new TestNode(cluster.settings(2, users, anonymous));
                TestNode third = new TestNode(cluster.settings(3))) {
            List.of(first, second, third).forEach(node -> node.awaitReadiness(200));
            try (JMSContext earlier = third.jms("")) {
                earlier.start();
                assertThat(connectionsOf(third)).isPositive();
                addUser(first);

                Caller loggedIn = new Caller(AdminAuthorizer.Source.HTTP, Identity.ANONYMOUS, "");
                assertThatThrownBy(() -> new VerbExecutor(third.node.administration())
                                .rows(loggedIn, AdminVerb.QUEUE_LIST, Map.of()))
                        .hasMessageContaining("login.users");
                TestNode.await(() -> "the end of the connection", () -> connectionsOf(third) == 0);
            }
        }
    }

    private static long connectionsOf(TestNode member) {
        member.node.metrics().sample();
        return member.node.metrics().latest().orElseThrow().connections();
    }

    private static void addUser(TestNode node) {
        node.user = "admin";
        node.ok("user/add", "name", "shop", "password", TestNode.PASSWORD);
    }

    private static void assertDoesNotStart(String... settings) {
        assertThatThrownBy(() -> new TestNode(settings).close())
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("login.users", "login.ignore-stored-users");
    }
}
