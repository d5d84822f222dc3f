package io.corduroy.cli.brokerconfig;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.cli.CommandRun;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.harness.CommandProcess;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.transport.LocalPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The command's files, on a server. */
@Tag("slow")
class MigrateConfigTest {
    private static final String XML = """
            <broker persistent='false'>
              <destinations><queue physicalName='orders.eu,pay,Consumer.A.VirtualTopic.T'/></destinations>
              <plugins>
                <simpleAuthenticationPlugin><users>
                  <authenticationUser username='ada' password='hush-ada' groups='shop'/>
                </users></simpleAuthenticationPlugin>
                <authorizationPlugin><map><authorizationMap><authorizationEntries>
                  <authorizationEntry queue='orders.>,Consumer.A.>' read='shop' write='shop'/>
                  <authorizationEntry topic='>' write='shop'/>
                </authorizationEntries></authorizationMap></map></authorizationPlugin>
              </plugins>
            </broker>""";

    private static CommandRun convert(Path directory, String xml, String... more) throws IOException {
        Path file = Files.writeString(directory.resolve("original.xml"), xml);
        return CommandRun.of(Stream.concat(
                        Stream.of(
                                "migrate-config",
                                file.toString(),
                                "--to",
                                directory.resolve("new").toString()),
                        Stream.of(more))
                .toArray(String[]::new));
    }

    @Test
    void aClusterHasTheConvertedRightsFromItsFirstStart(@TempDir Path directory) throws IOException {
        convert(directory, XML.replace(" persistent='false'", ""));
        Path results = directory.resolve("new");
        assertThat(results.resolve("report.txt")).content().contains("corduroy cluster init");
        NodeConfig config = NodeConfig.read(results.resolve("corduroy.yaml"))
                .withAssignment("listen.address=127.0.0.1:0")
                .withAssignment("node.id=1")
                .withAssignment("cluster.secret=" + "s".repeat(32))
                .withAssignment("cluster.nodes=1=127.0.0.1:" + LocalPorts.reserve(2));

        try (Node node = Node.start(config)) {
            String url = "--url=" + node.listen();
            assertThat(CommandRun.of(
                                    "message",
                                    "send",
                                    "orders.eu",
                                    "--text=x",
                                    url,
                                    "--user=ada",
                                    "--password=hush-ada")
                            .status())
                    .isZero();
            assertThat(CommandRun.of("message", "send", "pay", "--text=x", url, "--user=ada", "--password=hush-ada")
                            .err())
                    .contains("not authorized");
        }
    }

    @Test
    void theReportBeginsWithTheDecisionsAndOmitsWhatArtemisGenerates(@TempDir Path directory) throws IOException {
        CommandRun run = convert(directory, """
                <core>
                  <security-enabled>false</security-enabled>
                  <max-disk-usage>90</max-disk-usage>
                  <journal-type>NIO</journal-type>
                  <acceptors>
                    <acceptor name='artemis'>tcp://127.0.0.1:61616?protocols=CORE,HORNETQ,MQTT</acceptor>
                    <acceptor name='sensors'>tcp://127.0.0.1:1884?protocols=MQTT</acceptor>
                  </acceptors>
                </core>""");

        assertThat(run.out()).contains("need a decision: 1");
        List<String> report = Files.readAllLines(directory.resolve("new/report.txt"));
        assertThat(report.get(1)).contains("acceptor[sensors]");
        assertThat(report)
                .hasSizeLessThan(20)
                .noneMatch(line -> line.matches(".*(max-disk-usage|journal-type|acceptor\\[artemis]).*"));
        assertThat(directory.resolve("new/items.txt"))
                .content()
                .contains("max-disk-usage", "journal-type", "acceptor[artemis]");
    }

    @Test
    void aDeadLetterSuffixKeepsTheRightsOnDeclaredQueues(@TempDir Path directory) throws IOException {
        convert(directory, """
                <core>
                  <security-settings>
                    <security-setting match='#'><permission type='consume' roles='operators'/></security-setting>
                    <security-setting match='shop.#'><permission type='consume' roles='shop'/></security-setting>
                  </security-settings>
                  <address-settings><address-setting match='#'>
                    <dead-letter-address>failed</dead-letter-address>
                    <auto-create-dead-letter-resources>true</auto-create-dead-letter-resources>
                    <dead-letter-queue-prefix></dead-letter-queue-prefix>
                    <dead-letter-queue-suffix>.failed</dead-letter-queue-suffix>
                  </address-setting></address-settings>
                  <addresses>
                    <address name='shop.orders'><anycast><queue name='shop.orders'/></anycast></address>
                    <address name='shop.orders.failed'><anycast><queue name='shop.orders.failed'/></anycast></address>
                  </addresses>
                </core>""");

        assertThat(directory.resolve("new/definitions.json"))
                .content()
                .contains("\"queue:shop.orders\"")
                .doesNotContain("\"queue:shop.orders.failed\"", "\"queue:shop.*\"");
    }

    private static Node start(Path directory) throws IOException {
        return Node.start(
                NodeConfig.read(directory.resolve("new/corduroy.yaml")).withAssignment("listen.address=127.0.0.1:0"));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aServerEnforcesTheResultWhoseFilesArePrivate(@TempDir Path directory) throws IOException {
        CommandRun run = convert(directory, XML);

        String password =
                Files.readString(directory.resolve("new/admin.password")).strip();
        assertThat(run.out() + run.err()).doesNotContain("hush", password);
        try (Stream<Path> files = Files.list(directory.resolve("new"))) {
            for (Path file : files.toList()) {
                assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
                assertThat(Files.readString(file)).doesNotContain("hush");
            }
        }
        try (Node node = start(directory)) {
            String url = node.listen();
            CommandRun administered =
                    CommandRun.of("acl", "list", "--url", url, "--user=corduroy-admin", "--password=" + password);
            Function<String, CommandRun> ada =
                    line -> CommandRun.of((line + " --user=ada --password=hush-ada --url=" + url).split(" ", -1));
            assertThat(administered.out()).contains("role:shop");
            assertThat(ada.apply("message send orders.eu --text x").status()).isZero();
            assertThat(ada.apply("message send pay --text x").err()).contains("not authorized");
            assertThat(ada.apply("message send topic:VirtualTopic.T --text bound")
                            .status())
                    .isZero();
            assertThat(ada.apply("message consume Consumer.A.VirtualTopic.T --count 1 --wait 30s")
                            .out())
                    .contains("bound");
        }
    }

    @Test
    void thePrintedCommandFitsTheStorage(@TempDir Path parent) throws IOException {
        Path directory = Files.createDirectory(parent.resolve("my broker"));
        String command = "  corduroy server start --config '" + directory.resolve("new/corduroy.yaml") + "'";

        assertThat(convert(directory, "<broker persistent='false'/>").out().lines())
                .contains(command + " --in-memory");
        assertThat(convert(directory, "<broker/>", "--overwrite").out().lines()).contains(command);
    }

    @Test
    void aTlsPortStillNeedsAClientCertificate(@TempDir Path directory) throws Exception {
        String keys =
                "-genkeypair -keyalg EC -dname CN=test -ext san=ip:127.0.0.1 -storetype JKS -storepass hush$hush -keypass hush$hush";
        List<String> arguments = new ArrayList<>(List.of(keys.split(" ", -1)));
        arguments.addAll(List.of("-keystore", directory.resolve("k.jks").toString()));
        CommandProcess.runJdkTool("keytool", arguments).succeeded();

        CommandRun run = convert(directory, """
                <core><security-enabled>false</security-enabled><persistence-enabled>false</persistence-enabled><acceptors>
                  <acceptor>tcp://127.0.0.1:0</acceptor>
                  <acceptor>tcp://127.0.0.1:0?protocols=CORE;sslEnabled=true;needClientAuth=true;keyStorePath=k.jks;
                    keyStorePassword=hush$hush;trustStorePath=k.jks;trustStorePassword=hush$hush</acceptor>
                  <acceptor>tcp://127.0.0.1:0?protocols=AMQP;sslEnabled=true;needClientAuth=true;keyStorePath=./k.jks;
                    keyStorePassword=hush$hush;trustStorePath=k.jks;trustStorePassword=hush$hush</acceptor>
                  <acceptor>tcp://127.0.0.1:0?protocols=STOMP;sslEnabled=true;keyStorePath=k.jks;keyStorePassword=hush$hush</acceptor>
                </acceptors></core>""");

        assertThat(run.out() + Files.readString(directory.resolve("new/report.txt")))
                .contains("share the TLS settings")
                .doesNotContain("hush");
        assertThat(directory.resolve("new/corduroy.yaml"))
                .content()
                .contains("amqp.address")
                .doesNotContain("stomp.address", "openwire.address");
        assertThat(convert(Files.createDirectory(directory.resolve("classic")), """
                <broker><sslContext><sslContext keyStore='../k.jks' keyStorePassword='hush$hush'/></sslContext><transportConnectors>
                  <transportConnector uri='amqp+ssl://127.0.0.1:1'/><transportConnector uri='stomp+nio+ssl://127.0.0.1:2'/>
                  <transportConnector uri='ssl://127.0.0.1:3'/>
                </transportConnectors></broker>""")
                        .status())
                .isZero();
        assertThat(directory.resolve("classic/new/corduroy.yaml"))
                .content()
                .contains("tls.enabled", "amqp.address", "stomp.address", "openwire.address");
        try (Node node = start(directory)) {
            String url = node.listen() + "?tls.trustedCertificates=" + directory.resolve("new/trusted.pem");
            String key = "&tls.keyStorePassword=hush$hush&tls.keyStore=" + directory.resolve("k.jks");
            assertThat(CommandRun.of("queue", "list", "--url", url + key).status())
                    .isZero();
            assertThat(CommandRun.of("queue", "list", "--url", url).status()).isEqualTo(ExitCode.UNREACHABLE);
        }
    }

    @Test
    void overwritesOnlyWhenAsked(@TempDir Path directory) throws IOException {
        Path own = Files.writeString(
                Files.createDirectory(directory.resolve("new")).resolve("corduroy.yaml"), "mine");

        assertThat(convert(directory, "<broker/>").status()).isEqualTo(ExitCode.CONFLICT);
        assertThat(convert(directory, "<broker", "--overwrite").status()).isEqualTo(ExitCode.USAGE);
        assertThat(own).hasContent("mine");
        assertThat(directory.resolve("new/report.txt")).doesNotExist();
        assertThat(convert(directory, "<broker/>", "--overwrite").status()).isZero();
        assertThat(own).content().contains("ActiveMQ.DLQ");
    }
}
