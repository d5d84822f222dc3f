package io.corduroy.load.bench;

import io.corduroy.load.BenchCallbacks.Request;
import io.corduroy.load.Driver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Serves a driver's requests during one run, and records both processes' resource use between BEGIN and END. */
final class DriverRequestHandler implements ChildProcess.Lines {

    private static final Path DROP_CACHES = Path.of("/proc/sys/vm/drop_caches");

    private final Server server;
    private final ChildProcess driver;
    private final Disk disk;
    private final List<String> next;
    private final Optional<Profiler> profiler;
    private ResourceUsage serverCost = ResourceUsage.NONE;
    private ResourceUsage driverCost = ResourceUsage.NONE;
    private Optional<SyscallCounts> calls = Optional.empty();
    private OptionalLong writtenBefore = OptionalLong.empty();
    private OptionalLong writtenBytes = OptionalLong.empty();

    /**
     * Prepares one run.
     *
     * @param next the run's options, in addition to the driver's command line
     * @param profiler runs during the measurement
     */
    DriverRequestHandler(
            Server server, ChildProcess driver, Disk disk, List<String> next, Optional<Profiler> profiler) {
        this.server = server;
        this.driver = driver;
        this.disk = disk;
        this.next = List.copyOf(next);
        this.profiler = profiler;
    }

    /** Serves a further driver of the same run, whose resource use is not recorded. */
    static ChildProcess.Lines unmeasured(ChildProcess driver, List<String> next) {
        return line -> {
            for (Request request : Request.values()) {
                if (request.isLine(line)) {
                    driver.tell(request == Request.NEXT ? Driver.RUN + " " + String.join(" ", next) : "");
                }
            }
        };
    }

    ResourceUsage server() {
        return serverCost;
    }

    ResourceUsage driver() {
        return driverCost;
    }

    Optional<SyscallCounts> calls() {
        return calls;
    }

    /** Bytes written to the disk during the measurement, if known. */
    OptionalLong writtenBytes() {
        return writtenBytes;
    }

    @Override
    public void line(String line) throws IOException, InterruptedException {
        for (Request request : Request.values()) {
            if (request.isLine(line)) {
                driver.tell(response(request));
            }
        }
    }

    private String response(Request request) throws IOException, InterruptedException {
        return switch (request) {
            case NEXT -> Driver.RUN + " " + String.join(" ", next);
            case BEGIN -> {
                server.beginCounting();
                serverCost = server.cost();
                driverCost = ResourceUsage.of(driver.pid());
                writtenBefore = disk.writtenBytes();
                beginProfile();
                yield "";
            }
            case END -> {
                endProfile();
                serverCost = server.cost().since(serverCost);
                driverCost = ResourceUsage.of(driver.pid()).since(driverCost);
                calls = server.endCounting();
                writtenBytes = written(disk.writtenBytes());
                yield "";
            }
            case START_SERVER -> Long.toString(server.start());
            case RESTART_SERVER -> {
                server.restart();
                serverCost = ResourceUsage.NONE; // the new process counts from zero
                yield "";
            }
            case DROP_CACHES -> Boolean.toString(dropCaches());
        };
    }

    private void beginProfile() throws IOException {
        if (profiler.isPresent()) {
            profiler.get().begin(server.pid());
            profiler.get().begin(driver.pid());
        }
    }

    private void endProfile() throws IOException {
        if (profiler.isPresent()) {
            profiler.get().end(server.pid(), "server");
            profiler.get().end(driver.pid(), "client");
        }
    }

    private OptionalLong written(OptionalLong now) {
        return now.isPresent() && writtenBefore.isPresent()
                ? OptionalLong.of(now.getAsLong() - writtenBefore.getAsLong())
                : OptionalLong.empty();
    }

    private static boolean dropCaches() throws IOException, InterruptedException {
        if (!Files.isWritable(DROP_CACHES)) {
            return false;
        }
        new ProcessBuilder("sync").start().waitFor();
        Files.writeString(DROP_CACHES, "3\n");
        return true;
    }
}
