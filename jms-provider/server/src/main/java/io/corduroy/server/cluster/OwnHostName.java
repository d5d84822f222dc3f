package io.corduroy.server.cluster;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits for this node's DNS record: an orchestrator may publish or change it only after the process has started. */
final class OwnHostName {
    private static final Logger LOG = LoggerFactory.getLogger(OwnHostName.class);
    private static final int ATTEMPTS = 300;
    private static final int ATTEMPTS_PER_WARNING = 15;
    private static final Pattern LITERAL = Pattern.compile("[\\d.]+|.*:.*");

    private OwnHostName() {}

    static void await(String host) throws IOException {
        await(host, "resolve", name -> !new InetSocketAddress(name, 0).isUnresolved(), Duration.ofSeconds(1));
    }

    /** For a name that the node binds to. A literal address that it cannot have is left to fail at once. */
    static void awaitLocal(String host) throws IOException {
        if (!LITERAL.matcher(host).matches()) {
            await(host, "resolve to an address of this machine", OwnHostName::isLocal, Duration.ofSeconds(1));
        }
    }

    private static boolean isLocal(String host) {
        try (Socket probe = new Socket()) {
            probe.bind(new InetSocketAddress(host, 0));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    static void await(String host, String goal, Predicate<String> resolves, Duration pause) throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            if (resolves.test(host)) {
                return;
            }
            if (attempt % ATTEMPTS_PER_WARNING == 0) {
                LOG.warn("waiting for this node's host name to {}: host={}", goal, host);
            }
            try {
                Thread.sleep(pause.toMillis());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while waiting for " + host + " to " + goal);
            }
        }
        throw new IOException("this node's host name " + host + " did not " + goal + " in " + ATTEMPTS
                + " attempts; check cluster.nodes, cluster.bind and DNS");
    }
}
