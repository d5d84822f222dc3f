package io.corduroy.transport.tls;

import io.corduroy.transport.loop.Log;
import io.corduroy.transport.tls.TlsOptions.KeyStoreFile;
import io.corduroy.transport.tls.TlsOptions.Material;
import io.corduroy.transport.tls.TlsOptions.PemFiles;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

/**
 * A TLS context that follows its files. Ask it once per connection: it compares the files' contents at most once a second,
 * on the calling thread, and reloads them if they changed. While they are unusable, as in the middle of a renewal, the previous
 * context stays in use. Open connections are not affected. Thread-safe.
 */
public final class ReloadingTls {

    private static final Log LOG = Log.of(ReloadingTls.class);
    private static final long CHECK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final TlsOptions options;
    private final boolean listens;
    private final LongSupplier clockNs;
    private final List<Path> files;

    private SslContext current;
    private Optional<Validity> validity = Optional.empty();
    private List<Long> checksums;
    private long checkedNs;

    ReloadingTls(TlsOptions options, boolean listens, LongSupplier clockNs) throws IOException {
        this.options = options;
        this.listens = listens;
        this.clockNs = clockNs;
        files = Stream.concat(options.identity().stream(), options.trusted().stream())
                .flatMap(ReloadingTls::filesOf)
                .distinct()
                .toList();
        checkedNs = clockNs.getAsLong();
        checksums = readChecksums(); // before loading, so that a change in between is noticed
        current = load();
    }

    /**
     * For accepting connections.
     *
     * @throws IOException if a file cannot be read or used
     */
    public static ReloadingTls listening(TlsOptions options) throws IOException {
        return new ReloadingTls(options, true, System::nanoTime);
    }

    public static ReloadingTls connecting(TlsOptions options) throws IOException {
        return new ReloadingTls(options, false, System::nanoTime);
    }

    /** An engine for one accepted connection, with the protocols and the client authentication of the options. */
    public SSLEngine newEngine() {
        return current().newEngine(ByteBufAllocator.DEFAULT);
    }

    /** The current keys and trusted certificates, for either direction. The caller requests client certificates itself. */
    public SSLContext context() {
        return ((JdkSslContext) current()).context();
    }

    /** The earliest expiry in the chain that a listener presents. */
    public Optional<Instant> expiry() {
        return validity().map(Validity::until);
    }

    /** Of the certificate that expires first in that chain. */
    public synchronized Optional<Validity> validity() {
        reloadIfChanged();
        return validity;
    }

    public synchronized SslContext current() {
        reloadIfChanged();
        return current;
    }

    private void reloadIfChanged() {
        long nowNs = clockNs.getAsLong();
        if (nowNs - checkedNs >= CHECK_INTERVAL_NS) {
            checkedNs = nowNs;
            List<Long> found = readChecksums();
            if (!found.equals(checksums)) {
                checksums = found;
                reload();
            }
        }
    }

    private void reload() {
        try {
            current = load();
            LOG.info("TLS certificates reloaded: files={}", files);
        } catch (IOException e) {
            LOG.warn("cannot reload the TLS certificates; keeping the previous ones: {}", e.getMessage());
        }
    }

    private SslContext load() throws IOException {
        if (!listens) {
            return TlsContexts.connecting(options);
        }
        SslContext loaded = TlsContexts.listening(options);
        validity = TlsContexts.validity(options.identity().orElseThrow());
        return loaded;
    }

    private List<Long> readChecksums() {
        return files.stream().map(ReloadingTls::checksum).toList();
    }

    private static long checksum(Path file) {
        if (!Files.isRegularFile(file)) {
            return -1; // missing, or a pipe that can be read only once
        }
        try {
            CRC32C crc = new CRC32C();
            crc.update(Files.readAllBytes(file));
            return crc.getValue();
        } catch (IOException e) {
            return -1; // loading reports the reason
        }
    }

    private static Stream<Path> filesOf(Material material) {
        return material instanceof PemFiles pem
                ? Stream.concat(Stream.of(pem.certificates()), pem.privateKey().stream())
                : Stream.of(((KeyStoreFile) material).path());
    }
}
