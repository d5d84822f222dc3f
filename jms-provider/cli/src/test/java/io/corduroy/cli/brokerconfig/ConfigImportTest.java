package io.corduroy.cli.brokerconfig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.broker.settings.SettingWarnings;
import io.corduroy.protocol.DestinationName;
import io.corduroy.server.config.NodeConfig;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Conversions of files in memory. */
@Tag("slow")
class ConfigImportTest {
    private static final Path ETC = Path.of("/broker/etc").toAbsolutePath();
    private static final String USERS =
            "<simpleAuthenticationPlugin><users><authenticationUser username='ada' password='%s' groups='shop'/></users></simpleAuthenticationPlugin>";
    private static final String RULES = """
            <authorizationPlugin><map><authorizationMap><authorizationEntries>
              <authorizationEntry queue='orders.>' write='shop'/>
            </authorizationEntries></authorizationMap></map></authorizationPlugin>""";
    private static final String SETTING =
            "<security-settings><security-setting match='#'><permission type='send' roles='shop'/></security-setting></security-settings>";
    private static final String PROPERTIES_MODULE = """
            org.apache.activemq.artemis.spi.core.security.jaas.PropertiesLoginModule %s // comment
              org.apache.activemq.jaas.properties.user="u.properties" /* comment */
              org.apache.activemq.jaas.properties.role="r.properties";
            """;
    private static final String GUEST_MODULE =
            "org.apache.activemq.artemis.spi.core.security.jaas.GuestLoginModule sufficient;";

    private final Map<Path, byte[]> disk = new LinkedHashMap<>();
    private final Map<String, String> properties = new LinkedHashMap<>();

    private void save(String name, String text) {
        disk.put(ETC.resolve(name), text.getBytes(StandardCharsets.UTF_8));
    }

    private ConfigImport convert() {
        return new ConfigImport(
                ETC.resolve("main.xml"),
                ETC.resolve("new"),
                properties,
                Map.of(),
                path -> Optional.ofNullable(disk.get(path)));
    }

    private ConfigImport convert(String xml) {
        save("main.xml", xml);
        return convert();
    }

    private ConfigImport classic(String content) {
        return convert("<beans><broker>" + content + "</broker></beans>");
    }

    private ConfigImport artemis(String content) {
        return convert("<configuration><core>" + content + "</core></configuration>");
    }

    private static String yaml(ConfigImport result) {
        return result.files().getOrDefault(ConfigImport.CONFIGURATION, "");
    }

    private static String report(ConfigImport result) {
        return result.files().getOrDefault(ConfigImport.ITEMS, "");
    }

    private static String definitions(ConfigImport result) {
        return result.files().getOrDefault(ConfigImport.DEFINITIONS, "");
    }

    private static List<String> queue(ConfigImport result, String name, String... keys) {
        Map<String, String> settings = NodeConfig.parse("result", yaml(result))
                .settingsOf(new DestinationName(DestinationName.Kind.QUEUE, name))
                .toMap();
        return Stream.of(keys).map(key -> settings.getOrDefault(key, "?")).toList();
    }

    @Test
    void anOpenBrokerStaysOpenAndSaysSo() {
        ConfigImport result =
                classic("<transportConnectors><transportConnector uri='tcp://0.0.0.0:1'/></transportConnectors>");

        assertThat(yaml(result)).contains("login.anonymous: \"true\"");
        assertThat(report(result)).contains("login.anonymous");
        assertThat(yaml(classic(""))).doesNotContain("login.anonymous");
    }

    @Test
    void aNameThatLooksLikeAMistakeIsMarkedAsLiteral() {
        ConfigImport result = artemis("""
                <address-settings><address-setting match='a'>
                  <dead-letter-address>discard</dead-letter-address>
                </address-setting></address-settings>
                <addresses><address name='discard'><anycast><queue name='discard'/></anycast></address></addresses>""");

        assertThat(yaml(result)).contains("literal:discard");
        assertThat(queue(result, "a", "dead-letter-queue")).containsExactly("discard");
    }

    @Test
    void namesTheIdleTimeoutsOfTheListeners() {
        ConfigImport result = artemis("""
                <connection-ttl-override>5000</connection-ttl-override>
                <acceptors><acceptor name='a'>tcp://127.0.0.1:5672?protocols=AMQP;amqpIdleTimeout=0</acceptor></acceptors>""");

        assertThat(report(result)).contains("amqp.idle-timeout", "idle-timeout of listen, openwire, amqp and stomp");
    }

    @Test
    void reportsWhatNoRuleKnowsEvenInsideAConvertedElement() {
        ConfigImport result = classic("""
                <transportConnectors><transportConnector uri='tcp://127.0.0.2:1?odd=1' strange='x'/></transportConnectors>
                <novel depth='1'><inner/></novel><useJmx>true</useJmx>""");

        assertThat(result.findings())
                .filteredOn(finding -> !finding.item().startsWith("default["))
                .extracting(finding -> finding.verdict() + " " + finding.item().replaceFirst(".*/", ""))
                .containsExactly(
                        "CONVERTED beans",
                        "CONVERTED broker",
                        "CONVERTED broker",
                        "CONVERTED transportConnectors",
                        "CONVERTED transportConnector",
                        "CONVERTED uri",
                        "UNSUPPORTED strange",
                        "UNSUPPORTED odd",
                        "UNSUPPORTED novel",
                        "UNSUPPORTED depth",
                        "UNSUPPORTED inner",
                        "UNNECESSARY useJmx");
        assertThat(yaml(result)).contains("openwire.address: \"127.0.0.2:1\"");
    }

    @Test
    void appliesOnlyClassicsClosestPolicyOverItsDefaults() {
        ConfigImport result = classic("""
                <destinationPolicy><policyMap><policyEntries>
                  <policyEntry queue='a.>'><deadLetterStrategy><discarding/></deadLetterStrategy></policyEntry>
                  <policyEntry queue='a.kept'/>
                  <policyEntry queue='b'><deadLetterStrategy>
                    <individualDeadLetterStrategy queuePrefix='dead.' processExpired='false'/>
                  </deadLetterStrategy></policyEntry>
                </policyEntries></policyMap></destinationPolicy>""");

        assertThat(queue(result, "x", "max-deliveries", "expiry-queue")).containsExactly("7", "ActiveMQ.DLQ");
        assertThat(queue(result, "a.x", "dead-letter-queue")).containsExactly("");
        assertThat(queue(result, "a.kept", "dead-letter-queue")).containsExactly("ActiveMQ.DLQ");
        assertThat(queue(result, "b", "dead-letter-queue", "expiry-queue")).containsExactly("dead.b", "");
    }

    @Test
    void discardsNothingThatAnUntranslatablePatternKept() {
        ConfigImport classic = classic("""
                <destinationPolicy><policyMap><policyEntries>
                  <policyEntry queue='>'><deadLetterStrategy><discarding/></deadLetterStrategy></policyEntry>
                  <policyEntry queue='a*'/>
                </policyEntries></policyMap></destinationPolicy>""");
        ConfigImport artemis = artemis(
                "<address-settings><address-setting match='a*'><dead-letter-address>dead</dead-letter-address></address-setting></address-settings>");

        assertThat(queue(classic, "a.x", "dead-letter-queue")).containsExactly("ActiveMQ.DLQ");
        assertThat(queue(artemis, "a.x", "dead-letter-queue")).containsExactly("dead");
    }

    @Test
    void mergesArtemisSettingsOverItsDefaults() {
        ConfigImport result = artemis("""
                <address-settings>
                  <address-setting match='#'><expiry-address>old</expiry-address><max-size-bytes>2Mb</max-size-bytes></address-setting>
                  <address-setting match='a.#'>
                    <address-full-policy>BLOCK</address-full-policy><redelivery-delay>2000</redelivery-delay>
                  </address-setting>
                  <address-setting match='a.b'><max-delivery-attempts>-1</max-delivery-attempts></address-setting>
                </address-settings>""");

        assertThat(queue(result, "x", "dead-letter-queue", "max-bytes")).containsExactly("", "unlimited");
        assertThat(queue(
                        result,
                        "a.b",
                        "expiry-queue",
                        "max-bytes",
                        "overflow",
                        "redelivery-max-delay",
                        "max-deliveries"))
                .containsExactly("old", "2MiB", "block", "20s", "unlimited");
    }

    @Test
    void listensWhereTheOriginalDidWithItsRulesInPlace() {
        ConfigImport result = artemis(
                SETTING
                        + "<acceptors><acceptor>tcp://0.0.0.0:1?protocols=MQTT</acceptor><acceptor>tcp://0.0.0.0:2</acceptor></acceptors>");

        assertThat(yaml(result)).contains("openwire.address: \"0.0.0.0:2\"", "login.users", "node.definitions");
        assertThat(report(result)).contains("mqtt is not served");
        assertThat(definitions(result)).contains("role:shop");
    }

    private ConfigImport acceptors(String... portsAndOptions) {
        return artemis(Stream.of(portsAndOptions)
                .map(each -> "<acceptor>tcp://127.0.0.1:" + each + "</acceptor>")
                .collect(Collectors.joining("", "<acceptors>", "</acceptors>")));
    }

    private ConfigImport connectors(String... urls) {
        return classic(Stream.of(urls)
                .map(url -> "<transportConnector uri='" + url.replace("&", "&amp;") + "'/>")
                .collect(Collectors.joining("", "<transportConnectors>", "</transportConnectors>")));
    }

    private static Stream<String> ports(ConfigImport result) {
        return yaml(result)
                .lines()
                .filter(line -> line.contains(".address: "))
                .map(line -> line.replaceAll("\\.address| |127.0.0.1:|\"", ""));
    }

    private static Stream<String> verdicts(ConfigImport result) {
        return result.findings().stream()
                .filter(finding -> !finding.inherited())
                .map(finding -> finding.verdict() + " " + finding.item().replaceFirst(".*/", ""));
    }

    @Test
    void keepsThePortsOfArtemisDefaultAcceptors() {
        ConfigImport result = acceptors(
                "61616?protocols=CORE,AMQP,STOMP,HORNETQ,MQTT,OPENWIRE",
                "5672?protocols=AMQP",
                "5445?protocols=HORNETQ,STOMP",
                "61613?protocols=STOMP",
                "1883?protocols=MQTT");

        assertThat(ports(result))
                .containsExactly(
                        "amqp:5672,61616",
                        "artemis:61616",
                        "listen:61616",
                        "openwire:61616",
                        "stomp:61613,5445,61616",
                        "websocket:5672,61613,5445,61616");
        assertThat(report(result)).contains("websocket.allowed-origins").doesNotContain("corduroy-client");
        assertThat(yaml(result)).contains("name-syntax: \"artemis\"").doesNotContain("allowed-origins");
    }

    @Test
    void aPortKeepsAllItsProtocols() {
        assertThat(ports(connectors(
                        "auto://127.0.0.1:1", "amqp+nio://127.0.0.1:2", "ws://127.0.0.1:3", "wss://127.0.0.1:4")))
                .containsExactly("amqp:2,1", "openwire:1", "stomp:1", "websocket:3");
        assertThat(ports(acceptors("1?protocols=CORE", "2?protocols=CORE,OPENWIRE")))
                .containsExactly("artemis:1,2", "listen:1", "openwire:2");
    }

    @Test
    void coreAcceptorsAreConvertedWithoutReservation() {
        assertThat(verdicts(acceptors("1?protocols=CORE", "2?protocols=CORE")))
                .filteredOn(verdict -> verdict.contains("acceptor"))
                .containsOnly("CONVERTED acceptor");
    }

    @Test
    void aLargeFrameSizeRaisesTheGatewaysLimit() {
        assertThat(yaml(connectors("tcp://127.0.0.1:1?wireFormat.maxFrameSize=209715200", "amqp://127.0.0.1:2")))
                .contains("gateway.max-message-size: \"209715200\"");
    }

    private static String settings(String... matchesAndContent) {
        StringBuilder xml = new StringBuilder("<address-settings>");
        for (int i = 0; i < matchesAndContent.length; i += 2) {
            xml.append("<address-setting match='" + matchesAndContent[i] + "'>"
                    + matchesAndContent[i + 1].replaceAll("(\\S+)=(\\S*)", "<$1>$2</$1>") + "</address-setting>");
        }
        return xml + "</address-settings>";
    }

    private String defaultKinds(String... matchesAndContent) {
        ConfigImport result = artemis(settings(matchesAndContent)
                + "<acceptors><acceptor>tcp://127.0.0.1:1?protocols=STOMP</acceptor></acceptors>");
        return yaml(result)
                .lines()
                .filter(line -> line.startsWith("gateway.default-kinds: "))
                .map(line -> line.replaceAll(".*: |\"", ""))
                .collect(Collectors.joining());
    }

    @Test
    void theMostSpecificRoutingTypeGivesTheDefaultKind() {
        String anycast = "default-address-routing-type=ANYCAST";
        String multicast = "default-address-routing-type=MULTICAST";

        assertThat(defaultKinds()).isEqualTo("topic:*");
        assertThat(defaultKinds("#", anycast)).isEmpty();
        assertThat(defaultKinds("#", anycast, "news.#", multicast)).isEqualTo("words:topic:news.#");
        assertThat(defaultKinds("a.#", anycast, "a.b", multicast, "a.c", "max-delivery-attempts=1"))
                .isEqualTo("topic:a.b,words:queue:a.#,topic:*");
        assertThat(defaultKinds("a.b*", anycast))
                .as("a pattern that is not translated keeps its messages")
                .isEqualTo("words:queue:a.#,topic:*");
        assertThat(verdicts(artemis(settings("#", multicast)))).contains("CONVERTED default-address-routing-type");
    }

    private static String policies(String entries) {
        return "<destinationPolicy><policyMap><policyEntries>" + entries
                + "</policyEntries></policyMap></destinationPolicy>";
    }

    @Test
    void aGlobalLimitIsUnnecessaryOnlyWithPaging() {
        String limit = "<global-max-messages>20</global-max-messages>";

        assertThat(verdicts(artemis(limit))).contains("UNNECESSARY global-max-messages");
        assertThat(verdicts(artemis(limit + settings("a", "address-full-policy=FAIL"))))
                .contains("UNSUPPORTED global-max-messages");
    }

    @Test
    void theFirstOfARepeatedMatchApplies() {
        ConfigImport result =
                artemis(settings("#", "max-delivery-attempts=5", "#", "max-delivery-attempts=2 expiry-address=old"));

        assertThat(queue(result, "x", "max-deliveries", "expiry-queue")).containsExactly("5", "");
    }

    @Test
    void overlappingMatchesCombineOnExactlyTheirSharedNames() {
        ConfigImport result = artemis(settings("a.*", "address-full-policy=FAIL", "*.b.#", "max-size-messages=3"));

        assertThat(Stream.of("a.b", "a.c", "c.b", "a.b.c", "a.c.b")
                        .flatMap(name -> queue(result, name, "max-messages").stream()))
                .containsExactly("3", "unlimited", "unlimited", "unlimited", "unlimited");
    }

    @Test
    void refusesPatternsWithTooManyOverlaps() {
        String entries = IntStream.range(0, 30)
                .mapToObj(i -> "<policyEntry queue='" + "*.".repeat(i) + "a.>'/>")
                .collect(Collectors.joining());

        assertThatThrownBy(() -> classic(policies(entries))).hasMessageContaining("overlap in more than");
    }

    @Test
    void eachDestinationGetsItsOwnDeadLetterQueue() {
        assertThat(queue(
                        classic(
                                policies(
                                        "<policyEntry queue='>'><deadLetterStrategy><individualDeadLetterStrategy queuePrefix='dead.'/></deadLetterStrategy></policyEntry>")),
                        "x",
                        "dead-letter-queue",
                        "expiry-queue"))
                .containsExactly("dead.x", "dead.x");
        assertThat(queue(
                        artemis(settings(
                                "#",
                                "dead-letter-address=DLA auto-create-dead-letter-resources=true",
                                "x",
                                "dead-letter-queue-suffix=.z")),
                        "x",
                        "dead-letter-queue"))
                .containsExactly("DLQ.x.z");
    }

    @Test
    void classicKeepsNonPersistentDeadLettersOnlyWhenAsked() {
        ConfigImport result = classic(
                policies(
                        "<policyEntry queue='a'><deadLetterStrategy><sharedDeadLetterStrategy processNonPersistent='true'/></deadLetterStrategy></policyEntry>"));

        assertThat(queue(result, "a", "dead-letter-non-persistent")).containsExactly("true");
        assertThat(queue(result, "b", "dead-letter-non-persistent")).containsExactly("false");
    }

    @Test
    void reportsWhatClassicHasOffAndCorduroyOn() {
        assertThat(verdicts(classic("<useVirtualTopics>false</useVirtualTopics>"
                        + policies("<policyEntry queue='>' prioritizedMessages='false'/>"))))
                .contains(
                        "UNSUPPORTED useVirtualTopics",
                        "UNSUPPORTED prioritizedMessages",
                        "UNSUPPORTED default[prioritizedMessages]");
        assertThat(
                        verdicts(
                                classic(
                                        policies(
                                                "<policyEntry queue='>' prioritizedMessages='true'/><policyEntry topic='>' prioritizedMessages='true'/>"))))
                .noneMatch(verdict -> verdict.matches("UNSUPPORTED.*prioritized.*"));
    }

    @Test
    void aMulticastQueueIsBoundIfItTakesDeadLettersOrHasUsers() {
        String address =
                "<addresses><address name='failures'><multicast><queue name='review'/></multicast></address></addresses>";
        String open = "<security-enabled>false</security-enabled>" + address;
        ConfigImport dead = artemis(open + settings("#", "dead-letter-address=failures"));
        ConfigImport secured =
                artemis(address + SETTING.replace("#", "failures").replace("send", "consume"));

        assertThat(definitions(artemis(open))).contains("\"subscription\": \"review\"");
        assertThat(queue(dead, "x", "dead-letter-queue")).containsExactly("review");
        assertThat(definitions(dead)).contains("\"queue\": \"review\"");
        assertThat(definitions(secured)).contains("\"queue\": \"review\"", "queue:review");
    }

    @Test
    void convertsIdleDeletionOnlyWhereItWasOn() {
        String entry = policies(
                "<policyEntry queue='*.reply.>' gcInactiveDestinations='true' inactiveTimoutBeforeGC='5000'/>");

        assertThat(queue(classic(entry), "a.reply", "delete-after-idle")).containsExactly("never");
        assertThat(queue(
                        classic(entry + "<schedulePeriodForDestinationPurge>1</schedulePeriodForDestinationPurge>"),
                        "a.reply",
                        "delete-after-idle"))
                .containsExactly("5s");
        assertThat(yaml(convert("<broker offlineDurableSubscriberTimeout='9000'/>")))
                .contains("subscription-idle-time: \"9000ms\"");
        ConfigImport artemis = artemis(settings("#", "auto-delete-queues=true", "a", "auto-delete-queues=false"));
        assertThat(queue(artemis, "a", "delete-after-idle")).containsExactly("never");
        assertThat(queue(artemis, "b", "delete-after-idle")).containsExactly("30s");
    }

    @Test
    void addsNoSettingThatTheServerWarnsOf() throws Exception {
        List<ConfigImport> results = List.of(artemis("""
                <security-enabled>false</security-enabled>
                <address-settings><address-setting match='#'><redelivery-delay>0</redelivery-delay></address-setting></address-settings>"""), classic(""), classic("""
                <plugins><redeliveryPlugin><redeliveryPolicyMap><redeliveryPolicyMap>
                  <defaultEntry><redeliveryPolicy initialRedeliveryDelay='0' redeliveryDelay='0'/></defaultEntry>
                </redeliveryPolicyMap></redeliveryPolicyMap></redeliveryPlugin></plugins>"""));
        SettingWarnings warnings = new SettingWarnings(BrokerConfig.defaults(), false);

        for (ConfigImport result : results) {
            for (DestinationName.Kind kind : List.of(DestinationName.Kind.QUEUE, DestinationName.Kind.TOPIC)) {
                DestinationName name = new DestinationName(kind, "orders");
                assertThat(warnings.of(
                                name, NodeConfig.parse("result", yaml(result)).settingsOf(name)))
                        .as("%s of%n%s", name, yaml(result))
                        .isEmpty();
            }
        }
    }

    @Test
    void convertsTheRedeliveryPluginAndSaysWhomItDoesNotReach() {
        ConfigImport result = classic("""
        <plugins><redeliveryPlugin><redeliveryPolicyMap><redeliveryPolicyMap>
          <redeliveryPolicyEntries><redeliveryPolicy queue='a' maximumRedeliveries='-1' useCollisionAvoidance='true'/></redeliveryPolicyEntries>
          <defaultEntry><redeliveryPolicy maximumRedeliveries='2' initialRedeliveryDelay='3000' useExponentialBackOff='true'/></defaultEntry>
        </redeliveryPolicyMap></redeliveryPolicyMap></redeliveryPlugin></plugins>""");

        assertThat(queue(result, "a", "max-deliveries", "redelivery-delay")).containsExactly("unlimited", "1s");
        assertThat(queue(result, "b", "max-deliveries", "redelivery-delay", "redelivery-backoff"))
                .containsExactly("3", "3s", "5.0");
        assertThat(report(result)).contains("jms.redeliveryPolicy").doesNotContain("NO RIGHTS");
    }

    @Test
    void reportsTheOptionsThatChangeWhatClientsSee() {
        assertThat(verdicts(acceptors(
                        "1?protocols=STOMP,MQTT;anycastPrefix=jms.queue.;multicastPrefix=/topic/",
                        "2?protocols=AMQP;amqpCredits=9;amqpTreatRejectAsUnmodifiedDeliveryFailed=true")))
                .contains(
                        "UNSUPPORTED anycastPrefix",
                        "UNNECESSARY multicastPrefix",
                        "UNNECESSARY amqpCredits",
                        "UNSUPPORTED amqpTreatRejectAsUnmodifiedDeliveryFailed");
        assertThat(verdicts(connectors("auto://127.0.0.1:1?transport.transformer=raw")))
                .contains("UNSUPPORTED transformer");
    }

    @Test
    void oneConnectorsLimitDoesNotRestrictAnother() {
        String large = "tcp://127.0.0.1:1?maximumConnections=1000&wireFormat.maxFrameSize=9000000";
        String small = "stomp://127.0.0.1:2?maximumConnections=10&wireFormat.maxFrameSize=100000";

        assertThat(yaml(connectors(large, small)))
                .contains("max-connections: \"1010\"", "message.max-size: \"9000000\"");
        ConfigImport partly = connectors("amqp://127.0.0.1:1", small);
        assertThat(yaml(partly)).doesNotContain("max-connections", "message.max-size");
        assertThat(verdicts(partly)).contains("UNSUPPORTED maximumConnections", "UNSUPPORTED wireFormat.maxFrameSize");
    }

    @Test
    void opensNoPlainPortInPlaceOfATlsPort() {
        for (ConfigImport result : List.of(
                classic(
                        "<transportConnectors><transportConnector uri='auto+nio+ssl://0.0.0.0:1'/></transportConnectors>"),
                artemis(
                        "<acceptors><acceptor>tcp://0.0.0.0:1?\n sslEnabled=TRUE;keyStorePath=none;keyStorePassword=hush;hush</acceptor></acceptors>"))) {
            assertThat(yaml(result)).doesNotContain(".address");
            assertThat(report(result)).contains("the TLS port is not opened").doesNotContain("hush");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<bean id='a' class='example.AddressFilter'/>",
                "<jaasCertificateAuthenticationPlugin/>",
                "#other",
                RULES,
                USERS
            })
    void grantsNothingBesideAnUnknownOrSecondPlugin(String plugin) {
        assertThat(definitions(classic("<plugins>" + USERS + RULES + "<loggingBrokerPlugin/></plugins>")))
                .contains("role:shop");

        ConfigImport result = classic("<plugins>" + USERS + RULES + plugin + "</plugins>");

        assertThat(definitions(result))
                .contains("\"enforce-access-rules\": true")
                .doesNotContain("\"on\"");
        assertThat(report(result)).contains("NO RIGHTS ARE GRANTED");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<broker-plugins><broker-plugin class-name='example.Guard'/></broker-plugins>",
                "<wildcard-addresses><any-words>@</any-words></wildcard-addresses>",
                "<acceptors><acceptor>tcp://0.0.0.0:1?securityDomain=other</acceptor></acceptors>",
                "<acceptors><acceptor>tcp://0.0.0.0:1?protocols=AMQP;saslMechanisms=GSSAPI</acceptor></acceptors>",
                "<security-settings><security-setting-plugin/></security-settings>"
            })
    void grantsNothingBesideAnUnknownRestrictionOfArtemis(String element) {
        assertThat(definitions(artemis(SETTING + element)))
                .contains("\"enforce-access-rules\": true")
                .doesNotContain("\"on\"");
    }

    @Test
    void aQueueGetsNoRightThatItsAddressOrItsOwnMatchDenies() {
        ConfigImport result = artemis("""
                <security-settings>
                  <security-setting match='#'><permission type='consume' roles='shop'/></security-setting>
                  <security-setting match='vault'/><security-setting match='own::own'/>
                </security-settings>
                <addresses>
                  <address name='vault'><anycast><queue name='pay'/></anycast></address>
                  <address name='own'><anycast/></address><address name='free'><anycast/></address>
                </addresses>""");

        assertThat(definitions(result)).containsOnlyOnce("\"on\"").contains("queue:free");
    }

    private ConfigImport withModules(String modules) {
        save("login.config", "\uFEFFactivemq {\r\n" + modules + "};");
        save(
                "u.properties",
                "\uFEFFada = hush\r\n# comment\nbob=ENC(1024:AB:hush)\neve='ENC(AB)'\n*=hush\ncorduroy-admin=hush\n");
        save("r.properties", "shop=ada,bob,*");
        return artemis(SETTING);
    }

    @Test
    void aHashIsNoPasswordButItsUserKeepsTheRoles() {
        ConfigImport result = withModules(PROPERTIES_MODULE.formatted("sufficient") + GUEST_MODULE);

        assertThat(result.passwords()).contains(Map.of("ada", "hush"));
        assertThat(definitions(result))
                .contains("user:ada", "user:bob", "anonymous")
                .doesNotContain("user:*");
        assertThat(report(result)).contains("bob: the password is masked").doesNotContain("hush");
    }

    @Test
    void convertsNoLoginThatAnotherModuleDecides() {
        assertThat(withModules(PROPERTIES_MODULE.formatted("required") + "example.SecondFactor required;")
                        .passwords())
                .contains(Map.of());
        assertThat(withModules(GUEST_MODULE + PROPERTIES_MODULE.formatted("sufficient"))
                        .passwords())
                .contains(Map.of());
        assertThat(yaml(withModules(PROPERTIES_MODULE.formatted("required") + GUEST_MODULE)))
                .doesNotContain("login.anonymous");
    }

    @Test
    void replacesPlaceholdersAndNamesThoseThatAreMissing() {
        save("values.properties", "a=1${b:2}\nloop=${loop}");
        String xml =
                "<beans><c:property-placeholder location='file:${activemq.conf}/values.properties'/><broker brokerName='${unused}'><plugins>"
                        + USERS + "</plugins></broker></beans>";

        assertThatThrownBy(() -> convert(xml.formatted("${a}${c}${loop}")))
                .hasMessageContainingAll("--property c=", "--property loop=");
        properties.put("c", "3");
        assertThat(convert(xml.formatted("${a}${c}")).passwords()).contains(Map.of("ada", "123"));
    }

    @Test
    void readsLocalIncludesAndRefusesOthers() {
        save("rights.xml", SETTING);

        assertThat(definitions(artemis("<xi:include href='/elsewhere/rights.xml'/>")))
                .contains("role:shop");
        for (String href : List.of("none.xml", "remote://nowhere/rights.xml")) {
            assertThatThrownBy(() -> artemis("<xi:include href='" + href + "'/>"))
                    .hasMessageContaining("missing or not local");
        }
        assertThatThrownBy(() -> artemis("<xi:include href='main.xml'/>")).hasMessageContaining("includes itself");
    }

    @Test
    void readsNoExternalEntityOrDtd(@TempDir Path directory) throws IOException {
        String uri = Files.writeString(directory.resolve("outside"), "<!ENTITY e 'text'>")
                .toUri()
                .toString();

        for (String type : List.of("[<!ENTITY e SYSTEM 'URI'>]", "[<!ENTITY % p SYSTEM 'URI'>%p;]", "SYSTEM 'URI'")) {
            assertThatThrownBy(() -> convert("<!DOCTYPE broker " + type.replace("URI", uri) + "><broker>&e;</broker>"))
                    .hasMessageContaining("external entities are not read");
        }
    }

    @Test
    void refusesBadXmlWithoutQuotingAPassword() {
        assertThatThrownBy(() -> classic("\n" + USERS.formatted("a&hush")))
                .hasMessageStartingWith("main.xml:2: invalid XML")
                .hasMessageNotContaining("hush");
        assertThatThrownBy(() -> classic("<a>".repeat(10_000))).hasMessageContaining("nested");
        assertThatThrownBy(() -> convert("<project/>")).hasMessageContaining("is neither");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "windows-1252"})
    void readsEncodings(String charset) {
        String head = charset.startsWith("UTF")
                ? "\uFEFF<?xml version='1.0' encoding='UTF-8'?>"
                : "<?xml version='1.0' encoding='windows-1252'?>";
        disk.put(
                ETC.resolve("main.xml"),
                (head
                                + "\r\n<!-- é --><amq:broker><amq:destinations><amq:queue physicalName='grüße'/></amq:destinations></amq:broker>")
                        .getBytes(Charset.forName(charset)));

        assertThat(definitions(convert())).contains("\"grüße\"");
    }

    @Test
    void theStockPolicyForSlowSubscribersGivesQueuesNoRule() {
        ConfigImport result = classic("""
                <destinationPolicy><policyMap><policyEntries><policyEntry topic='>'>
                  <pendingMessageLimitStrategy><constantPendingMessageLimitStrategy limit='1000'/></pendingMessageLimitStrategy>
                </policyEntry></policyEntries></policyMap></destinationPolicy>""");

        assertThat(yaml(result)).contains("non-durable=33767:drop-oldest").doesNotContain("queue:*");
    }
}
