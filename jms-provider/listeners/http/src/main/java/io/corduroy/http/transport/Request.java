package io.corduroy.http.transport;

import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.Optional;

/**
 * A complete request.
 *
 * @param headers by lower-case name; repeated ones are joined with commas
 * @param certificate the client's, if the handshake verified one
 */
public record Request(
        String method,
        String path,
        Map<String, String> query,
        Map<String, String> headers,
        ByteBuffer body,
        String peer,
        Optional<X509Certificate> certificate) {
    /** The value of a header, or the empty string. */
    public String header(String name) {
        return headers.getOrDefault(name, "");
    }

    /** Without headers, which hold credentials. */
    @Override
    public String toString() {
        return method + " " + path + " from " + peer;
    }
}
