package io.corduroy.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each application runs with the library versions of its own parent POM, once embedded and once over TCP. */
@Tag("slow")
@Timeout(value = 3, unit = TimeUnit.HOURS)
class ExamplesTest {

    private static final String JAR = "target/application.jar";
    private static final String CONFIRMED = "received: confirmed order 1";
    private static final String REDELIVERED = CONFIRMED + " on delivery 2";
    private static final String EMBEDDED = "io.corduroy.server.Node";
    private static final String[] LINKAGE_PROBLEMS = {
        "NoSuchMethodError", "NoClassDefFoundError", "NoSuchFieldError", "AbstractMethodError"
    };

    private static final int OPENWIRE_PORT = LocalPorts.reserve();
    private static final int AMQP_PORT = LocalPorts.reserve();

    @TempDir
    static Path repository;

    private static @Nullable BrokerProcess server;
    private static String url = "";

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        OverlayRepository.create(
                repository,
                Path.of("target/installed").toAbsolutePath(),
                Path.of(System.getProperty("examples.repository")));
        BrokerProcess started = new BrokerProcess(
                directory.resolve("data"),
                List.of("-XX:TieredStopAtLevel=1"),
                List.of(
                        "--set",
                        "node.partitions=3",
                        "--set=openwire.address=127.0.0.1:" + OPENWIRE_PORT,
                        "--set=amqp.address=127.0.0.1:" + AMQP_PORT));
        server = started;
        started.start();
        url = started.url();
    }

    @AfterAll
    static void stop() throws IOException {
        if (server != null) {
            server.close();
        }
        OverlayRepository.unlink(repository);
    }

    private static void assertRunsOnBoot(Example example, List<String> always, String... whenEmbedded)
            throws Exception {
        assertThat(example.run("-jar", JAR))
                .contains(always)
                .contains(whenEmbedded)
                .doesNotContain(LINKAGE_PROBLEMS);
        assertThat(example.run("-jar", JAR, "--corduroy.url=" + url))
                .contains(always)
                .doesNotContain(whenEmbedded)
                .doesNotContain(LINKAGE_PROBLEMS);
    }

    @Test
    @Tag("full")
    void springBoot3() throws Exception {
        assertRunsOnBoot(
                Example.build("spring-boot-3", repository),
                List.of(REDELIVERED, "health: UP"),
                EMBEDDED,
                "broker metrics: true");
    }

    @Test
    void springBoot4() throws Exception {
        Example example = Example.build("spring-boot-4", repository);

        assertRunsOnBoot(example, List.of(REDELIVERED, "health: UP"), EMBEDDED, "broker metrics: true");
        assertThat(example.run("-jar", JAR, "--corduroy.pool.enabled=true", "--corduroy.embedded.data-directory=data"))
                .contains(REDELIVERED);
        assertThat(example.run(
                        "-jar",
                        JAR,
                        "--spring.artemis.mode=embedded",
                        "--spring.artemis.pool.enabled=true",
                        "--spring.artemis.embedded.queues=orders",
                        "--spring.artemis.embedded.persistent=true",
                        "--spring.artemis.embedded.data-directory=moved",
                        "--spring.activemq.send-timeout=1m"))
                .contains(REDELIVERED, "directory=" + example.directory().resolve("moved"))
                .contains("spring.activemq.send-timeout sets corduroy.options.sendTimeoutMs");
    }

    @Test
    @Tag("full")
    void springBoot2WithJavax() throws Exception {
        assertRunsOnBoot(
                Example.build("spring-boot-2-javax", repository),
                List.of(REDELIVERED),
                EMBEDDED,
                "broker metrics: true");
    }

    @Test
    @Tag("full")
    void springBoot3WithNarayana() throws Exception {
        assertRunsOnBoot(Example.build("spring-boot-3-xa", repository), List.of("received: committed"), EMBEDDED);
    }

    @Test
    @Tag("full")
    void camelRequestReply() throws Exception {
        assertRunsOnBoot(
                Example.build("camel", repository),
                List.of("temporary: confirmed order 1", "shared: confirmed order 2"),
                EMBEDDED);
    }

    @Test
    @Tag("full")
    void quarkus() throws Exception {
        Example example = Example.build("quarkus", repository);
        String jar = "target/quarkus-app/quarkus-run.jar";

        assertThat(example.run("-jar", jar)).contains(REDELIVERED, EMBEDDED).doesNotContain(LINKAGE_PROBLEMS);
        assertThat(example.run("-Dcorduroy.url=" + url, "-jar", jar))
                .contains(REDELIVERED)
                .doesNotContain(EMBEDDED)
                .doesNotContain(LINKAGE_PROBLEMS);
    }

    @Test
    @Tag("full")
    void quarkusWithMessagesAndADatabaseInOneTransaction() throws Exception {
        Example example = Example.build("quarkus-xa", repository);

        assertThat(example.run("-Dcorduroy.url=" + url, "-jar", "target/quarkus-app/quarkus-run.jar"))
                .contains(REDELIVERED, "rows: 1")
                .doesNotContain(LINKAGE_PROBLEMS);
        assertNothingIsLeftIn("xa.orders", "xa.confirmations");
    }

    @Test
    @Tag("full")
    void micronaut() throws Exception {
        assertThat(Example.build("micronaut", repository).run("-Dcorduroy.url=" + url, "-jar", JAR))
                .contains(REDELIVERED)
                .doesNotContain(LINKAGE_PROBLEMS);
        assertNothingIsLeftIn("micronaut.orders", "micronaut.confirmations");
    }

    private static void assertNothingIsLeftIn(String... queues) throws JMSException {
        try (JMSContext jms = new CorduroyConnectionFactory(url).createContext()) {
            for (String queue : queues) {
                assertThat(jms.createBrowser(jms.createQueue(queue))
                                .getEnumeration()
                                .hasMoreElements())
                        .as(queue)
                        .isFalse();
            }
        }
    }

    @Test
    @Tag("full")
    void plainJmsOnTheClassPathOnTheModulePathAndInAnImage() throws Exception {
        Example example = Example.build("plain-jms", repository);

        assertThat(example.directory().resolve("target/surefire-reports/example.ReminderTest.txt"))
                .content()
                .contains("Tests run: 1, Failures: 0");
        for (String broker : List.of("corduroy:embedded:data", url)) {
            assertThat(example.run("-jar", JAR, broker)).contains("received: order 1");
            assertThat(example.run(
                            "-p", JAR + File.pathSeparator + "target/lib", "-m", "example/example.Orders", broker))
                    .contains("received: order 1");
        }
        example.link(JAR + File.pathSeparator + "target/lib", "example");
        assertThat(example.runImage("example/example.Orders", url + "?compression=lz4&compressionMinBytes=1"))
                .contains("received: order 1")
                .doesNotContain(LINKAGE_PROBLEMS);
    }

    @Test
    void theApplicationsNetty41AndOurTlsBothWork(@TempDir Path directory) throws Exception {
        assertSharesTheProcess("corduroy-client", "1.2.18", "4.1.", directory);
    }

    @ParameterizedTest
    @Tag("full")
    @CsvSource({
        "corduroy-client,1.3.0,4.2.",
        "corduroy-client-shaded,1.2.18,4.1.",
        "corduroy-client-javax,1.2.18,4.1.",
        "corduroy-client-javax-shaded,1.2.18,4.1."
    })
    void soDoOtherClientsAndVersions(String client, String reactor, String netty, @TempDir Path directory)
            throws Exception {
        assertSharesTheProcess(client, reactor, netty, directory);
    }

    private static void assertSharesTheProcess(String client, String reactor, String netty, Path directory)
            throws Exception {
        Example example =
                Example.build("own-netty", repository, "-Dclient=" + client, "-Dreactor-netty.version=" + reactor);
        List<String> jars =
                List.of(example.directory().resolve("target/lib").toFile().list());
        assertThat(jars.stream()
                        .filter(jar -> jar.startsWith("netty-"))
                        .map(jar -> jar.replaceAll("^.*?-(?=\\d)|Final.*", ""))
                        .distinct())
                .singleElement()
                .asString()
                .startsWith(netty);
        if (client.endsWith("-shaded")) {
            List<String> ours =
                    jars.stream().filter(jar -> jar.startsWith("corduroy-")).toList();
            assertThat(ours).hasSize(1);
            try (ZipFile jar = new ZipFile(
                    example.directory().resolve("target/lib/" + ours.get(0)).toFile())) {
                assertThat(jar.stream().map(ZipEntry::getName))
                        .contains("META-INF/LICENSE", "META-INF/NOTICE")
                        .allMatch(name -> name.matches("io/|(io/corduroy|corduroy|META-INF)/.*"));
            }
        }
        Path store = Path.of("../../../cluster/transport/src/test/resources/tls/listener.p12")
                .toAbsolutePath();
        List<String> tls = List.of(
                "--set=tls.enabled=true", "--set=tls.key-store=" + store, "--set=tls.key-store-password=changeit");
        try (BrokerProcess secure =
                new BrokerProcess(directory.resolve("data"), List.of("-XX:TieredStopAtLevel=1"), tls)) {
            secure.start();
            String secureUrl = secure.url().replace("://", "+ssl://")
                    + "?connectTimeoutMs=60000&compression=lz4&compressionMinBytes=1"
                    + "&tls.trustStorePassword=changeit&tls.trustStore=" + store;

            assertThat(example.run("-jar", JAR, secureUrl))
                    .contains("received: pong")
                    .doesNotContain("mixes Netty")
                    .doesNotContain(LINKAGE_PROBLEMS);
        }
    }

    @ParameterizedTest
    @Tag("full")
    @CsvSource({"8,0.61.0", "11,1.13.0"})
    void qpidOnAnOlderJava(int java, String version) throws Exception {
        assertRunsOn(
                java,
                "org.apache.qpid.jms.JmsConnectionFactory",
                "failover:(amqp://127.0.0.1:" + AMQP_PORT + ")",
                "-Dclient.version=" + version);
    }

    @ParameterizedTest
    @Tag("full")
    @CsvSource({"8,5.16.7", "11,5.18.7"})
    void classicOnAnOlderJava(int java, String version) throws Exception {
        assertRunsOn(
                java,
                "org.apache.activemq.ActiveMQConnectionFactory",
                "failover:(tcp://127.0.0.1:" + OPENWIRE_PORT + ")",
                "-Dclient.group=org.apache.activemq",
                "-Dclient.artifact=activemq-client",
                "-Dclient.version=" + version);
    }

    private static void assertRunsOn(int java, String factory, String broker, String... options) throws Exception {
        String variable = "JAVA" + java + "_HOME";
        String home = System.getenv().getOrDefault(variable, "");
        assumeTrue(!home.isEmpty(), "SKIPPED: set " + variable + " to an installation of that Java");

        Example example = Example.build("older-java", repository, options);

        assertThat(example.runOn(Path.of(home, "bin", "java").toString(), "-jar", JAR, factory, broker))
                .containsPattern("Java (1\\.)?" + java)
                .contains(REDELIVERED);
    }
}
