package io.corduroy.transport;

import static java.net.StandardSocketOptions.SO_REUSEADDR;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Reserves loopback TCP ports for servers that start later or restart, in demos, tests and benchmarks. Thread-safe.
 *
 * <p>A port found by binding port 0 is ephemeral: once it is closed, any outgoing connection can take it. These ports lie
 * outside the ephemeral range. A reservation is a UDP socket on the same port number, so it excludes every other user of
 * this class on the machine, and ends with the process.
 */
public final class LocalPorts {

    /** Lower ports are left to servers with fixed addresses. */
    private static final int LOWEST = 20_000;

    private static final int HIGHEST = 65_535;
    private static final int MIN_RANGE_SIZE = 2_000;

    /** Covers the defaults of Linux, macOS and Windows. */
    private static final Range USUAL_EPHEMERAL = new Range(32_768, HIGHEST);

    private static final LocalPorts SHARED = new LocalPorts(ephemeralRange());

    private final Range ephemeral;
    private final Range candidates;
    /** Keeps the sockets reachable, and so open. */
    private final List<Closeable> reservations = new ArrayList<>();

    /** Port numbers, both ends included. */
    record Range(int first, int last) {
        int size() {
            return last - first + 1;
        }

        boolean contains(int port) {
            return port >= first && port <= last;
        }
    }

    LocalPorts(Range ephemeral) {
        this.ephemeral = ephemeral;
        Range below = new Range(LOWEST, ephemeral.first() - 1);
        Range above = new Range(Math.max(LOWEST, ephemeral.last() + 1), HIGHEST);
        Range larger = below.size() >= above.size() ? below : above;
        this.candidates = larger.size() >= MIN_RANGE_SIZE ? larger : new Range(LOWEST, HIGHEST);
    }

    /**
     * Reserves one port until this process ends.
     *
     * @throws UncheckedIOException if no port is free
     */
    public static int reserve() {
        return reserve(1);
    }

    /**
     * Reserves consecutive ports until this process ends. A node's cluster address needs two.
     *
     * @return the first port
     * @throws UncheckedIOException if there are not so many consecutive free ports
     */
    public static int reserve(int count) {
        return SHARED.take(count, ThreadLocalRandom.current().nextInt(LOWEST, HIGHEST));
    }

    /** Tries {@code preferred} first if it is a candidate, and then every other candidate. */
    synchronized int take(int count, int preferred) {
        if (count < 1) {
            throw new IllegalArgumentException("cannot reserve " + count + " ports");
        }
        int starts = candidates.size() - count + 1;
        try {
            for (int attempt = 0; attempt < starts; attempt++) {
                int first = candidates.first() + Math.floorMod(preferred - candidates.first() + attempt, starts);
                if (tryTake(first, count)) {
                    return first;
                }
            }
            throw new BindException(
                    "no " + count + " consecutive free ports from " + candidates.first() + " to " + candidates.last());
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    private boolean tryTake(int first, int count) throws IOException {
        List<Closeable> opened = new ArrayList<>();
        try {
            for (int port = first; port < first + count; port++) {
                InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
                DatagramChannel lock = DatagramChannel.open();
                opened.add(lock);
                lock.bind(address);
                // The probe does not listen, so a server with SO_REUSEADDR can bind beside it on Linux.
                SocketChannel probe = SocketChannel.open();
                opened.add(probe);
                probe.setOption(SO_REUSEADDR, true).bind(address);
                // Where nearly all ports are ephemeral, the open probe keeps outgoing connections off the port.
                if (!ephemeral.contains(port)) {
                    probe.close();
                }
            }
            reservations.addAll(opened);
            opened.clear();
            return true;
        } catch (BindException e) {
            return false;
        } finally {
            for (Closeable socket : opened) {
                socket.close();
            }
        }
    }

    static Range ephemeralRange() {
        try {
            // Files.readString would start with a read of one byte, after which this file reports its end.
            String[] ends = Files.readAllLines(Path.of("/proc/sys/net/ipv4/ip_local_port_range"))
                    .get(0)
                    .trim()
                    .split("\\s+", 2);
            return new Range(Integer.parseInt(ends[0]), Integer.parseInt(ends[1]));
        } catch (IOException e) {
            return USUAL_EPHEMERAL; // not Linux
        }
    }
}
