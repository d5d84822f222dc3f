package io.corduroy.broker.lane;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.log.KeptEntry;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a lane with many gaps costs, and how its chunks are stored. */
class SparseLaneTest {
    private static final int OFFSETS = 1 << 20;
    private static final int KEEP_EVERY = 500;

    private static void discardUnlessKept(Lane lane, long sequence) {
        if (sequence % KEEP_EVERY != 0) {
            lane.discard(sequence);
        }
    }

    @Test
    void anEntryIsMeasuredAfterItsChunkHasShrunk() {
        Lane lane = new Lane();
        lane.retain();
        for (long s = 0; s < LaneChunk.CAPACITY; s++) {
            lane.append(100 * s, 0, 0, 0, 0, 0);
        }
        for (long s = 0; s < LaneChunk.CAPACITY; s++) {
            discardUnlessKept(lane, s);
        }

        lane.measure(KEEP_EVERY, 70);

        assertThat(lane.lengthOf(KEEP_EVERY)).isEqualTo(70);
        lane.assertInvariants();
    }

    @ParameterizedTest
    @ValueSource(strings = {"oldest first", "newest first", "on arrival"})
    void memoryAndPagesDependOnlyOnTheLiveEntries(String order) {
        KeptChunks kept = new KeptChunks();
        Lane lane = new Lane(kept.memory(0, LaneChunk.CAPACITY));
        lane.retain();
        for (long s = 0; s < OFFSETS; s++) {
            lane.append(100 * s, 0, 0, 0, 100, 0);
            if (order.equals("on arrival")) {
                discardUnlessKept(lane, s);
            }
        }
        for (long s = 0; s < OFFSETS && !order.equals("on arrival"); s++) {
            discardUnlessKept(lane, order.equals("oldest first") ? s : OFFSETS - 1 - s);
        }

        assertThat(lane.liveCount()).isEqualTo(OFFSETS / KEEP_EVERY + 1);
        assertThat(lane.chunks.size()).isLessThanOrEqualTo(3);
        assertThat(lane.footprintBytes()).isLessThan(100 * lane.liveCount());
        kept.write(lane.image(List.of()), Set.of());
        assertThat(kept.keptBytes()).isLessThan(20 * lane.liveCount());
    }

    @Test
    void aGapOfAnyLengthTakesNoMemoryAndIsSkippedAtOnce() {
        Lane lane = new Lane();
        lane.retain();
        lane.append(0, 0, 0, 0, 100, 0);

        lane.skipTo(1L << 60, 0);
        lane.append(100, 0, 0, 0, 100, 0);

        assertThat(lane.nextRetained(1)).isEqualTo(1L << 60);
        assertThat(ReverseSearch.before(lane, 1L << 60)).isZero();
        assertThat(lane.footprintBytes()).isLessThan(2_000);
    }

    private static String hex(ByteBuffer written) {
        byte[] bytes = new byte[written.position()];
        written.get(0, bytes);
        return HexFormat.of().formatHex(bytes);
    }

    @Test
    void theBytesOfASparseChunkAndItsPageNeverChange() throws IOException {
        LaneChunk chunk = new LaneChunk(300);
        for (long sequence : new long[] {300, 302, 304, 1_000}) {
            chunk.add(sequence, 10 * sequence, 1, 2, 0);
            chunk.setArrival(50, 7_000);
        }
        chunk.setAcknowledged(0, 1, true);
        ByteBuffer contents = ByteBuffer.allocate(ChunkCodec.maxBytes(chunk));
        ByteBuffer summary = ByteBuffer.allocate(LanePage.MAX_BYTES);
        KeptEntry place = new KeptEntry(1, 2, 3, 4);

        ChunkCodec.put(contents, chunk);
        new LanePage(chunk, place).put(summary, place);

        try (InputStream golden = Objects.requireNonNull(getClass().getResourceAsStream("sparse.txt"))) {
            assertThat(new String(golden.readAllBytes(), StandardCharsets.UTF_8).lines())
                    .containsExactly("CHUNK: " + hex(contents), "PAGE: " + hex(summary));
        }
        assertThat(ChunkCodec.read(contents.flip()).indexOf(1_000)).isEqualTo(3);
        assertThat(LanePage.read(summary.flip()).endSequence).isEqualTo(1_001);
    }
}
