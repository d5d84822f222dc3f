package io.corduroy.server.port;

import io.corduroy.server.cluster.PeerSecurity;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.HttpSettings;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import io.corduroy.server.login.Authenticators;
import io.corduroy.transport.tls.TlsOptions.ClientAuth;
import java.util.Optional;

/** Refuses settings that leave a node more open than its operator has asked for. It reads no file, but may wait for DNS. */
public final class ExposureCheck {

    private ExposureCheck() {}

    /**
     * Checks a node with the configured authentication.
     *
     * @throws ConfigException naming the setting that resolves the refusal
     */
    public static void check(NodeConfig config) {
        check(config, Authenticators.isEnabled(config));
    }

    /**
     * Throws a {@link ConfigException} if the settings leave the node too open.
     *
     * @param authenticates whether clients must log in
     */
    public static void check(NodeConfig config, boolean authenticates) {
        requireTlsIfConfigured(config);
        boolean needsCertificates =
                config.get(Settings.TLS_ENABLED) && config.get(Settings.TLS_CLIENT_AUTH) == ClientAuth.NEED;
        if (!authenticates && !needsCertificates && !config.get(Settings.LOGIN_ANONYMOUS)) {
            requireLoopback(config);
        }
        PeerSecurity.check(config);
    }

    /** A printed configuration says {@code tls.enabled: false}, so that alone does not show that plaintext is meant. */
    private static void requireTlsIfConfigured(NodeConfig config) {
        Optional<String> given = Settings.TLS
                .firstGiven(config)
                .or(() -> Optional.of(Settings.TLS_CLIENT_AUTH.key())
                        .filter(any -> config.get(Settings.TLS_CLIENT_AUTH) != ClientAuth.NONE));
        boolean servesHttps = HttpSettings.usesTls(config);
        if (given.isEmpty()
                || config.get(Settings.TLS_ENABLED)
                || (servesHttps && config.isSet(Settings.TLS_ENABLED))) {
            return;
        }
        throw new ConfigException(
                given.get() + " is set, but clients would connect in plaintext; set tls.enabled=true, or "
                        + (servesHttps ? "tls.enabled=false to encrypt only HTTP" : "remove the tls settings"));
    }

    private static void requireLoopback(NodeConfig config) {
        for (PortPlan.Use use : new PortPlan(config).uses()) {
            if (!use.address().isLoopback()) {
                throw new ConfigException(use + " is not a loopback address, and authentication is off; set login.users"
                        + " to a file from \"corduroy user add\", or set login.anonymous=true to admit every client that"
                        + " reaches it");
            }
        }
    }
}
