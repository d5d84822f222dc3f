package io.corduroy.scale.isolation;

import static io.corduroy.protocol.AdminVerb.ACL_ASSIGN;
import static io.corduroy.protocol.AdminVerb.ACL_DISABLE;
import static io.corduroy.protocol.AdminVerb.ACL_ENABLE;
import static io.corduroy.protocol.AdminVerb.ACL_GRANT;
import static io.corduroy.protocol.AdminVerb.ACL_LIMIT;
import static io.corduroy.protocol.AdminVerb.ACL_LIST;
import static io.corduroy.protocol.AdminVerb.ACL_REVOKE;
import static io.corduroy.protocol.AdminVerb.ACL_STATUS;
import static io.corduroy.protocol.AdminVerb.ACL_UNASSIGN;
import static io.corduroy.protocol.AdminVerb.CLUSTER_DRAIN;
import static io.corduroy.protocol.AdminVerb.CLUSTER_GROW;
import static io.corduroy.protocol.AdminVerb.CLUSTER_JOIN;
import static io.corduroy.protocol.AdminVerb.CLUSTER_LEADER_ZONE;
import static io.corduroy.protocol.AdminVerb.CLUSTER_LEAVE;
import static io.corduroy.protocol.AdminVerb.CLUSTER_MOVE;
import static io.corduroy.protocol.AdminVerb.CLUSTER_MOVES;
import static io.corduroy.protocol.AdminVerb.CLUSTER_PARTITIONS;
import static io.corduroy.protocol.AdminVerb.CLUSTER_PROBLEMS;
import static io.corduroy.protocol.AdminVerb.CLUSTER_REBALANCE;
import static io.corduroy.protocol.AdminVerb.CLUSTER_REPLICATION_FACTOR;
import static io.corduroy.protocol.AdminVerb.CLUSTER_SETTINGS;
import static io.corduroy.protocol.AdminVerb.CLUSTER_STATUS;
import static io.corduroy.protocol.AdminVerb.CLUSTER_UPGRADE;
import static io.corduroy.protocol.AdminVerb.CONNECTION_CLOSE;
import static io.corduroy.protocol.AdminVerb.CONNECTION_LIST;
import static io.corduroy.protocol.AdminVerb.CONSUMER_LIST;
import static io.corduroy.protocol.AdminVerb.GROUP_DELETE;
import static io.corduroy.protocol.AdminVerb.GROUP_DESCRIBE;
import static io.corduroy.protocol.AdminVerb.GROUP_LIST;
import static io.corduroy.protocol.AdminVerb.GROUP_RESET;
import static io.corduroy.protocol.AdminVerb.MESSAGE_MOVE;
import static io.corduroy.protocol.AdminVerb.MESSAGE_PURGE;
import static io.corduroy.protocol.AdminVerb.MESSAGE_RETRY;
import static io.corduroy.protocol.AdminVerb.MESSAGE_TRACE;
import static io.corduroy.protocol.AdminVerb.MIRROR_FORGET;
import static io.corduroy.protocol.AdminVerb.MIRROR_LIST;
import static io.corduroy.protocol.AdminVerb.NODE_BACKUP;
import static io.corduroy.protocol.AdminVerb.NODE_STAT;
import static io.corduroy.protocol.AdminVerb.QUEUE_ALTER;
import static io.corduroy.protocol.AdminVerb.QUEUE_CREATE;
import static io.corduroy.protocol.AdminVerb.QUEUE_DELETE;
import static io.corduroy.protocol.AdminVerb.QUEUE_DIAGNOSE;
import static io.corduroy.protocol.AdminVerb.QUEUE_FORK;
import static io.corduroy.protocol.AdminVerb.QUEUE_LIST;
import static io.corduroy.protocol.AdminVerb.QUEUE_PAUSE;
import static io.corduroy.protocol.AdminVerb.QUEUE_RESUME;
import static io.corduroy.protocol.AdminVerb.QUEUE_REWIND;
import static io.corduroy.protocol.AdminVerb.QUEUE_STAT;
import static io.corduroy.protocol.AdminVerb.STREAM_LAG;
import static io.corduroy.protocol.AdminVerb.STREAM_OFFSETS;
import static io.corduroy.protocol.AdminVerb.STREAM_TRIM;
import static io.corduroy.protocol.AdminVerb.SUBSCRIPTION_CREATE;
import static io.corduroy.protocol.AdminVerb.SUBSCRIPTION_DELETE;
import static io.corduroy.protocol.AdminVerb.SUBSCRIPTION_LIST;
import static io.corduroy.protocol.AdminVerb.SUBSCRIPTION_REWIND;
import static io.corduroy.protocol.AdminVerb.SUBSCRIPTION_STAT;
import static io.corduroy.protocol.AdminVerb.TOPIC_ALTER;
import static io.corduroy.protocol.AdminVerb.TOPIC_CREATE;
import static io.corduroy.protocol.AdminVerb.TOPIC_DELETE;
import static io.corduroy.protocol.AdminVerb.TOPIC_LAYOUT;
import static io.corduroy.protocol.AdminVerb.TOPIC_LIST;
import static io.corduroy.protocol.AdminVerb.TOPIC_STAT;
import static io.corduroy.protocol.AdminVerb.TRANSACTION_COMMIT;
import static io.corduroy.protocol.AdminVerb.TRANSACTION_FORGET;
import static io.corduroy.protocol.AdminVerb.TRANSACTION_LIST;
import static io.corduroy.protocol.AdminVerb.TRANSACTION_ROLLBACK;
import static io.corduroy.scale.isolation.AdminCalls.arguments;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.VerbSpec;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.value.MessageAddress;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.ResourceAllocationException;
import jakarta.jms.Session;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** The administrative verbs, each as a frame and as an HTTP route. */
final class VerbInputs implements Catalogue {
    /** A character that takes three bytes in a frame. */
    private static final String WIDE = "\u20ac";

    private static final int TEXT_BYTES = 65_535;
    private static final int CALLERS = Target.size(4, 24);

    /** Prepares the state and makes the calls. */
    interface Calls {
        void run(Target target, AdminCalls calls) throws Exception;
    }

    @Override
    public Set<String> entryPoints() {
        return entryPointsOf(AdminVerb.values());
    }

    @Override
    public List<CostlyInput> inputs() {
        return List.of(
                // On one server, the work of these verbs depends only on their arguments.
                input(
                        "longest arguments",
                        VerbInputs::longestArguments,
                        QUEUE_ALTER,
                        TOPIC_ALTER,
                        QUEUE_PAUSE,
                        QUEUE_RESUME,
                        TRANSACTION_COMMIT,
                        TRANSACTION_ROLLBACK,
                        TRANSACTION_FORGET,
                        MIRROR_LIST,
                        MIRROR_FORGET,
                        AdminVerb.NODE_LOG_LEVELS,
                        AdminVerb.NODE_SET_LOG_LEVEL,
                        CLUSTER_STATUS,
                        CLUSTER_PROBLEMS,
                        CLUSTER_PARTITIONS,
                        CLUSTER_DRAIN,
                        CLUSTER_MOVE,
                        CLUSTER_REBALANCE,
                        CLUSTER_JOIN,
                        CLUSTER_LEAVE,
                        CLUSTER_UPGRADE,
                        CLUSTER_SETTINGS,
                        CLUSTER_GROW,
                        CLUSTER_REPLICATION_FACTOR,
                        CLUSTER_LEADER_ZONE,
                        CLUSTER_MOVES),
                input(
                        "costly selectors",
                        VerbInputs::costlySelectors,
                        AdminVerb.MESSAGE_DELIVER,
                        MESSAGE_PURGE,
                        MESSAGE_MOVE,
                        MESSAGE_RETRY,
                        QUEUE_REWIND,
                        QUEUE_FORK,
                        SUBSCRIPTION_REWIND,
                        SUBSCRIPTION_CREATE,
                        MESSAGE_TRACE,
                        QUEUE_STAT,
                        QUEUE_DIAGNOSE,
                        QUEUE_DELETE),
                input(
                        "many clients",
                        VerbInputs::manyClients,
                        CONNECTION_LIST,
                        CONNECTION_CLOSE,
                        AdminVerb.CONNECTION_CLOSE_ALL,
                        CONSUMER_LIST,
                        AdminVerb.PRODUCER_LIST,
                        AdminVerb.CONNECTION_RATES,
                        TRANSACTION_LIST),
                input(
                        "many groups",
                        VerbInputs::manyGroups,
                        GROUP_LIST,
                        GROUP_DESCRIBE,
                        GROUP_RESET,
                        GROUP_DELETE,
                        STREAM_OFFSETS),
                input(
                        "many subscriptions",
                        VerbInputs::manySubscriptions,
                        SUBSCRIPTION_LIST,
                        SUBSCRIPTION_STAT,
                        SUBSCRIPTION_DELETE,
                        STREAM_LAG,
                        AdminVerb.SUBSCRIPTION_DELETE_IDLE,
                        TOPIC_STAT,
                        TOPIC_DELETE),
                input("a compacted stream with many keys", VerbInputs::manyKeys, TOPIC_ALTER, STREAM_OFFSETS),
                input(
                        "many bindings",
                        VerbInputs::manyBindings,
                        AdminVerb.TOPIC_BIND,
                        AdminVerb.TOPIC_BINDINGS,
                        AdminVerb.TOPIC_UNBIND),
                input("many idle queues", VerbInputs::manyIdleQueues, QUEUE_CREATE),
                input("deep backlogs", VerbInputs::deepBacklogs, STREAM_TRIM, SUBSCRIPTION_DELETE, TOPIC_DELETE),
                input(
                                "many destinations",
                                VerbInputs::manyDestinations,
                                QUEUE_CREATE,
                                TOPIC_CREATE,
                                QUEUE_LIST,
                                TOPIC_LIST,
                                TOPIC_LAYOUT,
                                NODE_STAT,
                                AdminVerb.QUEUE_DELETE_IDLE,
                                AdminVerb.TOPIC_DELETE_IDLE,
                                AdminVerb.DESTINATION_APPLY_RULES,
                                NODE_BACKUP)
                        .spoilingServer(),
                input(
                                "most users",
                                VerbInputs::mostUsers,
                                Stream.of(AdminVerb.values())
                                        .filter(verb -> VerbSpec.of(verb).isOfUsers())
                                        .toArray(AdminVerb[]::new))
                        .withSettings(
                                "login.users="
                                        + Path.of("src/test/resources/no-users").toAbsolutePath(),
                                "login.anonymous=true")
                        .spoilingServer(),
                input(
                                "largest access policy",
                                VerbInputs::largestPolicy,
                                ACL_STATUS,
                                ACL_LIST,
                                ACL_GRANT,
                                ACL_REVOKE,
                                ACL_ASSIGN,
                                ACL_UNASSIGN,
                                ACL_LIMIT,
                                ACL_ENABLE,
                                ACL_DISABLE)
                        .spoilingServer());
    }

    static CostlyInput input(String name, Set<String> entryPoints, Calls action) {
        return CostlyInput.of(name, entryPoints, target -> {
            try (AdminCalls calls = new AdminCalls(target)) {
                action.run(target, calls);
                return calls.outcome();
            }
        });
    }

    private static CostlyInput input(String name, Calls action, AdminVerb... verbs) {
        return input("verbs: " + name, entryPointsOf(verbs), action);
    }

    static Set<String> entryPointsOf(AdminVerb... verbs) {
        return Stream.of(verbs)
                .flatMap(verb -> Stream.of(verb.key(), AdminCalls.path(verb)))
                .collect(Collectors.toSet());
    }

    /** Gives each argument and setting of each verb in turn the longest texts, while the others are plausible. */
    private static void longestArguments(Target target, AdminCalls calls) throws Exception {
        longestArguments(calls, List.of(AdminVerb.values()));
        assertThat(calls.flood(2, CLUSTER_GROW, "partition-count", "257")).isZero();
        assertThat(calls.flood(CALLERS, AdminVerb.NODE_SET_LOG_LEVEL, "level", "info"))
                .isPositive();
        assertThat(calls.flood(CALLERS, AdminVerb.NODE_LOG_LEVELS)).isPositive();
    }

    private static void longestArguments(AdminCalls calls, List<AdminVerb> verbs) throws Exception {
        List<String> texts =
                List.of("9".repeat(TEXT_BYTES), "1,".repeat(TEXT_BYTES / 2) + "1", "*".repeat(TEXT_BYTES - 1) + "x");
        for (AdminVerb verb : verbs) {
            Map<String, String> plausible = new LinkedHashMap<>();
            VerbSpec.of(verb).required().forEach(argument -> plausible.put(argument.key(), "1"));
            List<String> keys = new ArrayList<>(plausible.keySet());
            VerbSpec.of(verb).optional().forEach(argument -> keys.add(argument.key()));
            keys.addAll(VerbSpec.of(verb).takesSettings() ? DestinationSetting.keys() : List.of());
            keys.add("unknown".repeat(100));
            for (int i = 0; i < keys.size() * Target.size(1, texts.size()); i++) {
                Map<String, String> arguments = new LinkedHashMap<>(plausible);
                arguments.put(keys.get(i % keys.size()), texts.get((1 + i / keys.size()) % texts.size()));
                calls.tries(verb, arguments);
                if (i < Target.size(1, Integer.MAX_VALUE)) {
                    calls.post(AdminCalls.path(verb), AdminCalls.json(arguments));
                }
            }
            if (VerbSpec.of(verb).isOfCluster() && VerbSpec.of(verb).required().isEmpty()) {
                calls.flood(CALLERS, verb);
            }
        }
    }

    /** Fills the table of users, and changes it while each change costs a slow hash or a parse of all accounts. */
    private static void mostUsers(Target target, AdminCalls calls) throws Exception {
        longestArguments(
                calls,
                Stream.of(AdminVerb.values())
                        .filter(verb -> VerbSpec.of(verb).isOfUsers())
                        .toList());
        String name = "u".repeat(240);
        calls.must(AdminVerb.USER_ADD, "name", name, "password", "p", "scram", "true");
        int added = untilRefused(
                Target.size(30, 4_000),
                2,
                i -> calls.tries(AdminVerb.USER_ADD, arguments("name", name + i, "generate", "true")));
        assertThat(calls.must(AdminVerb.USER_LIST)).hasSizeGreaterThan(added).hasSizeGreaterThan(30);
        assertThat(calls.flood(CALLERS, AdminVerb.USER_LIST)).isPositive();
        assertThat(calls.flood(CALLERS, AdminVerb.USER_REMOVE, "name", name + 0))
                .isPositive();
        calls.flood(CALLERS, AdminVerb.USER_PASSWORD, "name", name, "password", "p".repeat(TEXT_BYTES));
        assertThat(calls.flood(CALLERS, AdminVerb.USER_PASSWORD, "name", name, "password", "q"))
                .isPositive();
        calls.flood(CALLERS, AdminVerb.USER_PASSWORD, "name", name + 1, "generate", "true", "keep-old", "true");
        calls.flood(CALLERS, AdminVerb.USER_DROP_OLD, "name", name + 1);
        for (AdminVerb verb : List.of(AdminVerb.USER_DISABLE, AdminVerb.USER_ENABLE)) {
            assertThat(calls.flood(CALLERS, verb, "name", name + 2)).isPositive();
        }
    }

    private static void costlySelectors(Target target, AdminCalls calls) throws Exception {
        String longest = "s LIKE '%b%' OR ".repeat(4_000) + "FALSE";
        String masked = "s LIKE '%" + "a_".repeat(32_000) + "b%'";
        String onHugeHeader = "t LIKE '%b%' OR missing = 1 OR ".repeat(Target.size(4, 40)) + "FALSE";
        calls.must(QUEUE_CREATE, "name", "scanned", "retention-time", "1h");
        calls.must(QUEUE_CREATE, "name", "moved");
        calls.must(TOPIC_CREATE, "name", "unretained");
        calls.must(SUBSCRIPTION_CREATE, "topic", "unretained", "subscription", "only", "shared", "true");
        calls.must(TOPIC_CREATE, "name", "fan-out", "retention-time", "1h");
        List<String> selectors = List.of(longest, masked, onHugeHeader);
        for (int i = 0; i < selectors.size(); i++) {
            calls.must(
                    SUBSCRIPTION_CREATE,
                    "topic",
                    "fan-out",
                    "subscription",
                    "s" + i,
                    "shared",
                    "true",
                    "selector",
                    selectors.get(i));
        }
        String id;
        try (JMSContext jms = target.factory().createContext()) {
            Message longValue = jms.createMessage();
            longValue.setStringProperty("s", "a".repeat(Target.size(2_000, 70_000)));
            Message hugeHeader = jms.createMessage();
            hugeHeader.setStringProperty("t", "a".repeat(Target.size(100_000, 2_000_000)));
            for (int i = 0; i < Target.size(10_000, 150_000); i++) {
                hugeHeader.setBooleanProperty("p" + i, true);
            }
            for (Destination destination : List.of(jms.createQueue("scanned"), jms.createTopic("fan-out"))) {
                jms.createProducer().send(destination, longValue).send(destination, hugeHeader);
            }
            id = longValue.getJMSMessageID();
            Destination later = jms.createQueue("later");
            jms.createProducer()
                    .setDeliveryDelay(86_400_000)
                    .send(later, longValue)
                    .send(later, hugeHeader);
        }
        for (String selector : selectors) {
            assertThat(calls.flood(Target.size(2, 8), MESSAGE_PURGE, "name", "scanned", "selector", selector))
                    .isPositive();
            assertThat(calls.flood(2, MESSAGE_MOVE, "from", "scanned", "to", "moved", "selector", selector))
                    .isPositive();
            assertThat(calls.flood(
                            2,
                            MESSAGE_MOVE,
                            "from",
                            "scanned",
                            "to",
                            "subscription:unretained//only",
                            "selector",
                            selector))
                    .isPositive();
            assertThat(calls.flood(2, MESSAGE_PURGE, "name", "subscription:fan-out//s0", "selector", selector))
                    .isPositive();
            assertThat(calls.flood(2, AdminVerb.MESSAGE_DELIVER, "name", "later", "selector", selector))
                    .isPositive();
            assertThat(calls.flood(2, MESSAGE_RETRY, "name", "scanned", "selector", selector))
                    .isPositive();
            calls.must(QUEUE_FORK, "name", "scanned", "new", "fork" + selector.length(), "selector", selector);
            String fork = AdminCalls.json(
                    arguments("name", "scanned", "new", "posted" + selector.length(), "selector", selector));
            assertThat(calls.post(AdminCalls.path(QUEUE_FORK), fork).statusCode())
                    .isEqualTo(200);
        }
        calls.flood(Target.size(16, 128), MESSAGE_PURGE, "name", "scanned", "selector", "a+".repeat(32_000) + "a = 1");
        assertThat(calls.flood(
                        2, MESSAGE_PURGE, "name", "scanned", "selector", "1e308 % 3e-308 + ".repeat(200) + "0 < 0"))
                .isPositive();
        assertThat(calls.flood(
                        2,
                        MESSAGE_PURGE,
                        "name",
                        "scanned",
                        "selector",
                        "''" + " + 3e-308".repeat(16) + " LIKE '%x_x%'"))
                .isPositive();
        String addresses = IntStream.range(0, MessageAddress.MAX_PER_REQUEST)
                .mapToObj(sequence -> new MessageAddress(0, 4, sequence, 0, false).toString())
                .collect(Collectors.joining(","));
        assertThat(calls.flood(CALLERS, MESSAGE_PURGE, "name", "scanned", "messages", addresses))
                .isPositive();
        assertThat(calls.flood(CALLERS, MESSAGE_TRACE, "id", id)).isPositive();
        assertThat(calls.flood(CALLERS, QUEUE_STAT, "name", "scanned")).isPositive();
        assertThat(calls.flood(CALLERS, QUEUE_DIAGNOSE, "name", "scanned")).isPositive();
        assertThat(calls.must(MESSAGE_MOVE, "from", "later", "to", "moved", "delayed", "true")
                        .get(0))
                .containsEntry("affected", "2");
        assertThat(calls.must(MESSAGE_PURGE, "name", "moved", "delayed", "true").get(0))
                .containsEntry("affected", "2");
        assertThat(calls.must(MESSAGE_PURGE, "name", "scanned").get(0)).containsEntry("affected", "2");
        for (String selector : selectors) {
            calls.mustBothWays(QUEUE_REWIND, "name", "scanned", "to", "earliest", "selector", selector);
            calls.mustBothWays(
                    SUBSCRIPTION_REWIND,
                    "topic",
                    "fan-out",
                    "subscription",
                    "s2",
                    "shared",
                    "true",
                    "to",
                    "earliest",
                    "selector",
                    selector);
        }
        calls.must(TOPIC_DELETE, "name", "fan-out", "force", "true");
        calls.flood(2, QUEUE_DELETE, "name", "scanned", "force", "true");
    }

    private static void manyClients(Target target, AdminCalls calls) throws Exception {
        List<Connection> connections = new ArrayList<>();
        try {
            for (int i = 0; i < Target.size(10, 100); i++) {
                Connection connection = target.factory().createConnection();
                connections.add(connection);
                connection.setClientID("c".repeat(8_000) + i);
                for (int s = 0; s < Target.size(2, 10); s++) {
                    Session session = connection.createSession(Session.SESSION_TRANSACTED);
                    Queue queue = session.createQueue("q".repeat(DestinationName.MAX_NAME_LENGTH));
                    session.createConsumer(queue);
                    session.createProducer(queue).send(session.createMessage());
                }
            }
            assertThat(calls.flood(CALLERS, CONNECTION_LIST)).isPositive();
            assertThat(calls.flood(CALLERS, CONNECTION_LIST, "client", "c".repeat(4_000) + "x"))
                    .isPositive();
            assertThat(calls.flood(CALLERS, CONSUMER_LIST, "pattern", "*q".repeat(500) + "*"))
                    .isPositive();
            assertThat(calls.flood(CALLERS, TRANSACTION_LIST)).isPositive();
            assertThat(calls.flood(CALLERS, AdminVerb.PRODUCER_LIST, "pattern", "*q".repeat(500) + "*"))
                    .isPositive();
            assertThat(calls.flood(CALLERS, AdminVerb.CONNECTION_RATES)).isPositive();
            assertThat(calls.must(CONSUMER_LIST, "pattern", "qq*")).hasSize(Target.size(20, 1_000));
            assertThat(calls.flood(CALLERS, AdminVerb.CONNECTION_CLOSE_ALL, "address", "127.0.0.1", "dry-run", "true"))
                    .isPositive();
            String victim = calls.must(CONNECTION_LIST, "client", "ccc0").get(0).getOrDefault("connection", "");
            assertThat(calls.flood(CALLERS, CONNECTION_CLOSE, "connection", victim))
                    .isPositive();
        } finally {
            for (Connection connection : connections) {
                connection.close();
            }
        }
    }

    private static void manyGroups(Target target, AdminCalls calls) throws Exception {
        calls.must(TOPIC_CREATE, "name", "wide", "stream", "true", "partitions", "64");
        String group = "g".repeat(1_000);
        untilRefused(
                Target.size(4, 2_000),
                1,
                i -> calls.tries(GROUP_RESET, arguments("group", group + i, "topic", "wide", "position", "earliest")));
        assertThat(calls.flood(CALLERS, GROUP_LIST)).isPositive();
        assertThat(calls.flood(CALLERS, GROUP_DESCRIBE, "group", group + 0)).isPositive();
        assertThat(calls.flood(CALLERS, GROUP_RESET, "group", group + 0, "position", "2001-01-01T00:00:00Z"))
                .isPositive();
        assertThat(calls.flood(CALLERS, STREAM_OFFSETS, "name", "wide", "at", "2001-01-01T00:00:00Z"))
                .isPositive();
        assertThat(calls.flood(CALLERS, GROUP_DELETE, "group", group + 0)).isPositive();
        calls.must(TOPIC_DELETE, "name", "wide", "force", "true");
    }

    private static void manySubscriptions(Target target, AdminCalls calls) throws Exception {
        for (String name : List.of("s".repeat(TEXT_BYTES - 10), "s")) {
            calls.must(TOPIC_CREATE, "name", "popular", "stream", "true");
            int created = name.length() > DestinationName.MAX_NAME_LENGTH
                    ? untilRefused(
                            Target.size(70, 1_000),
                            16,
                            i -> calls.tries(
                                    SUBSCRIPTION_CREATE,
                                    arguments("topic", "popular", "subscription", name + i, "shared", "true")))
                    : subscribe(target, name);
            assertThat(calls.must(SUBSCRIPTION_LIST, "topic", "popular")).hasSize(created);
            assertThat(calls.must(STREAM_LAG, "name", "popular")).hasSize(created);
            assertThat(calls.flood(CALLERS, SUBSCRIPTION_LIST, "pattern", "*" + "s".repeat(30_000) + "x*"))
                    .isPositive();
            calls.flood(CALLERS, SUBSCRIPTION_LIST);
            calls.flood(CALLERS, AdminVerb.SUBSCRIPTION_DELETE_IDLE, "pattern", "*", "idle", "1s", "dry-run", "true");
            calls.flood(CALLERS, STREAM_LAG, "name", "popular");
            assertThat(calls.flood(CALLERS, TOPIC_STAT, "name", "popular")).isPositive();
            assertThat(calls.flood(
                            CALLERS, SUBSCRIPTION_STAT, "topic", "popular", "subscription", name + 0, "shared", "true"))
                    .isPositive();
            assertThat(calls.flood(
                            2, SUBSCRIPTION_DELETE, "topic", "popular", "subscription", name + 0, "shared", "true"))
                    .isPositive();
            assertThat(calls.flood(2, TOPIC_DELETE, "name", "popular", "force", "true"))
                    .isPositive();
        }
    }

    /** The first two subscriptions share their backlog with others, and the last one goes with its topic. */
    private static void manyKeys(Target target, AdminCalls calls) throws Exception {
        int keys = Target.size(2_000, 1_000_000);
        calls.must(TOPIC_CREATE, "name", "keyed", "stream", "true");
        Map<String, Object> settings =
                Map.of("bootstrap.servers", "127.0.0.1:" + target.kafkaAddress().getPort());
        try (Producer<byte[], byte[]> producer =
                new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < 2 * keys; i++) {
                byte[] key = ByteBuffer.allocate(Integer.BYTES).putInt(i % keys).array();
                Future<?> unused = producer.send(new ProducerRecord<>("keyed", key, key)); // counted below
            }
        }
        calls.must(TOPIC_ALTER, "name", "keyed", "compact", "true");
        Await.until(
                "the stream is compacted",
                () -> String.valueOf(keys)
                        .equals(calls.must(STREAM_OFFSETS, "name", "keyed")
                                .get(0)
                                .get("stored")));
        calls.must(TOPIC_DELETE, "name", "keyed", "force", "true");
    }

    /** One topic feeds many queues through costly selectors, and many topics feed one queue. */
    private static void manyBindings(Target target, AdminCalls calls) throws Exception {
        String name = "b".repeat(DestinationName.MAX_NAME_LENGTH - 5);
        String selector = "s LIKE '%b%' OR ".repeat(100) + "TRUE";
        int count = Target.size(8, 300);
        for (int i = 0; i <= count; i++) {
            calls.must(TOPIC_CREATE, "name", name + i);
            calls.must(QUEUE_CREATE, "name", name + i);
        }
        for (int i = 1; i <= count; i++) {
            calls.must(AdminVerb.TOPIC_BIND, "topic", name + 0, "queue", name + i, "selector", selector);
            calls.must(AdminVerb.TOPIC_BIND, "topic", name + i, "queue", name + 0);
        }
        try (JMSContext jms = target.factory().createContext(JMSContext.SESSION_TRANSACTED)) {
            for (int i = 0; i < 100; i++) {
                jms.createProducer().setProperty("s", "a".repeat(2_000)).send(jms.createTopic(name + 0), "");
            }
            jms.commit();
        }
        assertThat(calls.flood(2, AdminVerb.TOPIC_UNBIND, "topic", name + 0, "queue", name + 1))
                .isPositive();
        assertThat(calls.must(QUEUE_STAT, "name", name + 1).get(0)).containsEntry("messages", "100");
        assertThat(calls.flood(CALLERS, AdminVerb.TOPIC_BIND, "topic", name + 0, "queue", name + 1))
                .isPositive();
        assertThat(calls.flood(CALLERS, AdminVerb.TOPIC_BINDINGS)).isPositive();
        for (int i = 0; i <= count; i++) {
            calls.must(QUEUE_DELETE, "name", name + i, "force", "true");
        }
        assertThat(calls.must(AdminVerb.TOPIC_BINDINGS)).isEmpty();
        for (int i = 0; i <= count; i++) {
            calls.must(TOPIC_DELETE, "name", name + i);
        }
    }

    private static void manyIdleQueues(Target target, AdminCalls calls) throws Exception {
        String idle = Target.size(1, 10_000) + "ms";
        assertThat(untilRefused(
                        Target.size(100, 10_000),
                        16,
                        i -> calls.tries(QUEUE_CREATE, arguments("name", "idle." + i, "delete-after-idle", idle))))
                .isPositive();
        Await.until(
                "the idle queues are gone",
                () -> calls.must(QUEUE_LIST, "pattern", "idle.*", "limit", "1").isEmpty());
    }

    private static void deepBacklogs(Target target, AdminCalls calls) throws Exception {
        int messages = Target.size(10_000, 3_000_000);
        calls.must(TOPIC_CREATE, "name", "deep", "stream", "true");
        for (String name : List.of("first", "second", "third")) {
            calls.must(SUBSCRIPTION_CREATE, "topic", "deep", "subscription", name, "shared", "true");
        }
        Map<String, Object> settings =
                Map.of("bootstrap.servers", "127.0.0.1:" + target.kafkaAddress().getPort());
        try (Producer<byte[], byte[]> producer =
                new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            ProducerRecord<byte[], byte[]> empty = new ProducerRecord<>("deep", new byte[0]);
            for (int i = 0; i < messages; i++) {
                Future<?> unused = producer.send(empty); // the depth is checked below
            }
        }
        assertThat(calls.flood(CALLERS, STREAM_TRIM, "name", "deep", "before", "latest"))
                .isPositive();
        calls.must(SUBSCRIPTION_DELETE, "topic", "deep", "subscription", "first", "shared", "true");
        try (JMSContext jms = target.factory().createContext()) {
            jms.unsubscribe("second");
        }
        assertThat(calls.must(SUBSCRIPTION_LIST, "topic", "deep"))
                .singleElement()
                .satisfies(row -> assertThat(row).containsEntry("messages", String.valueOf(messages)));
        calls.must(TOPIC_DELETE, "name", "deep", "force", "true");
    }

    /** Subscribing is quicker than the verb, which reads the topic's statistics each time. */
    private static int subscribe(Target target, String name) throws Exception {
        try (Connection connection = target.factory().createConnection()) {
            return untilRefused(Target.size(70, 32_000), 16, i -> {
                try (Session session = connection.createSession()) {
                    session.createSharedDurableConsumer(session.createTopic("popular"), name + i);
                    return true;
                } catch (JMSException e) {
                    assertThat(e).isInstanceOf(ResourceAllocationException.class);
                    return false;
                }
            });
        }
    }

    /** Even the quick size makes the list of queues longer than a frame. */
    private static void manyDestinations(Target target, AdminCalls calls) throws Exception {
        String name = WIDE.repeat(DestinationName.MAX_NAME_LENGTH - 5);
        untilRefused(Target.size(20, 1_500), 16, i -> calls.tries(TOPIC_CREATE, arguments("name", name + i)));
        int queues = untilRefused(
                Target.size(1_500, 20_000), 16, i -> calls.tries(QUEUE_CREATE, arguments("name", name + i)));
        assertThat(calls.must(QUEUE_LIST, "pattern", WIDE + "*"))
                .hasSize(queues)
                .hasSizeGreaterThanOrEqualTo(1_500);
        for (AdminVerb list : List.of(QUEUE_LIST, TOPIC_LIST)) {
            assertThat(calls.flood(CALLERS, list)).isPositive();
            assertThat(calls.flood(CALLERS, list, "pattern", "*".repeat(TEXT_BYTES - 1) + "x"))
                    .isPositive();
            assertThat(calls.flood(CALLERS, list, "pattern", ("*" + WIDE).repeat(500) + "*x*"))
                    .isPositive();
        }
        AdminCalls.inParallel(
                CALLERS,
                CALLERS,
                i -> calls.post(
                        AdminCalls.path(QUEUE_LIST) + "?details=true&sort=-name&count=" + Target.size(50, 1_000),
                        "{}"));
        assertThat(calls.flood(CALLERS, TOPIC_LAYOUT)).isPositive();
        assertThat(calls.flood(CALLERS, AdminVerb.DESTINATION_APPLY_RULES, "pattern", WIDE + "*"))
                .isPositive();
        assertThat(calls.flood(CALLERS, NODE_STAT)).isPositive();
        AdminCalls.inParallel(CALLERS, CALLERS, i -> calls.get("/metrics"));
        calls.flood(CALLERS, NODE_BACKUP, "label", "b".repeat(100));
        for (AdminVerb verb : List.of(AdminVerb.QUEUE_DELETE_IDLE, AdminVerb.TOPIC_DELETE_IDLE)) {
            assertThat(calls.flood(CALLERS, verb, "pattern", WIDE + "*", "idle", "1s", "dry-run", "true"))
                    .isPositive();
            assertThat(calls.flood(2, verb, "pattern", WIDE + "*10", "idle", "1s"))
                    .isPositive();
        }
    }

    private static void largestPolicy(Target target, AdminCalls calls) throws Exception {
        String rights = "send,consume,browse,create,manage";
        calls.must(ACL_GRANT, "principal", "anonymous", "rights", "admin");
        calls.flood(
                2,
                ACL_GRANT,
                "principal",
                "user:" + "u".repeat(60_000),
                "rights",
                "monitor,".repeat(8_000) + "monitor");
        calls.flood(
                2,
                ACL_REVOKE,
                "principal",
                "user:" + "u".repeat(60_000),
                "rights",
                "monitor,".repeat(8_000) + "monitor");
        untilRefused(
                Target.size(20, 4_000),
                2,
                i -> calls.tries(
                        ACL_GRANT, arguments("principal", "anonymous", "rights", rights, "on", "*" + i + "*")));
        calls.flood(CALLERS, ACL_ENABLE);
        assertThat(calls.flood(CALLERS, ACL_LIST)).isPositive();
        assertThat(calls.flood(CALLERS, ACL_STATUS)).isPositive();
        assertThat(calls.flood(CALLERS, ACL_REVOKE, "principal", "anonymous", "rights", rights, "on", "*0*"))
                .isPositive();
        assertThat(calls.flood(CALLERS, ACL_ASSIGN, "principal", "anonymous", "role", "r"))
                .isPositive();
        assertThat(calls.flood(CALLERS, ACL_UNASSIGN, "principal", "anonymous", "role", "r"))
                .isPositive();
        assertThat(calls.flood(CALLERS, ACL_LIMIT, "principal", "user:u", "rate", "1"))
                .isPositive();
        assertThat(calls.flood(CALLERS, ACL_DISABLE)).isPositive();
    }

    /** Creates up to so many things; returns how many were accepted. */
    private static int untilRefused(int most, int threads, IntPredicate create) throws Exception {
        AtomicInteger created = new AtomicInteger();
        AtomicBoolean full = new AtomicBoolean();
        AdminCalls.inParallel(threads, most, number -> {
            if (!full.get() && create.test(number)) {
                created.incrementAndGet();
            } else {
                full.set(true);
            }
        });
        return created.get();
    }
}
