package io.corduroy.server;

import io.corduroy.server.access.MetricsReaders;
import io.corduroy.server.admin.BlockingClient;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.login.Authenticator;
import io.corduroy.transport.tls.TlsOptions;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;

/** Serves {@code http.address}. The artifact {@code corduroy-http} provides it through the service loader. Not for applications. */
public interface HttpService {
    /**
     * What the listener needs from its node.
     *
     * @param clients opens a client that is not subject to authorization
     * @param notReady why the node should not get clients now; empty if it is ready
     */
    record Context(
            NodeConfig config,
            Node node,
            Authenticator authenticator,
            MetricsReaders metricsReaders,
            Optional<TlsOptions> tls,
            Supplier<BlockingClient> clients,
            Supplier<Optional<String>> notReady) {}

    /** A running listener. */
    interface Listener extends AutoCloseable {
        /** Its URL, with the actual port and no trailing slash. */
        String url();

        @Override
        void close();
    }

    /**
     * Starts listening.
     *
     * @throws IOException if the address or the certificate cannot be used
     */
    Listener start(Context context) throws IOException;
}
