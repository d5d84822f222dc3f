package io.corduroy.cli;

import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.server.ServerRun;
import io.corduroy.server.Node;
import java.io.IOException;
import java.util.List;

/**
 * A training run for class data sharing: starts a server, runs a few client commands and exits. See
 * {@code ServerArchive}.
 */
public final class ArchiveTrainingRun {

    private ArchiveTrainingRun() {}

    /**
     * Runs the training.
     *
     * @param arguments an empty data directory
     */
    public static void main(String[] arguments) throws IOException {
        List<String> start = List.of("server", "start", "--data", arguments[0], "--listen", "127.0.0.1:0");
        ServerRun server = ServerRun.ofPlain(start).orElseThrow();
        try (Node node = Node.start(server.sources().read())) {
            String url = node.listen();
            say("message", "send", "rehearsal", "--text", "hello", "--url", url);
            say("message", "consume", "rehearsal", "--count", "1", "--url", url);
            say("queue", "list", "--url", url);
            node.metrics().sample();
        }
    }

    private static void say(String... command) {
        int status = Main.execute(command);
        if (status != ExitCode.OK) {
            throw new IllegalStateException("\"" + String.join(" ", command) + "\" ended with status " + status);
        }
    }
}
