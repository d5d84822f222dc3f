package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.corduroy.harness.CommandProcess;
import io.corduroy.protocol.DestinationName;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import io.corduroy.transport.tls.PemBlock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The files of {@code cluster init}. {@code InitializedClusterTest} runs a cluster from them. */
class ClusterInitTest {
    private final Path directory;
    private final Path cluster;

    ClusterInitTest(@TempDir Path directory) {
        this.directory = directory;
        cluster = directory.resolve("cluster");
    }

    private CommandRun init(String... arguments) {
        return CommandRun.of(
                Stream.concat(Stream.of("cluster", "init", "--to", cluster.toString()), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    private String succeed(String... arguments) {
        CommandRun run = init(arguments);
        assertThat(run.status()).as(run.err()).isZero();
        return run.out();
    }

    private Map<Path, String> contents() throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        try (Stream<Path> all = Files.walk(cluster)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                contents.put(cluster.relativize(file), Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return contents;
    }

    /** As the server reads it in that folder. */
    private NodeConfig configOf(String node) throws IOException {
        Path folder = cluster.resolve("nodes").resolve(node);
        return NodeConfig.parse(
                node,
                Files.readString(folder.resolve("corduroy.yaml"))
                        .replace("-file: cluster.secret", "-file: " + folder.resolve("cluster.secret")));
    }

    private X509Certificate certificate(String path) throws Exception {
        return PemBlock.certificates(cluster.resolve(path))[0];
    }

    @Test
    void everySecretIsReadableByItsOwnerOnly() throws IOException {
        succeed("a.test", "b.test", "c.test");

        Map<Path, String> files = contents();
        List<String> secrets = new ArrayList<>(List.of("PRIVATE KEY", "corduroy-admin:"));
        Stream.of("admin/password", "prometheus/password", "nodes/a.test/cluster.secret")
                .forEach(file ->
                        secrets.add(files.getOrDefault(Path.of(file), "").strip()));
        files.values().removeIf(text -> secrets.stream().noneMatch(text::contains));

        assertThat(files).hasSize(3 + 3 * 3);
        for (Path file : files.keySet()) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(cluster.resolve(file))))
                    .as("%s", file)
                    .isEqualTo("rw-------");
        }
    }

    @Test
    void aNewNodeGetsTheSettingsOfTheOthersAndChangesNoFile() throws Exception {
        succeed(
                "B.test",
                "a.test",
                "--set",
                "node.partitions=6",
                "--set",
                "amqp.address=",
                "--set",
                "stomp.address=x:61612",
                "--set",
                "node.data=/srv/my $ data");
        Map<Path, String> before = contents();

        assertThat(init("a.test", "192.0.2.3").err()).contains("has a.test already", "delete");
        assertThat(succeed("192.0.2.3")).contains("corduroy cluster join 3");

        assertThat(contents()).containsAllEntriesOf(before).containsKey(Path.of("prometheus/targets/192.0.2.3.yml"));
        NodeConfig added = configOf("192.0.2.3");
        assertThat(added.get(Settings.NODE_ID)).isEqualTo(3);
        assertThat(added.get(Settings.NODE_PARTITIONS)).isEqualTo(6);
        assertThat(added.dataDirectory()).contains(Path.of("/srv/my $ data"));
        assertThat(added.get(Settings.NODE_DEFINITIONS)).contains(Path.of("definitions.json"));
        assertThat(added.get(Settings.CLUSTER_NODES).toString())
                .contains("1=b.test:9760", "2=a.test:9760", "3=192.0.2.3:9760");
        assertThat(cluster.resolve("nodes/192.0.2.3/corduroy.yaml"))
                .content()
                .contains("stomp.address: 192.0.2.3:61612", "kafka.advertised: 192.0.2.3:9093")
                .doesNotContain("amqp", "0.0.0.0");
        for (String shared : List.of("cluster.secret", "users.txt", "ca.crt", "definitions.json")) {
            assertThat(cluster.resolve("nodes/192.0.2.3/" + shared))
                    .hasSameTextualContentAs(cluster.resolve("nodes/a.test/" + shared));
        }
        assertThat(certificate("nodes/192.0.2.3/node.crt").getSubjectAlternativeNames())
                .containsExactly(List.of(7, "192.0.2.3"));
    }

    @Test
    void aRenewalHasNewKeysOfTheSameAuthorityAndChangesNoFile() throws Exception {
        succeed("a.test", "b.test", "--days", "10");
        Map<Path, String> before = contents();

        succeed("--renew", "b.test");

        Map<Path, String> after = contents();
        assertThat(after).containsAllEntriesOf(before);
        after.keySet().removeAll(before.keySet());
        assertThat(after.keySet())
                .map(path -> path.subpath(1, 3).toString())
                .containsExactly("b.test/node.crt", "b.test/node.key");
        X509Certificate old = certificate("nodes/b.test/node.crt");
        X509Certificate renewed = certificate(after.keySet().iterator().next().toString());
        assertThatCode(() -> renewed.verify(certificate("clients/ca.crt").getPublicKey()))
                .doesNotThrowAnyException();
        assertThat(renewed.getPublicKey()).isNotEqualTo(old.getPublicKey());
        assertThat(Duration.between(
                                old.getNotAfter().toInstant(),
                                renewed.getNotAfter().toInstant())
                        .toDays())
                .isEqualTo(720);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --days 9                         | 2 | name each node once
            a.test A.test                    | 2 | name each node once
            a.test,b.test                    | 2 | an argument of its own
            a.test:9750                      | 2 | without a port
            ../a                             | 2 | not the DNS name
            10.0.0.256                       | 2 | not the DNS name
            0.0.0.0                          | 2 | not the DNS name
            a.test --days 9000               | 2 | lower --days
            a.test --set tls.enabled=false   | 2 | this command sets it
            a.test --set node.partitons=2    | 2 | node.partitions
            a.test --set http.address=       | 2 | must not be empty
            a.test --from nowhere            | 3 | does not exist
            a.test --certificates nowhere    | 1 | a.test.crt
            --renew                          | 3 | has no cluster
            """)
    void aMistakeWritesNothing(String arguments, int status, String message) {
        CommandRun run = init(arguments.split(" ", -1));

        assertThat(run.err()).contains(message);
        assertThat(run.status()).isEqualTo(status);
        assertThat(cluster).doesNotExist();
    }

    @Test
    void nothingIsOverwritten() throws IOException {
        Files.writeString(Files.createDirectories(cluster.resolve("prometheus")).resolve("password"), "mine");
        assertThat(init("a.test").err()).contains("password exists");
        assertThat(contents()).containsExactly(Map.entry(Path.of("prometheus/password"), "mine"));

        Files.delete(cluster.resolve("prometheus/password"));
        succeed("a.test");
        Files.delete(cluster.resolve("authority/ca.key"));
        Map<Path, String> before = contents();

        assertThat(init("a.test").err()).contains("has a.test already");
        assertThat(init("b.test").err()).contains("ca.key is missing");
        assertThat(init("b.test", "--set", "node.loops=2").err()).contains("only for a new one");
        assertThat(contents()).isEqualTo(before);
    }

    @Test
    void theUsersCertificatesServeClientsAfterACheck() throws IOException {
        Path other = directory.resolve("other");
        CommandRun.of("cluster", "init", "a.test", "b.test", "--to", other.toString());
        Path given = Files.createDirectory(directory.resolve("given"));
        Files.copy(other.resolve("nodes/b.test/node.crt"), given.resolve("a.test.crt"));
        Files.copy(other.resolve("nodes/b.test/node.key"), given.resolve("a.test.key"));
        assertThat(init("a.test", "--certificates", given.toString()).err()).contains("does not have a.test");
        Files.copy(
                other.resolve("nodes/a.test/node.crt"),
                given.resolve("a.test.crt"),
                StandardCopyOption.REPLACE_EXISTING);
        assertThat(init("a.test", "--certificates", given.toString()).err()).contains("does not match");
        Files.copy(
                other.resolve("nodes/a.test/node.key"),
                given.resolve("a.test.key"),
                StandardCopyOption.REPLACE_EXISTING);
        Files.copy(other.resolve("clients/ca.crt"), given.resolve("ca.crt"));

        succeed("a.test", "--certificates", given.toString());

        assertThat(cluster.resolve("nodes/a.test/corduroy.yaml"))
                .content()
                .contains("\ntls.certificates: server.crt", "cluster.tls.certificates: node.crt");
        assertThat(cluster.resolve("nodes/a.test/server.crt")).hasSameTextualContentAs(given.resolve("a.test.crt"));
        assertThat(cluster.resolve("clients/ca.crt")).hasSameTextualContentAs(given.resolve("ca.crt"));
        // Nodes trust whatever their CA signs, so that is never the user's.
        assertThat(cluster.resolve("nodes/a.test/ca.crt")).hasSameTextualContentAs(cluster.resolve("authority/ca.crt"));
        assertThat(init("b.test").err()).contains("needs --certificates too");
    }

    @Test
    void anAddressThatACertificateHasOnlyAsADnsNameIsRefused() throws Exception {
        Path store = directory.resolve("node.p12");
        String options = "-genkeypair -alias node -keyalg EC -dname CN=node -ext san=dns:192.0.2.3 -storepass secret";
        CommandProcess.runJdkTool(
                        "keytool",
                        Stream.concat(Stream.of(options.split(" ", -1)), Stream.of("-keystore", store.toString()))
                                .toList())
                .succeeded();
        KeyStore keys = KeyStore.getInstance(store.toFile(), "secret".toCharArray());
        Path given = Files.createDirectory(directory.resolve("given"));
        writePem(
                given.resolve("192.0.2.3.crt"),
                "CERTIFICATE",
                keys.getCertificate("node").getEncoded());
        writePem(
                given.resolve("192.0.2.3.key"),
                "PRIVATE KEY",
                keys.getKey("node", "secret".toCharArray()).getEncoded());

        assertThat(init("192.0.2.3", "--certificates", given.toString()).err()).contains("of the type IP");
    }

    private static void writePem(Path file, String type, byte[] content) throws IOException {
        String text = Base64.getMimeEncoder().encodeToString(content);
        Files.writeString(file, "-----BEGIN " + type + "-----\n" + text + "\n-----END " + type + "-----\n");
    }

    @Test
    void aKeyInACertificateFileIsNotCopiedAndAForeignIssuerIsRefused() throws IOException {
        Path other = directory.resolve("other");
        Path third = directory.resolve("third");
        Stream.of(other, third).forEach(to -> CommandRun.of("cluster", "init", "a.test", "--to", to.toString()));
        Path given = Files.createDirectory(directory.resolve("given"));
        String key = Files.readString(other.resolve("nodes/a.test/node.key"));
        Files.writeString(given.resolve("a.test.key"), key);
        Files.writeString(given.resolve("a.test.crt"), Files.readString(other.resolve("nodes/a.test/node.crt")) + key);
        Files.copy(third.resolve("clients/ca.crt"), given.resolve("ca.crt"));
        assertThat(init("a.test", "--certificates", given.toString()).err()).contains("intermediate");
        Files.writeString(given.resolve("ca.crt"), key + Files.readString(other.resolve("clients/ca.crt")));

        succeed("a.test", "--certificates", given.toString());

        assertThat(contents().entrySet())
                .filteredOn(file -> file.getValue().contains("PRIVATE KEY"))
                .allMatch(file -> file.getKey().toString().endsWith(".key"));
        assertThat(succeed("--renew")).contains("are not renewed");
    }

    @Test
    void anOpenBrokerKeepsItsPortsAndRulesButNotItsOpenness() throws IOException {
        Path xml = Files.writeString(directory.resolve("activemq.xml"), """
                <broker>
                  <destinationPolicy><policyMap><policyEntries>
                    <policyEntry queue='orders' allConsumersExclusiveByDefault='true'/>
                  </policyEntries></policyMap></destinationPolicy>
                  <destinations><queue physicalName='orders'/></destinations>
                  <transportConnectors><transportConnector uri='tcp://0.0.0.0:61000'/></transportConnectors>
                </broker>""");
        Path converted = directory.resolve("converted");
        CommandRun.of("migrate-config", xml.toString(), "--to", converted.toString());

        assertThat(succeed("a.test", "--from", converted.toString())).contains("grant its users their rights");

        assertThat(converted.resolve("corduroy.yaml")).content().contains("login.anonymous");
        assertThat(cluster.resolve("nodes/a.test/corduroy.yaml"))
                .content()
                .contains("openwire.address: 0.0.0.0:61000")
                .doesNotContain("anonymous", "kafka", converted.toString());
        assertThat(configOf("a.test")
                        .settingsOf(new DestinationName(DestinationName.Kind.QUEUE, "orders"))
                        .exclusive())
                .isTrue();
        assertThat(cluster.resolve("nodes/a.test/definitions.json"))
                .content()
                .contains("\"orders\"", "\"enforce-access-rules\": true");

        Files.writeString(converted.resolve("corduroy.yaml"), "login:\n  anonymous: true\n");
        CommandRun nested = CommandRun.of(
                "cluster",
                "init",
                "a.test",
                "--from",
                converted.toString(),
                "--to",
                directory.resolve("second").toString());
        assertThat(nested.err()).contains("write login.anonymous on a line of its own");
    }
}
