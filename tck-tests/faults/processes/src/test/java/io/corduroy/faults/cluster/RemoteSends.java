package io.corduroy.faults.cluster;

import io.corduroy.harness.Await;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Runs {@link ConfirmedSends} in another network namespace. Each line of input has a number and a command; the response
 * begins with that number.
 */
public final class RemoteSends {
    private RemoteSends() {}

    /** Takes the senders' URL, followed by that of each node. */
    public static void main(String[] arguments) throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        List<String> nodes = List.of(arguments).subList(1, arguments.length);
        Optional<ConfirmedSends> sends = Optional.empty();
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            String[] words = line.split(" ", 2);
            try {
                if (words[1].equals("begin")) {
                    WatchedCluster.awaitHealthy(nodes);
                    sends = Optional.of(new ConfirmedSends(arguments[0], nodes.size()));
                }
                System.out.println(words[0] + " ok " + run(words[1], sends.orElseThrow()));
            } catch (AssertionError | RuntimeException e) {
                System.out.println(words[0] + " failed " + e.toString().replace('\n', ' '));
            }
        }
    }

    private static String run(String command, ConfirmedSends sends) {
        return switch (command) {
            case "begin", "progress" -> {
                sends.await(command.equals("begin") ? 5 : 75); // long enough for every timeout of the nodes
                yield "longest gap " + sends.longestGapMs() + " ms";
            }
            case "error" -> {
                Await.until("a send fails", 120_000, () -> !sends.lastError().isEmpty());
                yield sends.lastError();
            }
            case "verify" -> "all " + sends.verify() + " messages received";
            default -> throw new IllegalArgumentException("unknown command " + command);
        };
    }
}
