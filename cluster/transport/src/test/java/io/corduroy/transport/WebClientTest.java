package io.corduroy.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.corduroy.transport.web.WebClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class WebClientTest {
    @Test
    void aTrustedServersRedirectIsNotFollowed() throws Exception {
        assertThat(get(TestCertificates.LISTENER, TestCertificates.LISTENER).status())
                .isEqualTo(307);
    }

    @Test
    void theCertificateMustBeTrustedAndNameTheHost() {
        for (Path identity : List.of(TestCertificates.LISTENER, TestCertificates.ELSEWHERE)) {
            assertThatThrownBy(() -> get(identity, TestCertificates.ELSEWHERE))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("the request to https://");
        }
    }

    private static WebClient.Response get(Path identity, Path trusted) throws Exception {
        char[] password = TestCertificates.PASSWORD.toCharArray();
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(KeyStore.getInstance(identity.toFile(), password), password);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.getResponseHeaders().add("Location", "/moved");
                exchange.sendResponseHeaders(exchange.getRequestURI().getPath().equals("/moved") ? 200 : 307, -1);
            }
        });
        server.start();
        try {
            return new WebClient(Optional.of(TestCertificates.pem(trusted).certificates()), 60_000)
                    .get(URI.create("https://127.0.0.1:" + server.getAddress().getPort() + "/"));
        } finally {
            server.stop(0);
        }
    }
}
