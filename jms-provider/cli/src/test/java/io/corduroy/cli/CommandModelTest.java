package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Building a command's model is much of its start, so the others are left out. */
@Tag("slow")
class CommandModelTest {

    @ParameterizedTest
    @CsvSource({"message, send", "message, purge", "queue, list", "cluster, demo", "user, add"})
    void onlyTheNamedCommandIsBuilt(String group, String name) {
        CommandLine root = Main.commandLine(group, name, "--help");

        assertThat(root.getSubcommands()).containsOnlyKeys(group);
        assertThat(root.getSubcommands().values())
                .allSatisfy(only -> assertThat(only.getSubcommands()).containsOnlyKeys(name));
    }

    @Test
    void theVersionNeedsNoCommand() {
        assertThat(Main.commandLine("--version").getSubcommands()).isEmpty();
        assertThat(CommandRun.of("--version").out()).contains("protocol version");
    }

    @Test
    void everyCommandHasTheSameHelpWhenItIsBuiltAlone() {
        Main.commandLine()
                .getSubcommands()
                .forEach((word, group) -> group.getSubcommands()
                        .forEach((name, command) -> assertThat(
                                        CommandRun.of(word, name, "--help").out())
                                .isEqualTo(command.getUsageMessage(CommandLine.Help.Ansi.OFF))));
    }

    @Test
    void aMistypedCommandIsAnsweredWithAllOfItsGroup() {
        assertThat(CommandRun.of("message", "sned").err()).contains("send", "consume", "purge");
        assertThat(CommandRun.of("mesage", "send").err()).contains("message", "queue", "server");
    }
}
