package io.corduroy.cli.brokerconfig;

import io.corduroy.cli.brokerconfig.Finding.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The verdicts for items that no rule converts, by name. The first matching row applies; an unknown name is unsupported. */
final class Advice {
    static final String STORE = "messages are stored in node.data; move the waiting ones with \"corduroy migrate\"";
    static final String MEMORY = "the backlog is on disk without paging; to limit it, set max-bytes and overflow";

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
                    "messages are stored in node.data; for failover set cluster.nodes"),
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
                    "set cluster.nodes: every node serves every destination"),
            unsupported(
                    "discoveryUri|(update|rebalance)Cluster.*|connection-routers",
                    "list the nodes in the clients' URL"),
            unsupported(
                    "bridges|federations|broker-connections|(jmsBridge|proxy)Connectors|camelContext",
                    "use a cluster or \"corduroy mirror\", or run the route as an application"),
            unsupported(
                    "composite(Queue|Topic)|diverts|mirroredQueue|useMirroredQueues|filter",
                    "send to a composite destination, or subscribe with a selector"),
            unsupported(
                    "gc[A-Z].*|inactiveTime?out.*|schedulePeriodFor.*|offlineDurable.*|(auto|config)-delete-.*|.*purge-on-no-consumers",
                    "nothing is deleted automatically; use \"corduroy queue delete\" or \"subscription delete\""),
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
                    "redeliveryPlugin|redelivery-collision.*",
                    "set max-deliveries and redelivery-*, or the client's redelivery policy"),
            unsupported(
                    "discardingDLQBrokerPlugin|processNonPersistent|expiration",
                    "all dead letters are kept, unless dead-letter-queue is empty"),
            unsupported(
                    "auto-create-.*-resources|.*-queue-(prefix|suffix)|send-to-dla.*",
                    "set dead-letter-queue and expiry-queue on each destination"),
            unsupported(
                    "auto-create-.*", "destinations.auto-create applies to all names; limit it with the create right"),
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
                    "heartbeats are negotiated with each client"),
            unsupported("jms|queues", "declare these under addresses, or use \"corduroy queue create\""),
            unsupported("bean|services", "Spring beans are not run; move application code into an application"),
            unsupported("broker|core", "only the first broker is converted; convert a copy without it"),
            unsupported(
                    "temp(Queue|Topic)",
                    "temporary destinations have no rules of their own; see destinations.defaults"),
            unsupported("connection-ttl-override|connectionTtl|.*maxInactivityDuration.*", "see listen.idle-timeout"),
            unsupported("transaction-timeout", "set the timeout in the transaction manager"),
            unnecessary("schedulerSupport", "delays are built in; cron and repeated delivery are refused"),
            unnecessary("prioritizedMessages|useVirtualTopics|durable|reload|useAuthenticatedPrincipal.*", "always on"),
            unnecessary(
                    "default-.*-routing-type",
                    "the client says whether it means a queue or a topic; the default is a queue"),
            unnecessary(
                    "useJmx|managementContext|jmx-.*|message-counter-.*|enableStatistics",
                    "metrics.jmx is on; the JVM's options enable remote JMX"),
            unnecessary("brokerName|brokerId|name|description", "a node is identified by node.id"),
            unnecessary(
                    "start|startAsync|.*[sS]hutdown.*|destroyApplication.*|restartAllowed|ioExceptionHandler|critical-analyzer.*",
                    "the server handles its start, stop and health checks"),
            unnecessary(
                    "tcp[A-Z].*|.*BufferSize|use(Epoll|KQueue)|amqp[A-Z].*|stompMinLarge.*|suppressInternal.*|.*thread-pool.*|.*-scan-period|expireMessagesPeriod|optimizedDispatch|.*Audit.*|debug",
                    "tunes the other broker's implementation"));

    /** Missing features that false or -1 turns off. */
    private static final Row OFF = unnecessary(
            ".*[aA]dvisory.*|auto-delete-.*|gcInactive.*|page-limit-.*|deleteAll.*|.*purge-on-no-consumers|.*max-consumers|.*expiry-delay",
            "it is turned off");

    private static final Row UNKNOWN =
            unsupported("", "no equivalent is known; \"corduroy server config\" lists the settings");

    private Advice() {}

    static Finding on(Item item, String path) {
        boolean off = OFF.names.matcher(item.name).matches()
                && item.text.toString().strip().matches("false|-1");
        Row row = off ? OFF : row(item.name).orElse(UNKNOWN);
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
