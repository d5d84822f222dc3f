package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.cli.command.ExitCode;
import jakarta.jms.Session;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class GroupCommandTest {
    private final SecuredNode server = new SecuredNode();

    GroupCommandTest() throws Exception {
        server.administer("topic create orders --stream true --partitions 2");
        try (Session session = server.connect("admin", "").createSession()) {
            for (int i = 0; i < 5; i++) {
                session.createProducer(session.createTopic("orders?stream.partition=" + i % 2))
                        .send(session.createMessage());
            }
        }
        server.administer("group reset billing earliest --topic orders");
    }

    @AfterEach
    void stop() throws Exception {
        server.close();
    }

    private String output(String user, String command) {
        CommandRun run = server.run(user, command);
        return (run.out() + run.err()).replaceAll(" +", " ");
    }

    @Test
    void resetsChangeTheLag() {
        assertThat(output("admin", "group reset billing latest --dry-run"))
                .contains("orders 0 0 3 0", "orders 1 0 2 0");
        assertThat(output("admin", "group list")).contains("billing Empty 0 orders 5");

        server.administer("group reset billing 99 --stream-partition 1");
        assertThat(output("admin", "group describe billing")).contains("orders 0 0 3 3", "orders 1 2 2 0");
        assertThat(output("admin", "group reset billing 2001-01-01T00:00:00Z")).contains("orders 1 2 0 2");
        assertThat(output("admin", "group reset billing latest --topic absent")).contains("no stream partition");
        assertThat(output("admin", "group reset billing soon")).contains("soon", "earliest");

        server.administer("topic delete orders --force", "topic create orders --stream true");
        assertThat(output("admin", "group describe billing")).doesNotContain("orders");
        server.administer("group delete billing");
        assertThat(output("admin", "group describe billing")).contains("does not exist");
    }

    @Test
    void withoutARuleRightsFollowTheTopicsOfTheRequest() {
        server.administer(
                "topic create other --stream true",
                "acl grant user:admin admin",
                "acl grant user:ada consume --on orders",
                "acl grant user:* consume --on other",
                "acl grant user:bob monitor",
                "acl enable");

        assertThat(output("eve", "group list")).doesNotContain("billing");
        assertThat(output("eve", "group describe billing")).contains("not authorized");
        assertThat(output("bob", "group list")).contains("billing");
        assertThat(output("bob", "group reset billing latest --topic orders")).contains("not authorized");
        assertThat(output("bob", "group delete billing")).contains("not authorized");
        assertThat(server.run("ada", "group delete billing").status()).isEqualTo(ExitCode.OK);
    }

    @Test
    void aRuleReservesAGroup() {
        server.administer(
                "acl grant user:admin admin",
                "acl grant user:ada consume --on orders",
                "acl grant user:eve consume --on orders",
                "acl grant user:ada use-group --on bill*",
                "acl grant user:bob delete-group --on billing",
                "acl enable");

        assertThat(output("eve", "group list")).doesNotContain("billing");
        assertThat(output("eve", "group reset billing latest --topic orders"))
                .contains("use-group right on \"billing\"");
        assertThat(output("eve", "group reset free latest --topic orders")).contains("orders 0 3 0");
        assertThat(output("ada", "group reset billing latest")).contains("orders 0 0 3 0");
        assertThat(output("ada", "group delete billing")).contains("delete-group right");
        assertThat(output("bob", "group list")).contains("billing").doesNotContain("orders");
        assertThat(server.run("bob", "group delete billing").status()).isEqualTo(ExitCode.OK);
    }

    @Test
    void aStreamIsDeletedOnlyOnceEveryGroupHasReadIt() {
        assertThat(output("admin", "topic delete orders"))
                .contains("5 records that group \"billing\" has not read", "--force");
        server.administer("group delete billing");
        assertThat(output("admin", "topic delete orders")).contains("5 records that no group has read");
        server.administer("group reset audit latest --topic orders --stream-partition 0");
        assertThat(output("admin", "topic delete orders")).contains("2 records that no group has read");
        server.administer("group reset billing latest --topic orders", "group reset audit 2 --stream-partition 0");
        assertThat(output("admin", "topic delete orders")).contains("1 records that group \"audit\" has not read");

        server.administer("group reset audit latest", "topic delete orders");

        assertThat(output("admin", "topic list")).doesNotContain("orders");
    }
}
