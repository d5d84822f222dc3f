package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.state.MirrorState;
import io.corduroy.broker.state.offline.OfflineLog;
import io.corduroy.broker.state.offline.PromotedCut;
import io.corduroy.broker.storage.MirrorContacts;
import io.corduroy.broker.storage.MirrorRetention;
import io.corduroy.broker.storage.RestoredLog;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.protocol.mirror.Fence;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What a partition keeps for mirrors, and its fence. */
class MirroredLogTest {

    private static final long MIRROR = 7;
    private static final long ATTEMPT = 6;

    private final TestPartition partition = new TestPartition();

    private long mirrorAtTheEnd(long mirror) {
        long position = partition.log.endPosition();
        partition.engine.onMirrorAt(mirror, position, partition.nowMs);
        partition.settle();
        return position;
    }

    private void changeFence(long expected, long next) {
        partition.engine.changeFence(expected, next, partition.nowMs, () -> {});
        partition.settle();
    }

    /** Fills about four segments with messages that are consumed. */
    private void passTraffic() {
        TestClient client = TestClient.attached(partition);
        int queue = client.open(TestClient.ORDERS);
        long producer = client.producer(1);
        client.consume(1, queue, 1_000);
        for (int i = 0; i < 40; i++) {
            client.send(producer, queue, "x".repeat(100_000));
            client.done(client.acknowledgment(1, 0, client.takeDeliveries()));
        }
        partition.disconnect(client, true);
        deleteWhatIsDead();
    }

    private void deleteWhatIsDead() {
        for (int i = 0; i < 3; i++) {
            partition.engine.checkpoint();
            partition.advance(1_000);
            partition.settle();
        }
    }

    @Test
    void theLogIsKeptAcrossARestartUntilTheMirrorIsTooFarBehind() {
        partition.mirrorKeepBytes = 6 << 20;
        long position = mirrorAtTheEnd(MIRROR);
        partition.crash();

        passTraffic();
        assertThat(MirrorRetention.canContinue(partition.log, position)).isTrue();

        passTraffic();
        assertThat(MirrorRetention.canContinue(partition.log, position)).isFalse();
        assertThat(partition.log.segments()).hasSizeLessThanOrEqualTo(2);
    }

    @Test
    void nothingIsKeptAgainForAMirrorThatLacksADeletedPart() {
        mirrorAtTheEnd(MIRROR);
        passTraffic(); // as on a full disk
        partition.mirrorKeepBytes = 1 << 30;

        passTraffic();

        assertThat(partition.log.segments()).hasSizeLessThanOrEqualTo(2);
    }

    @Test
    void anIdleMirrorCausesNoRecords() {
        mirrorAtTheEnd(MIRROR);

        long position = mirrorAtTheEnd(MIRROR);

        assertThat(partition.log.endPosition()).isEqualTo(position);
    }

    @Test
    void onlyTheLatestMirrorsAreRemembered() {
        for (long mirror = 1; mirror <= MirrorState.MAX_MIRRORS + 2; mirror++) {
            mirrorAtTheEnd(mirror);
        }

        assertThat(partition.engine.state().mirrors().positions())
                .hasSize(MirrorState.MAX_MIRRORS)
                .doesNotContainKeys(1L, 2L);
        partition.assertRebuilt();
    }

    @Test
    void noGracePeriodEndsDuringAFence() {
        TestClient client = TestClient.attached(partition);
        changeFence(Fence.UNDECIDED, ATTEMPT);
        partition.disconnect(client, false);

        for (int second = 0; second < 3 * partition.config.graceMs() / 1_000; second++) {
            partition.advance(1_000);
        }
        changeFence(Fence.UNDECIDED, Fence.NONE);

        assertThat(client.attach().known()).isTrue();
    }

    @Test
    void theStateKeepsItsFormatAndSurvivesACheckpoint() throws IOException {
        partition.engine.onMirrorAt(MIRROR, 300, partition.nowMs);
        changeFence(Fence.UNDECIDED, ATTEMPT);
        deleteWhatIsDead();
        partition.crash();

        ByteArrayOutputStream written = new ByteArrayOutputStream();
        partition.engine.state().snapshot().writeTo(entry -> {
            while (entry.hasRemaining()) {
                written.write(entry.get());
            }
        });

        assertThat(HexFormat.of().formatHex(written.toByteArray()))
                .endsWith("6007ac02" + "6106" + "4deeff838610ee80848610" + "4e018101" + "0b");
    }

    @Test
    void aMirrorsLagIsTheAgeOfTheLastCutThatItHasStored() {
        partition.engine.onMirrorAt(10, 100, partition.nowMs);
        TestClient.attached(partition);
        MirrorContacts contacts = partition.engine.mirrorContacts();

        contacts.onCut(10, 100, 200, false, 1_000);
        contacts.onCut(10, 200, 300, false, 2_000);
        contacts.onCut(10, 200, 400, false, 3_000);
        assertThat(contacts.list(3_500)).containsExactly(new MirrorContacts.Status("a", 2_500, 500, false));

        contacts.onCut(10, 400, 400, false, 4_000);
        assertThat(contacts.list(4_000)).containsExactly(new MirrorContacts.Status("a", 0, 0, false));
    }

    @Test
    void aPromotedCutKeepsItsFormat() throws IOException {
        String golden = "00000001000000010000000000c0ffee00062f3f95a0000000000000000000380000000000000001"
                + "00000001000000000000000000000000000000387fffffffffffffff000000002b121847";
        TestPartition old = TestPartition.atLevel(ClusterLevel.L3);
        OpenedLog opened = PartitionLog.open(old.disk.copy(1).storage().directory("log"), old.logConfig);
        List<OfflineLog> site =
                List.of(new OfflineLog(RestoredLog.read(1, opened, 1 << 20, 64), opened.log(), Optional.empty()));

        assertThat(HexFormat.of()
                        .formatHex(PromotedCut.of(site, Set.of(), 1_700_000_000_000L)
                                .encode()
                                .array()))
                .isEqualTo(golden);
        assertThat(PromotedCut.decode(ByteBuffer.wrap(HexFormat.of().parseHex(golden)))
                        .isOf(site))
                .isTrue();
    }
}
