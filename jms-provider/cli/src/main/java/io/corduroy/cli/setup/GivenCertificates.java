package io.corduroy.cli.setup;

import io.corduroy.server.text.TextLines;
import io.corduroy.transport.tls.PemBlock;
import io.corduroy.transport.tls.ReloadingTls;
import io.corduroy.transport.tls.TlsOptions;
import io.corduroy.transport.tls.Validity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.bouncycastle.asn1.x509.GeneralName;

/** The user's certificates for the nodes' clients: a directory with {@code NODE.crt} and {@code NODE.key}, and optionally {@code ca.crt}. */
record GivenCertificates(Path directory) {

    /** Checks what would otherwise fail only on the node, or in its clients. */
    Authority.Identity of(Host host, Instant now) throws IOException, GeneralSecurityException {
        Path certificate = directory.resolve(host + ".crt");
        Path key = directory.resolve(host + ".key");
        Validity validity = ReloadingTls.listening(
                        TlsOptions.listening(new TlsOptions.PemFiles(certificate, Optional.of(key), Optional.empty())))
                .validity()
                .orElseThrow();
        if (validity.until().isBefore(now)) {
            throw new GeneralSecurityException(certificate + " has expired at " + validity.until());
        }
        X509Certificate[] chain = PemBlock.certificates(certificate);
        Collection<List<?>> names = chain[0].getSubjectAlternativeNames();
        Integer type = host.isAddress() ? GeneralName.iPAddress : GeneralName.dNSName;
        if (names == null
                || names.stream()
                        .noneMatch(name -> type.equals(name.get(0)) && host.isNamedBy(String.valueOf(name.get(1))))) {
            throw new GeneralSecurityException(certificate + " does not have " + host
                    + " among its alternative names of the type " + (host.isAddress() ? "IP" : "DNS"));
        }
        if (Files.exists(issuersFile())) {
            requireTrusted(certificate, chain);
        }
        // Everyone can read the certificate's file, and the user's may contain the key too.
        return new Authority.Identity(Authority.pem(chain), TextLines.read(key));
    }

    private void requireTrusted(Path file, X509Certificate[] chain) throws IOException, GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(ClientFiles.trustStore(Authority.pem(PemBlock.certificates(issuersFile()))));
        try {
            ((X509TrustManager) factory.getTrustManagers()[0]).checkServerTrusted(chain, "UNKNOWN");
        } catch (CertificateException e) {
            throw new GeneralSecurityException(
                    "a client that trusts " + issuersFile() + " would refuse " + file
                            + "; append any intermediate certificates to it (" + e.getMessage() + ")",
                    e);
        }
    }

    private Path issuersFile() {
        return directory.resolve(ClusterFolder.CA);
    }

    /** Empty if clients trust the issuer already. */
    Optional<String> issuers() throws IOException, GeneralSecurityException {
        return Files.exists(issuersFile())
                ? Optional.of(Authority.pem(PemBlock.certificates(issuersFile())))
                : Optional.empty();
    }
}
