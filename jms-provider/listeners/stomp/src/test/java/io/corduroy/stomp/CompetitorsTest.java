package io.corduroy.stomp;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.StompClient;
import io.corduroy.protocol.AdminVerb;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Idle workers share a partitioned queue whatever their prefetch. */
@Tag("slow")
class CompetitorsTest extends StompFixture {
    private static final int JOBS = 60;

    /** An equal part is 30 or 20 jobs. A worker that is late with its acknowledgment misses a turn. */
    @ParameterizedTest
    @CsvSource({"1 1000, false", "1 1000, true", "2 1000, true", "1 3 5, false", "1 3 5, true", "1 1 1000, true"})
    void eachGetsAPart(String prefetches, boolean spread) throws Exception {
        administer(AdminVerb.QUEUE_CREATE, Map.of("name", name, "partitions", "4"));
        BlockingQueue<StompClient> finishers = new LinkedBlockingQueue<>();
        Map<StompClient, Integer> counts = new HashMap<>();
        for (String prefetch : prefetches.split(" ", -1)) {
            StompClient worker = connect();
            worker.subscribe(queue, "ack:client-individual", "prefetch-count:" + prefetch);
            counts.put(worker, 0);
            new Thread(() -> work(worker, finishers)).start();
        }

        StompClient producer = connect();
        for (int job = 0; job < JOBS; job++) {
            (spread ? connect() : producer).send(queue, "job");
            counts.merge(finishers.take(), 1, Integer::sum);
        }

        assertThat(counts.values()).allMatch(count -> count >= JOBS / counts.size() / 2);
    }

    private static void work(StompClient worker, BlockingQueue<StompClient> finishers) {
        try {
            while (true) {
                worker.settle("ACK", worker.receive());
                finishers.add(worker);
            }
        } catch (IOException closed) {
            // the test has ended
        }
    }
}
