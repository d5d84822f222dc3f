package io.corduroy.server.config;

import io.corduroy.membership.Discovery;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.value.NearestName;
import io.corduroy.transport.secret.SharedSecret;
import io.corduroy.transport.tls.TlsOptions;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** All settings, in the order in which they are printed. */
public final class Settings {

    private static final long KIB = 1L << 10;
    private static final long MIB = 1L << 20;
    private static final long GIB = 1L << 30;

    public static final Setting<Integer> NODE_ID =
            Setting.of("node.id", ValueType.integer(1, 65_535), 1, "ID of this node; unique within a cluster.");

    public static final Setting<String> NODE_ZONE = Setting.of(
            "node.zone",
            ValueType.zone(),
            "",
            "Availability zone or rack of this node. A cluster spreads replicas over zones, and Kafka clients see it as broker.rack.");

    public static final Setting<Optional<Path>> NODE_DATA = Setting.of(
            "node.data",
            ValueType.path(),
            Optional.empty(),
            "Data directory. Empty: messages are kept in memory and lost when the node stops; a server then needs --in-memory.");

    public static final Setting<Optional<Path>> NODE_BACKUPS = Setting.of(
            "node.backups",
            ValueType.path(),
            Optional.empty(),
            "Where \"corduroy backup NAME\" creates backups, preferably on another disk. Empty: backups under node.data.");

    public static final Setting<Optional<Path>> NODE_DEFINITIONS = Setting.of(
            "node.definitions",
            ValueType.path(),
            Optional.empty(),
            "Definitions file that is imported before a port opens: by a standalone server at every start, and by a cluster at its first start. Give it to every node.");

    public static final Setting<Long> NODE_MEMORY = Setting.of(
            "node.memory",
            ValueType.bytes(16 * MIB, 1_024 * GIB),
            256 * MIB,
            "Memory for messages when there is no data directory. When it is full, sends are rejected.");

    public static final Setting<Boolean> NODE_KEEP_OPEN = Setting.of(
            "node.keep-open",
            ValueType.flag(),
            false,
            "Keep an embedded broker (corduroy:embedded:DIR) running after its last connection closes.");

    public static final Setting<Integer> NODE_PARTITIONS = Setting.of(
            "node.partitions",
            ValueType.integer(1, 256),
            1,
            "Initial number of log partitions. Names are hashed by it, so it stays the same after \"corduroy cluster grow\".");

    public static final Setting<Integer> NODE_HEAP_SHARE = Setting.of(
            "node.heap-share",
            ValueType.integer(1, 100),
            100,
            "Percentage of the JVM's maximum heap from which all memory limits derive.",
            "Lower it when an embedded broker shares the heap with an application.");

    public static final Setting<Long> NODE_PARTITION_MEMORY = Setting.of(
            "node.partition-memory",
            ValueType.bytes(0, 1_024 * GIB),
            0L,
            "Heap per partition, 32MiB or more. 0 divides the node's heap by the number of partitions.",
            "The memory limits derive from it. Below 1GiB it also lowers the log caches and buffers that are not set explicitly.");

    public static final Setting<Integer> NODE_LOOPS = Setting.of(
            "node.loops",
            ValueType.integerOr("auto", 1, 256),
            0,
            "Event loop threads for connections and partitions. The Kafka listener has as many of its own; OpenWire, AMQP, STOMP and Artemis Core share another set.",
            "auto: one on a machine with up to two processors, otherwise one per processor, up to 16.");

    public static final Setting<Long> NODE_SHUTDOWN_TIMEOUT = Setting.of(
            "node.shutdown-timeout",
            ValueType.durationMs("1s", "10m"),
            30_000L,
            "Time limit for flushing the logs in a clean shutdown. After it the shutdown continues; confirmed messages are not lost.");

    public static final Setting<Long> NODE_STALL_TIMEOUT = Setting.of(
            "node.stall-timeout",
            ValueType.durationMs("100ms", "1h"),
            10_000L,
            "An event loop that runs no task for this long has its stack logged, and /health/live fails until it runs again.");

    public static final Setting<Map<Integer, ListenAddress>> CLUSTER_NODES = Setting.of(
            "cluster.nodes",
            ValueType.nodes(),
            Map.of(),
            "Node IDs and peer addresses: 1=10.0.0.1:9760, 2=10.0.0.2:9760, 3=10.0.0.3:9760. Each node also uses the next port.",
            "New cluster: all nodes (preferably an odd number), identical on each node.",
            "Joining: this node and some current members. Empty: standalone.");

    public static final Setting<String> CLUSTER_NAME = Setting.of(
            "cluster.name",
            ValueType.text("any text"),
            "corduroy",
            "Cluster name. Nodes with a different name are rejected.");

    public static final Setting<Discovery> CLUSTER_DISCOVERY = Setting.of(
            "cluster.discovery",
            ValueType.discovery(),
            Discovery.NODES,
            "How running nodes are discovered: from cluster.nodes, from a DNS name (all nodes use the same port),",
            "or from a database table. Voting membership always comes from cluster.nodes.");

    public static final Setting<Optional<Path>> CLUSTER_STACK = Setting.of(
            "cluster.stack",
            ValueType.path(),
            Optional.empty(),
            "Custom JGroups stack file, for discovery methods that cluster.discovery does not offer.");

    public static final Setting<String> CLUSTER_SECRET = Setting.of(
            "cluster.secret",
            ValueType.text("16 characters or more, or empty"),
            "",
            "Shared secret that authenticates nodes to each other; preferably set through the environment.",
            "It does not encrypt traffic; use cluster.tls for that.");

    public static final Setting<SharedSecret.Use> CLUSTER_AUTHENTICATION = Setting.of(
            "cluster.authentication",
            ValueType.oneOf(SharedSecret.Use.class),
            SharedSecret.Use.REQUIRED,
            "required: peer ports beyond loopback need cluster.secret or cluster.tls. off: any host that reaches them can act as any user.",
            "A running cluster gets a secret by going from off over optional to required; only the last rejects other hosts.");

    /** TLS between nodes. */
    public static final TlsSection CLUSTER_TLS = TlsSection.betweenNodes("cluster.tls");

    public static final Setting<Long> CLUSTER_KEEP_FOR_ABSENT = Setting.of(
            "cluster.keep-for-absent",
            ValueType.bytes(0, 1_024 * GIB),
            256 * MIB,
            "Log retained per partition so that an offline replica can catch up.",
            "A replica that is further behind fetches the whole log.");

    public static final Setting<Long> CLUSTER_COPY_RATE = Setting.of(
            "cluster.copy-rate",
            ValueType.bytes(MIB, 1_024 * GIB),
            64 * MIB,
            "Maximum bytes per second for fetching whole logs, also by a mirror, and for writing backups.");

    public static final Setting<Optional<ListenAddress>> CLUSTER_BIND = Setting.of(
            "cluster.bind",
            ValueType.addressOrNone(),
            Optional.empty(),
            "Local address for connections from other nodes, such as 0.0.0.0:9760 behind NAT; the next port is bound too.",
            "Empty: this node's entry in cluster.nodes, which is always the address that is advertised.");

    public static final Setting<Long> CLUSTER_SCRUB_RATE = Setting.of(
            "cluster.scrub-rate",
            ValueType.bytes(0, 1_024 * GIB),
            4 * MIB,
            "Bytes per second that this node reads at most to verify the checksums of its replicas. 0 disables the scrub.");

    public static final Setting<Long> CLUSTER_SCRUB_INTERVAL = Setting.of(
            "cluster.scrub-interval",
            ValueType.durationMs("100ms", "8760h"),
            60_000L,
            "Pause between the end of one scrub of a replica and the start of the next.");

    public static final Setting<ListenAddress> LISTEN_ADDRESS = Setting.of(
            "listen.address",
            ValueType.address(),
            new ListenAddress("127.0.0.1", 9750),
            "Bind address for clients. 0.0.0.0 means all interfaces. Beyond loopback, every listener needs authentication or login.anonymous.");

    public static final Setting<Optional<ListenAddress>> LISTEN_ADVERTISED = Setting.of(
            "listen.advertised",
            ValueType.addressOrNone(),
            Optional.empty(),
            "Client address that this node advertises in a cluster, if it differs from listen.address (proxy, container).");

    public static final Setting<Integer> LISTEN_MAX_CONNECTIONS = Setting.of(
            "listen.max-connections",
            ValueType.integer(1, 1_000_000),
            10_000,
            "Maximum number of client connections; further ones are rejected. The default is lowered to fit a small heap.");

    public static final Setting<Long> LISTEN_HANDSHAKE_TIMEOUT = Setting.of(
            "listen.handshake-timeout",
            ValueType.durationMs("100ms", "5m"),
            10_000L,
            "A client that has not completed the handshake within this time is disconnected.");

    public static final Setting<Long> LISTEN_HEARTBEAT = Setting.of(
            "listen.heartbeat",
            ValueType.durationMs("100ms", "10m"),
            10_000L,
            "Interval of heartbeats on idle connections to listen.address, in both directions; at most a third of listen.idle-timeout is used."
                    + " A client that misses three reconnects. In a cluster the default is 1s.");

    public static final Setting<Long> LISTEN_IDLE_TIMEOUT = Setting.of(
            "listen.idle-timeout",
            ValueType.durationMs("1s", "1h"),
            30_000L,
            "A client of listen.address that sends nothing for this long is disconnected, and reconnects.");

    public static final Setting<Long> LISTEN_WRITE_BUFFER = Setting.of(
            "listen.write-buffer",
            ValueType.bytes(64 * KIB, GIB),
            MIB,
            "Maximum unsent bytes per client connection. Dispatch to that client pauses above it.");

    public static final Setting<Boolean> TLS_ENABLED = Setting.of(
            "tls.enabled",
            ValueType.flag(),
            false,
            "Use TLS for client connections (URL scheme corduroy+ssl). The other tls settings are refused without it.");

    public static final Setting<Optional<Path>> TLS_CERTIFICATES = Setting.of(
            "tls.certificates",
            ValueType.path(),
            Optional.empty(),
            "PEM file with the server's certificate chain. Alternative: tls.key-store.");

    public static final Setting<Optional<Path>> TLS_PRIVATE_KEY = Setting.of(
            "tls.private-key",
            ValueType.path(),
            Optional.empty(),
            "PEM file with the server's private key (PKCS#8, PKCS#1 or SEC1).");

    public static final Setting<String> TLS_KEY_PASSWORD = Setting.of(
            "tls.key-password",
            ValueType.text("any text, empty for an unencrypted key"),
            "",
            "Password of the private key; preferably set through the environment.");

    public static final Setting<Optional<Path>> TLS_KEY_STORE =
            Setting.of("tls.key-store", ValueType.path(), Optional.empty(), "PKCS12 or JKS file instead of PEM files.");

    public static final Setting<String> TLS_KEY_STORE_PASSWORD =
            Setting.of("tls.key-store-password", ValueType.text("any text"), "", "Password of the key store.");

    public static final Setting<Optional<Path>> TLS_TRUSTED = Setting.of(
            "tls.trusted",
            ValueType.path(),
            Optional.empty(),
            "PEM file with the CA certificates that verify client certificates.");

    public static final Setting<TlsOptions.ClientAuth> TLS_CLIENT_AUTH = Setting.of(
            "tls.client-auth",
            ValueType.oneOf(TlsOptions.ClientAuth.class),
            TlsOptions.ClientAuth.NONE,
            "Client certificate authentication (mutual TLS): off, optional or required.");

    /** The certificate settings for client connections. */
    public static final TlsSection TLS = new TlsSection(
            TLS_ENABLED,
            TLS_CERTIFICATES,
            TLS_PRIVATE_KEY,
            TLS_KEY_PASSWORD,
            TLS_KEY_STORE,
            TLS_KEY_STORE_PASSWORD,
            TLS_TRUSTED);

    public static final Setting<Optional<Path>> LOGIN_USERS = Setting.of(
            "login.users",
            ValueType.path(),
            Optional.empty(),
            "File with user names and password hashes, written by \"corduroy user add\". Changes apply without a restart.",
            "Without it, login.jaas, login.certificate or login.oauth.issuer, authentication is off and any credentials are accepted.");

    public static final Setting<Boolean> LOGIN_ANONYMOUS = Setting.of(
            "login.anonymous",
            ValueType.flag(),
            false,
            "Accept clients that do not log in: on listeners beyond loopback if authentication is off, and beside the users if it is on.");

    public static final Setting<Boolean> LOGIN_POPULATE_USER_ID = Setting.of(
            "login.populate-user-id",
            ValueType.flag(),
            false,
            "With authentication: set JMSXUserID on every message to the authenticated sender.",
            "If false, a client can request it with the URL option jmsxProperties=JMSXUserID.");

    public static final Setting<DurabilityMode> LOG_DURABILITY = Setting.of(
            "log.durability",
            ValueType.oneOf(DurabilityMode.class),
            DurabilityMode.FSYNC,
            "When a send, an acknowledgment or a commit is confirmed:",
            "  fsync       after fsync (in a cluster: on a quorum). Survives power loss.",
            "  replicated  after a quorum has written it to the page cache; fsync every second. Survives kill -9 of all nodes",
            "              and power loss of a minority (majority: see \"corduroy cluster recover\"). Standalone: same as os.",
            "  os          after the write to the page cache; fsync every second. Survives kill -9, not power loss. Standalone only.");

    public static final Setting<Long> LOG_SEGMENT_SIZE = Setting.of(
            "log.segment-size",
            ValueType.bytes(8 * MIB, GIB),
            64 * MIB,
            "Size of log segment files. A segment is deleted when it holds no live data.");

    public static final Setting<Long> LOG_TAIL_CACHE = Setting.of(
            "log.tail-cache",
            ValueType.bytes(MIB, 64 * GIB),
            4 * MIB,
            "Cache per partition for the most recent writes, so that consumers that keep up do not read from disk. The default grows to 16MiB on a large machine.",
            "Larger values usually cost more in garbage collection than they save in reads.");

    public static final Setting<Long> LOG_READ_CACHE = Setting.of(
            "log.read-cache",
            ValueType.bytes(MIB, 64 * GIB),
            32 * MIB,
            "Read-ahead cache per partition, for consumers of a backlog. NON_PERSISTENT messages get a further quarter of it, and decompressed Kafka batches a further half.");

    public static final Setting<Long> BACKLOG_MEMORY = Setting.of(
            "log.backlog-memory",
            ValueType.bytes(MIB, 64 * GIB),
            32 * MIB,
            "Memory per partition for the index of queued messages (8 bytes or more per message).",
            "The rest of the index is paged to disk.");

    public static final Setting<Long> LOG_MAX_PENDING = Setting.of(
            "log.max-pending",
            ValueType.bytes(MIB, 16 * GIB),
            32 * MIB,
            "Maximum bytes per partition waiting for the disk. Above it the server stops reading from producers.");

    public static final Setting<Long> LOG_RESERVE = Setting.of(
            "log.reserve",
            ValueType.bytes(0, 512 * MIB),
            16 * MIB,
            "Space that each log partition preallocates, to go on consuming and deleting when the disk is full.",
            "A quarter of log.segment-size at most.");

    public static final Setting<Long> LOG_ALIGNMENT = Setting.of(
            "log.alignment",
            ValueType.bytes(1, 64 * KIB),
            1L,
            "Pad each fsync to a multiple of this size (a power of two). 1B adds no padding; use 4KiB on a device",
            "that can corrupt a block while rewriting it.");

    public static final Setting<Long> LOG_CHECKPOINT_BYTES = Setting.of(
            "log.checkpoint-bytes",
            ValueType.bytes(MIB, 1_024 * GIB),
            64 * MIB,
            "Log growth between checkpoints, which bounds the log replayed at restart.",
            "Large checkpoints are written less often, to limit write amplification.");

    public static final Setting<Long> MESSAGE_MAX_SIZE = Setting.of(
            "message.max-size",
            ValueType.bytes(KIB, 1_024 * GIB),
            4 * GIB,
            "Maximum size of a message body; larger messages are rejected.");

    public static final Setting<Long> MESSAGE_WHOLE_SIZE = Setting.of(
            "message.whole-size",
            ValueType.bytes(4 * KIB, 3 * MIB),
            MIB,
            "Large-message threshold: larger bodies are sent and stored in chunks. A stream refuses them from JMS clients, and it is the default limit for a Kafka record.");

    public static final Setting<Long> MESSAGE_PIECE_SIZE = Setting.of(
            "message.piece-size", ValueType.bytes(4 * KIB, 3 * MIB), 256 * KIB, "Chunk size for large messages.");

    public static final Setting<Boolean> AUTO_CREATE = Setting.of(
            "destinations.auto-create",
            ValueType.flag(),
            true,
            "Create queues and topics on first use. If false, use \"corduroy queue create\" and \"corduroy topic create\".");

    public static final Setting<Long> GRACE_PERIOD = Setting.of(
            "delivery.grace-period",
            ValueType.durationMs("0", "1h"),
            10_000L,
            "How long a disconnected client's unacknowledged messages stay reserved for it, and how long a restarted",
            "server waits for clients to reconnect before it redelivers their messages.");

    public static final Setting<Boolean> METRICS_JMX =
            Setting.of("metrics.jmx", ValueType.flag(), true, "Publish metrics as JMX MBeans (io.corduroy:*).");

    public static final Setting<Boolean> METRICS_JMX_ADMINISTRATION = Setting.of(
            "metrics.jmx-administration",
            ValueType.flag(),
            false,
            "With metrics.jmx, also register the Administration MBean. Any JMX client with write access",
            "can then run every command, regardless of ACLs.");

    public static final Setting<Integer> METRICS_HTTP_PORT = Setting.of(
            "metrics.http-port",
            ValueType.integerOr("off", 1, 65_535),
            0,
            "Serve Prometheus metrics at http://127.0.0.1:PORT/metrics, to the same users as at http.address.");

    public static final Setting<Integer> METRICS_MAX_DESTINATIONS = Setting.of(
            "metrics.max-destinations",
            ValueType.integer(0, 100_000),
            100,
            "Maximum number of destinations per log partition with their own metrics, deepest first. The rest are summed as \"others\".");

    /** Where the settings that a rule may override live. */
    static final String DESTINATION_DEFAULTS = "destinations.defaults";

    /** The key of the list of rules. */
    static final String DESTINATION_RULES = "destinations.rules";

    /** The destination settings, under the names that commands use too. */
    static final List<Setting<String>> OF_DESTINATIONS = Arrays.stream(DestinationSetting.values())
            .map(setting -> Setting.of(
                    DESTINATION_DEFAULTS + "." + setting.key(),
                    ValueType.ofDestination(setting),
                    setting.textIn(DestinationSettings.DEFAULTS),
                    setting.description()))
            .toList();

    private static final List<Setting<?>> BEFORE_CLUSTER_TLS = List.of(
            NODE_ID,
            NODE_ZONE,
            NODE_DATA,
            NODE_BACKUPS,
            NODE_DEFINITIONS,
            NODE_MEMORY,
            NODE_KEEP_OPEN,
            NODE_PARTITIONS,
            NODE_HEAP_SHARE,
            NODE_PARTITION_MEMORY,
            NODE_LOOPS,
            NODE_SHUTDOWN_TIMEOUT,
            NODE_STALL_TIMEOUT,
            CLUSTER_NODES,
            CLUSTER_BIND,
            CLUSTER_NAME,
            CLUSTER_DISCOVERY,
            CLUSTER_STACK,
            CLUSTER_KEEP_FOR_ABSENT,
            CLUSTER_COPY_RATE,
            CLUSTER_SCRUB_RATE,
            CLUSTER_SCRUB_INTERVAL,
            CLUSTER_SECRET,
            CLUSTER_AUTHENTICATION);

    private static final List<Setting<?>> BEFORE_DESTINATIONS = List.of(
            LISTEN_ADDRESS,
            LISTEN_ADVERTISED,
            LISTEN_MAX_CONNECTIONS,
            LISTEN_HANDSHAKE_TIMEOUT,
            LISTEN_HEARTBEAT,
            LISTEN_IDLE_TIMEOUT,
            LISTEN_WRITE_BUFFER,
            TLS_ENABLED,
            TLS_CERTIFICATES,
            TLS_PRIVATE_KEY,
            TLS_KEY_PASSWORD,
            TLS_KEY_STORE,
            TLS_KEY_STORE_PASSWORD,
            TLS_TRUSTED,
            TLS_CLIENT_AUTH,
            LOGIN_USERS,
            LoginSettings.CERTIFICATE,
            LoginSettings.JAAS,
            LoginSettings.JAAS_ENTRY,
            LoginSettings.JAAS_GROUP_CLASSES,
            LoginSettings.SUPERUSERS,
            LoginSettings.IGNORE_STORED_USERS,
            LOGIN_ANONYMOUS,
            LOGIN_POPULATE_USER_ID,
            OAuthSettings.ISSUER,
            OAuthSettings.AUDIENCE,
            OAuthSettings.REQUIRED_CLAIMS,
            OAuthSettings.JWKS_URL,
            OAuthSettings.JWKS_FILE,
            OAuthSettings.JWKS_TOKEN_FILE,
            OAuthSettings.TRUSTED,
            OAuthSettings.USER_CLAIM,
            OAuthSettings.GROUP_CLAIMS,
            OAuthSettings.ALGORITHMS,
            OAuthSettings.CLOCK_SKEW,
            OAuthSettings.JWKS_MAX_AGE,
            OAuthSettings.JWKS_MIN_INTERVAL,
            LOG_DURABILITY,
            LOG_SEGMENT_SIZE,
            LOG_TAIL_CACHE,
            LOG_READ_CACHE,
            BACKLOG_MEMORY,
            LOG_MAX_PENDING,
            LOG_RESERVE,
            LOG_ALIGNMENT,
            LOG_CHECKPOINT_BYTES,
            MESSAGE_MAX_SIZE,
            MESSAGE_WHOLE_SIZE,
            MESSAGE_PIECE_SIZE,
            AUTO_CREATE);

    private static final List<Setting<?>> AFTER_DESTINATIONS = List.of(
            GRACE_PERIOD,
            HttpSettings.ADDRESS,
            HttpSettings.TLS,
            HttpSettings.ALLOWED_HOSTS,
            HttpSettings.METRICS_USERS,
            HttpSettings.JOLOKIA,
            KafkaSettings.ADDRESS,
            KafkaSettings.ADVERTISED,
            KafkaSettings.MAX_REQUEST_SIZE,
            KafkaSettings.DEFAULT_PARTITIONS,
            KafkaSettings.INITIAL_REBALANCE_DELAY,
            KafkaSettings.GROUP_HEARTBEAT_INTERVAL,
            KafkaSettings.GROUP_SESSION_TIMEOUT,
            GatewaySettings.OPENWIRE_ADDRESS,
            GatewaySettings.OPENWIRE_IDLE_TIMEOUT,
            GatewaySettings.AMQP_ADDRESS,
            GatewaySettings.AMQP_FORCE_DURABLE,
            GatewaySettings.AMQP_IDLE_TIMEOUT,
            GatewaySettings.STOMP_ADDRESS,
            GatewaySettings.STOMP_FORCE_PERSISTENT,
            GatewaySettings.STOMP_IDLE_TIMEOUT,
            GatewaySettings.ARTEMIS_ADDRESS,
            GatewaySettings.ARTEMIS_ADVERTISED,
            GatewaySettings.WEBSOCKET_ADDRESS,
            GatewaySettings.WEBSOCKET_ALLOWED_ORIGINS,
            GatewaySettings.MAX_MESSAGE_SIZE,
            GatewaySettings.OVERSIZED_GRACE,
            GatewaySettings.NAME_SYNTAX,
            GatewaySettings.DEFAULT_KINDS,
            MirrorSettings.KEEP,
            MirrorSettings.INTERVAL,
            MirrorSettings.METRICS_ADDRESS,
            METRICS_JMX,
            METRICS_JMX_ADMINISTRATION,
            METRICS_HTTP_PORT,
            METRICS_MAX_DESTINATIONS);

    /** All of them, in order. */
    public static final List<Setting<?>> ALL = Stream.of(
                    BEFORE_CLUSTER_TLS, CLUSTER_TLS.all(), BEFORE_DESTINATIONS, OF_DESTINATIONS, AFTER_DESTINATIONS)
            .<Setting<?>>flatMap(List::stream)
            .toList();

    /** What a section is about, where its name does not say it. */
    static final Map<String, String> SECTION_COMMENTS = Map.ofEntries(
            Map.entry("node", "The process."),
            Map.entry("cluster", "Clustering and replication."),
            Map.entry("cluster.tls", "TLS between nodes."),
            Map.entry("listen", "Client connections."),
            Map.entry("tls", "TLS for clients."),
            Map.entry("login", "Authentication."),
            Map.entry("login.oauth", "OAuth 2 and OpenID Connect."),
            Map.entry("log", "Storage."),
            Map.entry("message", "Limits of a single message."),
            Map.entry("destinations", "Queues and topics."),
            Map.entry(
                    "destinations.defaults",
                    "Settings of new destinations, unless a rule overrides them. \"corduroy queue alter\" changes existing ones."),
            Map.entry("delivery", "Consumers."),
            Map.entry("mirror", "Mirroring to another site."),
            Map.entry("metrics", "Monitoring."));

    private Settings() {}

    /** The end of a message about an unknown key; the whole list would be long, so it says where to find it. */
    static String hint(String unknown) {
        return NearestName.find(unknown, ALL.stream().map(Setting::key).toList())
                .map(key -> "; did you mean \"" + key + "\"?")
                .orElse("; \"corduroy server config\" lists all settings");
    }

    /** Whether there is a setting of this name. */
    public static boolean isKey(String key) {
        return find(key).isPresent();
    }

    /** The setting with a key. */
    public static Optional<Setting<?>> find(String key) {
        return ALL.stream().filter(setting -> setting.key().equals(key)).findFirst();
    }
}
