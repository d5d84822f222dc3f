package io.corduroy.server.cluster;

import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.ListenAddress;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import io.corduroy.transport.LinkOptions;
import io.corduroy.transport.SharedSecret;
import io.corduroy.transport.TlsOptions;
import io.corduroy.transport.TlsOptions.ClientAuth;
import io.corduroy.transport.TlsOptions.Material;
import io.corduroy.transport.TlsOptions.PemFiles;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Configures the authentication of peer links: TLS certificates, a shared secret, both or neither. */
public final class PeerSecurity {
    private static final Logger LOG = LoggerFactory.getLogger(PeerSecurity.class);
    private static final int LEAST_SECRET_LENGTH = 16;

    private PeerSecurity() {}

    /**
     * Options for all links between nodes, JGroups' included.
     *
     * @param own where this node listens for the others
     * @throws ConfigException if the settings contradict each other
     */
    static LinkOptions links(NodeConfig config, ListenAddress own) {
        LinkOptions links = LinkOptions.defaults();
        String secret = config.get(Settings.CLUSTER_SECRET);
        boolean encrypted = config.get(Settings.CLUSTER_TLS.enabled());
        if (encrypted) {
            links = links.withTls(tls(config));
        }
        if (!secret.isEmpty()) {
            if (secret.length() < LEAST_SECRET_LENGTH) { // an impostor could guess a short one offline
                throw new ConfigException("cluster.secret has " + secret.length() + " characters, and needs "
                        + LEAST_SECRET_LENGTH + ": generate one with \"openssl rand -hex 32\"");
            }
            links = links.withSecret(new SharedSecret(secret));
        }
        if (isOpen(config, own)) {
            LOG.warn(
                    "the peer port {} has no authentication: any host that reaches it can join and read"
                            + " all messages; set cluster.tls or cluster.secret",
                    own);
        }
        return links;
    }

    /** A node's peer address, if other hosts can connect to it without authentication. It may wait for DNS. */
    public static Optional<ListenAddress> openPort(NodeConfig config, int node) {
        return Optional.ofNullable(config.get(Settings.CLUSTER_NODES).get(node))
                .map(named -> config.get(Settings.CLUSTER_BIND).orElse(named))
                .filter(own -> isOpen(config, own));
    }

    private static boolean isOpen(NodeConfig config, ListenAddress own) {
        if (config.get(Settings.CLUSTER_TLS.enabled())
                || !config.get(Settings.CLUSTER_SECRET).isEmpty()) {
            return false;
        }
        InetSocketAddress address = new InetSocketAddress(own.host(), own.port());
        return address.isUnresolved() || !address.getAddress().isLoopbackAddress();
    }

    /** Host names are not verified: nodes move, and any certificate from the cluster's CA identifies a node. */
    private static TlsOptions tls(NodeConfig config) {
        Material identity = Settings.CLUSTER_TLS.identity(config);
        Material trusted = config.get(Settings.CLUSTER_TLS.trusted())
                .<Material>map(file -> new PemFiles(file, Optional.empty(), Optional.empty()))
                .orElse(identity);
        return TlsOptions.listening(identity)
                .withTrusted(trusted)
                .withClientAuth(ClientAuth.NEED)
                .withoutHostNameVerification();
    }
}
