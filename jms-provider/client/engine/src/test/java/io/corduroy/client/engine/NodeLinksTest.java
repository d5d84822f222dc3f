package io.corduroy.client.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.destination.MetadataImage.PartitionInfo;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ClientFrame.Admin;
import io.corduroy.protocol.frame.ClientFrame.Attach;
import io.corduroy.protocol.frame.ClientFrame.Bye;
import io.corduroy.protocol.frame.ClientFrame.Hello;
import io.corduroy.protocol.frame.ClientFrame.Resumed;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.frame.ServerFrame.Attached;
import io.corduroy.protocol.frame.ServerFrame.Done;
import io.corduroy.protocol.frame.ServerFrame.Failed;
import io.corduroy.protocol.frame.ServerFrame.Image;
import io.corduroy.protocol.frame.ServerFrame.Refused;
import io.corduroy.protocol.frame.ServerFrame.Welcome;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.ProtocolVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A client before three nodes; "2: …" happens on its second link. */
class NodeLinksTest {
    private static final int UPLINK = 7;

    private final Network network = new Network();
    private NodeLinks links = links("");
    private long version;
    private long epoch = 1;

    private NodeLinks links(String clientId) {
        return new NodeLinks(
                new EngineConfig(
                        new ClientInstanceId(1, 2),
                        List.of("host1:1", "host2:1", "host3:1"),
                        clientId,
                        "",
                        "",
                        0,
                        true,
                        "",
                        1,
                        60_000,
                        10,
                        1_000),
                network);
    }

    /** Connects to node 1; partition n is led by the n-th of these nodes. */
    private List<ServerFrame> connect(String clientId, int... leaders) {
        links = links(clientId);
        links.connect(UPLINK, "host1:1");
        assertThat(links.onOpened(1)).isTrue();
        links.send(
                UPLINK,
                new Hello(
                        ProtocolVersion.OLDEST,
                        ProtocolVersion.NEWEST,
                        new ClientInstanceId(1, 2),
                        clientId,
                        "",
                        "",
                        0,
                        true,
                        ""));
        List<ServerFrame> passed = links.onFrame(1, welcome(1, leaders), 0);
        network.said.clear();
        return passed;
    }

    /** A second link opens. */
    private void openSecond(int node, int... leaders) {
        assertThat(links.onOpened(2)).isFalse();
        links.onFrame(2, welcome(node, leaders), 0);
    }

    private Welcome welcome(int node, int... leaders) {
        return new Welcome(ProtocolVersion.NEWEST, node, image(leaders), 1, 1, 1, 1, 0, "", false, 0, 1_024, false);
    }

    private MetadataImage image(int... leaders) {
        List<PartitionInfo> infos = IntStream.rangeClosed(1, leaders.length)
                .mapToObj(number -> new PartitionInfo(
                        number,
                        leaders[number - 1],
                        leaders[number - 1] < 0 ? "" : "host" + leaders[number - 1] + ":1",
                        epoch,
                        5))
                .toList();
        return new MetadataImage(++version, infos);
    }

    private void attach(int partition) {
        links.send(UPLINK, new Attach(partition, partition, 0, false));
    }

    /** The leader responds, which attaches the partition. */
    private void attached(int link, int partition) {
        assertThat(links.onFrame(link, new Attached(partition, partition, epoch, false, 1), 0))
                .hasSize(1);
    }

    private void refuse(int link, int partition, long nowMs) {
        Failed refusal = new Failed(partition, partition, ErrorCode.NOT_LEADER, "another node will lead");
        assertThat(links.onFrame(link, refusal, nowMs)).isEmpty();
    }

    @Test
    void talksToTheFirstNodeOverTheFirstLink() {
        connect("", 1, 1);

        attach(2);
        attached(1, 2);
        links.send(UPLINK, new Resumed(2, 9));

        assertThat(network.said).containsExactly("1: Attach", "1: Resumed");
        assertThat(links.isOrdinary(1, new Done(2, 9))).isTrue();
    }

    /** The name of node 2 still has the address that node 1 has now. */
    @Test
    void keepsTheLinkToANodeThatRespondsAtAnotherLeadersAddress() {
        connect("", 1, 2);
        attach(2);
        openSecond(1, 1, 2);
        network.said.clear();

        for (long nowMs = 50; nowMs < 2_000; nowMs += 50) {
            links.onTimer(nowMs);
        }
        assertThat(network.said).isEmpty();

        links.onTimer(2_000);
        assertThat(network.said).anyMatch(event -> event.contains("host2:1"));
    }

    /** One node of the old site has not heard of its fence. Both sites have a node 2. */
    @Test
    void startsOverWhenAnotherLinkReachesASiteThatHasTakenOver() {
        version = 50;
        connect("", 2);
        attach(1);
        version = 0;
        epoch += MetadataImage.SKIPPED_EPOCHS;
        links.onOpened(2);

        List<ServerFrame> passed = links.onFrame(2, welcome(2, 2), 0);

        assertThat(passed)
                .singleElement()
                .isInstanceOfSatisfying(
                        ServerFrame.Refused.class,
                        refusal -> assertThat(refusal.code().passes()).isTrue());
        assertThat(network.said).doesNotContain("2: Attach");
    }

    @Test
    void ignoresTheLeadersOfASiteThatWasReplaced() {
        epoch += MetadataImage.SKIPPED_EPOCHS;
        connect("", 2);
        attach(1);
        epoch = 1;
        links.onOpened(2);

        assertThat(links.onFrame(2, welcome(2, 2), 0)).isEmpty();
        assertThat(network.said).doesNotContain("2: Attach");
    }

    @Test
    void talksToTheLeader() {
        connect("", 1, 2, 2);

        attach(2);
        attach(1);
        assertThat(network.said).containsExactly("2: to host2:1", "1: Attach");
        openSecond(2, 1, 2, 2);
        attach(3);

        assertThat(network.said).containsExactly("2: to host2:1", "1: Attach", "2: Hello", "2: Attach", "2: Attach");
    }

    @Test
    void waitsForALeaderAndGoesWhereTheImageSays() {
        connect("", -1);
        attach(1);
        assertThat(network.said).isEmpty();

        List<ServerFrame> passed = links.onFrame(1, new Image(image(3)), 50);

        assertThat(network.said).containsExactly("2: to host3:1");
        assertThat(passed).hasSize(1).allMatch(Image.class::isInstance);
    }

    @Test
    void triesADeadLeaderAgainUntilThereIsAnotherOne() {
        connect("", 2);
        attach(1);

        assertThat(links.onClosed(2, "refused", 10)).isFalse();
        assertThat(links.onTimer(network.wakeAtMs)).isEmpty();
        assertThat(links.onClosed(3, "refused", 70)).isFalse();
        links.onFrame(1, new Image(image(1)), 80);

        assertThat(network.said).containsExactly("2: to host2:1", "3: to host2:1", "1: Attach");
        assertThat(links.takeLost()).isEmpty();
    }

    @Test
    void asksOtherNodesWhenNoLeaderIsNamedForLong() {
        connect("", -1);
        attach(1);

        while (network.said.size() < 2) {
            assertThat(links.onTimer(network.wakeAtMs)).isEmpty();
        }

        assertThat(network.said).containsExactly("2: to host2:1", "3: to host3:1");
        assertThat(network.wakeAtMs).isBetween(4_000L, 4_300L);
        assertThat(links.overdue(network.wakeAtMs, 60_000)).isEmpty();
    }

    @Test
    void aLeaderlessPartitionIsAwaitedForABoundedTime() {
        connect("", -1, 1);
        attach(1);
        attach(2);
        attached(1, 2);

        while (links.overdue(network.wakeAtMs, 60_000).isEmpty()) {
            links.onTimer(network.wakeAtMs);
        }

        assertThat(network.wakeAtMs).isBetween(60_000L, 60_200L);
        assertThat(links.overdue(network.wakeAtMs, 60_000)).hasValue("no node serves partition 1");
    }

    @Test
    void namesALeaderThatItCannotReach() {
        connect("", 1, 2);
        attach(2);

        while (links.overdue(network.wakeAtMs, 60_000).isEmpty()) {
            links.onTimer(network.wakeAtMs);
        }

        assertThat(links.overdue(network.wakeAtMs, 60_000).orElseThrow())
                .endsWith("cannot connect to its leader, node 2 at host2:1");
    }

    @Test
    void reportsTheLastErrorOfALeaderlessPartition() {
        connect("", 1);
        attach(1);
        attached(1, 1);
        links.onRetriableRejection(1, "its disk has failed", 5);
        links.send(UPLINK, new Attach(1, 17, 0, false));

        while (links.overdue(network.wakeAtMs, 60_000).isEmpty()) {
            links.onTimer(network.wakeAtMs);
            links.onFrame(1, new Failed(1, 17, ErrorCode.PARTITION_FAILED, "its disk fails still"), network.wakeAtMs);
            if (links.takeLost().contains(1)) {
                links.send(UPLINK, new Attach(1, 17, 0, false));
            }
        }

        assertThat(links.overdue(network.wakeAtMs, 60_000))
                .hasValue("no node serves partition 1: its disk fails still");
    }

    @Test
    void losesOnlyThePartitionsOfALostLink() {
        connect("", 1, 2);
        attach(1);
        attached(1, 1);
        attach(2);
        openSecond(2, 1, 2);
        attached(2, 2);
        network.said.clear();

        assertThat(links.onClosed(2, "killed", 0)).isFalse();

        assertThat(links.takeLost()).containsExactly(2);
        assertThat(links.takeLost()).isEmpty();
        assertThat(links.isOrdinary(1, new Done(1, 1))).isTrue();
        assertThat(network.said).isEmpty();
    }

    @Test
    void anotherLinkTakesThePlaceOfTheFirstOne() {
        connect("", 1, 2);
        attach(1);
        attached(1, 1);
        attach(2);
        openSecond(2, 1, 2);
        attached(2, 2);
        network.said.clear();

        assertThat(links.onClosed(1, "killed", 0)).isFalse();
        links.send(UPLINK, new Admin(0, 1, "cluster.status", Map.of()));

        assertThat(links.takeLost()).containsExactly(0, 1); // what was asked of the first node is lost as well
        assertThat(network.said).containsExactly("2: Admin");
    }

    @Test
    void beginsAnewWhenNoLinkIsLeft() {
        connect("", 1, 2);
        attach(1);
        attach(2);
        network.said.clear();

        assertThat(links.onClosed(1, "killed", 0)).isTrue();

        assertThat(network.said).containsExactly("2: closed"); // it was not open yet
        assertThat(links.takeLost()).isEmpty();
    }

    @Test
    void whoIsSentAwayGoesToTheNextLeaderAtOnce() {
        connect("", 1, 1);
        attach(1);
        attached(1, 1);
        attach(2);
        attached(1, 2);
        refuse(1, 1, 5);
        assertThat(links.takeLost()).containsExactly(1);
        network.said.clear();

        attach(1);
        assertThat(network.said).isEmpty(); // the image still names who has sent us away
        epoch++;
        links.onFrame(1, new Image(image(2, 1)), 7);
        assertThat(links.onOpened(2)).isFalse();
        links.onFrame(2, welcome(2, 2, 1), 8);

        assertThat(network.said).containsExactly("2: to host2:1", "2: Hello", "2: Attach");
        assertThat(links.takeLost()).isEmpty(); // the other partition has not noticed
    }

    @Test
    void whoIsSentAwayAsksTheSameNodeAgainAfterAPause() {
        connect("", 1);
        attach(1);
        refuse(1, 1, 5);
        assertThat(links.takeLost()).containsExactly(1);
        attach(1);

        while (network.said.size() < 2) {
            links.onTimer(network.wakeAtMs);
        }

        assertThat(network.said).containsExactly("1: Attach", "1: Attach");
        assertThat(network.wakeAtMs).isBetween(100L, 200L);
    }

    @Test
    void leavesALeaderThatDoesNotKnowThatItIsNone() {
        connect("", 1, 1);
        attach(1);
        attached(1, 1);
        attach(2);
        attached(1, 2);
        epoch++;

        links.onFrame(1, new Image(image(2, 1)), 5);

        assertThat(links.takeLost()).containsExactly(1);
        assertThat(links.isOrdinary(1, new Done(1, 9))).isFalse();
        assertThat(links.onFrame(1, new Done(1, 9), 6)).isEmpty(); // whatever it still says
    }

    @Test
    void anOlderImageIsNoNews() {
        connect("", 1);
        MetadataImage older = image(3);
        epoch++;
        links.onFrame(1, new Image(image(1)), 5);
        attach(1);
        attached(1, 1);

        links.onFrame(1, new Image(older), 6);

        assertThat(links.takeLost()).isEmpty();
        assertThat(network.said).containsExactly("1: Attach");
    }

    @Test
    void whatAnEarlierAttachmentGotAResponseIsNotHeard() {
        connect("", 1);
        attach(1);
        attached(1, 1);
        links.onRetriableRejection(1, "another node leads", 5);
        assertThat(links.takeLost()).containsExactly(1);
        links.send(UPLINK, new Attach(1, 17, 0, false));
        links.onTimer(100);

        assertThat(links.onFrame(1, new Done(1, 9), 101)).isEmpty();
        assertThat(links.onFrame(1, new Failed(1, 1, ErrorCode.NOT_LEADER, "gone"), 102))
                .isEmpty();
        assertThat(links.takeLost()).isEmpty();
        assertThat(links.onFrame(1, new Attached(1, 17, 1, true, 1), 103)).hasSize(1);
        assertThat(links.isOrdinary(1, new Done(1, 18))).isTrue();
    }

    @Test
    void aNodeThatShutsDownTakesNothingWithItThatOthersLead() {
        connect("", 2);
        attach(1);
        openSecond(2, 2);
        attached(2, 1);
        network.said.clear();

        assertThat(links.onFrame(1, new Refused(ErrorCode.SHUTTING_DOWN, "bye"), 5))
                .isEmpty();
        links.send(UPLINK, new Resumed(1, 9));

        assertThat(links.takeLost()).containsExactly(0);
        assertThat(network.said).containsExactly("1: closed", "2: Resumed");
    }

    @Test
    void acceptsNoClientBeforeTheLeaderOfTheIdentifiersPartitionAgrees() {
        String clientId = "shop";
        int judge = MetadataImage.partitionOf(new DestinationName(DestinationName.Kind.QUEUE, clientId), 2);
        int[] leaders = judge == 1 ? new int[] {2, 1} : new int[] {1, 2};

        assertThat(connect(clientId, leaders)).isEmpty();
        links.onOpened(2);
        Refused refusal = new Refused(ErrorCode.CLIENT_ID_IN_USE, "in use");
        assertThat(links.onFrame(2, refusal, 0)).containsExactly(refusal);

        List<ServerFrame> passed = links.onFrame(2, welcome(2, leaders), 0);
        assertThat(passed).hasSize(2);
        assertThat(passed.get(0)).isInstanceOf(Welcome.class);
    }

    /** That node may still have a link of the identifier's previous owner, or of a client that is about to be refused. */
    @Test
    void retriesAnotherNodeThatFindsTheClientIdInUse() {
        int judge = MetadataImage.partitionOf(new DestinationName(DestinationName.Kind.QUEUE, "shop"), 2);
        connect("shop", judge == 1 ? new int[] {1, 2} : new int[] {2, 1});
        attach(3 - judge);
        links.onOpened(2);

        assertThat(links.onFrame(2, new Refused(ErrorCode.CLIENT_ID_IN_USE, "in use"), 0))
                .isEmpty();
        links.onTimer(PartitionRoute.RETRY_MS);

        assertThat(network.said).endsWith("2: closed", "3: to host2:1");
    }

    @Test
    void failsIfTheNextLeaderFindsTheClientIdInUse() {
        connect("shop", 1);
        epoch++;
        links.onFrame(1, new Image(image(3)), 5);
        Refused refusal = new Refused(ErrorCode.CLIENT_ID_IN_USE, "in use");

        assertThat(links.onFrame(2, refusal, 5)).containsExactly(refusal);
    }

    @Test
    void claimsTheClientIdAgainAtTheNextLeader() {
        connect("shop", 1);
        epoch++;

        links.onFrame(1, new Image(image(3)), 5);

        assertThat(network.said).containsExactly("2: to host3:1");
    }

    @Test
    void saysGoodbyeEverywhere() {
        connect("", 1, 2);
        attach(2);
        openSecond(2, 1, 2);
        network.said.clear();

        links.closeAfter(new Bye());

        assertThat(network.said).containsExactly("1: Bye, closed", "2: Bye, closed");
    }

    /** The close of a connection waits for such links, so the next connection finds its client identifier free. */
    @Test
    void saysGoodbyeToANodeThatHasNotRespondedToHelloYet() {
        connect("", 1, 2, 3);
        attach(2);
        attach(3);
        links.onOpened(2);
        network.said.clear();

        links.closeAfter(new Bye());

        assertThat(network.said).containsExactly("1: Bye, closed", "2: Bye, closed", "3: closed");
    }

    /** Writes down what happens on which link. */
    private static final class Network implements EngineOutbox {
        final List<String> said = new ArrayList<>();
        long wakeAtMs = Long.MAX_VALUE;

        @Override
        public void connect(int link, String address) {
            said.add(link + ": to " + address);
        }

        @Override
        public void send(int link, ClientFrame frame) {
            said.add(link + ": " + frame.getClass().getSimpleName());
        }

        @Override
        public void close(int link, String reason) {
            said.add(link + ": closed");
        }

        @Override
        public void closeAfter(int link, ClientFrame lastFrame) {
            said.add(link + ": " + lastFrame.getClass().getSimpleName() + ", closed");
        }

        @Override
        public void wakeAt(long timeMs) {
            wakeAtMs = timeMs;
        }

        @Override
        public void onWelcome(int link, Welcome welcome) {}

        @Override
        public boolean deliver(Delivery delivery) {
            return false;
        }

        @Override
        public List<LaneRange> revoke(int consumerId, Predicate<Delivery> which) {
            return List.of();
        }

        @Override
        public List<LaneRange> drop(int consumerId, Predicate<Delivery> which) {
            return List.of();
        }

        @Override
        public List<LaneRange> recall(int consumerId, Predicate<Delivery> which) {
            return List.of();
        }

        @Override
        public void onBrowsed(int consumerId) {}

        @Override
        public void onConsumerClosed(int consumerId, Failure failure) {}

        @Override
        public void onProducerOpened(int sessionId, int partition, ProducerIdentity identity) {}

        @Override
        public void onInterrupted(String why) {}

        @Override
        public void onReconnected() {}

        @Override
        public void onConnectionFailed(Failure failure) {}
    }
}
