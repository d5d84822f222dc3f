package io.corduroy.server.cluster;

import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.ListenAddress;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import io.corduroy.transport.LinkOptions;
import io.corduroy.transport.secret.SharedSecret;
import io.corduroy.transport.secret.SharedSecret.Use;
import io.corduroy.transport.tls.TlsOptions;
import io.corduroy.transport.tls.TlsOptions.ClientAuth;
import io.corduroy.transport.tls.TlsOptions.Material;
import io.corduroy.transport.tls.TlsOptions.PemFiles;
import java.util.Optional;
import java.util.stream.Stream;

/** Configures the authentication of peer links: TLS certificates, a shared secret, both or neither. */
public final class PeerSecurity {
    private static final int LEAST_SECRET_LENGTH = 16;

    private PeerSecurity() {}

    /**
     * Refuses peer ports that are open by mistake. It may wait for DNS.
     *
     * @throws ConfigException naming the setting that resolves the refusal
     */
    public static void check(NodeConfig config) {
        boolean encrypted = config.get(Settings.CLUSTER_TLS.enabled());
        Optional<String> unused = Settings.CLUSTER_TLS.firstGiven(config).filter(any -> !encrypted);
        if (unused.isPresent()) {
            throw new ConfigException(unused.get() + " is set, but nodes would connect in plaintext; set"
                    + " cluster.tls.enabled=true, or remove the cluster.tls settings");
        }
        Use use = config.get(Settings.CLUSTER_AUTHENTICATION);
        if (use != Use.REQUIRED && encrypted) {
            throw new ConfigException("cluster.tls always authenticates nodes; remove cluster.authentication");
        }
        if (use == Use.OPTIONAL && config.get(Settings.CLUSTER_SECRET).isEmpty()) {
            throw new ConfigException("cluster.authentication=optional needs cluster.secret");
        }
        if (use == Use.REQUIRED && !config.isStandalone() && !rejectsOtherHosts(config)) {
            // Which of the nodes this one is may be written only in its data directory.
            config.get(Settings.CLUSTER_BIND)
                    .map(Stream::of)
                    .orElseGet(() -> config.get(Settings.CLUSTER_NODES).values().stream())
                    .filter(address -> !address.isLoopback())
                    .findFirst()
                    .ifPresent(address -> {
                        throw new ConfigException("the peer address " + address + " is not a loopback address, so any"
                                + " host that reaches it could act as any user; set the same cluster.secret on every"
                                + " node, or set cluster.authentication=off. A cluster that already runs without a"
                                + " secret needs that setting while you add one (see docs/clustering.md)");
                    });
        }
    }

    /**
     * Options for all links between nodes, JGroups' included.
     *
     * @throws ConfigException if the settings contradict each other
     */
    static LinkOptions links(NodeConfig config) {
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
            links = links.withSecret(new SharedSecret(secret, config.get(Settings.CLUSTER_AUTHENTICATION)));
        }
        return links;
    }

    /** A node's peer address, if other hosts can connect to it without authentication. It may wait for DNS. */
    public static Optional<ListenAddress> openPort(NodeConfig config, int node) {
        return Optional.ofNullable(config.get(Settings.CLUSTER_NODES).get(node))
                .map(named -> config.get(Settings.CLUSTER_BIND).orElse(named))
                .filter(own -> !rejectsOtherHosts(config) && !own.isLoopback());
    }

    private static boolean rejectsOtherHosts(NodeConfig config) {
        return config.get(Settings.CLUSTER_TLS.enabled())
                || (!config.get(Settings.CLUSTER_SECRET).isEmpty()
                        && config.get(Settings.CLUSTER_AUTHENTICATION) == Use.REQUIRED);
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
