package io.corduroy.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes that say no farewell. */
@Tag("slow")
class KilledNodeTest {
    private final LoopbackNodes nodes = new LoopbackNodes();
    private final BlockingQueue<List<Integer>> views = new LinkedBlockingQueue<>();

    @AfterEach
    void close() {
        nodes.close();
    }

    @Test
    void isNoticedByItsSocket() throws Exception {
        nodes.join(1, views);
        assertThat(views.poll(20, TimeUnit.SECONDS)).isEqualTo(List.of(1));
        try (NodeProcess killed = new NodeProcess(2, nodes)) {
            assertThat(views.poll(60, TimeUnit.SECONDS)).isEqualTo(List.of(1, 2));
            killed.awaitNodes(1, 2);
        }

        // Heartbeats alone take longer than three seconds.
        assertThat(views.poll(3, TimeUnit.SECONDS)).isEqualTo(List.of(1));
    }

    @Test
    void isAcceptedWhenItIsBackAtOnce() throws Exception {
        nodes.join(1, views);
        try (NodeProcess killed = new NodeProcess(2, nodes)) {
            killed.awaitNodes(1, 2);
        }
        try (NodeProcess restarted = new NodeProcess(2, nodes)) {
            restarted.awaitNodes(1, 2);
        }
    }

    /** The others still consider it the coordinator, which accepts joins. */
    @Test
    void isAcceptedWhenItWasTheOldest() throws Exception {
        try (NodeProcess killed = new NodeProcess(1, nodes)) {
            killed.awaitNodes(1);
            nodes.join(2, views);
            killed.awaitNodes(1, 2);
        }
        try (NodeProcess restarted = new NodeProcess(1, nodes)) {
            restarted.awaitNodes(2, 1);
        }
    }
}
