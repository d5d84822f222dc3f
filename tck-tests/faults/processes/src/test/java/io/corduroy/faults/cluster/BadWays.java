package io.corduroy.faults.cluster;

import io.corduroy.harness.Delay;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

/** Ways from one host to others on which packets are late, or lost now and then, until this is closed. */
final class BadWays implements AutoCloseable {

    enum Kind {
        /** What is sent waits until a gate opens for a moment, 50 to 200 ms after the last time. */
        LATE,
        /** For 5 to 40 ms everything is lost, then for 50 to 300 ms nothing. */
        LOSSY
    }

    private final String open;
    private final String closed;
    private final Kind kind;
    private final Random random;
    private final Process ip;
    private final Writer commands;
    private final Thread gatekeeper;
    private volatile boolean over;

    BadWays(Net net, int from, List<Integer> to, Kind kind, Random random) throws IOException {
        this.kind = kind;
        this.random = random;
        open = to.stream().map(net::open).collect(Collectors.joining());
        closed = to.stream().map(kind == Kind.LATE ? net::held : net::lost).collect(Collectors.joining());
        // A host to which nothing was sent meanwhile has no entry to be deleted: that is no reason to stop.
        ip = new ProcessBuilder("ip", "-force", "-n", net.name(from), "-batch", "-")
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        commands = ip.outputWriter(StandardCharsets.UTF_8);
        gatekeeper = new Thread(this::keep, "gatekeeper-" + from);
        gatekeeper.start();
    }

    private void keep() {
        try {
            while (!over) {
                say(closed);
                Delay.forMs(kind == Kind.LATE ? 50 + random.nextInt(150) : 5 + random.nextInt(35));
                say(open);
                if (kind == Kind.LOSSY) {
                    Delay.forMs(50 + random.nextInt(250));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the ways are no longer bad", e);
        }
    }

    private void say(String lines) throws IOException {
        commands.write(lines);
        commands.flush();
    }

    @Override
    public void close() {
        over = true;
        try {
            gatekeeper.join();
            commands.close();
            ip.waitFor();
        } catch (IOException e) {
            throw new UncheckedIOException("the ways may still be bad", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // it ends by itself
        }
    }
}
