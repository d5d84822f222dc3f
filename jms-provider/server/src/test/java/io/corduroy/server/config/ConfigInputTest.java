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
    void foreignWildcardsAreRefused(String wildcard) {
        assertThatThrownBy(() -> parse("destinations.rules:\n- match: a.*\n- match: b." + wildcard))
                .hasMessageContainingAll("c.yaml:3:", "only * is a wildcard", "\"b.*\"", "literal:b." + wildcard);
        assertThat(parse("destinations.rules:\n- max-deliveries: 2\n  match: literal:queue:b." + wildcard)
                        .sourcesOf(new DestinationName(DestinationName.Kind.QUEUE, "b." + wildcard)))
                .containsKey("max-deliveries");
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
    void anotherSpellingOfAKindIsRefusedUnlessItIsLiteral(String typed, String meant) {
        String yaml = "destinations.rules:\n- max-deliveries: 2\n  match: '" + typed + "'";

        assertThatThrownBy(() -> parse(yaml)).hasMessageContainingAll("c.yaml:3:", "did you mean \"" + meant + "\"?");
        String printed = parse(yaml.replace("match: '", "match: 'literal:")).toYaml();
        assertThat(parse(printed).sourcesOf(QUEUE)).containsEntry("max-deliveries", "defaults");
    }

    @ParameterizedTest
    @CsvSource({
        "temporary:*, no kind",
        "temp-queue://*, no kind",
        "/temp-topic/*, no kind",
        "TempQueue:*, no kind",
        "'queue:a,queue:b', one pattern"
    })
    void aPatternThatOnlyLooksValidIsRefused(String typed, String advice) {
        assertThatThrownBy(() -> parse("destinations.rules:\n- match: '" + typed + "'"))
                .hasMessageContainingAll("c.yaml:2:", advice);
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
    void aCorrectPatternIsAccepted(String typed) {
        assertThat(parse("destinations.rules:\n- match: '" + typed + "'").rules())
                .hasSize(1);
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
    void aTargetQueueThatIsProbablyNoNameIsRefused(String key, String value, String advice) {
        String line = key + ": " + value;

        assertThatThrownBy(() -> parse("destinations:\n  defaults:\n    " + line))
                .hasMessageContainingAll("c.yaml:3:", key, advice, "literal:");
        assertThatThrownBy(() -> parse("destinations.rules:\n- match: a\n  " + line))
                .hasMessageContainingAll("c.yaml:3:", key, advice, "literal:");
    }

    @Test
    void aTargetQueueFromAFlagOrVariableIsCheckedToo() {
        assertThatThrownBy(() -> NodeConfig.defaults().withAssignment("destinations.defaults.expiry-queue=none"))
                .hasMessageContaining("--set: expiry-queue");
        assertThatThrownBy(() -> NodeConfig.defaults()
                        .withEnvironment(Map.of("CORDUROY_DESTINATIONS_DEFAULTS_DEAD_LETTER_QUEUE", "queue:DLQ")))
                .hasMessageContainingAll("_DEAD_LETTER_QUEUE: dead-letter-queue", "\"DLQ\"?");
    }

    @Test
    void aLiteralTargetQueueSurvivesPrinting() {
        NodeConfig config = parse(parse("destinations.rules:\n- match: q\n  dead-letter-queue: literal:q:{name}")
                .withAssignment("destinations.defaults.expiry-queue=literal:none")
                .toYaml());

        assertThat(config.settingsOf(QUEUE).toMap())
                .containsEntry("expiry-queue", "none")
                .containsEntry("dead-letter-queue", "q:q");
    }

    @Test
    void aRepeatedKeyInARuleIsRefused() {
        assertThatThrownBy(() -> parse("destinations.rules:\n- match: a\n  match: b"))
                .hasMessageContainingAll("c.yaml:3:", "line 2");
    }

    @Test
    void aSettingWithoutEffectInARuleIsRefused() {
        assertThatThrownBy(() -> parse("destinations.rules:\n- match: queue:a\n  stream: true"))
                .hasMessageContainingAll("c.yaml:2:", "stream has no effect");
    }

    @ParameterizedTest
    @ValueSource(strings = {"$ecret", "~/x"})
    void otherSecretsAreLiteral(String secret) {
        assertThat(parse("cluster.secret: " + secret).get(Settings.CLUSTER_SECRET))
                .isEqualTo(secret);
    }

    @ParameterizedTest
    @ValueSource(strings = {"$ECRET", "$K9/x", "a${b}c"})
    void secretsThatResemblePlaceholdersNeedAnEscape(String secret) {
        assertThatThrownBy(() -> parse("cluster.secret: " + secret))
                .hasMessageContaining("\\x24")
                .hasMessageNotContaining(secret);
        assertThat(parse("cluster.secret: \"" + secret.replace("$", "\\x24") + "\"")
                        .get(Settings.CLUSTER_SECRET))
                .isEqualTo(secret);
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
        "CORDUROY_LOGIN_USERS_FILE,CORDUROY_LOGIN_USERS",
        "corduroy_node_id,CORDUROY_NODE_ID",
        "CORDUROY_TLS_PEM,server config"
    })
    void misspelledVariablesAreRefused(String variable, String hint) {
        assertThatThrownBy(() -> NodeConfig.defaults().withEnvironment(Map.of(variable, "hidden")))
                .hasMessageContainingAll(variable, hint)
                .hasMessageNotContaining("hidden");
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
                "LOG_FORMAT",
                "PASSWORD_FILE",
                "FROM_PASSWORD",
                "CLASSPATH",
                "VERSION",
                "KAFKA_PORT",
                "HTTP_SERVICE_PORT_WEB"
            })
    void otherVariablesAreIgnored(String name) {
        assertThat(NodeConfig.defaults().withEnvironment(Map.of("CORDUROY_" + name, "tcp://127.0.0.1:1")))
                .isSameAs(NodeConfig.defaults());
    }

    private static NodeConfig parse(String yaml) {
        return NodeConfig.parse("c.yaml", yaml);
    }
}
