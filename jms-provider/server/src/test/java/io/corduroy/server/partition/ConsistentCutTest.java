package io.corduroy.server.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.log.CopiedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ConsistentCutTest {

    private final List<Integer> listed = new ArrayList<>();

    private final class Leader implements LogHolder {
        @Override
        public CompletableFuture<Map<Integer, Long>> hold(long backup, List<Integer> partitions) {
            return CompletableFuture.completedFuture(Map.of(partitions.get(0), 1L));
        }

        @Override
        public CompletableFuture<Boolean> goOn(long backup) {
            return CompletableFuture.completedFuture(true);
        }

        @Override
        public CompletableFuture<List<CopiedFile>> files(long backup, int partition) {
            listed.add(partition);
            return CompletableFuture.completedFuture(List.of());
        }

        @Override
        public CompletableFuture<ByteBuffer> read(long backup, int partition, int file, long offset, int lengthBytes) {
            return CompletableFuture.completedFuture(ByteBuffer.allocate(lengthBytes));
        }

        @Override
        public void release(long backup) {}
    }

    /** A leader that is not asked for two minutes unpins its logs. */
    @Test
    void aLongBackupAsksEveryLeaderFromTimeToTime() throws IOException {
        LogHolder first = new Leader();
        Map<LogHolder, List<Integer>> leaders = Map.of(first, List.of(1), new Leader(), List.of(2));
        try (ConsistentCut cut = ConsistentCut.hold(() -> leaders)) {
            long aMinuteLaterNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);

            cut.renew(aMinuteLaterNs);
            cut.renew(aMinuteLaterNs + 1);
        }

        assertThat(listed).containsExactlyInAnyOrder(1, 2);
    }
}
