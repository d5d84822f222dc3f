package io.corduroy.server.cluster;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits until this node's host name resolves: an orchestrator may publish it only after the process has started. */
final class OwnHostName {
    private static final Logger LOG = LoggerFactory.getLogger(OwnHostName.class);
    private static final int ATTEMPTS = 300;
    private static final int ATTEMPTS_PER_WARNING = 15;

    private OwnHostName() {}

    static void await(String host) throws IOException {
        await(host, name -> !new InetSocketAddress(name, 0).isUnresolved(), Duration.ofSeconds(1));
    }

    static void await(String host, Predicate<String> resolves, Duration pause) throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            if (resolves.test(host)) {
                return;
            }
            if (attempt % ATTEMPTS_PER_WARNING == 0) {
                LOG.warn("waiting for this node's host name to resolve: host={}", host);
            }
            try {
                Thread.sleep(pause.toMillis());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while waiting for " + host + " to resolve");
            }
        }
        throw new IOException("this node's host name " + host + " did not resolve in " + ATTEMPTS
                + " attempts; check cluster.nodes, cluster.bind and DNS");
    }
}
