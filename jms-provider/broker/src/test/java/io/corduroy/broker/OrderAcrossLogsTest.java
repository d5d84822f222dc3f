package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A topic without durable subscriptions keeps some persistent messages in the log, such as transacted ones, and others not. */
class OrderAcrossLogsTest {
    private static final SubscriptionSpec SHARED =
            new SubscriptionSpec(SubscriptionSpec.Kind.SHARED, "", "workers", false);

    private final TestPartition partition = new TestPartition();
    private final TestClient sender = TestClient.attached(partition);
    private final int topic = sender.open(TestClient.NEWS);
    private final long producer = sender.producer(1);

    private TestClient member(int credit) {
        TestClient member = TestClient.attached(partition);
        member.done(member.consumer(1, 1, topic, SHARED, "", credit, List.of()));
        return member;
    }

    private void sendThroughTheLog(String text) {
        sender.sendIn(1, producer, topic, text);
        sender.done(sender.commit(1, 1, 0));
    }

    @Test
    void aReturnedMessageDoesNotGoToACompetitorThatHasALaterOneFromTheLog() {
        TestClient stopping = member(1);
        sender.send(producer, topic, "first");
        List<ServerFrame.Deliver> prefetched = stopping.takeDeliveries();
        TestClient competitor = member(10);
        sendThroughTheLog("second");

        stopping.tell(new ClientFrame.Suspend(1, 1));
        stopping.release(1, false, prefetched);
        partition.settle();
        assertThat(competitor.takeTexts()).containsExactly("second");

        stopping.credit(1, 1);
        assertThat(stopping.takeTexts()).containsExactly("first");
    }

    @Test
    void aSessionThatWasDroppedDoesNotOvertakeWhatItSentThroughTheLog() {
        TestClient member = member(0);
        sendThroughTheLog("first");
        sender.closeSession(1);

        long reopened = sender.producer(2);
        sender.nextSequence(reopened); // the session continues its numbering
        sender.send(reopened, topic, "second");
        member.credit(1, 10);

        assertThat(member.takeTexts()).containsExactly("first", "second");
    }
}
