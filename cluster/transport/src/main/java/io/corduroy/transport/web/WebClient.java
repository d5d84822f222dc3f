package io.corduroy.transport.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Makes occasional blocking requests for JSON, with limits on time and size. It follows no redirect, which could carry
 * credentials to another host. Thread-safe.
 *
 * @param trusted a PEM file of CAs, read for each request; empty for the JVM's trust store
 * @param timeoutMs for a whole request and its response
 */
public record WebClient(Optional<Path> trusted, long timeoutMs) {
    private static final int MAX_BODY_BYTES = 1 << 20;
    private static final Pattern LOOPBACK = Pattern.compile("(?i)localhost|127(\\.\\d+){3}|\\[::1]");

    /** A response of any status. */
    public record Response(int status, String body) {
        /** Omits the body, which may hold a token. */
        @Override
        public String toString() {
            return "HTTP status " + status;
        }
    }

    /** Parses an {@code http} or {@code https} URL; empty if it is none, or has credentials. */
    public static Optional<URI> parseUrl(String text) {
        try {
            return Optional.of(new URI(text))
                    .filter(url -> "https".equals(url.getScheme()) || "http".equals(url.getScheme()))
                    .filter(url -> url.getHost() != null && url.getUserInfo() == null && url.getPort() <= 65_535);
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    /** Whether requests to a URL leave this host unencrypted. */
    public static boolean isUnprotected(URI url) {
        return url.getScheme().equals("http")
                && !LOOPBACK.matcher(url.getHost()).matches();
    }

    /** Gets a document. */
    public Response get(URI url) throws IOException {
        return send(HttpRequest.newBuilder(url));
    }

    /** Posts an encoded form. */
    public Response post(URI url, Map<String, String> headers, String form) throws IOException {
        HttpRequest.Builder request = HttpRequest.newBuilder(url)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(form));
        headers.forEach(request::header);
        return send(request);
    }

    private Response send(HttpRequest.Builder builder) throws IOException {
        HttpRequest request = builder.header("Accept", "application/json").build();
        HttpClient.Builder client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(Duration.ofMillis(timeoutMs));
        if (trusted.isPresent()) {
            client.sslContext(trusting(trusted.get()));
        }
        CompletableFuture<HttpResponse<String>> pending =
                client.build().sendAsync(request, head -> new LimitedBody(MAX_BODY_BYTES));
        try {
            HttpResponse<String> response = pending.get(timeoutMs, TimeUnit.MILLISECONDS);
            return new Response(response.statusCode(), response.body());
        } catch (ExecutionException e) {
            throw new IOException("the request to " + request.uri() + " failed: " + e.getCause(), e);
        } catch (TimeoutException e) {
            throw new IOException(request.uri() + " did not respond within " + timeoutMs + " ms", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for " + request.uri(), e);
        } finally {
            pending.cancel(true);
        }
    }

    /** Throws if the file of CAs cannot be used. */
    public void checkTrusted() throws IOException {
        if (trusted.isPresent()) {
            trusting(trusted.get());
        }
    }

    private static SSLContext trusting(Path file) throws IOException {
        try {
            String pem = new String(Files.readAllBytes(file), UTF_8)
                    .replace("\uFEFF", "")
                    .strip();
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (Certificate each : CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(pem.getBytes(UTF_8)))) {
                store.setCertificateEntry("ca" + store.size(), each);
            }
            if (store.size() == 0) {
                throw new IOException("the file is empty");
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IOException("cannot read PEM certificates from " + file + ": " + e, e);
        }
    }
}
