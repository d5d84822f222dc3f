package io.corduroy.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Fuzzes the targets in parallel, one process each. {@code -Dfuzz.seconds=600} gives a long run. */
@Tag("full")
@Tag("alone")
class FuzzTest {
    private static final int SECONDS = Integer.getInteger("fuzz.seconds", 45);
    private static final Pattern EXECUTIONS = Pattern.compile("number_of_executed_units: *(\\d+)");

    @Test
    void findsNothing() throws Exception {
        Map<Target, Process> processes = new TreeMap<>();
        List<Path> failed = new ArrayList<>();
        try {
            for (Target target : Target.values()) {
                if (target.label().matches(System.getProperty("fuzz.targets", ".*"))) {
                    processes.put(target, start(target));
                }
            }
            for (var run : processes.entrySet()) {
                boolean clean = run.getValue().waitFor(SECONDS + 300L, TimeUnit.SECONDS)
                        && run.getValue().exitValue() == 0;
                Path log = directory(run.getKey()).resolve("log");
                long executions = EXECUTIONS
                        .matcher(Files.readString(log, StandardCharsets.ISO_8859_1))
                        .results()
                        .mapToLong(match -> Long.parseLong(match.group(1)))
                        .max()
                        .orElse(0);
                System.out.printf(
                        "%-13s %,13d executions  %s%n", run.getKey().label(), executions, clean ? "ok" : "FAILED");
                if (!clean || executions == 0) {
                    failed.add(log);
                }
            }
        } finally {
            processes.values().forEach(Process::destroyForcibly);
        }

        assertThat(processes).as("targets that match fuzz.targets").isNotEmpty();
        assertThat(failed)
                .as("logs of failed targets; the inputs are next to them")
                .isEmpty();
    }

    private static Path directory(Target target) {
        return Path.of("target/fuzz", target.label()).toAbsolutePath();
    }

    private static Process start(Target target) throws IOException, JMSException {
        Path directory = directory(target);
        Path corpus = Files.createDirectories(directory.resolve("corpus"));
        List<byte[]> seeds = Seeds.of(target);
        for (int i = 0; i < seeds.size(); i++) {
            Files.write(corpus.resolve("seed-" + i), seeds.get(i));
        }
        ProcessBuilder jazzer = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:-OmitStackTraceInFastThrow",
                "-Djdk.attach.allowAttachSelf=true",
                "-Dfuzz.target=" + target,
                "-cp",
                System.getProperty("java.class.path"),
                "com.code_intelligence.jazzer.Jazzer",
                "--target_class=" + Target.class.getName(),
                "--instrumentation_includes=io.corduroy.**",
                "--custom_hook_includes=io.corduroy.**",
                "-max_total_time=" + SECONDS,
                "-timeout=30",
                "-max_len=16384",
                "-print_final_stats=1",
                "corpus");
        jazzer.environment().put("CORDUROY_LOG", "error");
        return jazzer.directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
    }
}
