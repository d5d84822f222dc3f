package io.corduroy.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.cli.CommandRun;
import io.corduroy.cli.command.ExitCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class ClusterDemoTest {

    @Test
    void killsALeaderAndAccountsForEveryMessage() {
        CommandRun demo = CommandRun.of("cluster", "demo", "--seconds", "6", "--kills", "1");

        assertThat(demo.status()).as(demo.out() + demo.err()).isEqualTo(ExitCode.OK);
        assertThat(demo.out())
                .contains("three servers; node ")
                .contains("kill -9 ")
                .containsPattern("lost +0\n");
    }

    @Test
    void saysWhatIsOutOfRange() {
        assertThat(CommandRun.of("cluster", "demo", "--seconds", "0").err()).contains("--seconds must be at least 1");
    }
}
