package io.corduroy.spring;

import static io.corduroy.spring.Start.file;
import static io.corduroy.spring.Start.variables;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.url.UrlOption;
import io.corduroy.server.config.Setting;
import io.corduroy.server.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.env.PropertySource;

/** The outcome of the rules, without a broker. */
@Tag("slow")
class BootKeysTest {

    private static final String REMOTE = "corduroy.url=corduroy://localhost:9750";

    @Test
    void withoutKeysNothingIsLogged() {
        assertThat(Start.with(REMOTE).lines()).isEmpty();
        assertThat(Start.with(file()).lines()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            spring.artemis.mode=native | set corduroy.url
            spring.artemis.mode=native corduroy.embedded.data-directory=data | set corduroy.url
            spring.artemis.mode=native corduroy.url=vm://0 | names an embedded one
            spring.artemis.mode=embedded corduroy.url=tcp://localhost:9750 | names a remote one
            spring.artemis.broker-url= | rename it to corduroy.url
            spring.activemq.broker-url=vm://a spring.artemis.mode=embedded | rename it to corduroy.url
            spring.artemis.host=localhost | set corduroy.url
            spring.artemis.user=alice | implies a remote broker
            spring.activemq.user=alice | implies a remote broker
            spring.artemis.embedded.enabled=false | set corduroy.url
            spring.activemq.embedded.enabled=off | set corduroy.url
            spring.activemq.in-memory=false | set corduroy.url
            spring.artemis.embedded.persistent=true | set corduroy.embedded.data-directory
            spring.artemis.embedded.persistent=true spring.artemis.embedded.data-directory= | needs a directory
            spring.artemis.embedded.persistent=true corduroy.url=corduroy:embedded: | names an in-memory broker
            spring.artemis.embedded.server-id=1 corduroy.embedded.data-directory=data | corduroy:embedded:DIRECTORY
            spring.activemq.pool.enabled=true spring.artemis.pool.enabled=false | replace both
            """)
    void theFirstKeyIsRefusedWithItsAlternative(String properties, String alternative) {
        Start start = Start.with(properties.split(" ", -1));

        assertThat(start.result()).isEmpty();
        assertThat(start.lines().get(0))
                .startsWith("REFUSED " + properties.substring(0, properties.indexOf('=')))
                .contains(alternative);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "spring.artemis.mode=embedded",
                "spring.artemis.embedded.enabled=true",
                "spring.artemis.broker-url=tcp://localhost:61616",
                "spring.activemq.password=other",
                "spring.activemq.send-timeout=9s"
            })
    void aKeyYieldsToCorduroysPropertyOnlyIfThatOverridesIt(String key) {
        PropertySource<?> ours = file(REMOTE, "corduroy.password=secret", "corduroy.options.send-timeout-ms=1");
        String name = key.substring(0, key.indexOf('='));

        Start overridden = Start.with(ours, file(key));
        Start overriding = Start.with(file(key), ours);

        assertThat(overridden.text()).contains("WARN " + name + " is ignored because corduroy.");
        assertThat(overridden.properties().password()).isEqualTo("secret");
        assertThat(overridden.options()).isEqualTo(Map.of("sendTimeoutMs", "1"));
        assertThat(overriding.text()).contains("REFUSED " + name).doesNotContain("secret", "=other");
    }

    @Test
    void anEmbeddedUrlDoesNotDefeatAnOverridingProfile() {
        PropertySource<?> base = file("corduroy.url=corduroy:embedded:data", "spring.artemis.embedded.persistent=true");

        for (String key : List.of("spring.activemq.in-memory=false", "spring.artemis.embedded.data-directory=other")) {
            assertThat(Start.with(file(key), base).text()).contains("cannot override corduroy.url");
        }
    }

    @Test
    void aUrlMayReferToTheOldKey() {
        Start start = Start.with(
                variables("SPRING_ARTEMIS_BROKER_URL=tcp://localhost:9750"),
                file("corduroy.url=${spring.artemis.broker-url}"));

        assertThat(start.lines()).containsExactly("INFO spring.artemis.broker-url agrees with corduroy.url");
    }

    @Test
    void embeddedModeIgnoresTheRemoteBrokerOfAnotherProfile() {
        Start start = Start.with(
                file("spring.artemis.mode=embedded"),
                file("spring.artemis.mode=native", "spring.artemis.broker-url=tcp://a", "spring.artemis.user=alice"));

        assertThat(start.properties().url()).isNull();
        assertThat(start.text()).contains("WARN spring.artemis.broker-url is ignored");
    }

    @Test
    void aDirectoryWithoutPersistentStaysUnused() {
        Start start = Start.with("spring.artemis.embedded.data-directory=data");

        assertThat(start.properties().embedded().dataDirectory()).isNull();
        assertThat(start.text()).contains("WARN spring.artemis.embedded.data-directory");
    }

    @Test
    void aDirectoryWithAnArtemisJournalIsRefused(@TempDir Path directory) throws IOException {
        Files.createFile(Files.createDirectory(directory.resolve("journal")).resolve("activemq-data-1.amq"));
        PropertySource<?> artemis =
                file("spring.artemis.embedded.persistent=true", "spring.artemis.embedded.data-directory=" + directory);

        assertThat(Start.with(artemis).text())
                .contains("REFUSED spring.artemis.embedded.data-directory", "corduroy migrate");
        assertThat(Start.with(file("corduroy.embedded.data-directory=new"), artemis)
                        .properties()
                        .embedded()
                        .dataDirectory())
                .isEqualTo("new");
    }

    @ParameterizedTest
    @ValueSource(strings = {"spring.artemis.", "spring.activemq."})
    void credentialsAndThePoolAreTakenOver(String prefix) {
        Start start = Start.with(
                REMOTE,
                prefix + "user=alice",
                prefix + "password=s3cret",
                prefix + "pool.enabled=true",
                prefix + "pool.max-connections=2",
                prefix + "pool.max-sessions-per-connection=3",
                prefix + "pool.block-if-full=false",
                prefix + "pool.block-if-full-timeout=4",
                prefix + "pool.idle-timeout=5m",
                prefix + "pool.time-between-expiration-check=PT6S",
                prefix + "pool.use-anonymous-producers=false");

        assertThat(start.properties().user()).isEqualTo("alice");
        assertThat(start.properties().password()).isEqualTo("s3cret");
        assertThat(start.properties().pool())
                .isEqualTo(new CorduroyProperties.Pool(
                        true, 2, 3, false, Duration.ofMillis(4), Duration.ofMinutes(5), Duration.ofSeconds(6), false));
        assertThat(start.text()).doesNotContain("s3cret");
    }

    @Test
    void credentialsInTheUrlWin() {
        Start start = Start.with(REMOTE + "?user=bob", "spring.artemis.user=alice");

        assertThat(start.properties().user()).isNull();
        assertThat(start.lines()).containsExactly("WARN spring.artemis.user is ignored because corduroy.url is set");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            close-timeout=20s | closeTimeoutMs | 20000
            close-timeout=0 | closeTimeoutMs | 3600000
            send-timeout=1500 | sendTimeoutMs | 1500
            non-blocking-redelivery=true | redeliveryBlocking | false
            non-blocking-redelivery=false | redeliveryBlocking | true
            packages.trust-all=true | deserialization | *
            packages.trust-all=false | deserialization | ''
            packages.trusted=* | deserialization | *
            packages.trusted=a.b, c | deserialization | a.b,a.b.**,c,c.**
            """)
    void aClassicKeyBecomesAnOption(String key, String option, String value) {
        assertThat(Start.with("corduroy.url=tcp://localhost?jms.trustAllPackages=true", "spring.activemq." + key)
                        .options())
                .isEqualTo(Map.of(option, value));
    }

    @Test
    void aListComesWholeFromItsFirstSource() {
        Start start = Start.with(
                variables("SPRING_ARTEMIS_EMBEDDED_QUEUES_0_=a", "SPRING_ARTEMIS_EMBEDDED_QUEUES_1=b"),
                file("spring.artemis.embedded.queues=c,d,e", "spring.artemis.embedded.topics[0]=t"));

        assertThat(start.result().orElseThrow().queues()).containsExactly("a", "b");
        assertThat(start.result().orElseThrow().topics()).containsExactly("t");
        assertThat(start.text()).doesNotContain("WARN");
    }

    @Test
    void classicsDefaultRedeliveryDrawsAWarningUntilAPolicyIsSet() {
        String classic = "spring.activemq.pool.enabled=false";

        assertThat(Start.with(classic).text()).contains("WARN spring.activemq.*", "maxDeliveries=7");
        assertThat(Start.with(classic, "corduroy.options.maxDeliveries=7").text())
                .doesNotContain("WARN");
        assertThat(Start.with(classic, "corduroy.url=tcp://localhost?jms.redeliveryPolicy.maximumRedeliveries=2")
                        .text())
                .doesNotContain("WARN");
    }

    @Test
    void everyOptionAndSettingCanComeFromTheEnvironment() {
        for (UrlOption option : UrlOption.all()) {
            for (String variable : variablesFor("corduroy.options." + option.name())) {
                assertThat(Start.with(variables(variable + "=1")).options()).isEqualTo(Map.of(option.name(), "1"));
            }
        }
        for (Setting<?> setting : Settings.ALL) {
            for (String variable : variablesFor("corduroy.embedded.settings." + setting.key())) {
                CorduroyProperties properties =
                        Start.with(variables(variable + "=1")).properties();
                assertThat(RelaxedNames.settings(properties.embedded().settings()))
                        .isEqualTo(Map.of(setting.key(), "1"));
            }
        }
    }

    private static List<String> variablesFor(String property) {
        return List.of(
                property.replace("-", "").replace('.', '_').toUpperCase(Locale.ROOT),
                property.replaceAll("([a-z])([A-Z])", "$1_$2")
                        .replaceAll("[.-]", "_")
                        .toUpperCase(Locale.ROOT));
    }

    @Test
    void theSourceDecidesBetweenSpellingsOfAnOption() {
        for (String variable : variablesFor("corduroy.options.sendTimeoutMs")) {
            PropertySource<?> environment = variables(variable + "=1");
            PropertySource<?> file = file("corduroy.options.sendTimeoutMs=2");

            assertThat(Start.with(environment, file).options()).isEqualTo(Map.of("sendTimeoutMs", "1"));
            assertThat(Start.with(file, environment).options()).isEqualTo(Map.of("sendTimeoutMs", "2"));
        }
    }
}
