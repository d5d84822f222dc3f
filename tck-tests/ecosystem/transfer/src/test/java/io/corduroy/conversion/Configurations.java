package io.corduroy.conversion;

import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a configuration from a seed. The user root has every right, and the user ada some. */
final class Configurations {
    private static final List<String> PERMISSIONS = List.of(
            "send",
            "consume",
            "browse",
            "createAddress",
            "createDurableQueue",
            "deleteDurableQueue",
            "createNonDurableQueue",
            "deleteNonDurableQueue");

    private final Random random;

    Configurations(int seed) {
        random = new Random(seed * 0x9E3779B97F4A7C15L);
    }

    String artemis(int port, Path pages) {
        return "<configuration xmlns='urn:activemq'><core xmlns='urn:activemq:core'>\n"
                + element("persistence-enabled", "false") + element("address-queue-scan-period", "-1")
                + element("paging-directory", pages.toString())
                + element(
                        "message-expiry-scan-period", "100") // without a journal, paged messages can wait for this scan
                + element("jmx-management-enabled", "false")
                + element("security-enabled", pick("true", "false"))
                + oneIn(12, element("global-max-messages", pick("-1", "3")))
                + element("acceptors", "<acceptor name='a'>tcp://127.0.0.1:" + port + "?protocols=CORE</acceptor>")
                + element("security-settings", securitySetting("#") + upTo(3, () -> securitySetting(pattern("#"))))
                + element(
                        "address-settings",
                        oneIn(2, addressSetting("#"))
                                + upTo(5, () -> addressSetting(pattern("#")))
                                + oneIn(
                                        2,
                                        "<address-setting match='dead.#'>" + element("address-full-policy", "PAGE")
                                                + "</address-setting>"))
                + element(
                        "addresses",
                        address("dead.same", "anycast", queue("dead.same"))
                                + address("dead.other", "anycast", queue("kept"))
                                + address("dead.topic", "multicast", queue("review") + oneIn(6, queue("second")))
                                + address("copy", "anycast", queue("copy"))
                                + address("events", "multicast", "<queue name='audit'>" + filter() + "</queue>")
                                + oneIn(2, address("a.b", "anycast", "<queue name='a.b'" + flag("exclusive") + "/>")))
                + element(
                        "diverts",
                        oneIn(
                                2,
                                "<divert name='d'>" + element("address", "events")
                                        + element("forwarding-address", "copy") + filter()
                                        + oneIn(3, element("exclusive", pick("true", "false"))) + "</divert>"))
                + "</core></configuration>";
    }

    private String addressSetting(String match) {
        return "<address-setting match='" + match + "'>\n" + forwarding("dead-letter") + forwarding("expiry")
                + oneIn(2, element("max-delivery-attempts", pick("1", "2", "3", "5", "-1", "0")))
                + oneIn(4, element("redelivery-delay", pick("0", "1", "2")))
                + oneIn(5, element("redelivery-delay-multiplier", pick("1.0", "2.0")))
                + oneIn(6, element("max-redelivery-delay", pick("3", "8")))
                + oneIn(2, element("max-size-messages", pick("-1", "5", "6")))
                + oneIn(3, element("address-full-policy", pick("PAGE", "FAIL", "FAIL")))
                + oneIn(5, element("default-exclusive-queue", pick("true", "false")))
                + oneIn(5, element("auto-delete-queues", "false"))
                + oneIn(
                        12,
                        element("auto-create-queues", pick("true", "false"))
                                + element("auto-create-addresses", pick("true", "false")))
                + "</address-setting>\n";
    }

    private String forwarding(String use) {
        return oneIn(
                        2,
                        element(
                                use + "-address",
                                pick("dead.same", "dead.same", "dead.other", "dead.topic", "dead.none")))
                + oneIn(5, element("auto-create-" + use + "-resources", pick("true", "true", "false")))
                + oneIn(6, element(use + "-queue-prefix", use + "."))
                + oneIn(6, element(use + "-queue-suffix", ".z"));
    }

    private String securitySetting(String match) {
        return PERMISSIONS.stream()
                .map(type ->
                        "<permission type='" + type + "' roles='all" + (random.nextInt(6) > 0 ? ",some" : "") + "'/>")
                .collect(Collectors.joining("", "<security-setting match='" + match + "'>", "</security-setting>\n"));
    }

    private String filter() {
        return oneIn(2, "<filter string='n = 1'/>");
    }

    private static String address(String name, String routing, String queues) {
        return "<address name='" + name + "'>" + element(routing, queues) + "</address>";
    }

    private static String queue(String name) {
        return "<queue name='" + name + "'/>";
    }

    String classic(int port) {
        return "<beans xmlns='http://www.springframework.org/schema/beans'>"
                + "<broker xmlns='http://activemq.apache.org/schema/core' persistent='false' useJmx='false' useShutdownHook='false'"
                + flag("useVirtualTopics") + flag("advisorySupport")
                + oneIn(2, " schedulePeriodForDestinationPurge='1000'") + ">\n"
                + element(
                        "destinations",
                        "<queue physicalName='Consumer.A.VirtualTopic.V'/>" + oneIn(2, "<queue physicalName='a.b'/>"))
                + element(
                        "destinationPolicy/policyMap",
                        element("policyEntries", policy(destination()) + upTo(6, () -> policy(destination())))
                                + oneIn(3, element("defaultEntry", policy(""))))
                + oneIn(
                        2,
                        element(
                                "destinationInterceptors/virtualDestinationInterceptor/virtualDestinations",
                                oneIn(2, "<virtualTopic name='VirtualTopic.>'/>") + "<compositeTopic name='events'"
                                        + flag("forwardOnly") + ">"
                                        + element(
                                                "forwardTo",
                                                "<queue physicalName='copy'/>"
                                                        + oneIn(
                                                                2,
                                                                "<filteredDestination selector='n = 1' queue='"
                                                                        + pick("ones", "ones", "copy") + "'/>"))
                                        + "</compositeTopic>"))
                + element(
                        "plugins",
                        element("simpleAuthenticationPlugin/users", user("root", "all") + user("ada", "some"))
                                + oneIn(2, authorization())
                                + oneIn(12, "<discardingDLQBrokerPlugin" + flag("dropAll") + "/>"))
                + element("transportConnectors", "<transportConnector uri='tcp://127.0.0.1:" + port + "'/>")
                + "</broker></beans>";
    }

    private String policy(String destination) {
        String options = flag("processExpired") + flag("processNonPersistent");
        String individual = "<individualDeadLetterStrategy" + options + oneIn(2, " queuePrefix='dead.'")
                + oneIn(3, " queueSuffix='.z'") + oneIn(2, " topicPrefix='lost.'")
                + oneIn(3, flag("useQueueForQueueMessages")) + "/>";
        String shared = "<sharedDeadLetterStrategy" + options + ">"
                + oneIn(2, element("deadLetterQueue", "<queue physicalName='dead" + random.nextInt(3) + "'/>"))
                + "</sharedDeadLetterStrategy>";
        String strategy = pick(individual, individual, shared, shared, "<discarding/>", "");
        return "<policyEntry" + destination + flag("prioritizedMessages") + flag("allConsumersExclusiveByDefault")
                + flag("gcInactiveDestinations") + oneIn(3, " inactiveTimeoutBeforeGC='600000'")
                + flag("producerFlowControl") + oneIn(4, " memoryLimit='1mb'") + ">"
                + (strategy.isEmpty() ? "" : element("deadLetterStrategy", strategy)) + "</policyEntry>\n";
    }

    private String authorization() {
        String entry = "<authorizationEntry%s read='%s' write='%s' admin='%s'/>\n";
        return element(
                "authorizationPlugin/map/authorizationMap/authorizationEntries",
                entry.formatted(" queue='>'", "all", "all", "all")
                        + entry.formatted(" topic='>'", "all", "all", "all")
                        + entry.formatted(" topic='ActiveMQ.Advisory.>'", "some", "some", "some")
                        + upTo(
                                6,
                                () -> entry.formatted(
                                        destination(),
                                        pick("all", "some", "*"),
                                        pick("all", "some", "some,all"),
                                        pick("all", "some"))));
    }

    private static String user(String name, String group) {
        return "<authenticationUser username='" + name + "' password='secret' groups='" + group + "'/>";
    }

    private String destination() {
        return " " + pick("queue", "queue", "topic") + "='" + pattern(">") + oneIn(12, ",b.a") + "'";
    }

    /** Few enough that they repeat and overlap. */
    private String pattern(String anyWords) {
        return pick(
                        "#", "a.#", "a.#", "b.#", "a.b.#", "a", "a.b", "a.t", "a.*", "*.a", "*.t", "*.b.#", "a.*.#",
                        "*.*.a")
                .replace("#", anyWords);
    }

    private String flag(String name) {
        return oneIn(2, " " + name + "='" + random.nextBoolean() + "'");
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private String oneIn(int count, String text) {
        return random.nextInt(count) == 0 ? text : "";
    }

    private String upTo(int count, Supplier<String> text) {
        return Stream.generate(text).limit(random.nextInt(count + 1)).collect(Collectors.joining());
    }

    private static String element(String path, String content) {
        String[] steps = path.split("/", 2);
        return "<" + steps[0] + ">" + (steps.length == 1 ? content : element(steps[1], content)) + "</" + steps[0]
                + ">\n";
    }
}
