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
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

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
        Collection<List<?>> names = PemBlock.certificates(certificate)[0].getSubjectAlternativeNames();
        if (names == null
                || names.stream().noneMatch(name -> name.get(1) instanceof String text && host.isNamedBy(text))) {
            throw new GeneralSecurityException(certificate + " does not have " + host + " among its alternative names");
        }
        return new Authority.Identity(TextLines.read(certificate), TextLines.read(key));
    }

    /** Empty if clients trust the issuer already. */
    Optional<String> issuers() throws IOException {
        Path file = directory.resolve(ClusterFolder.CA);
        return Files.exists(file) ? Optional.of(TextLines.read(file)) : Optional.empty();
    }
}
