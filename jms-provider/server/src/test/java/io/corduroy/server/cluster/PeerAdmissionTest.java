package io.corduroy.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.metadata.ClusterImage;
import io.corduroy.metadata.ClusterSettings;
import io.corduroy.metadata.NodeReleases;
import io.corduroy.metadata.Zones;
import io.corduroy.replication.Release;
import io.corduroy.replication.VersionRange;
import io.corduroy.replication.wire.PeerFrame.Hello;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PeerAdmissionTest {
    private static final long CLUSTER = 4711;

    private final PeerAdmission admission = new PeerAdmission(hello("ours", 1, 6, 100, 0));

    private static Hello hello(String cluster, int node, int partitions, long incarnation, long clusterId) {
        return new Hello(
                Release.present("test"), 0, cluster, node, partitions, incarnation, "host" + node + ":9760", clusterId);
    }

    private static Hello runs(int node, Release release, int level) {
        return new Hello(release, level, "ours", node, 6, 100L * node, "host" + node + ":9760", CLUSTER);
    }

    /** One that speaks and reads everything from one version to another. */
    private static Release release(int oldest, int newest) {
        VersionRange versions = new VersionRange(oldest, newest);
        return new Release(newest + ".0", versions, versions);
    }

    private static PeerAdmission at(int level, Hello own) {
        PeerAdmission admission = new PeerAdmission(own);
        admission.onImage(new ClusterImage(
                1,
                CLUSTER,
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                false,
                new NodeReleases(level, new TreeMap<>()),
                ClusterSettings.NONE,
                Zones.NONE));
        return admission;
    }

    private static Hello node(int node, long incarnation) {
        return hello("ours", node, 6, incarnation, CLUSTER);
    }

    private void know(NavigableMap<Integer, Long> left) {
        admission.onImage(new ClusterImage(
                1,
                CLUSTER,
                new TreeMap<>(),
                left,
                new TreeMap<>(),
                false,
                NodeReleases.UNKNOWN,
                ClusterSettings.NONE,
                Zones.NONE));
    }

    private Optional<String> admit(Object link, Hello other) {
        return admission.admit(link, other);
    }

    @Test
    void acceptsNodesOfThisClusterOrOfNone() {
        know(new TreeMap<>());

        assertThat(admit("a", node(2, 200))).isEmpty();
        assertThat(admit("b", hello("ours", 9, 6, 900, 0))).isEmpty();
        assertThat(admission.hello().clusterId()).isEqualTo(CLUSTER);
    }

    @Test
    void saysWhatIsWrongWithOthers() {
        know(new TreeMap<>());

        assertThat(admit("a", hello("theirs", 2, 6, 200, 0)).orElseThrow()).contains("\"theirs\"", "cluster.name");
        assertThat(admit("a", hello("ours", 2, 1, 200, 0)).orElseThrow()).contains("node.partitions=6");
        assertThat(admit("a", hello("ours", 2, 6, 200, 1L << 40)).orElseThrow()).contains("another cluster");
    }

    @Test
    void onlyAReplacementStopsTheFormerCluster() {
        know(new TreeMap<>());
        long first = ClusterImage.replacementOf(CLUSTER, 1_000_000);
        long second = ClusterImage.replacementOf(CLUSTER, 7_000_000);

        assertThat(admission.isSuccessor(hello("ours", 2, 12, 200, first))).isTrue();
        assertThat(admission.isSuccessor(hello("ours", 2, 12, 200, first + 1)))
                .as("recovered later")
                .isTrue();
        assertThat(admission.isSuccessor(hello("ours", 2, 6, 200, 1L << 40)))
                .as("a rehearsal")
                .isFalse();
        assertThat(ClusterImage.hasReplaced(first, CLUSTER + 1))
                .as("the way back")
                .isFalse();
        assertThat(ClusterImage.hasReplaced(second, first) || ClusterImage.areRelated(second, first))
                .as("a second attempt")
                .isFalse();
    }

    @Test
    void neverTellsARestoredNodeToDiscardItsData() {
        know(new TreeMap<>());

        assertThat(admit("a", hello("ours", 2, 6, 200, ClusterImage.replacementOf(CLUSTER, 7)))
                        .orElseThrow())
                .contains("keep the data of node 2")
                .doesNotContain("empty");
    }

    @Test
    void neverTellsASplitNodeToDiscardItsData() {
        Hello split = hello("ours", 2, 12, 200, 1L << 40);
        String ofEmptyNode = admit("a", split).orElseThrow();
        know(new TreeMap<>());
        String ofFormerCluster = admit("a", split).orElseThrow();

        assertThat(ofEmptyNode).contains("Keep the directory", "node 2 has 12 ", "node 1 has 6");
        assertThat(ofFormerCluster).isEqualTo(ofEmptyNode).doesNotContain("start it with an empty directory");
    }

    @Test
    void distinguishesARecoveredClusterFromItsPredecessor() {
        know(new TreeMap<>());
        Hello former = hello("ours", 2, 6, 200, CLUSTER - 1);
        Hello later = hello("ours", 2, 6, 200, CLUSTER + 2);

        assertThat(admit("a", former).orElseThrow()).contains("was recovered without it", "empty directory");
        assertThat(admission.isSuccessorOf(former)).isTrue();
        assertThat(admission.isSuccessor(former)).isFalse();
        assertThat(admit("b", later)).isPresent();
        assertThat(admission.isSuccessor(later)).isTrue();
        assertThat(admission.isSuccessor(hello("theirs", 2, 6, 200, CLUSTER + 2)))
                .isFalse();
        assertThat(admission.isSuccessor(node(2, 200))).isFalse();
        assertThat(admission.isSuccessor(hello("ours", 2, 6, 200, 0))).isFalse();
    }

    @Test
    void refusesASecondProcessOfANodeAsLongAsTheFirstIsThere() {
        assertThat(admit("a", node(2, 200))).isEmpty();
        assertThat(admit("b", node(2, 200))).as("the same, on another link").isEmpty();

        assertThat(admit("c", node(2, 201)).orElseThrow()).contains("node 2 is already running", "host2:9760");
        assertThat(admit("d", node(1, 101))).as("the doorkeeper's own number").isPresent();

        admission.onLinkClosed("a");
        assertThat(admit("c", node(2, 201))).isPresent();
        admission.onLinkClosed("b");
        assertThat(admit("c", node(2, 201))).as("it was started again").isEmpty();
    }

    @Test
    void sendsNothingToAPeerThatRespondsAsAnotherNode() {
        assertThat(admission.incompatibility(3, node(3, 300))).isEmpty();

        assertThat(admission.incompatibility(3, node(2, 200)).orElseThrow())
                .contains("node 2 responds at that address", "node.id");
    }

    @Test
    void detectsANodeIdThatIsUsedAtAnotherAddress() {
        admit("a", node(2, 200));

        assertThat(admission.otherAdvertisedAddress(2, "host2:9770")).contains("host2:9760");
        assertThat(admission.otherAdvertisedAddress(2, "host2:9760")).isEmpty();
        assertThat(admission.otherAdvertisedAddress(3, "host3:9770"))
                .as("it is away")
                .isEmpty();
    }

    @Test
    void refusesADecommissionedNodeUntilItRestarts() {
        assertThat(admit("a", node(2, 200))).isEmpty();

        TreeMap<Integer, Long> left = new TreeMap<>();
        left.put(2, 200L);
        know(left);

        assertThat(admit("a", node(2, 200)).orElseThrow()).contains("has left", "shut down");
        assertThat(admit("b", node(2, 201))).isEmpty();
    }

    @Test
    void bothEndsNameTheSameNodeToUpgradeFirst() {
        Hello old = runs(1, release(1, 1), 1);
        Hello young = runs(2, release(2, 3), 0);

        Optional<String> atTheOld = at(1, old).admit("a", young);

        assertThat(atTheOld.orElseThrow())
                .contains("node 1 runs 1.0", "speaks peer protocol 1,", "node 2 runs 3.0", "speaks 2 to 3")
                .endsWith("upgrade node 1 first, to a release that speaks 2");
        assertThat(at(0, young).admit("a", old)).isEqualTo(atTheOld);
    }

    @Test
    void speaksTheNewestVersionThatBothEndsKnow() {
        PeerAdmission second = at(1, runs(2, release(1, 2), 0));

        assertThat(second.protocolWith(runs(1, release(1, 1), 1))).isEqualTo(1);
        assertThat(second.protocolWith(runs(3, release(1, 3), 1))).isEqualTo(2);
    }

    @Test
    void letsThePreviousReleaseInUntilTheClusterIsUpgraded() {
        Hello old = runs(1, release(1, 8), 8);
        Hello young = runs(2, release(1, 9), 0);
        assertThat(at(0, young).admit("a", old)).isEmpty();
        assertThat(at(0, young).admit("a", runs(1, release(1, 8), 0)))
                .as("a new cluster")
                .isEmpty();

        Optional<String> refused = at(9, young).admit("a", old);

        assertThat(refused.orElseThrow())
                .contains("node 1 runs 8.0 and reads level 1 to 8", "writes level 9", "upgrade node 1");
        assertThat(at(8, old).incompatibility(runs(2, release(1, 9), 9)))
                .as("the old one may not know of it yet")
                .isEqualTo(refused);
    }

    @Test
    void belowTheFloorAcceptsNoOlderRelease() {
        PeerAdmission young = at(0, runs(2, release(1, 9), 0));

        assertThat(List.of(runs(1, release(1, 7), 7), runs(1, release(1, 7), 0), runs(1, release(1, 8), 7)))
                .allSatisfy(old -> assertThat(young.admit("a", old).orElseThrow())
                        .contains("stop all nodes, then start them all with 9.0", "one by one with 0.8.0"));
        assertThat(young.admit("a", runs(1, release(1, 9), 7))).isEmpty();
    }

    @Test
    void refusesAReleaseThatIsTooYoungForWhatTheClusterWrites() {
        Hello tooYoung = new Hello(
                new Release("5.0", new VersionRange(1, 5), new VersionRange(4, 5)), 0, "ours", 3, 6, 300, "", 0);

        assertThat(at(2, runs(1, release(1, 2), 2)).admit("a", tooYoung).orElseThrow())
                .contains("node 3 runs 5.0 and reads level 4 to 5", "writes level 2", "corduroy cluster upgrade");
    }
}
