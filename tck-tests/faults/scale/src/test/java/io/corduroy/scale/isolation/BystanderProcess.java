package io.corduroy.scale.isolation;

import jakarta.jms.JMSException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs a {@link Bystander} in a JVM of its own, so that the garbage collections of the costly client do not delay it. */
final class BystanderProcess implements RoundTrips {
    private static final String RESULT = "worst ";

    private final Process process;
    private final BufferedReader output;
    private final PrintStream input;

    BystanderProcess(Target target) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-Xmx256m", "-Xmn8m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        command.add("-Dtest.scale=" + Integer.getInteger("test.scale", 1));
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(
                BystanderProcess.class.getName(),
                target.url(),
                Long.toString(target.process().pid())));
        process = new ProcessBuilder(command).redirectErrorStream(true).start();
        output = process.inputReader(StandardCharsets.UTF_8);
        input = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
    }

    @Override
    public Bystander.Worst await(int count) throws IOException {
        input.println(count);
        StringBuilder log = new StringBuilder();
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            if (line.startsWith(RESULT)) {
                String[] words = line.split(" ", -1);
                return new Bystander.Worst(
                        Long.parseLong(words[1]), Long.parseLong(words[2]), Long.parseLong(words[3]));
            }
            log.append('\n').append(line);
        }
        throw new AssertionError("the bystander failed:" + log);
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }

    /** Prints a result for each count on standard input, and exits when the input ends or the bystander fails. */
    public static void main(String[] arguments) throws IOException, JMSException, InterruptedException {
        Bystander bystander = new Bystander(arguments[0], Long.parseLong(arguments[1]));
        BufferedReader counts = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = counts.readLine(); line != null; line = counts.readLine()) {
            Bystander.Worst worst = bystander.await(Integer.parseInt(line));
            System.out.println(RESULT + worst.delayNs() + " " + worst.stolenNs() + " " + worst.loopCpuNs());
        }
    }
}
