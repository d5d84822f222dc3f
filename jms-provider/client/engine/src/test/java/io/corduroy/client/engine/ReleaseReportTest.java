package io.corduroy.client.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.LaneRange;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A resuming consumer tells the leader what it has rolled back. */
class ReleaseReportTest extends EngineFixture {
    private static final int RANGES = 300;

    @Test
    void theReportHasEveryRange() {
        List<LaneRange> rolledBack = rollBackEveryOther();

        broker.restart();
        broker.run();

        assertThat(reports()).containsExactly(rolledBack);
    }

    /** The broker does not hold these messages, so it redelivers none. */
    private List<LaneRange> rollBackEveryOther() {
        connect();
        openConsumer(1, 2 * RANGES);
        broker.run();
        List<LaneRange> ranges = LongStream.range(0, RANGES)
                .mapToObj(i -> new LaneRange(4, 2 * i, 2 * i))
                .toList();
        for (LaneRange range : ranges) {
            long s = range.firstSequence();
            engine.onFrame(
                    1,
                    new ServerFrame.Deliver(
                            1,
                            1,
                            4,
                            s,
                            1,
                            1,
                            s + 1,
                            0,
                            0,
                            0,
                            0,
                            0,
                            Origin.HERE,
                            Texts.encode("m"),
                            ServerFrame.Deliver.SAME_LANE,
                            false,
                            false),
                    broker.nowMs);
        }
        engine.release(1, true, ranges, Completion.ignored());
        broker.run();
        return ranges;
    }

    private List<List<LaneRange>> reports() {
        return broker.received.stream()
                .filter(frame -> frame instanceof ClientFrame.Release release && release.isReport())
                .map(frame -> ((ClientFrame.Release) frame).ranges())
                .toList();
    }
}
