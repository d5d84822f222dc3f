package io.corduroy.transport.web;

import io.corduroy.transport.text.TextInput;
import io.corduroy.transport.tls.PemBlock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * Makes occasional blocking requests for JSON, with limits on time and size. It follows no redirect, which could carry
 * credentials to another host. Instances with the same arguments are equal. Thread-safe.
 */
public final class WebClient {
    private static final int MAX_BODY_BYTES = 1 << 20;
    private static final Pattern LOOPBACK = Pattern.compile("(?i)localhost|127(\\.\\d+){3}|\\[::1]");

    private final Optional<Path> trusted;
    private final long timeoutMs;

    /** The client of the last successful request. It is reused, because each has threads until it is collected. */
    private volatile @Nullable Kept kept;

    private record Kept(HttpClient client, List<X509Certificate> authorities) {}

    /**
     * Opens nothing yet.
     *
     * @param trusted a PEM file of CAs, read for each request; empty for the JVM's trust store
     * @param timeoutMs for one attempt at a request and its response
     */
    public WebClient(Optional<Path> trusted, long timeoutMs) {
        this.trusted = trusted;
        this.timeoutMs = timeoutMs;
    }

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
    public Response get(URI url, Map<String, String> headers) throws IOException {
        return send(HttpRequest.newBuilder(url), headers);
    }

    /** Posts an encoded form, which must be safe to repeat. */
    public Response post(URI url, Map<String, String> headers, String form) throws IOException {
        HttpRequest.Builder request = HttpRequest.newBuilder(url)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(form));
        return send(request, headers);
    }

    private Response send(HttpRequest.Builder builder, Map<String, String> headers) throws IOException {
        builder.header("Accept", "application/json");
        headers.forEach(builder::setHeader);
        HttpRequest request = builder.build();
        List<X509Certificate> authorities = readTrusted();
        Kept earlier = kept;
        if (earlier != null && earlier.authorities().equals(authorities)) {
            try {
                return exchange(earlier.client(), request);
            } catch (IOException e) {
                kept = null; // the server or a firewall may have dropped the idle connection, so try a new one
                if (Thread.currentThread().isInterrupted()) {
                    throw e;
                }
            }
        }
        HttpClient client = newClient(authorities);
        Response response = exchange(client, request);
        kept = new Kept(client, authorities);
        return response;
    }

    private HttpClient newClient(List<X509Certificate> authorities) throws IOException {
        HttpClient.Builder client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(Duration.ofMillis(timeoutMs));
        return (trusted.isPresent() ? client.sslContext(trusting(authorities)) : client).build();
    }

    private Response exchange(HttpClient client, HttpRequest request) throws IOException {
        // sendAsync would complete in the common pool, which the application may have blocked.
        FutureTask<Response> pending = new FutureTask<>(() -> receive(client, request));
        Thread sender = new Thread(pending, "corduroy-web-request");
        sender.setDaemon(true);
        sender.start();
        try {
            return pending.get(timeoutMs, TimeUnit.MILLISECONDS);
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

    private static Response receive(HttpClient client, HttpRequest request) throws IOException, InterruptedException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        Consumer<byte[]> collect = part -> {
            if (part.length > MAX_BODY_BYTES - body.size()) { // the exception ends the exchange
                throw new IllegalStateException("the response has more than " + MAX_BODY_BYTES + " bytes");
            }
            body.writeBytes(part);
        };
        HttpResponse<Void> response =
                client.send(request, HttpResponse.BodyHandlers.ofByteArrayConsumer(part -> part.ifPresent(collect)));
        return new Response(response.statusCode(), TextInput.decode(body.toByteArray(), StandardCharsets.UTF_8));
    }

    /** Throws if the file of CAs cannot be used. */
    public void checkTrusted() throws IOException {
        if (trusted.isPresent()) {
            trusting(readTrusted());
        }
    }

    private List<X509Certificate> readTrusted() throws IOException {
        try {
            return trusted.isEmpty() ? List.of() : List.of(PemBlock.certificates(trusted.get()));
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw unreadable(e);
        }
    }

    private SSLContext trusting(List<X509Certificate> authorities) throws IOException {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (X509Certificate each : authorities) {
                store.setCertificateEntry("ca" + store.size(), each);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw unreadable(e);
        }
    }

    private IOException unreadable(Exception cause) {
        return new IOException("cannot read PEM certificates from " + trusted.orElseThrow() + ": " + cause, cause);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof WebClient that && trusted.equals(that.trusted) && timeoutMs == that.timeoutMs;
    }

    @Override
    public int hashCode() {
        return Objects.hash(trusted, timeoutMs);
    }
}
