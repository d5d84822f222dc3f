package io.corduroy.server.port;

import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import io.corduroy.transport.tls.TlsOptions;
import io.corduroy.transport.tls.TlsOptions.PemFiles;
import java.nio.file.Path;
import java.util.Optional;

/** Translates the section {@code tls} into transport options. */
public final class TlsSettings {

    private TlsSettings() {}

    public static TlsOptions of(NodeConfig config) {
        TlsOptions options = TlsOptions.listening(Settings.TLS.identity(config))
                .withClientAuth(config.get(Settings.TLS_CLIENT_AUTH));
        Optional<Path> trusted = config.get(Settings.TLS_TRUSTED);
        if (trusted.isEmpty() && config.get(Settings.TLS_CLIENT_AUTH) != TlsOptions.ClientAuth.NONE) {
            throw new ConfigException("tls.client-auth needs tls.trusted to verify client certificates");
        }
        return trusted.isPresent()
                ? options.withTrusted(new PemFiles(trusted.get(), Optional.empty(), Optional.empty()))
                : options;
    }
}
