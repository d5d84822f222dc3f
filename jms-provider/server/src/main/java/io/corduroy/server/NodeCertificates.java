package io.corduroy.server;

import io.corduroy.server.config.HttpSettings;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import io.corduroy.server.port.TlsSettings;
import io.corduroy.transport.tls.ReloadingTls;
import io.corduroy.transport.tls.TlsOptions;
import io.corduroy.transport.tls.Validity;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reports when the certificates in use expire. It reloads them as the listeners do, so after a failed renewal it still
 * reports the previous certificate.
 */
final class NodeCertificates {

    private final Map<String, ReloadingTls> byListener = new TreeMap<>();

    NodeCertificates(NodeConfig config) throws IOException {
        if (config.get(Settings.TLS_ENABLED)
                || (config.get(HttpSettings.ADDRESS).isPresent()
                        && NodeHttp.tls(config).isPresent())) {
            byListener.put("client", ReloadingTls.listening(TlsSettings.of(config)));
        }
        if (config.get(Settings.CLUSTER_TLS.enabled()) && !config.isStandalone()) {
            byListener.put(
                    "cluster", ReloadingTls.listening(TlsOptions.listening(Settings.CLUSTER_TLS.identity(config))));
        }
    }

    /** When each listener's certificate chain expires. Reads files. */
    Map<String, Instant> expiry() {
        Map<String, Instant> expiry = new TreeMap<>();
        byListener.forEach((listener, tls) -> tls.expiry().ifPresent(time -> expiry.put(listener, time)));
        return expiry;
    }

    /** By listener. Reads files. */
    Map<String, Validity> validity() {
        Map<String, Validity> validity = new TreeMap<>();
        byListener.forEach((listener, tls) -> tls.validity().ifPresent(found -> validity.put(listener, found)));
        return validity;
    }
}
