package io.corduroy.server.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.broker.storage.MirrorContacts;
import io.corduroy.metadata.DiskCondition;
import io.corduroy.transport.tls.Validity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ProblemsTest {
    private static final long SECOND_NS = 1_000_000_000;
    private static final long GIB = 1L << 30;
    private static final Problem FULL = new Problem(2, ProblemKind.DISK_FULL, "no room");
    private static final Problem FENCED = new Problem(2, ProblemKind.FENCED, "for a switch");

    @ParameterizedTest
    @CsvSource({
        "OK, 50, '', true",
        "PROBATION, 50, '', true",
        "OK, 1, disk-low, true",
        "FULL, 0, disk-full, true",
        "SLOW, 1, disk-slow disk-low, true",
        "STALLED, 50, disk-stalled, false",
        "FAILING, 50, disk-failing, true"
    })
    void namesTheDisk(DiskCondition.State state, long freeGib, String kinds, boolean ready) {
        List<Problem> problems = problems(state, new FreeSpace(freeGib * GIB, 100 * GIB), List.of());

        assertThat(keys(problems)).isEqualTo(kinds);
        assertThat(problems.stream().noneMatch(each -> each.kind().failsReadiness()))
                .isEqualTo(ready);
    }

    @Test
    void aSmallDiskIsNotLowWhileMuchOfItIsFree() {
        assertThat(problems(DiskCondition.State.OK, new FreeSpace(GIB / 2, GIB), List.of()))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "900, 100, false, ''",
        "40000, 100, false, mirror-lagging",
        "40000, 40000, false, mirror-absent",
        "40000, 40000, true, mirror-lagging"
    })
    void namesAMirror(long lagMs, long silentMs, boolean copying, String kinds) {
        MirrorContacts.Status mirror = new MirrorContacts.Status("7f", lagMs, silentMs, copying);

        assertThat(keys(problems(DiskCondition.State.OK, FreeSpace.NONE, List.of(mirror))))
                .isEqualTo(kinds);
    }

    @ParameterizedTest
    @CsvSource({
        "2160, 400, ''",
        "2160, 300, certificate-expiring",
        "24, 8, ''",
        "24, 4, certificate-expiring",
        "24, -1, certificate-expired"
    })
    void namesACertificateWhoseRenewalIsOverdue(int lifetimeHours, int hoursLeft, String kinds) {
        Instant until = Instant.EPOCH.plus(Duration.ofHours(lifetimeHours));
        FileCondition files = new FileCondition(Map.of("client", new Validity(Instant.EPOCH, until)), false);

        assertThat(keys(files.problems(1, until.minus(Duration.ofHours(hoursLeft)))))
                .isEqualTo(kinds);
    }

    @Test
    void theNoteKeepsItsFormatAndSkipsLaterKinds() throws IOException {
        String golden = Files.readString(Path.of("src/test/resources/golden/problems-level-4.txt"));
        PeerProblems peers = new PeerProblems();

        peers.onNote(2, StandardCharsets.UTF_8.encode("on-fire since noon\n" + golden), 0);

        assertThat(peers.of(2, 0)).containsExactly(FULL, FENCED);
        assertThat(PeerProblems.encode(List.of(FULL, FENCED))).isEqualTo(StandardCharsets.UTF_8.encode(golden));
        assertThatThrownBy(() -> peers.onNote(2, ByteBuffer.allocate(3), 0))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aSilentNodeKeepsThePossibleCauseUntilItReportsAgain() {
        PeerProblems peers = new PeerProblems();

        peers.onNote(2, PeerProblems.encode(List.of(FULL, FENCED)), 0);
        assertThat(peers.of(2, 60 * SECOND_NS))
                .containsExactly(new Problem(2, ProblemKind.DISK_FULL, "last report: no room"));

        peers.onNote(2, PeerProblems.encode(List.of()), 61 * SECOND_NS);
        assertThat(peers.of(2, 61 * SECOND_NS)).isEmpty();
    }

    @Test
    void aProblemThatFlickersIsLoggedOnce() {
        List<String> lines = new ArrayList<>();
        ProblemLog log = new ProblemLog(lines::add, lines::add);

        for (int second = 0; second < 60; second++) {
            log.update(second < 40 && second % 2 == 0 ? List.of(FULL) : List.of(), second * SECOND_NS);
        }

        assertThat(lines)
                .containsExactly("problem disk-full: no room. " + FULL.kind().remedy(), "problem disk-full has ended");
    }

    @Test
    void catchingUpIsLoggedOnlyIfItLasts() {
        List<String> lines = new ArrayList<>();
        ProblemLog log = new ProblemLog(lines::add, lines::add);
        List<Problem> behind = List.of(new Problem(1, ProblemKind.OUT_OF_SYNC, ""));

        log.update(behind, 0);
        log.update(List.of(), 20 * SECOND_NS);
        log.update(behind, 40 * SECOND_NS);
        assertThat(lines).isEmpty();

        log.update(behind, 70 * SECOND_NS);
        assertThat(lines).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource
    void theManualListsEveryKind(ProblemKind kind) {
        assertThat(Path.of("../../docs/monitoring.md"))
                .content()
                .contains("| `" + kind.key() + "` | " + kind.severity());
    }

    private static List<Problem> problems(
            DiskCondition.State disk, FreeSpace space, List<MirrorContacts.Status> mirrors) {
        return new NodeCondition(
                        new DiskCondition(disk, 0),
                        space,
                        Optional.empty(),
                        List.of(),
                        false,
                        Optional.empty(),
                        mirrors)
                .problems(1);
    }

    private static String keys(List<Problem> problems) {
        return problems.stream().map(each -> each.kind().key()).collect(Collectors.joining(" "));
    }
}
