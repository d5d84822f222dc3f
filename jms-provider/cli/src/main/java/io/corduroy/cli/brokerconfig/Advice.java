package io.corduroy.cli.brokerconfig;

import io.corduroy.cli.brokerconfig.Finding.Verdict;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The verdicts for items that no rule converts, by name. The first matching row applies; an unknown name is unsupported. */
final class Advice {
    static final String STORE = "messages are stored in node.data; move the waiting ones with \"corduroy migrate\"";
    static final String MEMORY = "the backlog is on disk without paging; to limit it, set max-bytes and overflow";

    static final String PRIORITIES =
            "messages of higher priority are delivered first; send with one priority to keep the order of arrival";
    static final String DELAYS =
            "AMQ_SCHEDULED_DELAY always delays a message, and a cron schedule or more than 100 repeats are refused";
    static final String VIRTUAL_TOPICS =
            "every queue Consumer.*.VirtualTopic.> receives from its topic; rename one that must not";
    static final String NEW_NAMES =
            "over AMQP and STOMP, a new name without a kind is a queue unless gateway.default-kinds makes it a topic";

    private record Row(Verdict verdict, Pattern names, String note) {}

    private static final List<Row> ROWS = List.of(
            unsupported(
                    "journal-retention.*|.*[sS]ubscriptionRecoveryPolicy|retroactive-.*|alwaysRetroactive",
                    "use a stream, or retention-time"),
            unnecessary("journal-datasync|journal-sync-.*", "every confirmation follows an fsync; see log.durability"),
            unnecessary(
                    ".*[dD]irectory|journal-.*|create-.*-dir|mKahaDB|levelDB|amqPersistenceAdapter|persist-.*|max-redelivery-records",
                    STORE),
            unsupported(
                    "jdbc.*|store|persistenceFactory|replicatedLevelDB",
                    "messages are stored in node.data; for failover, run a cluster as the end of the report says"),
            unsupported(
                    "memoryPersistenceAdapter|deleteAllMessagesOnStartup",
                    "leave node.data empty to keep messages in memory"),
            unsupported(
                    "storeUsage.*|tempUsage|max-disk-usage|min-disk-free|sendFailIfNoSpace.*|page-limit-.*|page-full-policy",
                    "sends fail when the disk is full; for a lower limit set max-bytes"),
            unnecessary(
                    "memoryLimit|producerFlowControl|pending.*Policy|cursor.*|useCache|splitSystemUsage.*|max.*PageSize|global-max-.*|(.*-)?page-.*",
                    MEMORY),
            unsupported(
                    "networkConnector.*|networkBridge.*|ha-policy|cluster-.*|connectors|.*-groups|grouping-handler|redistribution-delay|network-check-.*",
                    "run a cluster, in which every node serves every destination; the report ends with the steps"),
            unsupported(
                    "discoveryUri|(update|rebalance)Cluster.*|connection-routers",
                    "list the nodes in the clients' URL"),
            unsupported(
                    "bridges|federations|broker-connections|(jmsBridge|proxy)Connectors|camelContext",
                    "use a cluster or \"corduroy mirror\", or run the route as an application"),
            unsupported(
                    "compositeQueue|sendWhenNotMatched|mirroredQueue|useMirroredQueues|filter",
                    "send to a composite destination, or subscribe with a selector"),
            unnecessary(
                    "schedulePeriodFor.*|offlineDurableSubscriberTaskSchedule|gcWithNetworkConsumers|concurrentSend|copyMessage",
                    "tunes the other broker's implementation"),
            unsupported(
                    "gc[A-Z].*|inactiveTime?out.*|(auto|config)-delete-.*|.*purge-on-no-consumers",
                    "delete-after-idle deletes only empty destinations that were created on first use; use \"corduroy queue delete\""),
            unsupported(
                    "slowConsumer.*|slow-consumer-.*|.*MessageLimitStrategy|messageEviction.*|.*ring-size",
                    "use subscription-limits or max-messages with drop-oldest"),
            unsupported(".*last-value.*|.*non-destructive", "use a compacted stream or a browser"),
            unsupported(
                    ".*[aA]dvisory.*|statisticsBrokerPlugin|management-.*address|metrics.*",
                    "use the metrics or the HTTP API at http.address"),
            unsupported(
                    "(logging|.*Trace)BrokerPlugin|traceBrokerPathPlugin|.*DotFilePlugin",
                    "use the audit log, the console or \"corduroy message trace\""),
            unsupported("web", "set http.address for Corduroy's console"),
            unsupported(
                    "(use)?[cC]ollisionAvoidance.*|redelivery-collision.*", "redelivery delays have no random part"),
            unsupported("expiration", "dead letters do not expire"),
            unsupported("send-to-dla.*", "a message that no subscription takes is discarded"),
            unsupported(
                    "timeStampingBrokerPlugin|.*expiry-delay|forcePersistency.*",
                    "set the time to live and delivery mode in the producer"),
            unsupported(
                    "dispatchPolicy|strictOrderDispatch|.*max-consumers|.*[bB]efore-?[dD]ispatch.*|.*group-.*",
                    "use exclusive or message groups"),
            unsupported(".*Prefetch|default-consumer-window-size", "set the prefetch in the client's URL"),
            unsupported(
                    "runtimeConfigurationPlugin|configuration-file-refresh-period",
                    "change a running server with \"corduroy definitions import\""),
            unsupported("resource-limit-settings", "use \"corduroy acl limit\""),
            unsupported(
                    "jaas(Certificate|Dual).*|certificate-domain",
                    "login.certificate identifies clients by certificate"),
            unsupported(
                    ".*[lL]DAP.*|security-setting-plugin",
                    "login.jaas reads users and groups from LDAP, but no rights"),
            unsupported(
                    "enabled(Protocols|CipherSuites)",
                    "TLS 1.2 and 1.3 are on; restrict them with jdk.tls.disabledAlgorithms"),
            unsupported("sslContext", "no converted connector uses it; see the tls settings"),
            unnecessary(
                    "(key|trust)Store.*|sslProvider",
                    "the format is detected, and only client certificates need a trust store"),
            unsupported(
                    "mask-password|password-?[cC]odec|decrypt|algorithm",
                    "masked passwords are not read; a secret can come from a file or the environment"),
            unsupported(
                    "wildcard-addresses|.*-namespace|literal-match-markers",
                    "names are used as clients give them, with . * # and > as wildcard syntax"),
            unsupported(
                    "(any|multi)castPrefix|pubSubPrefix",
                    "the prefix would become part of the name; AMQP has queue:// and topic://, STOMP /queue/ and /topic/"),
            unsupported("transformer", "AMQP clients get the original message, and other clients a converted one"),
            unsupported(
                    "sasl[A-Z].*|.*allowNonSaslConnections",
                    "PLAIN, EXTERNAL and ANONYMOUS are offered; the login settings decide who is accepted"),
            unsupported("amqpTreatReject.*", "a rejected message is dead-lettered; settle it as modified to retry it"),
            unsupported(
                    "amqpIdleTimeout|wireFormat.idleTimeout|defaultHeartBeat|hbGrace.*|heartBeatTo.*|connectionTtlM..",
                    "see amqp.idle-timeout and stomp.idle-timeout"),
            unsupported("jms|queues", "declare these under addresses, or use \"corduroy queue create\""),
            unsupported("bean|services", "Spring beans are not run; move application code into an application"),
            unsupported("broker|core", "only the first broker is converted; convert a copy without it"),
            unsupported(
                    "temp(Queue|Topic)",
                    "temporary destinations have no rules of their own; see destinations.defaults"),
            unsupported(
                    "connection-ttl-override|connectionTtl|.*maxInactivityDuration.*",
                    "see the idle-timeout of listen, openwire, amqp and stomp; a Core client sets its own connectionTTL"),
            unsupported("transaction-timeout", "set the timeout in the transaction manager"),
            unsupported("schedulerSupport", DELAYS),
            unsupported("prioritizedMessages", PRIORITIES),
            unsupported("useVirtualTopics", VIRTUAL_TOPICS),
            unsupported("durable", "persistent messages survive a restart in every queue"),
            unsupported("default-.*-routing-type", NEW_NAMES),
            unsupported("amqpDuplicateDetection", "duplicate IDs apply to all protocols, unless duplicate-ids is none"),
            unsupported("amqpUseCoreSubscriptionNaming|useAuthenticatedPrincipal.*", "this cannot be chosen"),
            unnecessary("reload", "changes of the users file always apply"),
            unnecessary(
                    "useJmx|managementContext|jmx-.*|message-counter-.*|enableStatistics",
                    "metrics.jmx is on; the JVM's options enable remote JMX"),
            unnecessary("brokerName|brokerId|name|description", "a node is identified by node.id"),
            unnecessary(
                    "start|startAsync|.*[sS]hutdown.*|destroyApplication.*|restartAllowed|ioExceptionHandler|critical-analyzer.*",
                    "the server handles its start, stop and health checks"),
            unnecessary(
                    "tcp[A-Z].*|.*BufferSize|use(Epoll|KQueue)|amqp[A-Z].*|stompMinLarge.*|suppressInternal.*|.*thread-pool.*|.*-scan-period|expireMessagesPeriod|optimizedDispatch|closeAsync|connection-ttl-check-interval|.*Audit.*|debug",
                    "tunes the other broker's implementation"));

    /** Verdicts that depend on the value. They match NAME=VALUE, and take precedence. */
    private static final List<Row> BY_VALUE = List.of(
            unnecessary(
                    "(.*[aA]dvisory.*|page-limit-.*|deleteAll.*|.*purge-on-no-consumers|.*max-consumers|.*expiry-delay|.*ring-size|slow-consumer-threshold)=(false|-1)",
                    "it is turned off"),
            unnecessary(
                    "(auto-delete-.*|.*last-value.*|.*non-destructive|send-to-dla.*|useMirroredQueues|useCollisionAvoidance|sendWhenNotMatched)=false",
                    "it is turned off"),
            unnecessary(
                    "(prioritizedMessages|useVirtualTopics|durable|amqpDuplicateDetection|useAuthenticatedPrincipal.*)=true",
                    "always on"),
            unnecessary(
                    "default-.*-routing-type=anycast|auto-delete-queues-message-count=0|expiration=0|config-delete-.*=off|max-disk-usage=(100|-1)",
                    "Corduroy does the same"),
            unnecessary("max-disk-usage=90", "it is Artemis' default; here sends fail when the disk is full"),
            unsupported(
                    "expireMessagesPeriod=0|message-expiry-scan-period=-1",
                    "messages also expire while they have no consumer"),
            unsupported("persist-id-cache=false", "duplicate IDs survive a restart"));

    private static final Row UNKNOWN =
            unsupported("", "no equivalent is known; \"corduroy server config\" lists the settings");

    private Advice() {}

    static Finding on(ConfigItem item, String path) {
        String assignment = item.name + "=" + item.knownValue().toLowerCase(Locale.ROOT);
        Row row = BY_VALUE.stream()
                .filter(each -> each.names.matcher(assignment).matches())
                .findFirst()
                .or(() -> row(item.name))
                .orElse(UNKNOWN);
        return new Finding(item.place, path, row.verdict, row.note, false);
    }

    static Optional<String> alternative(String name) {
        return row(name).filter(row -> row.verdict == Verdict.UNSUPPORTED).map(Row::note);
    }

    private static Optional<Row> row(String name) {
        return ROWS.stream().filter(row -> row.names.matcher(name).matches()).findFirst();
    }

    private static Row unnecessary(String names, String reason) {
        return new Row(Verdict.UNNECESSARY, Pattern.compile(names), reason);
    }

    private static Row unsupported(String names, String alternative) {
        return new Row(Verdict.UNSUPPORTED, Pattern.compile(names), alternative);
    }
}
