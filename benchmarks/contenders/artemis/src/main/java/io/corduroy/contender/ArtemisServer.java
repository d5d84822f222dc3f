package io.corduroy.contender;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.apache.activemq.artemis.core.config.ClusterConnectionConfiguration;
import org.apache.activemq.artemis.core.config.Configuration;
import org.apache.activemq.artemis.core.config.ha.ReplicaPolicyConfiguration;
import org.apache.activemq.artemis.core.config.ha.ReplicatedPolicyConfiguration;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.io.aio.AIOSequentialFileFactory;
import org.apache.activemq.artemis.core.server.JournalType;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;

/**
 * Starts Apache Artemis with the settings that its {@code create} command would choose: the journal buffer timeout is
 * this disk's time for a synchronous block write.
 *
 * <p>Arguments: directory, port, FSYNC or OS, NIO or ASYNCIO; for a replicated pair also PRIMARY or BACKUP and the
 * other server's port. With {@code -Dcontender.amqp=true} the port speaks AMQP. {@code -Dcontender.expiryScanMs}
 * sets the interval of its search for expired messages; 0 turns that off.
 */
public final class ArtemisServer {

    private static final int BLOCK_BYTES = 4096;
    private static final int WRITES = 250;
    private static final int TRIES = 5;
    private static final String AMQP_OPTIONS =
            "?protocols=AMQP;tcpSendBufferSize=1048576;tcpReceiveBufferSize=1048576;amqpCredits=1000;amqpLowCredits=300";

    private ArtemisServer() {}

    /** Runs until it is killed. */
    public static void main(String[] args) throws Exception {
        Path directory = Path.of(args[0]);
        JournalType journal = JournalType.valueOf(args[3]);
        if (journal == JournalType.ASYNCIO && !AIOSequentialFileFactory.isSupported()) {
            // Artemis would silently fall back to NIO.
            throw new IOException(
                    "libaio cannot be loaded: install it (libaio1 or libaio on most systems), on Linux x86-64");
        }
        boolean synced = args[2].equals("FSYNC");
        Configuration config = new ConfigurationImpl()
                .setName("contender")
                .setSecurityEnabled(false)
                .setJMXManagementEnabled(false)
                .setMaxDiskUsage(-1) // otherwise it blocks producers on a disk that is 90% full
                .setJournalType(journal)
                .setJournalDatasync(synced)
                .setJournalSyncTransactional(true)
                .setJournalSyncNonTransactional(true)
                .setJournalFileSize(10 << 20)
                .setJournalMinFiles(2)
                .setJournalPoolFiles(10)
                .setJournalDirectory(directory.resolve("journal").toString())
                .setBindingsDirectory(directory.resolve("bindings").toString())
                .setPagingDirectory(directory.resolve("paging").toString())
                .setLargeMessagesDirectory(directory.resolve("large").toString())
                .addAcceptorConfiguration(
                        "tcp",
                        "tcp://127.0.0.1:" + args[1]
                                + (Boolean.getBoolean("contender.amqp")
                                        ? AMQP_OPTIONS
                                        : System.getProperty("contender.acceptor", "?protocols=CORE"))
                                + tlsOptions());
        int timeoutNs = synced ? syncedWriteNs(directory) : 0;
        if (journal == JournalType.ASYNCIO) {
            config.setJournalBufferTimeout_AIO(timeoutNs).setJournalMaxIO_AIO(4096);
        } else {
            config.setJournalBufferTimeout_NIO(timeoutNs).setJournalMaxIO_NIO(1);
        }
        Long expiryScanMs = Long.getLong("contender.expiryScanMs");
        if (expiryScanMs != null) {
            config.setMessageExpiryScanPeriod(expiryScanMs == 0 ? -1 : expiryScanMs);
        }
        String role = args.length > 4 ? args[4] : "ALONE";
        if (args.length > 4) {
            pair(config, role, args[1], args[5]);
        }
        EmbeddedActiveMQ server = new EmbeddedActiveMQ();
        server.setConfiguration(config);
        server.start();
        while (role.equals("BACKUP") && !server.getActiveMQServer().isReplicaSync()) {
            LockSupport.parkNanos(50_000_000);
        }
        System.out.println("settings: role=" + role + " journal=" + journal + " synced=" + synced + " bufferTimeoutNs="
                + timeoutNs + " expiryScanMs=" + config.getMessageExpiryScanPeriod());
    }

    /** The port has TLS if the JVM has a key store. */
    private static String tlsOptions() {
        String keyStore = System.getProperty("javax.net.ssl.keyStore");
        return keyStore == null
                ? ""
                : ";sslEnabled=true;keyStorePath=" + keyStore + ";keyStorePassword="
                        + System.getProperty("javax.net.ssl.keyStorePassword");
    }

    /** Configures replication as in its manual ("High Availability and Failover"), without quorum voting. */
    private static void pair(Configuration config, String role, String port, String otherPort) throws Exception {
        config.addConnectorConfiguration("own", "tcp://127.0.0.1:" + port)
                .addConnectorConfiguration("other", "tcp://127.0.0.1:" + otherPort)
                .addClusterConfiguration(new ClusterConnectionConfiguration()
                        .setName("pair")
                        .setConnectorName("own")
                        .setStaticConnectors(List.of("other")))
                .setHAPolicyConfiguration(
                        role.equals("PRIMARY")
                                ? new ReplicatedPolicyConfiguration()
                                : new ReplicaPolicyConfiguration());
    }

    /** The time of one synchronous block write, from the fastest of several tries. */
    private static int syncedWriteNs(Path directory) throws IOException {
        Path file = Files.createDirectories(directory).resolve("probe");
        long bestNs = Long.MAX_VALUE;
        try (FileChannel channel = FileChannel.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
            ByteBuffer block = ByteBuffer.allocateDirect(BLOCK_BYTES);
            for (int i = 0; i < WRITES; i++) {
                channel.write(block.clear(), (long) i * BLOCK_BYTES);
            }
            channel.force(true);
            for (int attempt = 0; attempt < TRIES; attempt++) {
                long startNs = System.nanoTime();
                for (int i = 0; i < WRITES; i++) {
                    channel.write(block.clear(), (long) i * BLOCK_BYTES);
                    channel.force(false);
                }
                bestNs = Math.min(bestNs, System.nanoTime() - startNs);
            }
        }
        return Math.toIntExact(bestNs / WRITES);
    }
}
