package io.corduroy.cli.setup;

import io.corduroy.cli.brokerconfig.ConfigImport;
import io.corduroy.cli.output.ShellWord;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The files with which the command, applications and Prometheus reach a new cluster.
 *
 * @param issuers the certificates that they must trust, in PEM; empty if their default trust store has them
 */
record ClientFiles(List<Host> hosts, NodeTemplate template, Optional<String> issuers) {
    static final String PROMETHEUS_USER = "corduroy-prometheus";
    static final String PROFILE = "admin/profile.sh";

    /** It protects nothing, since the store has only public certificates. */
    private static final String STORE_PASSWORD = "changeit";

    private String addresses(String prefix, String listener) {
        return hosts.stream()
                .map(host -> prefix + host + ":" + template.ports(listener).get(0))
                .collect(Collectors.joining(","));
    }

    private String ifTrusting(String text) {
        return issuers.isPresent() ? text : "";
    }

    private String url(String trusted) {
        return "corduroy+ssl://" + addresses("", "listen") + ifTrusting("?tls.trustedCertificates=" + trusted);
    }

    /** With {@code ha=true} instead, the client would retry only the node that it had. */
    Optional<String> artemisUrl() {
        return template.ports("artemis").isEmpty()
                ? Optional.empty()
                : Optional.of("(" + addresses("tcp://", "artemis")
                        + ")?sslEnabled=true&failoverAttempts=-1&useTopologyForLoadBalancing=false"
                        + ifTrusting("&trustStorePath=truststore.p12&trustStorePassword=" + STORE_PASSWORD));
    }

    void addForApplications(NewFiles files) throws IOException, GeneralSecurityException {
        String head = "# Add the application's user and password. Paths are relative to its working directory.\n";
        files.add("clients/corduroy.properties", head + "corduroy.url=" + url(ClusterFolder.CA) + "\n");
        artemisUrl()
                .ifPresent(url ->
                        files.add("clients/artemis.properties", head + "spring.artemis.broker-url=" + url + "\n"));
        if (!template.ports("kafka").isEmpty()) {
            files.add(
                    "clients/kafka.properties",
                    head
                            + """
                    bootstrap.servers=%s
                    security.protocol=SASL_SSL
                    sasl.mechanism=PLAIN
                    #sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="USER" password="PASSWORD";
                    """.formatted(addresses("", "kafka"))
                            + ifTrusting(
                                    "ssl.truststore.type=PEM\nssl.truststore.location=" + ClusterFolder.CA + "\n"));
        }
        if (issuers.isPresent()) {
            files.add("clients/" + ClusterFolder.CA, issuers.get());
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            trustStore(issuers.get()).store(bytes, STORE_PASSWORD.toCharArray());
            files.add("clients/truststore.p12", bytes.toByteArray());
        }
    }

    static KeyStore trustStore(String pem) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        for (Certificate each : CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)))) {
            store.setCertificateEntry("ca-" + (store.size() + 1), each);
        }
        return store;
    }

    /** @param directory absolute, so that the profile works in any working directory */
    void addForAdministrator(NewFiles files, Path directory, String password) {
        String trusted = URLEncoder.encode(
                        directory.resolve("clients/" + ClusterFolder.CA).toString(), StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("%2F", "/");
        files.addSecret("admin/password", password + "\n");
        files.add(PROFILE, """
                export CORDUROY_URL=%s
                export CORDUROY_USER=%s
                export CORDUROY_PASSWORD_FILE=%s
                unset CORDUROY_PASSWORD
                """.formatted(
                        ShellWord.of(url(trusted)),
                        ConfigImport.ADMINISTRATOR,
                        ShellWord.of(directory.resolve("admin/password").toString())));
    }

    /** Each node has a file of its own, so that adding one changes no file. */
    void addForPrometheus(NewFiles files, String password) {
        files.addSecret("prometheus/password", password + "\n");
        issuers.ifPresent(pem -> files.add("prometheus/" + ClusterFolder.CA, pem));
        files.add(
                "prometheus/prometheus.yml",
                """
                # Copy monitoring/alerts.yml from Corduroy's archive into this folder to get its alerts.
                global:
                  scrape_interval: 15s
                  evaluation_interval: 15s
                rule_files:
                  - alerts*.yml
                scrape_configs:
                  - job_name: corduroy
                    scheme: https
                    basic_auth: {username: %s, password_file: password}
                    file_sd_configs:
                      - files: [targets/*.yml]
                """.formatted(PROMETHEUS_USER) + ifTrusting("    tls_config: {ca_file: " + ClusterFolder.CA + "}\n"));
    }

    static void addTarget(NewFiles files, Host host, NodeTemplate template) {
        files.add(
                "prometheus/targets/" + host + ".yml",
                "- targets: [\"" + host + ":" + template.ports("http").get(0) + "\"]\n");
    }
}
