package io.corduroy.load.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A self-signed certificate for loopback beside the servers' data directories, and what servers and clients need to use it. */
record TlsKey(Path data) {
    private static final String PASSWORD = "benchmark";

    private String file() {
        return data.resolveSibling("tls.p12").toString();
    }

    void create() throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString()));
        command.addAll(Scenario.words(
                "-genkeypair -keyalg RSA -keysize 2048 -dname CN=localhost -ext san=ip:127.0.0.1,dns:localhost"));
        command.addAll(List.of("-keystore", file(), "-storepass", PASSWORD));
        ChildProcess.output(command);
    }

    /** Of a Corduroy server. */
    List<String> settings() {
        return List.of(
                "tls.enabled=true", "tls.key-store=" + file(), "tls.key-store-password=" + PASSWORD, "http.tls=false");
    }

    /** The JVM options for a peer's {@code keyStore} or a client's {@code trustStore}. */
    List<String> vm(String store) {
        return List.of("-Djavax.net.ssl." + store + "=" + file(), "-Djavax.net.ssl." + store + "Password=" + PASSWORD);
    }

    static String secured(Client client, String url) {
        return switch (client) {
            case CORDUROY -> url.replace("corduroy:", "corduroy+ssl:");
            case ARTEMIS -> url + (url.contains("?") ? "&" : "?") + "sslEnabled=true";
            case CLASSIC -> url.replace("tcp:", "ssl:");
            case QPID -> url.replace("amqp:", "amqps:");
            default -> throw new IllegalArgumentException("tls=true is not supported with the client " + client);
        };
    }
}
