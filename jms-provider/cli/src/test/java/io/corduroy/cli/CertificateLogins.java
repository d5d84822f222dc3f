package io.corduroy.cli;

import io.corduroy.server.config.NodeConfig;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A TLS node that knows the user "client" by certificate, and sockets for it. */
final class CertificateLogins {
    static final Path KEYS = Path.of("../../cluster/transport/src/test/resources/tls");
    static final String STORE_PASSWORD = "changeit";

    private CertificateLogins() {}

    static NodeConfig config(Path directory) throws IOException, GeneralSecurityException {
        byte[] certificate = store("client.p12").getCertificate("it").getEncoded();
        Path trusted = Files.writeString(
                directory.resolve("client.pem"),
                "-----BEGIN CERTIFICATE-----\n" + Base64.getMimeEncoder().encodeToString(certificate)
                        + "\n-----END CERTIFICATE-----\n");
        return NodeConfig.parse("test", """
                listen: {address: "127.0.0.1:0"}
                login: {certificate: cn, populate-user-id: true}
                tls: {enabled: true, key-store: %s, key-store-password: %s, trusted: %s, client-auth: want}
                """.formatted(KEYS.resolve("listener.p12"), STORE_PASSWORD, trusted));
    }

    /** Not connected yet. */
    static Socket socket(boolean withCertificate) throws IOException, GeneralSecurityException {
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(withCertificate ? store("client.p12") : null, STORE_PASSWORD.toCharArray());
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store("listener.p12"));
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context.getSocketFactory().createSocket();
    }

    private static KeyStore store(String name) throws IOException, GeneralSecurityException {
        return KeyStore.getInstance(KEYS.resolve(name).toFile(), STORE_PASSWORD.toCharArray());
    }
}
