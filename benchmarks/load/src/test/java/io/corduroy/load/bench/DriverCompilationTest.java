package io.corduroy.load.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.load.Letter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DriverCompilationTest {

    /** Makes a method of the generator hot, and the JDK's methods that it calls. */
    static final class Generator {
        public static void main(String[] args) {
            long sum = 0;
            for (int i = 0; i < 100_000; i++) {
                sum += Letter.of(new byte[Letter.HEADER_BYTES]).number();
            }
            System.out.println(sum);
        }
    }

    @Test
    void theOptimizingCompilerGetsOtherCodeButNotTheGenerator(@TempDir Path directory) throws Exception {
        List<String> vm = new ArrayList<>(DriverCompilation.options(directory));
        vm.addAll(List.of("-Xbatch", "-XX:+PrintCompilation"));
        List<String> command = ChildProcess.java(vm, System.getProperty("java.class.path"));
        command.add(Generator.class.getName());

        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(output).isZero();
        assertThat(output)
                .containsPattern(" 1 +io.corduroy.load.Letter::of ")
                .containsPattern(" 4 +java.nio.")
                .doesNotContainPattern("b +4 +io.corduroy.load.");
    }
}
