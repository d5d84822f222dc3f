package io.corduroy.cli.brokerconfig;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.Base64;
import java.util.Collections;
import java.util.List;

/** Converts the key store and trust store of TLS connectors. */
final class TlsStores {
    static final String SHARED = "all listeners share the TLS settings of another connector";

    /** Options that reject clients, or choose a key, in ways that Corduroy lacks. */
    private static final List<String> RESTRICTIONS = List.of(
            "crlPath",
            "verifyHost",
            "verifyHostName",
            "sniHost",
            "trustManagerFactoryPlugin",
            "keyStoreAlias",
            "ocspResponderURL");

    private final SourceFiles sources;
    private final TargetConfig target;

    /** The key store's content, the demand for client certificates and the trusted ones, once a connector is converted. */
    private List<Object> chosen = List.of();

    TlsStores(SourceFiles sources, TargetConfig target) {
        this.sources = sources;
        this.target = target;
    }

    /** Sets all TLS settings or none. A later connector must have the same. */
    boolean convert(ConfigItem connector, ConfigItem stores) {
        try {
            for (String option : RESTRICTIONS) {
                if (connector.isOn(option) || stores.isOn(option)) {
                    throw new IOException(option + " has no equivalent");
                }
            }
            String password = stores.take("keyStorePassword", "");
            SourceFiles.File file = file(stores, "keyStore");
            KeyStore keys = load(file, password);
            boolean hasKey = false;
            for (String alias : Collections.list(keys.aliases())) {
                hasKey |= keys.getKey(alias, password.toCharArray()) != null;
            }
            if (!hasKey) {
                throw new IOException("the key store has no key");
            }
            boolean needed = connector.isOn("needClientAuth");
            String trusted = needed || connector.isOn("wantClientAuth")
                    ? pem(load(file(stores, "trustStore"), stores.take("trustStorePassword", "")))
                    : "";
            List<Object> wanted = List.of(ByteBuffer.wrap(file.bytes()), needed, trusted);
            if (!chosen.isEmpty() && !chosen.equals(wanted)) {
                throw new IOException(SHARED + ", whose stores or client authentication differ");
            }
            chosen = wanted;
            if (!trusted.isEmpty()) {
                target.files.put("trusted.pem", trusted);
                target.set(
                        stores,
                        "tls.trusted",
                        target.directory.resolve("trusted.pem").toString());
                target.set(connector, "tls.client-auth", needed ? "need" : "want");
            }
            target.set(connector, "tls.enabled", "true");
            target.set(stores, "tls.key-store", file.path().toString());
            target.settings.put("tls.key-store-password", password);
            return true;
        } catch (IOException | GeneralSecurityException e) {
            for (ConfigItem item : List.of(connector, stores)) {
                item.unsupported("the TLS port is not opened: " + e.getMessage()
                        + "; correct that, or set tls.* and the listener's address by hand");
            }
            return false;
        }
    }

    private SourceFiles.File file(ConfigItem stores, String name) throws IOException {
        return sources.find(stores.take(name, stores.take(name + "Path", "")))
                .orElseThrow(() -> new IOException("the " + name + " file is not named or not found"));
    }

    private static KeyStore load(SourceFiles.File file, String password) throws IOException, GeneralSecurityException {
        if (AccessConverter.isMasked(password)) {
            throw new IOException("the password of " + file.name() + " is masked");
        }
        KeyStore store = KeyStore.getInstance("PKCS12"); // also reads JKS
        try {
            store.load(new ByteArrayInputStream(file.bytes()), password.toCharArray());
        } catch (IOException e) {
            throw new IOException(file.name() + " is not PKCS12 or JKS, or its password is wrong or masked", e);
        }
        return store;
    }

    private static String pem(KeyStore store) throws IOException, GeneralSecurityException {
        StringBuilder pem = new StringBuilder();
        for (String alias : Collections.list(store.aliases())) {
            Certificate certificate = store.getCertificate(alias);
            if (certificate != null) {
                pem.append("-----BEGIN CERTIFICATE-----\n")
                        .append(Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(certificate.getEncoded()))
                        .append("\n-----END CERTIFICATE-----\n");
            }
        }
        if (pem.isEmpty()) {
            throw new IOException("the trust store has no certificate");
        }
        return pem.toString();
    }
}
