package io.corduroy.harness;

import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A finished child process: this build's {@code corduroy} command, or another program.
 *
 * @param words its command line, without the JVM of {@code corduroy}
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
        command.addAll(List.of(jdkTool("java"), "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        command.add("-XX:-UseG1GC"); // JAVA_TOOL_OPTIONS may select it for the servers
        command.addAll(jvmOptions);
        command.addAll(ServerClasses.fastest());
        command.add("io.corduroy.cli.Main");
        command.addAll(List.of(words));
        List<String> shown =
                Stream.concat(Stream.of("corduroy"), Stream.of(words)).toList();
        return execute(new ProcessBuilder(command), shown, input);
    }

    /** Runs any program in a working directory. */
    public static CommandProcess runIn(Path directory, List<String> command) throws IOException, InterruptedException {
        return execute(new ProcessBuilder(command).directory(directory.toFile()), command, "");
    }

    /** Runs a tool of this JDK, such as {@code java}, {@code keytool} or {@code jcmd}. */
    public static CommandProcess runJdkTool(String name, List<String> arguments)
            throws IOException, InterruptedException {
        return runIn(
                Path.of("."),
                Stream.concat(Stream.of(jdkTool(name)), arguments.stream()).toList());
    }

    /** Runs a class of this JVM's class path. */
    public static CommandProcess runMain(List<String> jvmOptions, Class<?> program, String... arguments)
            throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(jvmOptions);
        words.addAll(ServerClasses.ofThisVm());
        words.add(program.getName());
        words.addAll(List.of(arguments));
        return runJdkTool("java", words);
    }

    static String jdkTool(String name) {
        return Path.of(System.getProperty("java.home"), "bin", name).toString();
    }

    private static CommandProcess execute(ProcessBuilder builder, List<String> words, String input)
            throws IOException, InterruptedException {
        Path output = Files.createTempFile("command", ".out");
        Path errors = Files.createTempFile("command", ".err");
        Process process = builder.redirectOutput(output.toFile())
                .redirectError(errors.toFile())
                .start();
        try {
            try (Writer in = process.outputWriter(StandardCharsets.UTF_8)) {
                in.write(input);
            }
            int status = process.waitFor();
            return new CommandProcess(words, status, Files.readString(output), Files.readString(errors));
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
                    String.join(" ", words) + " ended with status " + status + ":\n" + output + errors);
        }
        return output;
    }
}
