package io.corduroy.metadata;

import io.corduroy.replication.Release;
import io.corduroy.replication.VersionRange;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The cluster level and the nodes' releases. Immutable.
 *
 * @param level the highest level whose formats may be written; 0 until the cluster has formed
 * @param byNode the release that each node's latest process reported
 */
public record NodeReleases(int level, NavigableMap<Integer, Release> byNode) {
    /** No node has reported yet. */
    public static final NodeReleases UNKNOWN = new NodeReleases(0, new TreeMap<>());

    public NodeReleases {
        byNode = Collections.unmodifiableNavigableMap(new TreeMap<>(byNode));
    }

    NodeReleases at(int newLevel) {
        return new NodeReleases(Math.max(level, newLevel), byNode);
    }

    NodeReleases with(int node, Release release) {
        TreeMap<Integer, Release> more = new TreeMap<>(byNode);
        more.put(node, release);
        return new NodeReleases(level, more);
    }

    NodeReleases without(int node) {
        TreeMap<Integer, Release> fewer = new TreeMap<>(byNode);
        fewer.remove(node);
        return new NodeReleases(level, fewer);
    }

    /** Whether the cluster has formed at a level that must be raised before this release can serve. */
    public boolean isBelowFloor() {
        return level > 0 && level < Release.LEVEL_FLOOR;
    }

    /** Whether a release supports the cluster level. */
    public boolean areReadBy(Release release) {
        return level == 0 || release.levels().includes(level);
    }

    static void write(Release release, DataOutputStream out) throws IOException {
        FieldCodec.writeText(out, release.product());
        write(release.protocol(), out);
        write(release.levels(), out);
    }

    private static void write(VersionRange versions, DataOutputStream out) throws IOException {
        out.writeInt(versions.oldest());
        out.writeInt(versions.newest());
    }

    static Release read(ByteBuffer in) {
        return new Release(FieldCodec.readText(in), readRange(in), readRange(in));
    }

    private static VersionRange readRange(ByteBuffer in) {
        return new VersionRange(in.getInt(), in.getInt());
    }
}
