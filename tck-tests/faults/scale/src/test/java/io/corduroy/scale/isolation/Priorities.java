package io.corduroy.scale.isolation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.stream.Stream;

/** Keeps the costly client from taking the server's cores, which a client on another machine could not do either. */
final class Priorities {
    private static final Path THREADS = Path.of("/proc/self/task");

    private Priorities() {}

    /**
     * Gives this JVM the lowest priority, except for one thread and the processes that it starts.
     *
     * @return false if the system is not Linux
     */
    static boolean lowerAllBut(ExecutorService singleThread)
            throws IOException, InterruptedException, ExecutionException {
        if (!Files.isDirectory(THREADS)) {
            return false;
        }
        Path kept = singleThread
                .submit(() -> Files.readSymbolicLink(Path.of("/proc/thread-self")))
                .get();
        try (Stream<Path> threads = Files.list(THREADS)) {
            for (Path thread :
                    threads.filter(each -> !each.endsWith(kept.getFileName())).toList()) {
                // The exit status is ignored: it also reports a thread that has ended meanwhile.
                new ProcessBuilder(
                                "chrt",
                                "--idle",
                                "--pid",
                                "0",
                                thread.getFileName().toString())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start()
                        .waitFor();
            }
        }
        return true;
    }
}
