package io.corduroy.scale.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs costly inputs one after another beside a bystander, and reuses the server where an input allows that. */
final class Trials implements AutoCloseable {
    private static final int WARM_UP_ROUND_TRIPS = 200;
    private static final List<String> FATAL = List.of("OutOfMemoryError", "StackOverflowError", " ERROR ");

    /** What an input reported, and what it did to the bystander. */
    record Result(String outcome, Bystander.Worst worst) {}

    private record Running(Target target, RoundTrips bystander) {}

    private final boolean timed;
    private final boolean warmsUp;
    private final Executor launcher;
    private final int heapMib;
    private @Nullable Running running;

    /** The launcher's thread starts the server and the bystander, which inherit its priority. Only a {@code timed} bystander has its own JVM. */
    Trials(boolean timed, boolean warmsUp, Executor launcher) {
        this(timed, warmsUp, launcher, 128);
    }

    Trials(boolean timed, boolean warmsUp, Executor launcher, int heapMib) {
        this.heapMib = heapMib;
        this.timed = timed;
        this.launcher = launcher;
        this.warmsUp = warmsUp;
    }

    /** Fails if the input does, the server exits or logs an error, or the bystander is refused or loses a message. */
    Result run(CostlyInput input) throws Exception {
        Running current = serverFor(input);
        Target target = current.target();
        Result result;
        try {
            current.bystander().await(1);
            String outcome = input.action().run(target);
            result = new Result(outcome, current.bystander().await(2)); // the second began after the input
            assertThat(target.log().lines().filter(line -> FATAL.stream().anyMatch(line::contains)))
                    .as("errors in the server's log")
                    .isEmpty();
        } catch (Exception | AssertionError e) {
            stop();
            throw new AssertionError(
                    input.name() + " failed; the server's log is "
                            + target.process().log(),
                    e);
        }
        if (input.spoilsServer()) {
            close();
        }
        return result;
    }

    private Running serverFor(CostlyInput input) throws Exception {
        if (running != null && running.target().settings().equals(input.settings())) {
            return running;
        }
        close();
        Path parent = Path.of(System.getProperty("scale.dir", "target"));
        FutureTask<Running> start = new FutureTask<>(() -> {
            Target target = new Target(Files.createTempDirectory(parent, "isolation-"), heapMib, input.settings());
            return new Running(
                    target,
                    timed
                            ? new BystanderProcess(target)
                            : new Bystander(target.url(), target.process().pid()));
        });
        launcher.execute(start);
        running = start.get();
        if (warmsUp) {
            OrdinaryTraffic.send(running.target());
        }
        running.bystander().await(warmsUp ? WARM_UP_ROUND_TRIPS : 1);
        return running;
    }

    /** Keeps the server's directory. */
    private void stop() {
        Running last = running;
        running = null;
        if (last == null) {
            return;
        }
        last.bystander().close();
        last.target().close();
    }

    @Override
    public void close() throws IOException {
        Running last = running;
        stop();
        if (last != null) {
            try (Stream<Path> files = Files.walk(last.target().directory())) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}
