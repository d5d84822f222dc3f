package io.corduroy.server.health;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** What can be wrong with a node. The keys appear in commands, metrics and peer notes, so they never change. */
public enum ProblemKind {
    DISK_STALLED(true, "Check the device and its connection; the node recovers when the disk responds."),
    DISK_FAILING(true, "Check whether the file system is read-only or the device has failed, then restart the node."),
    DISK_FULL(true, "Free or add space, or consume or delete messages; the node recovers by itself."),
    DISK_SLOW(false, "Check the device and what else uses it."),
    DISK_LOW(false, "Free or add space, consume the backlog, or shorten retention."),
    LOOP_STALLED(true, "See the stack in the node's log, and restart the node if it lasts."),
    PARTITION_STOPPED(true, "Remove the cause that the node's log gives, then restart the node."),
    OUT_OF_SOCKETS(true, "Look for clients that leak connections, or raise the open-file limit."),
    FENCED(true, "Use the other site. If none serves the clients, see \"corduroy mirror unfence --help\"."),
    MIRROR_LAGGING(false, "Run \"corduroy mirror status\" on the mirror, and check its link and its disk."),
    MIRROR_ABSENT(false, "Start the mirror, or run \"corduroy mirror forget\" if it is retired."),
    NODE_UNREACHABLE(false, "Start the node, or check both of its peer ports."),
    PARTITION_OFFLINE(true, "Run \"corduroy cluster partitions\", and bring a majority of the replicas back."),
    OUT_OF_SYNC(false, "Run \"corduroy cluster partitions\" for the reason. Do not stop another node."),
    FEW_REPLICAS(false, "Start enough nodes and run \"corduroy cluster rebalance\", or lower the replication factor."),
    CERTIFICATE_EXPIRED(true, ProblemKind.RENEW),
    CERTIFICATE_EXPIRING(false, ProblemKind.RENEW),
    FENCE_PENDING(
            false,
            "Let this node reach the former source. If that is fenced by hand or gone for good, delete source-to-fence in the data directory."),
    PEER_PORT_OPEN(
            false,
            "Give the cluster a secret and remove cluster.authentication, by the steps in docs/clustering.md. Until then, only a firewall keeps other hosts from joining and reading all messages."),
    CLOCK_SKEW(
            false,
            "Synchronize the clocks; no restart is needed. Until then, messages expire or fall due at the wrong time."),
    NO_QUORUM(
            true,
            "Start or reconnect the nodes that \"corduroy cluster status\" shows as gone. If their disks are lost, see \"corduroy cluster recover --help\"."),
    NODE_REMOVED(false, "Shut this node down, and use the others."),
    VIEW_MISMATCH(
            false,
            "The node joins the membership group again by itself. If the problem lasts, check that its name leads to it and that both peer ports are open between all nodes."),
    STATE_REPAIRED(
            false,
            "See \"repairing the state\" in the node's log for the subscriptions that get messages again. The problem ends when the node restarts."),
    RULES_NOT_APPLIED(
            false,
            "Start every node with the same rules. Then read \"corduroy destination apply-rules --dry-run\", and run it without that flag.");

    private static final String RENEW =
            "Replace its files; no restart is needed. If you have, look for \"cannot reload\" in the node's log.";

    private final boolean critical;
    private final String remedy;

    ProblemKind(boolean critical, String remedy) {
        this.critical = critical;
        this.remedy = remedy;
    }

    /** Empty for an unknown key. */
    public static Optional<ProblemKind> named(String key) {
        return Stream.of(values()).filter(kind -> kind.key().equals(key)).findFirst();
    }

    /** Such as {@code disk-full}. */
    public String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** As in the alert rules. */
    public String severity() {
        return critical ? "critical" : "warning";
    }

    /** What an operator should do, in whole sentences. */
    public String remedy() {
        return remedy;
    }

    /** Whether clients are better off elsewhere. Not so with a full disk, which only its consumers can empty. */
    public boolean failsReadiness() {
        return this == DISK_STALLED || this == LOOP_STALLED || this == FENCED;
    }

    /** Whether every restart, election or reassignment brings it about for a moment. */
    boolean isRoutine() {
        return this == NODE_UNREACHABLE
                || this == PARTITION_OFFLINE
                || this == OUT_OF_SYNC
                || this == FEW_REPLICAS
                || this == NO_QUORUM
                || this == NODE_REMOVED;
    }

    /** Whether it may be why a node has fallen silent or has exited. */
    boolean explainsSilence() {
        return this == DISK_STALLED
                || this == DISK_FAILING
                || this == DISK_FULL
                || this == LOOP_STALLED
                || this == PARTITION_STOPPED;
    }
}
