package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.CommandProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class CompletionTest {
    @Test
    @EnabledOnOs(OS.LINUX)
    void bashCompletesCommandsAndOptions(@TempDir Path directory) throws Exception {
        Path script = Files.writeString(
                directory.resolve("script"), CommandRun.of("completion").out() + """
                tab() { COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1)); COMP_LINE="$*"; _complete_corduroy_words; echo "${COMPREPLY[@]}"; }
                tab corduroy message exp
                tab corduroy queue delete --for
                        tab corduroy server start --set log.dur
                """);

        CommandProcess bash = CommandProcess.runIn(directory, List.of("bash", script.toString()));

        assertThat(bash.output()).isEqualTo("export\n--force\nlog.durability=\n");
    }
}
