package io.corduroy.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.transport.tls.TlsOptions.PemFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Key formats and renewal, judged by in-memory handshakes. */
@Tag("slow")
final class TlsFilesTest {
    private static final Path KEYS = Path.of("src/test/resources/tls/formats");

    private final AtomicLong clockNs = new AtomicLong();

    private static PemFiles pem(Path certificate, Path key, String password) {
        return new PemFiles(certificate, Optional.of(key), Optional.of(password).filter(text -> !text.isEmpty()));
    }

    private static PemFiles identity(String name, String key, String password) {
        return pem(KEYS.resolve(name + ".pem"), KEYS.resolve(key + ".key"), password);
    }

    private static PemFiles trusting(Path file) {
        return new PemFiles(file, Optional.empty(), Optional.empty());
    }

    /** Connects as a client that trusts and presents the named certificate, which the server must present too. */
    private static void assertServes(ReloadingTls listener, String name) throws Exception {
        PemFiles own = identity(name, name, "");
        SSLEngine client = TlsOptions.connecting()
                .withTrusted(own)
                .withIdentity(own)
                .context()
                .createSSLEngine();
        client.setUseClientMode(true);
        SSLEngine server = listener.newEngine();
        ByteBuffer up = ByteBuffer.allocate(1 << 16);
        ByteBuffer down = ByteBuffer.allocate(1 << 16);
        for (int round = 0; round < 20; round++) {
            step(client, down, up);
            step(server, up, down);
        }
        Certificate expected = PemBlock.certificates(own.certificates())[0];
        assertThat(client.getSession().getPeerCertificates()).containsExactly(expected);
    }

    private static void step(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws SSLException {
        engine.unwrap(in.flip(), ByteBuffer.allocate(1 << 16));
        in.compact();
        Optional.ofNullable(engine.getDelegatedTask()).ifPresent(Runnable::run);
        engine.wrap(ByteBuffer.allocate(0), out);
    }

    private Path install(String source, Path target) throws IOException {
        clockNs.addAndGet(TimeUnit.SECONDS.toNanos(1));
        return Files.write(target, Files.readAllBytes(KEYS.resolve(source)));
    }

    @ParameterizedTest
    @CsvSource({
        "rsa,rsa,''",
        "rsa,rsa-pkcs1,''",
        "rsa,rsa-pkcs1-aes,changeit",
        "ec,ec,''",
        "ec,ec-sec1,''",
        "ec,ec-sec1-des3,changeit",
        "p521,p521,''",
        "ed25519,ed25519,''",
        "ed25519,ed25519-aes,changeit"
    })
    void servesWithEachKeyFormat(String name, String key, String password) throws Exception {
        assertServes(ReloadingTls.listening(TlsOptions.listening(identity(name, key, password))), name);
    }

    @ParameterizedTest
    @CsvSource({
        "rsa,ec-sec1,'',does not match",
        "ec,p521,'',does not match",
        "ed25519,rsa-pkcs1,'',does not match",
        "../chain-a,../chain-b,'',does not match",
        "ed25519,ed25519-aes,'',no key password",
        "ed25519,ed25519-aes,wrong,wrong key password",
        "rsa,rsa-pkcs1-aes,wrong,wrong key password",
        "ec,ec,changeit,not encrypted"
    })
    void explainsAnUnusableKey(String name, String key, String password, String reason) {
        assertThatThrownBy(() -> ReloadingTls.listening(TlsOptions.listening(identity(name, key, password))))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll(key + ".key", reason);
    }

    @Test
    void keepsThePreviousPairUntilARenewalIsComplete(@TempDir Path directory) throws Exception {
        Path certificate = install("ec.pem", directory.resolve("tls.crt"));
        Path key = install("ec.key", directory.resolve("tls.key"));
        ReloadingTls tls = new ReloadingTls(TlsOptions.listening(pem(certificate, key, "")), true, clockNs::get);

        install("rsa.pem", certificate);
        assertServes(tls, "ec");
        Files.delete(install("rsa.key", key));
        assertServes(tls, "ec");
        Files.writeString(key, Files.readString(install("rsa.key", key)).substring(0, 200));
        assertServes(tls, "ec");
        install("rsa.key", key);
        assertServes(tls, "rsa");
    }

    @Test
    void stopsTrustingARemovedCertificate(@TempDir Path directory) throws Exception {
        Path trusted = install("ec.pem", directory.resolve("ca.crt"));
        TlsOptions options = TlsOptions.listening(identity("ec", "ec", ""))
                .withTrusted(trusting(trusted))
                .withClientAuth(TlsOptions.ClientAuth.NEED);
        ReloadingTls tls = new ReloadingTls(options, true, clockNs::get);
        assertServes(tls, "ec");

        install("rsa.pem", trusted);

        assertThatThrownBy(() -> assertServes(tls, "ec")).isInstanceOf(SSLException.class);
    }
}
