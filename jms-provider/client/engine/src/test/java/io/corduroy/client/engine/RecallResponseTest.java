package io.corduroy.client.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.LaneRange;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each recall has exactly one response, on its own link. */
class RecallResponseTest extends EngineFixture {
    @Test
    void anExpiredMessageAndARepeatedResponseAreUnsolicited() {

        connect();
        openConsumer(1, 10);
        send("a");
        broker.run();

        engine.release(1, false, List.of(new LaneRange(4, 0, 0)), Completion.ignored());
        broker.run();
        broker.cutAfter = once(ClientFrame.Release.class::isInstance);
        engine.onFrame(1, new ServerFrame.Recall(1, 1), broker.nowMs);
        broker.run();

        assertThat(broker.received)
                .filteredOn(frame -> frame instanceof ClientFrame.Release release && !release.isReport())
                .extracting(frame -> ((ClientFrame.Release) frame).unsolicited())
                .containsExactly(true, false, true);
    }
}
