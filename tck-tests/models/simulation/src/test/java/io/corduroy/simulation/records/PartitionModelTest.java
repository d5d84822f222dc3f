package io.corduroy.simulation.records;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The rules that no mutant at a log partition's boundary can break. */
class PartitionModelTest implements Judge {

    private static final long TOMBSTONE_US = 1_000_000;

    private final List<String> violations = new ArrayList<>();
    private final RecordModel model = new RecordModel(this);
    private final PartitionModel partition =
            new PartitionModel(this, "table", new Cleanup(true, 0, TOMBSTONE_US, Cleanup.NEVER));
    private long nowUs;

    @Test
    void acceptsCompactionAndAnExpiredTombstone() {
        committed("a", false);
        committed("a", true);
        committed("b", false);
        Write newest = committed("b", false);
        nowUs += TOMBSTONE_US;

        read(1, 0, 4, newest);
        model.judgeFinally(List.of(partition));

        assertThat(violations).isEmpty();
    }

    @Test
    void aValueThatOutlivesItsTombstoneIsAViolation() {
        Write value = committed("a", false);
        committed("a", true);
        Write last = committed("b", false);
        nowUs += TOMBSTONE_US;

        read(1, 1, 3, last);
        read(2, 0, 3, value, last);

        assertThat(violations).singleElement().asString().startsWith("deleted key returns");
    }

    @Test
    void aShortScanMustSeeTheTombstoneOfAValueThatItHasSeen() {
        Write value = committed("a", false);
        committed("a", true);
        Write last = committed("b", false);
        nowUs += TOMBSTONE_US;

        partition.onScanned(new PartitionModel.Scan(nowUs, List.of(read(1, 0, 3, value, last))));

        assertThat(violations).singleElement().asString().startsWith("deleted key returns");
    }

    @Test
    void aTombstoneAtTheEndMustStay() {
        committed("a", true);
        nowUs += TOMBSTONE_US;

        read(1, 0, 1);

        assertThat(violations).singleElement().asString().startsWith("tombstone removed early");
    }

    @Test
    void onlyADeposedLeaderMayReturnARemovedRecord() {
        Write old = committed("a", false);
        Write newest = committed("a", false);
        read(2, 0, 2, newest);

        read(1, 0, 2, old, newest);
        assertThat(violations).isEmpty();
        read(2, 0, 2, old, newest);

        assertThat(violations).singleElement().asString().startsWith("skipped record returns");
    }

    @Test
    void aRecordBehindTheStableOffsetReplacesNothing() {
        committed("a", false);
        stored(model.begin("open"), "b", false);
        committed("a", false);

        read(1, 0, 1);

        assertThat(violations).singleElement().asString().startsWith("newest value lost");
    }

    @Test
    void aRecordWhoseCommitNeverShowsReplacesNothing() {
        committed("a", false);
        Unit doubtful = model.begin("doubtful");
        stored(doubtful, "a", false);
        doubtful.onCommitRequested();

        read(1, 0, 2);
        assertThat(violations).isEmpty();
        model.judgeFinally(List.of(partition));

        assertThat(violations).singleElement().asString().startsWith("newest value lost");
    }

    @Test
    void theStableOffsetMustNotGoBack() {
        Write first = committed("a", false);
        read(1, 0, 2, first, committed("b", false));

        read(1, 0, 1, first);

        assertThat(violations).singleElement().asString().startsWith("stable offset went back");
    }

    @Test
    void aReadMustBeInOrder() {
        Write first = committed("a", false);
        Write second = committed("b", false);

        read(1, 0, 2, first, second, first);

        assertThat(violations).singleElement().asString().startsWith("non-monotonic read");
    }

    @Test
    void anOffsetNamesOneRecord() {
        Write other = model.write(model.begin("other"), partition, "b", false);
        committed("a", false);

        partition.onStored(other, 0, 1);

        assertThat(violations).singleElement().asString().startsWith("inconsistent offsets");
    }

    private Write committed(String key, boolean tombstone) {
        Unit unit = model.begin("producer");
        unit.onCommitRequested();
        Write write = stored(unit, key, tombstone);
        unit.onCommitConfirmed();
        return write;
    }

    private Write stored(Unit unit, String key, boolean tombstone) {
        Write write = model.write(unit, partition, key, tombstone);
        partition.onStored(write, partition.knownEnd(), 1);
        return write;
    }

    private Fetch read(long epoch, long from, long end, Write... writes) {
        nowUs++;
        List<Fetch.Entry> entries = Stream.of(writes)
                .map(write -> new Fetch.Entry(write.offset, write))
                .toList();
        Fetch fetch = new Fetch(epoch, true, from, end, 0, end, entries);
        partition.onFetched("reader", partition.known(), fetch);
        return fetch;
    }

    @Override
    public long nowUs() {
        return nowUs;
    }

    @Override
    public long clockErrorUs() {
        return 0;
    }

    @Override
    public void violated(String rule) {
        violations.add(rule);
    }

    @Override
    public void count(String event) {}
}
