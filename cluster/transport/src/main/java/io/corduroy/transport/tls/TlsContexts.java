package io.corduroy.transport.tls;

import io.corduroy.transport.loop.ErrorText;
import io.corduroy.transport.tls.TlsOptions.KeyStoreFile;
import io.corduroy.transport.tls.TlsOptions.Material;
import io.corduroy.transport.tls.TlsOptions.PemFiles;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** Makes Netty's TLS contexts, by the JDK's provider, of what the options name. */
final class TlsContexts {

    private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

    private TlsContexts() {}

    static SslContext listening(TlsOptions options) throws IOException {
        Material identity = options.identity()
                .orElseThrow(
                        () -> new IllegalArgumentException("a TLS listener needs a certificate and a private key"));
        SslContextBuilder builder = useKey(identity, null);
        if (options.trusted().isPresent()) {
            trust(builder, options);
        }
        return build(builder.clientAuth(
                switch (options.clientAuth()) {
                    case NONE -> io.netty.handler.ssl.ClientAuth.NONE;
                    case WANT -> io.netty.handler.ssl.ClientAuth.OPTIONAL;
                    case NEED -> io.netty.handler.ssl.ClientAuth.REQUIRE;
                }));
    }

    static SslContext connecting(TlsOptions options) throws IOException {
        SslContextBuilder builder = SslContextBuilder.forClient();
        if (options.identity().isPresent()) {
            useKey(options.identity().get(), builder);
        }
        if (options.trusted().isPresent()) {
            trust(builder, options);
        }
        return build(builder);
    }

    private static SslContext build(SslContextBuilder builder) throws IOException {
        return builder.sslProvider(SslProvider.JDK).protocols(PROTOCOLS).build();
    }

    /** Adds the key to a client's builder, or begins a listener's with it. */
    private static SslContextBuilder useKey(Material identity, @Nullable SslContextBuilder client) throws IOException {
        try {
            if (identity instanceof PemFiles pem) {
                Path key = pem.privateKey()
                        .orElseThrow(() -> new IllegalArgumentException("an identity needs a private key: " + pem));
                X509Certificate[] chain = certificates(pem);
                PrivateKey own =
                        PemKeys.read(readable(key).toPath(), pem.keyPassword().orElse(""), chain[0].getPublicKey());
                return client == null ? SslContextBuilder.forServer(own, chain) : client.keyManager(own, chain);
            }
            KeyStoreFile file = (KeyStoreFile) identity;
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            KeyStore store = load(file);
            if (client == null && leaves(store).isEmpty()) {
                throw new GeneralSecurityException("it contains no private key");
            }
            keys.init(store, file.password().toCharArray());
            return client == null ? SslContextBuilder.forServer(keys) : client.keyManager(keys);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw unusable(identity, e);
        }
    }

    private static void trust(SslContextBuilder builder, TlsOptions options) throws IOException {
        Material trusted = options.trusted().orElseThrow();
        try {
            // Peers that share one identity: its file may also hold the issuer, who certifies others too.
            if (options.clientAuth() == TlsOptions.ClientAuth.NEED
                    && options.trusted().equals(options.identity())) {
                builder.trustManager(new PinnedCertificates(leaves(trusted)));
                return;
            }
            if (trusted instanceof PemFiles pem) {
                builder.trustManager(certificates(pem));
                return;
            }
            TrustManagerFactory anchors = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            anchors.init(load((KeyStoreFile) trusted));
            builder.trustManager(anchors);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw unusable(trusted, e);
        }
    }

    /** Of the certificate that expires first in the chains of an identity. */
    static Optional<Validity> validity(Material identity) throws IOException {
        try {
            return chains(identity).stream()
                    .map(certificate -> Validity.of((X509Certificate) certificate))
                    .min(Comparator.comparing(Validity::until));
        } catch (GeneralSecurityException e) {
            throw unusable(identity, e);
        }
    }

    private static List<Certificate> chains(Material identity) throws IOException, GeneralSecurityException {
        if (identity instanceof PemFiles pem) {
            return List.of(certificates(pem));
        }
        KeyStore store = load((KeyStoreFile) identity);
        List<Certificate> chains = new ArrayList<>();
        for (String alias : Collections.list(store.aliases())) {
            if (store.entryInstanceOf(alias, KeyStore.PrivateKeyEntry.class)) {
                chains.addAll(List.of(store.getCertificateChain(alias)));
            }
        }
        return chains;
    }

    private static List<Certificate> leaves(Material identity) throws IOException, GeneralSecurityException {
        return identity instanceof PemFiles pem ? List.of(certificates(pem)[0]) : leaves(load((KeyStoreFile) identity));
    }

    private static List<Certificate> leaves(KeyStore store) throws GeneralSecurityException {
        List<Certificate> leaves = new ArrayList<>();
        for (String alias : Collections.list(store.aliases())) {
            if (store.entryInstanceOf(alias, KeyStore.PrivateKeyEntry.class)) {
                leaves.add(store.getCertificate(alias));
            }
        }
        return leaves;
    }

    private static X509Certificate[] certificates(PemFiles pem) throws IOException, GeneralSecurityException {
        return PemBlock.certificates(readable(pem.certificates()).toPath());
    }

    private static KeyStore load(KeyStoreFile file) throws IOException, GeneralSecurityException {
        File readable = readable(file.path());
        try {
            return KeyStore.getInstance(readable, file.password().toCharArray());
        } catch (IOException e) { // a wrong password, or no key store
            throw unusable(file, e);
        }
    }

    private static File readable(Path path) throws IOException {
        if (!Files.isReadable(path)) {
            throw new IOException("cannot read " + path.toAbsolutePath() + ", which TLS needs");
        }
        return path.toFile();
    }

    private static IOException unusable(Material material, Exception e) {
        return new IOException("cannot use the " + material + " for TLS: " + ErrorText.of(e), e);
    }
}
