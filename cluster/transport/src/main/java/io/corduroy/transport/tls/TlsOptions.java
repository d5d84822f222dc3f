package io.corduroy.transport.tls;

import io.netty.handler.ssl.JdkSslContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The identity and trust settings of a TLS link. The JDK provides TLS 1.3 and 1.2.
 *
 * @param identity the local certificate and key; needed to listen, and to connect if the listener requires one
 * @param trusted the certificates that verify peers; empty for the JDK's trust store
 * @param clientAuth whether a listener requests client certificates; ignored when connecting
 * @param verifyHostName whether the listener's certificate must carry the name that was connected to
 */
public record TlsOptions(
        Optional<Material> identity, Optional<Material> trusted, ClientAuth clientAuth, boolean verifyHostName) {

    /** Whether a listener requests client certificates. */
    public enum ClientAuth {
        /** No certificate. */
        NONE,
        /** A certificate is checked if there is one. */
        WANT,
        /** No link without a certificate that we trust. */
        NEED
    }

    /** Certificates, with or without a private key, in files. */
    public sealed interface Material permits PemFiles, KeyStoreFile {}

    /**
     * PEM files.
     *
     * @param certificates one or more certificates; for an identity, our own first
     * @param privateKey PKCS#8, PKCS#1 or SEC1; needed for an identity
     * @param keyPassword empty for a key in the clear
     */
    public record PemFiles(Path certificates, Optional<Path> privateKey, Optional<String> keyPassword)
            implements Material {

        /** Omits the password. */
        @Override
        public String toString() {
            return "PEM files " + certificates
                    + privateKey.map(key -> " and " + key).orElse("");
        }
    }

    /**
     * A PKCS12 or JKS key store; the type is detected from its content.
     *
     * @param path the file
     * @param password of the store and of the key in it
     */
    public record KeyStoreFile(Path path, String password) implements Material {

        /** Omits the password. */
        @Override
        public String toString() {
            return "key store " + path;
        }
    }

    /** Checks for nulls. */
    public TlsOptions {
        Objects.requireNonNull(identity, "identity");
        Objects.requireNonNull(trusted, "trusted");
        Objects.requireNonNull(clientAuth, "clientAuth");
    }

    /** To listen with an identity, asking clients for nothing. */
    public static TlsOptions listening(Material identity) {
        return new TlsOptions(Optional.of(identity), Optional.empty(), ClientAuth.NONE, true);
    }

    /** To connect, trusting what the JDK trusts, host names verified. */
    public static TlsOptions connecting() {
        return new TlsOptions(Optional.empty(), Optional.empty(), ClientAuth.NONE, true);
    }

    /**
     * Loads a context for sockets outside this package.
     *
     * @return for either direction; the caller has to request the peer's certificate
     * @throws IOException if a file cannot be read or used; the message says which and why
     */
    public SSLContext context() throws IOException {
        return ((JdkSslContext) TlsContexts.connecting(this)).context();
    }

    /** Reads the files as a listener would, and throws if it could not use them. */
    public void checkListening() throws IOException {
        TlsContexts.listening(this);
    }

    /** The same with an identity. */
    public TlsOptions withIdentity(Material own) {
        return new TlsOptions(Optional.of(own), trusted, clientAuth, verifyHostName);
    }

    /** The same, trusting these certificates instead of the JDK's. */
    public TlsOptions withTrusted(Material certificates) {
        return new TlsOptions(identity, Optional.of(certificates), clientAuth, verifyHostName);
    }

    /** The same with another demand on clients. */
    public TlsOptions withClientAuth(ClientAuth demand) {
        return new TlsOptions(identity, trusted, demand, verifyHostName);
    }

    /** The same without host name verification: any holder of a trusted certificate can then pose as the listener. */
    public TlsOptions withoutHostNameVerification() {
        return new TlsOptions(identity, trusted, clientAuth, false);
    }
}
