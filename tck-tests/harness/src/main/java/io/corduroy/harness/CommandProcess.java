package io.corduroy.harness;

import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A finished run of this build's {@code corduroy} command in a child process.
 *
 * @param words its arguments
 * @param status its exit status
 * @param output what it wrote to standard output
 * @param errors what it wrote to standard error
 */
public record CommandProcess(List<String> words, int status, String output, String errors) {

    /** Runs the command and waits for its end. An interrupt, as from a test's timeout, kills it. */
    public static CommandProcess run(String... words) throws IOException, InterruptedException {
        return feed("", words);
    }

    /** As {@link #run}, with a short text as its standard input. */
    public static CommandProcess feed(String input, String... words) throws IOException, InterruptedException {
        return runWith(List.of(), input, words);
    }

    /** As {@link #feed}, with further options for its JVM. */
    public static CommandProcess runWith(List<String> jvmOptions, String input, String... words)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        command.add("-XX:-UseG1GC"); // JAVA_TOOL_OPTIONS may select it for the servers
        command.addAll(jvmOptions);
        command.addAll(ServerClasses.fastest());
        command.add("io.corduroy.cli.Main");
        command.addAll(List.of(words));
        Path output = Files.createTempFile("command", ".out");
        Path errors = Files.createTempFile("command", ".err");
        Process process = new ProcessBuilder(command)
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile())
                .start();
        try {
            try (Writer in = process.outputWriter(StandardCharsets.UTF_8)) {
                in.write(input);
            }
            int status = process.waitFor();
            return new CommandProcess(List.of(words), status, Files.readString(output), Files.readString(errors));
        } finally {
            process.destroyForcibly();
            Files.delete(output);
            Files.delete(errors);
        }
    }

    /** Returns the standard output, and fails the test unless the exit status is 0. */
    public String succeeded() {
        if (status != 0) {
            throw new AssertionError(
                    "corduroy " + String.join(" ", words) + " ended with status " + status + ":\n" + output + errors);
        }
        return output;
    }
}
