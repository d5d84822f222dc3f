package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.StateReader;
import io.corduroy.broker.storage.IncompleteBranches;
import io.corduroy.broker.storage.RestoredLog;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.group.GroupError;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.BranchState;
import io.corduroy.protocol.value.ErrorCode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A partition starts on an earlier copy of its disk, while its clients go on. */
class RestoreTest {
    private final TestPartition partition = new TestPartition();

    private static void assertRefused(TestPartition partition, TestClient client) {
        partition.connect(client);
        ServerFrame.Refused refusal = client.ask(
                new ClientFrame.Attach(1, client.nextRequest(), client.attachedAs(), false), ServerFrame.Refused.class);
        assertThat(refusal.code()).isEqualTo(ErrorCode.RESTORED);
        assertThat(client.received).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {ClusterLevel.L1, ClusterLevel.L2, ClusterLevel.L3})
    void clientsFromBeforeAndAfterTheBackupAreRefusedForGood(int level) {
        TestPartition old = TestPartition.atLevel(level);
        TestClient early = TestClient.attached(old);
        SimulatedDisk backup = old.disk.copy(1);
        TestClient late = TestClient.attached(old);

        old.restore(backup);
        TestClient fresh = TestClient.attached(old);

        assertRefused(old, early);
        assertRefused(old, late);
        old.assertRebuilt();
        old.crash();
        assertRefused(old, early);
        assertThat(fresh.attach().known()).isTrue();
    }

    @Test
    void aRefusedClientCannotAcknowledgeTheMessageThatGotItsSequence() {
        TestClient old = TestClient.attached(partition);
        int queue = old.open(TestClient.ORDERS);
        old.consume(1, queue, 10);
        SimulatedDisk backup = partition.disk.copy(1);
        old.send(old.producer(1), queue, "lost");
        List<ServerFrame.Deliver> held = old.takeDeliveries();
        partition.restore(backup);
        TestClient fresh = TestClient.attached(partition);
        fresh.send(fresh.producer(1), queue, "new");

        assertRefused(partition, old);
        old.tell(old.consumer(1, 1, queue, SubscriptionSpec.OF_QUEUE, "", 0, TestClient.rangesOf(held)));
        old.tell(old.acknowledgment(1, 0, held));

        fresh.consume(1, queue, 10);
        assertThat(fresh.takeTexts()).containsExactly("new");
    }

    @ParameterizedTest
    @ValueSource(longs = {1_000, -1_000})
    void aSecondRestoreOfTheSameBackupRefusesTheClientsOfTheFirst(long clockChangeMs) {
        SimulatedDisk backup = partition.disk.copy(1);
        partition.restore(backup);
        TestClient first = TestClient.attached(partition);
        long producer = first.producer(1);

        partition.nowMs += clockChangeMs;
        partition.restore(backup);

        assertThat(TestClient.attached(partition).producer(1)).isNotEqualTo(producer);
        assertRefused(partition, first);
    }

    @Test
    void whatClientsHeldIsFreeAtOnceAndOnlyPreparedWorkStays() {
        BranchId branch = new BranchId(7, new byte[] {1}, new byte[] {1});
        DestinationName temporary = new DestinationName(DestinationName.Kind.TEMPORARY_QUEUE, "reply");
        TestClient old = TestClient.attached(partition);
        int queue = old.open(TestClient.ORDERS);
        old.open(temporary);
        long producer = old.producer(1);
        old.send(producer, queue, "taken by the branch", "held");
        old.consume(1, queue, 2);
        old.done(old.acknowledgment(1, 2, old.takeDeliveries().subList(0, 1)));
        old.sendIn(2, producer, queue, "prepared");
        old.done(old.prepare(branch, 1, 2, 1, 1, 1));
        old.sendIn(3, producer, queue, "uncommitted");
        partition.engine.prepareTransfer();
        partition.settle();

        partition.restore(partition.disk);

        TestClient fresh = TestClient.attached(partition);
        fresh.consume(1, queue, 10);
        assertThat(fresh.deliveries()).allMatch(each -> each.deliveryCount() > 1);
        assertThat(fresh.takeTexts()).containsExactly("held");
        assertThat(partition.engine.state().destination(temporary)).isNull();
        assertThat(fresh.recover()).containsExactly(new ServerFrame.BranchEntry(branch, BranchState.PREPARED));
        assertThat(fresh.decide(branch, true)).isEqualTo(BranchState.COMMITTED);
        assertThat(fresh.takeTexts()).containsExactly("prepared");
        assertThat(partition.engine.state().transactions().size()).isZero();
    }

    @Test
    void appendedMessagesGetNewIdsAtReusedPositions() {
        new StreamAppender(partition);
        SimulatedDisk backup = partition.disk.copy(1);
        List<String> ids = new ArrayList<>();

        for (int restores = 0; restores < 2; restores++) {
            partition.nowMs++;
            partition.restore(backup);
            StreamAppender appender = new StreamAppender(partition);
            appender.client.subscribe(
                    1, appender.stream, new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "s", false), "");
            appender.append(-1, -1, -1, "a");
            appender.client.deliveries().forEach(each -> ids.add(each.producer() + "-" + each.producerSequence()));
        }

        assertThat(ids).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void anIdempotentProducerIsDeduplicatedOnlyAgainstTheBackupAndLearnsOfTheGap() {
        StreamAppender before = new StreamAppender(partition);
        before.append(7, 0, 0, "kept");
        SimulatedDisk backup = partition.disk.copy(1);
        before.append(7, 0, 1, "lost");

        partition.restore(backup);

        StreamAppender after = new StreamAppender(partition);
        assertThat(after.append(7, 0, 0, "kept")).isEqualTo("DUPLICATE 0");
        assertThat(after.append(7, 0, 2, "next")).isEqualTo("OUT_OF_ORDER -1");
        assertThat(after.append(7, 1, 0, "next")).isEqualTo("STORED 1");
        assertThat(after.readAll()).containsExactly("kept", "next");
    }

    @Test
    void aGroupMemberCannotCommitAnOffsetOfTheLostHistory() {
        GroupClient member = new GroupClient(partition, "ada");
        member.join().await();
        member.ask(member.syncRequest());
        assertThat(member.commit(5)).isEqualTo(GroupError.NONE);

        partition.restore(partition.disk);
        member.reconnect(partition);

        assertThat(member.commit(500)).isEqualTo(GroupError.UNKNOWN_MEMBER_ID);
        assertThat(member.committed()).containsExactly(5L);
        partition.assertRebuilt();
    }

    @Test
    void theRestoredStateKeepsItsFormat() throws IOException {
        String numbers = "818080adf9e78b03".repeat(2);
        String skipped = "818080adf9e78b03" + "818180adf9e78b03";
        String golden = "01090000000000c0ffee924e" + "818180adf9e78b03".repeat(2) + "01010109" + "5a808080adf9e78b03"
                + "4d" + skipped + "4e" + skipped + "0b";
        String version8 = "01080000000000c0ffee924e" + "818180adf9e78b03".repeat(2) + "01010108" + "5a808080adf9e78b03"
                + "4d" + skipped + "4e" + skipped + "0b";
        String version7 = "01070000000000c0ffee924e" + "818180adf9e78b03".repeat(2) + "01010107" + "5a808080adf9e78b03"
                + "4d" + skipped + "4e" + skipped + "0b";
        String version6 = "01060000000000c0ffee924e" + "818180adf9e78b03".repeat(2) + "01010106" + "5a808080adf9e78b03"
                + "4d" + skipped + "4e" + skipped + "0b";
        String version5 = "01050000000000c0ffee924e" + "818180adf9e78b03".repeat(2) + "01010105" + "5a808080adf9e78b03"
                + "4d" + skipped + "4e" + skipped + "0b";
        String version4 = "01040000000000c0ffee924e" + "818180adf9e78b03".repeat(2) + "01010104" + "5a808080adf9e78b03"
                + "4d" + skipped + "4e" + skipped + "0b";
        String version3 = "01030000000000c0ffee924e" + numbers + "01010103" + "5a808080adf9e78b03" + "0b";
        partition.nowMs = 1_700_000_000_000L;
        partition.restore(partition.disk);
        ByteArrayOutputStream written = new ByteArrayOutputStream();

        partition.engine.state().snapshot().writeTo(entry -> {
            while (entry.hasRemaining()) {
                written.write(entry.get());
            }
        });

        assertThat(HexFormat.of().formatHex(written.toByteArray())).isEqualTo(golden);
        for (String stored : List.of(version3, version4, version5, version6, version7, version8, golden)) {
            PartitionState read = partition.rebuilt(new SimulatedDisk(1));
            new StateReader(read).accept(ByteBuffer.wrap(HexFormat.of().parseHex(stored)));
            assertThat(read.isFromBeforeRestore(1)).isTrue();
        }
    }

    @Test
    void theSourceOfAMirrorRefusesAClientOfItsCopyAndGoesOnServingOthers() {
        TestPartition copy = new TestPartition();
        copy.nowMs = 1_700_000_000_000L;
        copy.restore(partition.disk);
        partition.engine.onMirrorAt(7, 1, partition.nowMs);
        TestClient own = TestClient.attached(partition);
        TestClient later = new TestClient(partition);
        partition.connect(later);

        ServerFrame.Refused refusal = later.ask(
                new ClientFrame.Attach(
                        1, later.nextRequest(), TestClient.attached(copy).attachedAs(), false),
                ServerFrame.Refused.class);

        assertThat(refusal.text()).contains("older history");
        assertThat(refusal.code().passes()).isTrue();
        assertThat(own.open(TestClient.ORDERS)).isPositive();
    }

    @Test
    void aPowerLossLeavesTheOldSiteAnOlderHistoryThanItsCopy() throws IOException {
        TestPartition copy = new TestPartition();
        copy.restore(partition.disk);
        OpenedLog opened = PartitionLog.open(partition.disk.copy(1).storage().directory("log"), partition.logConfig);

        RestoredLog.appendAfterPowerLoss(opened, partition.nowMs + 60_000);

        assertThat(MetadataImage.compareHistory(
                        opened.log().epoch(), copy.engine.state().epoch()))
                .isNegative();
    }

    private Set<BranchId> suspects() {
        IncompleteBranches branches = new IncompleteBranches();
        branches.add(partition.engine.state());
        return branches.suspects();
    }

    @Test
    void aBranchIsSuspectShortlyAfterItsPrepareAndBesideUnpreparedWork() {
        BranchId branch = new BranchId(7, new byte[] {1}, new byte[] {1});
        TestClient client = TestClient.attached(partition);
        int queue = client.open(TestClient.ORDERS);
        long producer = client.producer(1);
        client.sendIn(2, producer, queue, "prepared");
        client.done(client.prepare(branch, 1, 2, 1, 0, 1));
        assertThat(suspects()).containsExactly(branch);

        partition.nowMs += 20_000;
        client.send(producer, queue, "later");
        assertThat(suspects()).isEmpty();

        client.sendIn(3, producer, queue, "perhaps joined");
        client.send(producer, queue, "last");
        assertThat(suspects()).containsExactly(branch);
    }
}
