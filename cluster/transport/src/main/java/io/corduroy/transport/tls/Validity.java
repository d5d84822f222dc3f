package io.corduroy.transport.tls;

import java.security.cert.X509Certificate;
import java.time.Instant;

/** When a certificate may be used. */
public record Validity(Instant from, Instant until) {

    /** That of one certificate. */
    @SuppressWarnings("JavaUtilDate") // certificates have no other type for it
    public static Validity of(X509Certificate certificate) {
        return new Validity(
                certificate.getNotBefore().toInstant(),
                certificate.getNotAfter().toInstant());
    }
}
