package io.corduroy.server.config;

import io.corduroy.transport.tls.TlsOptions.KeyStoreFile;
import io.corduroy.transport.tls.TlsOptions.Material;
import io.corduroy.transport.tls.TlsOptions.PemFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The TLS settings of either client links or links between nodes.
 *
 * @param enabled whether such links are encrypted
 * @param certificates PEM file with our certificate
 * @param privateKey PEM file with our key
 * @param keyPassword its password
 * @param keyStore instead of PEM files
 * @param keyStorePassword its password
 * @param trusted PEM file of the certificates that verify peers
 */
public record TlsSection(
        Setting<Boolean> enabled,
        Setting<Optional<Path>> certificates,
        Setting<Optional<Path>> privateKey,
        Setting<String> keyPassword,
        Setting<Optional<Path>> keyStore,
        Setting<String> keyStorePassword,
        Setting<Optional<Path>> trusted) {

    /** The settings between nodes. */
    static TlsSection betweenNodes(String section) {
        return new TlsSection(
                Setting.of(
                        section + ".enabled",
                        ValueType.flag(),
                        false,
                        "Use mutual TLS between nodes; only peers with a trusted certificate are accepted."),
                Setting.of(
                        section + ".certificates",
                        ValueType.path(),
                        Optional.empty(),
                        "PEM file with this node's certificate chain. Alternative: cluster.tls.key-store."),
                Setting.of(
                        section + ".private-key",
                        ValueType.path(),
                        Optional.empty(),
                        "PEM file with this node's private key (PKCS#8, PKCS#1 or SEC1)."),
                Setting.of(
                        section + ".key-password",
                        ValueType.text("any text, empty for an unencrypted key"),
                        "",
                        "Password of the private key; preferably set through the environment."),
                Setting.of(
                        section + ".key-store",
                        ValueType.path(),
                        Optional.empty(),
                        "PKCS12 or JKS file instead of PEM files."),
                Setting.of(
                        section + ".key-store-password", ValueType.text("any text"), "", "Password of the key store."),
                Setting.of(
                        section + ".trusted",
                        ValueType.path(),
                        Optional.empty(),
                        "PEM file with the CA certificates that verify nodes. Names are not checked, so use a CA dedicated to the cluster.",
                        "Empty: all nodes share one certificate and trust only that one."));
    }

    /** All of them, in order. */
    List<Setting<?>> all() {
        return List.of(enabled, certificates, privateKey, keyPassword, keyStore, keyStorePassword, trusted);
    }

    /** The first setting that has a value although only TLS would use it. */
    public Optional<String> firstGiven(NodeConfig config) {
        return Stream.of(certificates, privateKey, keyStore, trusted)
                .filter(file -> config.get(file).isPresent())
                .map(Setting::key)
                .findFirst();
    }

    /**
     * Our certificate and key.
     *
     * @throws ConfigException if there is none, there are two, or the key is missing
     */
    public Material identity(NodeConfig config) {
        Optional<Path> store = config.get(keyStore);
        Optional<Path> pem = config.get(certificates);
        if (store.isPresent() == pem.isPresent()) {
            throw new ConfigException(enabled.key() + " needs either " + certificates.key() + " and " + privateKey.key()
                    + ", or " + keyStore.key() + ", and not both");
        }
        if (store.isPresent()) {
            return new KeyStoreFile(store.get(), config.get(keyStorePassword));
        }
        Optional<Path> key = config.get(privateKey);
        if (key.isEmpty()) {
            throw new ConfigException(certificates.key() + " needs " + privateKey.key());
        }
        String password = config.get(keyPassword);
        return new PemFiles(pem.orElseThrow(), key, password.isEmpty() ? Optional.empty() : Optional.of(password));
    }
}
