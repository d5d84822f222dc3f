package io.corduroy.server.link;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Divides the process's file descriptors between the logs and the listeners. A log that cannot open a file stops its
 * partition, so client connections get what is left.
 *
 * @param limit the open-file limit
 * @param used the descriptors that were open before the first listener started
 */
public record DescriptorLimits(int limit, int used) {
    private static final Logger LOG = LoggerFactory.getLogger(DescriptorLimits.class);

    /** Two logs, each with 64 segments open for reading, and the files being written. */
    private static final int PER_PARTITION = 144;
    /** Partition 0, backups, outgoing links, the membership and metrics ports, and sockets that are being refused. */
    private static final int PER_NODE = 192;

    private static final int MAX_PER_SERVICE_PORT = 256;
    private static final int MIN_PER_PORT = 16;

    /** Those of this process; unlimited where the operating system reports no limit. */
    public static DescriptorLimits ofProcess() {
        return Measured.SHARES;
    }

    /** The sockets of the HTTP port, and as many for the replication port. */
    public int serviceSockets() {
        return Math.max(MIN_PER_PORT, Math.min(MAX_PER_SERVICE_PORT, (limit - used) / 32));
    }

    /** The sockets of native and Kafka clients together. If even the logs may not fit, clients still get an eighth. */
    public int clientSockets(int partitions) {
        int free = limit - used - 2 * serviceSockets();
        return Math.max(MIN_PER_PORT, Math.max(free / 8, free - forFiles(partitions)));
    }

    /** The open-file limit that is enough for the logs and so many clients. */
    public int limitFor(int partitions, int connections) {
        return used + 2 * MAX_PER_SERVICE_PORT + forFiles(partitions) + connections;
    }

    private static int forFiles(int partitions) {
        return PER_NODE + partitions * PER_PARTITION;
    }

    /** Measured at the first use, which a node without listeners never makes. */
    private static final class Measured {
        static final DescriptorLimits SHARES = measure();

        private static DescriptorLimits measure() {
            try {
                return fromProc().orElseGet(Measured::fromManagement);
            } catch (IOException | RuntimeException | LinkageError e) { // an application server may hide the bean
                LOG.warn("cannot read the open-file limit, so connections can use up the file descriptors", e);
                return of(-1, 0);
            }
        }

        /** Spares the start the loading of the management classes. */
        private static Optional<DescriptorLimits> fromProc() throws IOException {
            String[] open = new File("/proc/self/fd").list();
            Path limits = Path.of("/proc/self/limits");
            if (open == null || !Files.isReadable(limits)) {
                return Optional.empty();
            }
            Matcher soft = Pattern.compile("Max open files +(\\d+)").matcher(Files.readString(limits));
            return soft.find() ? Optional.of(of(Long.parseLong(soft.group(1)), open.length)) : Optional.empty();
        }

        private static DescriptorLimits fromManagement() {
            return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                    ? of(unix.getMaxFileDescriptorCount(), unix.getOpenFileDescriptorCount())
                    : of(-1, 0);
        }

        private static DescriptorLimits of(long limit, long used) {
            return new DescriptorLimits(
                    limit < 0 || limit > Integer.MAX_VALUE ? Integer.MAX_VALUE : (int) limit, (int) Math.max(0, used));
        }
    }
}
