package io.corduroy.load.bench;

import io.corduroy.load.Neighbour;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The process of a contender's neighbours, which starts when first needed. It stands for an application on another machine, so it gets
 * only the processor time that the measured client leaves.
 */
final class NeighbourProcess implements AutoCloseable {
    private static final Path CHRT = Path.of("/usr/bin/chrt");

    /** Linux lets even the nicest process finish its time slice, but interrupts one of the idle class at once. */
    private final List<String> command = new ArrayList<>(
            Files.isExecutable(CHRT) ? List.of(CHRT.toString(), "--idle", "0") : List.of("nice", "-n", "19"));

    private final int processor;
    private final Path log;
    private @Nullable ChildProcess process;

    NeighbourProcess(int processor, List<String> java, Path log) {
        this.processor = processor;
        this.log = log;
        command.addAll(java);
    }

    void start(Neighbour neighbour) throws IOException, InterruptedException {
        ask(neighbour.name());
    }

    /** Returns a sentence with the rate that it has reached. */
    String stop() throws IOException, InterruptedException {
        return ask("");
    }

    private String ask(String line) throws IOException, InterruptedException {
        if (process == null) {
            process = ChildProcess.start(processor, command, log, true);
        }
        process.tell(line);
        String response = process.awaitLine(Neighbour.RESPONSE, other -> {});
        if (!response.startsWith(Neighbour.RESPONSE)) {
            throw new IOException("the neighbour failed; see " + log);
        }
        return response;
    }

    @Override
    public void close() {
        if (process != null) {
            process.close();
        }
    }
}
