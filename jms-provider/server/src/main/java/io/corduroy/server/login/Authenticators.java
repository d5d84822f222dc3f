package io.corduroy.server.login;

import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.LoginSettings;
import io.corduroy.server.config.LoginSettings.CertificateName;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.OAuthSettings;
import io.corduroy.server.config.Settings;
import io.corduroy.transport.tls.TlsOptions.ClientAuth;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Builds the authenticator that the {@code login} settings describe. */
public final class Authenticators {

    private Authenticators() {}

    /** Whether any source of identities is configured. */
    public static boolean isEnabled(NodeConfig config) {
        return config.get(Settings.LOGIN_USERS).isPresent()
                || config.get(LoginSettings.JAAS).isPresent()
                || OAuthSettings.isEnabled(config)
                || config.get(LoginSettings.CERTIFICATE) != CertificateName.NONE;
    }

    /**
     * Opens the configured sources.
     *
     * @throws IOException if the users file cannot be used
     * @throws ConfigException if the settings or the JAAS file are invalid
     */
    public static Authenticator of(NodeConfig config) throws IOException {
        OAuthSettings.requireIssuerIfUsed(config);
        if (!isEnabled(config)) {
            return Authenticator.ANYBODY;
        }
        CertificateName certificate = config.get(LoginSettings.CERTIFICATE);
        if (certificate != CertificateName.NONE
                && (!config.get(Settings.TLS_ENABLED) || config.get(Settings.TLS_CLIENT_AUTH) == ClientAuth.NONE)) {
            throw new ConfigException("login.certificate needs tls.enabled, and tls.client-auth set to want or need");
        }
        Optional<Path> users = config.get(Settings.LOGIN_USERS);
        return new CombinedAuthenticator(
                certificate,
                users.isPresent() ? FileAuthenticator.open(users.get(), false) : null,
                config.get(LoginSettings.JAAS)
                        .map(file -> new JaasLogins(
                                new JaasFile(file, config.get(LoginSettings.JAAS_ENTRY)),
                                config.get(LoginSettings.JAAS_GROUP_CLASSES)))
                        .orElse(null),
                OAuthSettings.isEnabled(config) ? TokenLogins.start(config) : null,
                config.get(Settings.LOGIN_ANONYMOUS));
    }
}
