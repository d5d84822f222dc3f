package io.corduroy.server;

import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.HttpSettings;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import io.corduroy.server.port.TlsSettings;
import io.corduroy.transport.tls.TlsOptions;
import java.util.Optional;
import java.util.ServiceLoader;

/** Finds and configures the optional HTTP module. */
final class NodeHttp {
    private NodeHttp() {}

    /** Empty unless {@code http.address} is set. */
    static Optional<HttpService> service(NodeConfig config) {
        return config.get(HttpSettings.ADDRESS)
                .map(
                        address -> ServiceLoader.load(HttpService.class, NodeHttp.class.getClassLoader())
                                .findFirst()
                                .orElseThrow(
                                        () -> new ConfigException(
                                                "http.address needs io.corduroy:corduroy-http on the class path; add it or remove the setting")));
    }

    /** Health probes have no client certificate, so the API, not the handshake, enforces {@code need}. */
    static Optional<TlsOptions> tls(NodeConfig config) {
        if (!HttpSettings.usesTls(config)) {
            return Optional.empty();
        }
        if (config.get(Settings.TLS_CERTIFICATES).isEmpty()
                && config.get(Settings.TLS_KEY_STORE).isEmpty()) {
            throw new ConfigException("http.tls needs tls.certificates and tls.private-key, or tls.key-store");
        }
        TlsOptions options = TlsSettings.of(config);
        return Optional.of(
                config.get(Settings.TLS_CLIENT_AUTH) == TlsOptions.ClientAuth.NEED
                        ? options.withClientAuth(TlsOptions.ClientAuth.WANT)
                        : options);
    }
}
