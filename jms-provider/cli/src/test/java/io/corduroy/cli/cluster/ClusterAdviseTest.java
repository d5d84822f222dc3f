package io.corduroy.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.cli.SecuredNode;
import io.corduroy.cli.command.ExitCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The limit that is found depends on the machine, so {@link ScalingAdvisorTest} checks it. */
@Tag("slow")
class ClusterAdviseTest {
    @Test
    void measuresEveryLogAndLoopOfAStandaloneServer() throws Exception {
        try (SecuredNode server = new SecuredNode("node.id=7", "node.loops=2", "stomp.address=127.0.0.1:0")) {
            server.administer("message send orders --text one");

            assertThat(server.run("admin", "cluster advise --for 1s --output json")
                            .out()
                            .lines())
                    .hasSize(3)
                    .allSatisfy(row -> assertThat(row)
                            .contains("\"node\": 7", "\"send-rate\": 0.0", "\"limit\": ", "\"remedy\": "));
            assertThat(server.run("admin", "node stat").out())
                    .containsPattern("corduroy-0:\\d+ corduroy-1:\\d+ corduroy-\\w+-0:\\d+");
            assertThat(server.run("admin", "cluster advise --for 0s").status()).isEqualTo(ExitCode.USAGE);
        }
    }
}
