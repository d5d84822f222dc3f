package io.corduroy.client.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a consumer claims after a reconnection. */
class ConsumerStateTest {
    private static final DestinationName ORDERS = new DestinationName(DestinationName.Kind.QUEUE, "orders");
    private static final LaneRange FIRST = new LaneRange(4, 0, 0);
    private static final LaneRange SECOND = new LaneRange(4, 1, 1);

    private final DestinationState orders = new DestinationState(ORDERS, 1, true);
    private final ConsumerState consumer = consumer(1);
    private final ConsumerState colleague = consumer(2);
    private final ResourceRegistry registry = new ResourceRegistry();

    @Test
    void claimsWhatIsReleasedUntilThatIsConfirmed() {
        deliver(0);

        LaneRangeSet release = consumer.beginRelease(true, List.of(FIRST));
        assertThat(consumer.claims()).containsExactly(FIRST);
        consumer.endRelease(release);

        assertThat(consumer.hasClaims()).isFalse();
    }

    /** A broker that has dropped the client must not send it earlier messages that a competitor has returned. */
    @Test
    void reportsItsProgressInANonPersistentLaneUntilTheEpochEnds() {
        LaneRange nonPersistent = new LaneRange(14, 7, 7);
        consumer.held.add(nonPersistent);

        consumer.onAcknowledgmentDone(List.of(nonPersistent));
        assertThat(consumer.lastSeen()).containsExactly(nonPersistent);
        consumer.onEpochChanged();
        consumer.onAcknowledgmentDone(List.of(nonPersistent));

        assertThat(consumer.lastSeen()).isEmpty();
    }

    @Test
    void aClosedConsumerStaysUntilWhatARestartLostIsAcknowledged() {
        LaneRange nonPersistent = new LaneRange(14, 7, 7);
        registry.add(consumer);
        consumer.held.add(nonPersistent);
        consumer.state = ConsumerState.State.CLOSED;

        consumer.onEpochChanged();
        registry.removeIfDone(consumer);
        assertThat(registry.queuePartitions(consumer.id())).containsExactly(consumer);

        consumer.addAcknowledgment(1, false, List.of(nonPersistent), Completion.ignored());
        assertThat(consumer.takePendingAcknowledgments(1).ranges.isEmpty()).isTrue();
        registry.removeIfDone(consumer);
        assertThat(registry.queuePartitions(consumer.id())).isEmpty();
    }

    /** A claim does not tell the broker that the message was seen, and a recall may return it as unseen. */
    @Test
    void reportsARedeliveryThatItClaimsAsSeen() {
        deliver(1);
        consumer.endRelease(consumer.beginRelease(true, List.of(SECOND)));
        assertThat(consumer.seenClaims()).isEmpty();

        deliver(1);

        assertThat(consumer.lastSeen()).isEmpty();
        assertThat(consumer.seenClaims()).containsExactly(new LaneRange(4, 1, 1));
    }

    @Test
    void reportsWhatItHasReleasedUnlessItHoldsALaterArrival() {
        deliver(4);
        consumer.endRelease(consumer.beginRelease(true, List.of(new LaneRange(4, 0, 3))));
        consumer.onAcknowledgmentDone(List.of(new LaneRange(4, 4, 4)));
        assertThat(consumer.released()).containsExactly(new LaneRange(4, 0, 3));

        deliver(1);
        assertThat(consumer.released()).containsExactly(new LaneRange(4, 2, 3));

        consumer.endRelease(consumer.beginRelease(false, List.of(SECOND)));
        assertThat(consumer.released()).containsExactly(new LaneRange(4, 0, 3));
    }

    @Test
    void aLaterMessageThatItReturnsUnseenOvertakesNothing() {
        deliver(1);
        consumer.endRelease(consumer.beginRelease(true, List.of(new LaneRange(4, 0, 1))));
        deliver(5);

        consumer.endRelease(consumer.beginRelease(false, List.of(new LaneRange(4, 5, 5))));

        assertThat(consumer.released()).containsExactly(new LaneRange(4, 0, 1), new LaneRange(4, 5, 5));
    }

    @Test
    void aLaterMessageThatItAcknowledgesOvertakesForGood() {
        consumer.endRelease(consumer.beginRelease(true, List.of(new LaneRange(4, 0, 3))));
        deliver(2);

        consumer.onAcknowledgmentDone(List.of(new LaneRange(4, 2, 2)));

        assertThat(consumer.released()).containsExactly(new LaneRange(4, 3, 3));
    }

    @Test
    void reportsWhatItNoLongerClaimsAsProgress() {
        deliver(1);
        consumer.onRevoked(List.of());

        consumer.onEpochChanged();

        assertThat(consumer.claims()).isEmpty();
        assertThat(consumer.lastSeen()).containsExactly(SECOND);
    }

    /** The leader before may have given it to another client, whose claim comes later. */
    @Test
    void doesNotClaimReleasedUnseenMessages() {
        deliver(0);
        deliver(1);

        consumer.beginRelease(false, List.of(FIRST));

        assertThat(consumer.claims()).containsExactly(SECOND);
        assertThat(consumer.hasClaims()).isTrue();
    }

    @Test
    void claimsWhatCameAgainBeforeItsReleaseWasConfirmedAndDoesNotReleaseItAgain() {
        deliver(0);
        deliver(1);

        LaneRangeSet release = release(FIRST, SECOND);
        deliver(0);
        assertThat(release.toList()).containsExactly(SECOND);
        consumer.endRelease(release);

        assertThat(consumer.claims()).containsExactly(FIRST);
    }

    @Test
    void doesNotClaimWhatCameAgainToAnotherConsumerOfTheSubscription() {
        deliver(0);
        deliver(1);

        release(FIRST, SECOND);
        deliver(colleague, 0);

        assertThat(consumer.claims()).containsExactly(SECOND);
        assertThat(colleague.claims()).containsExactly(FIRST);
    }

    /** The leader that expired this client has not recorded the owner, and the next would accept the first claim. */
    @Test
    void claimsWhatOthersMayHaveGotOnlyFromTheLeaderThatKnows() {
        deliver(0);
        deliver(1);
        release(FIRST);

        consumer.onRevoked(List.of());
        assertThat(consumer.claims()).containsExactly(new LaneRange(4, 0, 1));
        deliver(1);
        consumer.onEpochChanged();

        assertThat(consumer.claims()).containsExactly(SECOND);
        assertThat(consumer.beginRelease(true, List.of(FIRST, SECOND)).toList()).containsExactly(SECOND);
    }

    @Test
    void whatComesAgainNeedNotBeSeenWhenTheApplicationAcknowledgesItsFirstCopy() {
        deliver(0);
        deliver(1);
        consumer.onRevoked(List.of());
        consumer.onEpochChanged();
        deliver(0);

        assertThat(consumer.settleTwice(List.of(FIRST, SECOND)).toList()).containsExactly(FIRST);
        assertThat(consumer.settleTwice(List.of(FIRST)).isEmpty()).isTrue();
        consumer.onAcknowledgmentAnswered(List.of(FIRST, SECOND));
        deliver(1);
        assertThat(consumer.settleTwice(List.of(SECOND)).isEmpty())
                .as("the first copy was acknowledged, this is another delivery")
                .isTrue();
    }

    @Test
    void aSecondCopyThatCrossesTheAcknowledgmentIsRecognized() {
        deliver(0);
        consumer.onRevoked(List.of());
        consumer.onEpochChanged();
        assertThat(consumer.settleTwice(List.of(FIRST)).isEmpty()).isTrue();

        deliver(0);

        assertThat(consumer.settleTwice(List.of(FIRST)).toList()).containsExactly(FIRST);
    }

    @Test
    void claimsAndAcknowledgesNothingOfADestinationThatWasMadeAgain() {
        deliver(0);
        deliver(1);

        consumer.onDestinationReplaced();
        assertThat(consumer.hasClaims()).isFalse();
        deliver(0); // another message
        consumer.addAcknowledgment(1, false, List.of(new LaneRange(4, 0, 1)), Completion.ignored());
        assertThat(consumer.takePendingAcknowledgments(1).ranges.toList()).isEmpty();
        consumer.addAcknowledgment(1, false, List.of(FIRST), Completion.ignored());

        assertThat(consumer.takePendingAcknowledgments(1).ranges.toList()).containsExactly(FIRST);
        assertThat(consumer.claims()).containsExactly(FIRST);
    }

    @Test
    void aBrowserWithSmallCreditGetsPastWhatItHasShownBeforeItsLinkWasLost() {
        ConsumerState browser = ofOneQueuePartition(
                new ConsumerSpec(1, 1, ORDERS, SubscriptionSpec.OF_QUEUE, "", Mode.BROWSE, 1, 1_000), orders);
        browser.creditToOpenWith(true);
        deliver(browser, 0);
        browser.window.onTaken(1);
        assertThat(browser.creditToOpenWith(true)).isEqualTo(1);

        browser.onShownBefore();

        assertThat(browser.creditDue(true, false)).isEqualTo(1);
    }

    private ConsumerState consumer(int id) {
        return ofOneQueuePartition(
                new ConsumerSpec(id, 1, ORDERS, SubscriptionSpec.OF_QUEUE, "", Mode.SHARED, 10, 1_000), orders);
    }

    private LaneRangeSet release(LaneRange... ranges) {
        LaneRangeSet release = consumer.beginRelease(true, List.of(ranges));
        registry.onReleasing(consumer);
        return release;
    }

    private void deliver(long sequence) {
        deliver(consumer, sequence);
    }

    private void deliver(ConsumerState to, long sequence) {
        Delivery delivery = TestMessages.delivery(
                1, to.id(), 4, sequence, 1, 7, 1, sequence + 1, 0, 0, 0, 0, 0, Origin.HERE, ByteBuffer.allocate(10));
        to.onDelivered(delivery);
        registry.onDelivered(to, delivery);
    }

    private static ConsumerState ofOneQueuePartition(ConsumerSpec spec, DestinationState destination) {
        return new ConsumerState(
                spec, destination, new ReceiveWindow(spec.prefetch(), spec.prefetchBytes(), 1, EngineTuning.DEFAULTS));
    }
}
