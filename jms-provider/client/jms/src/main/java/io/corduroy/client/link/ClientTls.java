package io.corduroy.client.link;

import io.corduroy.client.config.ClientOptions;
import io.corduroy.transport.tls.TlsOptions;
import io.corduroy.transport.tls.TlsOptions.KeyStoreFile;
import io.corduroy.transport.tls.TlsOptions.Material;
import io.corduroy.transport.tls.TlsOptions.PemFiles;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/** Finds a connection's certificates: in its options, then in the system properties of Artemis and of the JDK. */
public final class ClientTls {

    private ClientTls() {}

    public static TlsOptions of(ClientOptions options, Properties system) {
        Map<String, String> tls = options.tls();
        // Without trusted material the JDK reads javax.net.ssl.trustStore itself. It does not do so for the key store.
        Optional<Material> trusted = store(tls, "tls.trustStore")
                .or(() -> path(tls, "tls.trustedCertificates")
                        .map(file -> new PemFiles(file, Optional.empty(), Optional.empty())))
                .or(() -> store(system, "org.apache.activemq.ssl.trustStore"));
        Optional<Material> identity = store(tls, "tls.keyStore")
                .or(() -> path(tls, "tls.certificates")
                        .map(file -> new PemFiles(file, path(tls, "tls.privateKey"), Optional.empty())))
                .or(() -> store(system, "org.apache.activemq.ssl.keyStore"))
                .or(() -> store(system, "javax.net.ssl.keyStore"));
        return new TlsOptions(identity, trusted, TlsOptions.ClientAuth.NONE, options.verifyHostName());
    }

    private static Optional<Material> store(Map<?, ?> settings, String name) {
        return path(settings, name).map(file -> new KeyStoreFile(file, text(settings, name + "Password")));
    }

    /** {@code NONE} is the JDK's name for a key store that is not a file. */
    private static Optional<Path> path(Map<?, ?> settings, String name) {
        String text = text(settings, name);
        return text.isEmpty() || text.equals("NONE") ? Optional.empty() : Optional.of(Path.of(text));
    }

    private static String text(Map<?, ?> settings, String name) {
        return settings.get(name) instanceof String text ? text : "";
    }
}
