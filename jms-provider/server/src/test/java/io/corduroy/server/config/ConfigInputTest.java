package io.corduroy.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.protocol.DestinationName;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Configuration written with the habits of other tools. */
class ConfigInputTest {
    private static final DestinationName QUEUE = new DestinationName(DestinationName.Kind.QUEUE, "q");

    @ParameterizedTest
    @ValueSource(strings = {"null", "Null", "NULL", "~", ""})
    void yamlNullIsAnEmptyValue(String word) {
        NodeConfig config = parse("node.data: X\nlog: X\ndestinations.rules: X\ndestinations.defaults.expiry-queue: X"
                .replace("X", word));

        assertThat(config.dataDirectory()).isEmpty();
        assertThat(config.settingsOf(QUEUE).expiryQueue()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"null", "~", "${LITERAL}", "pa$$word", "a\nb\u001bc", "🚀"})
    void literalTextSurvivesPrinting(String text) {
        String printed =
                NodeConfig.defaults().with(Settings.CLUSTER_SECRET, text).toYaml();

        assertThat(parse(printed).get(Settings.CLUSTER_SECRET)).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"${DIR}", "'${DIR:-x}'", "\"/srv/${app.name}\"", "$HOME/mq", "$DIR", "~/mq"})
    void placeholdersAreRejectedWithLineAndVariable(String value) {
        assertThatThrownBy(() -> parse("node: # 🚀\n  data: " + value))
                .hasMessageContainingAll("c.yaml:2:", "not expanded", "CORDUROY_NODE_DATA");
    }

    @ParameterizedTest
    @ValueSource(strings = {"#", ">"})
    void foreignWildcardsDrawAWarning(String wildcard) {
        ConfigFile file = ConfigFile.parse("c.yaml", "destinations.rules:\n- match: a.*\n- match: b." + wildcard);

        assertThat(file.warnings()).singleElement().asString().contains("c.yaml:3:", "only * is a wildcard", "\"b.*\"");
    }

    @ParameterizedTest
    @CsvSource({
        "queue://q, queue:q",
        "queue: q, queue:q",
        "Queue:q, queue:q",
        "QUEUES : q, queue:q",
        "queu:q, queue:q",
        "/queue/q, queue:q",
        "queue/q, queue:q",
        "Topic/q, topic:q",
        "queue:/q, queue:q",
        "queue:///q, queue:q",
        "q:q, queue:q",
        "T://q, topic:q",
        "' queue:q', queue:q",
        "'q ', q",
        "stream:q, topic:q",
        "topic://q*, topic:q*",
        "words:Queue:q, words:queue:q",
        "Words: queue:q, words:queue:q",
        "queue:words:q, words:queue:q"
    })
    void anotherSpellingOfAKindDrawsAWarningAndMatchesWhatItDid(String typed, String meant) {
        String yaml = "destinations.rules:\n- max-deliveries: 2\n  match: '" + typed + "'";

        assertThat(ConfigFile.parse("c.yaml", yaml).warnings())
                .singleElement()
                .asString()
                .contains("c.yaml:3:", "did you mean \"" + meant + "\"?");
        assertThat(parse(yaml).sourcesOf(QUEUE)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "temporary:*, no kind",
        "temp-queue://*, no kind",
        "/temp-topic/*, no kind",
        "TempQueue:*, no kind",
        "'queue:a,queue:b', one pattern"
    })
    void aPatternThatOnlyLooksValidDrawsAWarning(String typed, String advice) {
        assertThat(ConfigFile.parse("c.yaml", "destinations.rules:\n- match: '" + typed + "'")
                        .warnings())
                .singleElement()
                .asString()
                .contains("c.yaml:2:", advice);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "*",
                "queue:a b",
                "topic:/a/b",
                "queue:queue/a",
                "queues/a",
                "temp:*",
                "qa:*",
                "queue:stream:x",
                "shop:*",
                "queues.*",
                "words:topic:a.#"
            })
    void aCorrectPatternDrawsNoWarning(String typed) {
        assertThat(ConfigFile.parse("c.yaml", "destinations.rules:\n- match: '" + typed + "'")
                        .warnings())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "expiry-queue, none, leave it empty",
        "expiry-queue, \"-\", leave it empty",
        "expiry-queue, queue:/a, did you mean \"a\"?",
        "expiry-queue, queue/a, did you mean \"a\"?",
        "expiry-queue, q:a, did you mean \"a\"?",
        "expiry-queue, queu:a, did you mean \"a\"?",
        "expiry-queue, temp-queue://a, did you mean \"a\"?",
        "dead-letter-queue, Off, leave it empty",
        "dead-letter-queue, queue://DLQ, did you mean \"DLQ\"?",
        "expiry-queue, queue:old.{name}, did you mean \"old.{name}\"?"
    })
    void aTargetQueueThatIsProbablyNoNameDrawsAWarning(String key, String value, String advice) {
        String line = key + ": " + value;
        ConfigFile file = ConfigFile.parse(
                "c.yaml", "destinations:\n  defaults:\n    " + line + "\n  rules:\n  - match: a\n    " + line);

        assertThat(file.warnings())
                .satisfiesExactly(
                        first -> assertThat(first).contains("c.yaml:3:", key, advice),
                        second -> assertThat(second).contains("c.yaml:6:", key, advice));
    }

    @Test
    void aRepeatedKeyInARuleDrawsAWarning() {
        assertThat(ConfigFile.parse("c.yaml", "destinations.rules:\n- match: a\n  match: b")
                        .warnings())
                .singleElement()
                .asString()
                .contains("c.yaml:3:", "line 2");
    }

    @ParameterizedTest
    @CsvSource({"$ecret,0", "$ECRET,1", "$K9/x,1", "a${b}c,1", "~/x,0"})
    void secretsThatResemblePlaceholdersAreLiteral(String secret, int warnings) {
        ConfigFile file = ConfigFile.parse("c.yaml", "cluster.secret: " + secret);

        assertThat(file.values()).containsEntry(Settings.CLUSTER_SECRET, secret);
        assertThat(file.warnings()).hasSize(warnings).noneMatch(warning -> warning.contains(secret));
    }

    @Test
    void aSecretThatIsOnlyAPlaceholderIsRejected() {
        assertThatThrownBy(() -> parse("cluster.secret: ${SECRET}")).hasMessageContaining("CORDUROY_CLUSTER_SECRET");
    }

    @ParameterizedTest
    @ValueSource(strings = {"yes", "ON", "True"})
    void aDestinationsFlagsHaveSeveralSpellings(String flag) {
        NodeConfig config = parse(
                "destinations.defaults.exclusive: " + flag + "\ndestinations.defaults.redelivery-blocking: " + flag);

        assertThat(config.settingsOf(QUEUE).exclusive()).isTrue();
        assertThat(config.settingsOf(QUEUE).redeliveryBlocking()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"48Mi", "48M", "48MiB", "49152Ki"})
    void binarySizesHaveSeveralSpellings(String size) {
        NodeConfig config = parse("log.segment-size: " + size + "\ndestinations.defaults.max-bytes: " + size);

        assertThat(config.get(Settings.LOG_SEGMENT_SIZE)).isEqualTo(48L << 20);
        assertThat(config.settingsOf(QUEUE).maxBytes()).isEqualTo(48L << 20);
    }

    @Test
    void destinationFlagsAreSpelledLikeOtherFlags() {
        assertThat(parse("destinations.defaults.exclusive: Yes")
                        .settingsOf(QUEUE)
                        .exclusive())
                .isTrue();
    }

    @Test
    void nodesMayBeAList() {
        NodeConfig config = parse("cluster:\n  nodes:\n  - 1=127.0.0.1:10\n  - 2=127.0.0.1:20");

        assertThat(config.get(Settings.CLUSTER_NODES))
                .isEqualTo(Map.of(1, new ListenAddress("127.0.0.1", 10), 2, new ListenAddress("127.0.0.1", 20)));
    }

    @ParameterizedTest
    @CsvSource({
        "CORDUROY_TLS_ENABLE,CORDUROY_TLS_ENABLED",
        "corduroy_node_id,CORDUROY_NODE_ID",
        "CORDUROY_TLS_PEM,server config"
    })
    void misspelledVariablesDrawAWarning(String variable, String hint) {
        assertThat(EnvironmentCheck.warnings(Map.of(variable, "hidden")))
                .singleElement()
                .asString()
                .contains(variable, hint)
                .doesNotContain("hidden");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PORT",
                "SERVICE_HOST",
                "METRICS_PORT",
                "CLUSTER_PORT_9760_TCP_ADDR",
                "URL",
                "USER",
                "PASSWORD",
                "LOG",
                "HOME",
                "NODE_ID"
            })
    void otherVariablesDrawNone(String name) {
        assertThat(EnvironmentCheck.warnings(Map.of("CORDUROY_" + name, "tcp://127.0.0.1:1")))
                .isEmpty();
    }

    private static NodeConfig parse(String yaml) {
        return NodeConfig.parse("c.yaml", yaml);
    }
}
