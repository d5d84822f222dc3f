package io.corduroy.server.directory;

import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import io.corduroy.metadata.PartitionCounts;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.CRC32C;

/**
 * The file {@code node} of a data directory: {@code key: value} lines, the format version first, so that any release
 * can check it before touching a log.
 *
 * <p>Version 2 adds {@code hash-modulus} and {@code active-partitions}. It is written only once partitions were added.
 *
 * @param node the node ID
 * @param counts the partition counts
 * @param kind standalone or cluster member
 */
public record NodeIdentity(int node, PartitionCounts counts, Kind kind) {

    /** Keeps standalone logs and cluster replicas from being mistaken for each other. */
    public enum Kind {
        /** A standalone node's logs. */
        STANDALONE(0),
        /** A cluster member's replicas. */
        MEMBER(1),
        /** A conversion between the two was interrupted. */
        UNDECIDED(2),
        /** A copy of another site's logs, which may end at unrelated moments until it is promoted. */
        MIRROR(3),
        /** The target of a split that has not finished. Only another split accepts it. */
        SPLITTING(4);

        private final int code;

        Kind(int code) {
            this.code = code;
        }
    }

    public static final String FILE = "node";
    static final int FORMAT_VERSION = 2;

    private static final String FORMAT_KEY = "corduroy-data-format";
    private static final String MODULUS_KEY = "hash-modulus";
    private static final String ACTIVE_KEY = "active-partitions";
    private static final String KIND_KEY = "cluster";
    private static final String CHECKSUM_KEY = "crc32c: ";
    private static final int MAX_FILE_BYTES = 4_096;

    /** Reads the identity of a directory and compares it with the configuration; writes one if the directory is new. */
    public static NodeIdentity establish(Storage storage, NodeConfig config) throws IOException {
        if (!storage.list().contains(FILE)) {
            requireNamed(config.get(Settings.NODE_ID), config); // before an invalid node ID is stored
            NodeIdentity fresh = new NodeIdentity(
                    config.get(Settings.NODE_ID),
                    PartitionCounts.of(config.get(Settings.NODE_PARTITIONS)),
                    config.isStandalone() ? Kind.STANDALONE : Kind.MEMBER);
            fresh.write(storage);
            return fresh;
        }
        NodeIdentity found = read(storage);
        found.requireNoMirror(storage);
        if (config.isSet(Settings.NODE_ID) && config.get(Settings.NODE_ID) != found.node) {
            throw new ConfigException("node.id is " + config.get(Settings.NODE_ID) + ", but " + storage.location()
                    + " belongs to node " + found.node + ": use that ID or another directory");
        }
        if (config.isSet(Settings.NODE_PARTITIONS)
                && config.get(Settings.NODE_PARTITIONS) != found.counts.hashModulus()) {
            throw new ConfigException("node.partitions is " + config.get(Settings.NODE_PARTITIONS) + ", but "
                    + storage.location() + " was created with " + found.counts.hashModulus()
                    + ", which cannot change: it determines destination placement. Restore or remove the"
                    + " setting; to add partitions, run \"corduroy cluster grow\""
                    + (found.counts.created() == 1
                            ? ". To spread existing destinations too, run \"corduroy server split\" instead,"
                                    + " and start the server on the directory that it writes"
                            : ""));
        }
        requireNamed(found.node, config);
        return found;
    }

    private static void requireNamed(int node, NodeConfig config) {
        Set<Integer> named = config.get(Settings.CLUSTER_NODES).keySet();
        if (!named.isEmpty() && !named.contains(node)) {
            throw new ConfigException("cluster.nodes names " + new TreeSet<>(named)
                    + " and not this node, whose node.id is " + node + ": correct one of the two settings");
        }
    }

    /**
     * Reads the identity of a directory.
     *
     * @throws ConfigException if this program cannot use the directory
     */
    public static NodeIdentity read(Storage storage) throws IOException {
        NodeIdentity found = readAnyKind(storage);
        if (found.kind == Kind.SPLITTING) {
            throw new ConfigException("\"corduroy server split\" was interrupted while it wrote " + storage.location()
                    + ": run it again");
        }
        return found;
    }

    public static NodeIdentity readAnyKind(Storage storage) throws IOException {
        Map<String, Integer> values = new LinkedHashMap<>();
        String place = storage.location() + "/" + FILE;
        String text;
        try (LogFile file = storage.open(FILE)) {
            ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(file.size(), MAX_FILE_BYTES));
            file.read(0, bytes);
            text = StandardCharsets.ISO_8859_1.decode(bytes.flip()).toString();
        }
        int version = versionOf(text);
        if (version < 1 || version > FORMAT_VERSION) {
            throw new ConfigException(place + ": data format " + version + ", expected 1 to " + FORMAT_VERSION
                    + ": this program reads format 1 to " + FORMAT_VERSION
                    + "; use the program that wrote it, or restore the file if it is damaged");
        }
        int sumAt = text.indexOf(CHECKSUM_KEY);
        String records = sumAt < 0 ? text : text.substring(0, sumAt);
        String expected = records + checksumLine(records);
        if (!text.equals(expected)) {
            throw new ConfigException(place + ", position " + firstDifference(text, expected) + ": found \""
                    + text.strip().replace("\n", "; ") + "\", expected lines that end in \""
                    + checksumLine(records).strip()
                    + "\"; it was not written by Corduroy, or is damaged: restore it from a"
                    + " backup");
        }
        try {
            for (String line : records.lines().toList()) {
                String[] parts = line.split(":", 2);
                values.put(parts[0].strip(), Integer.parseInt(parts[1].strip()));
            }
        } catch (NumberFormatException | ArrayIndexOutOfBoundsException e) {
            throw new ConfigException(place + ": not written by Corduroy; restore it from a backup", e);
        }
        if (!values.containsKey("node") || !values.containsKey("partitions")) {
            throw new ConfigException(place + ": node or partitions is missing; restore it from a backup");
        }
        int code = values.getOrDefault(KIND_KEY, 0);
        Kind kind = Arrays.stream(Kind.values())
                .filter(each -> each.code == code)
                .findFirst()
                .orElseThrow(() -> new ConfigException(
                        place + ": " + KIND_KEY + " is " + code + "; use the program that wrote it"));
        int created = values.get("partitions");
        try {
            return new NodeIdentity(
                    values.get("node"),
                    version == 1
                            ? PartitionCounts.of(created)
                            : new PartitionCounts(
                                    values.getOrDefault(MODULUS_KEY, 0), values.getOrDefault(ACTIVE_KEY, 0), created),
                    kind);
        } catch (IllegalArgumentException e) {
            throw new ConfigException(place + ": " + e.getMessage() + "; restore the file from a backup", e);
        }
    }

    /** The version in the first line; if that is malformed, the current version, so that the checksum reports it. */
    private static int versionOf(String text) {
        String first = text.lines().findFirst().orElse("");
        try {
            return first.startsWith(FORMAT_KEY + ": ")
                    ? Integer.parseInt(first.substring(FORMAT_KEY.length() + 2))
                    : FORMAT_VERSION;
        } catch (NumberFormatException e) {
            return FORMAT_VERSION;
        }
    }

    /** An undetected bit flip in a count would route destinations to the wrong partitions. */
    private static String checksumLine(String records) {
        CRC32C crc = new CRC32C();
        crc.update(records.getBytes(StandardCharsets.ISO_8859_1));
        return CHECKSUM_KEY + Long.toHexString(crc.getValue()) + "\n";
    }

    private static int firstDifference(String text, String expected) {
        int at = 0;
        while (at < Math.min(text.length(), expected.length()) && text.charAt(at) == expected.charAt(at)) {
            at++;
        }
        return at;
    }

    public void requireNoMirror(Storage storage) {
        if (kind == Kind.MIRROR) {
            throw new ConfigException(storage.location() + " belongs to a mirror. Run \"corduroy mirror start\" on it,"
                    + " or \"corduroy mirror promote\" to make it a server's");
        }
    }

    public NodeIdentity as(Kind other) {
        return new NodeIdentity(node, counts, other);
    }

    public NodeIdentity with(PartitionCounts other) {
        return new NodeIdentity(node, other, kind);
    }

    /** Replaces the file durably. */
    public void write(Storage storage) throws IOException {
        String records = FORMAT_KEY + ": " + (counts.hasGrown() ? FORMAT_VERSION : 1) + "\nnode: " + node
                + "\npartitions: " + counts.created() + "\n"
                + (counts.hasGrown()
                        ? MODULUS_KEY + ": " + counts.hashModulus() + "\n" + ACTIVE_KEY + ": " + counts.active() + "\n"
                        : "")
                + (kind == Kind.STANDALONE ? "" : KIND_KEY + ": " + kind.code + "\n");
        String text = records + checksumLine(records);
        storage.replace(FILE, ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
    }
}
