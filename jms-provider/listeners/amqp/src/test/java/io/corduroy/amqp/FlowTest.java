package io.corduroy.amqp;

import static io.corduroy.harness.AmqpClient.receiver;
import static io.corduroy.harness.AmqpClient.sender;
import static io.corduroy.harness.AmqpClient.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.AmqpClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.messaging.Accepted;
import org.apache.qpid.protonj2.types.messaging.Source;
import org.apache.qpid.protonj2.types.transport.Close;
import org.apache.qpid.protonj2.types.transport.Detach;
import org.apache.qpid.protonj2.types.transport.Disposition;
import org.apache.qpid.protonj2.types.transport.Flow;
import org.apache.qpid.protonj2.types.transport.Open;
import org.apache.qpid.protonj2.types.transport.Role;
import org.apache.qpid.protonj2.types.transport.SenderSettleMode;
import org.apache.qpid.protonj2.types.transport.Transfer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Link credit and session windows. */
@Tag("slow")
class FlowTest extends ListenerFixture {
    /** Earlier frames have arrived when this returns. */
    private static Flow echo(AmqpClient client, Flow flow) throws IOException {
        client.take(Flow.class);
        client.send(flow.setEcho(true));
        return client.next(Flow.class);
    }

    @Test
    void deliversWithinTheCreditAndLeavesTheRestToOthers() throws Exception {
        send(queue, "a", "b", "c", "d");
        AmqpClient client = attached(receiver(0, queue));
        Flow two = client.flow(0, 2);
        client.send(two);
        assertThat(client.receive().show() + client.receive().show()).isEqualTo("ab");

        Flow state = echo(client, two);

        assertThat(List.of(state.getDeliveryCount(), state.getLinkCredit())).containsExactly(2L, 0L);
        assertThat(rest(queue)).containsExactly("c", "d");
    }

    @Test
    void aStoppedLinkKeepsNothingFromOthers() throws Exception {
        AmqpClient client = attached(receiver(0, queue));
        echo(client, client.flow(0, 10));
        echo(client, client.flow(0, 0));
        send(queue, "a");

        AmqpClient other = attached(receiver(0, queue));
        other.send(other.flow(0, 1));

        assertThat(other.receive().show()).isEqualTo("a");
    }

    @Test
    void drainsAllThatIsAvailable() throws Exception {
        String[] texts = IntStream.range(0, 40).mapToObj(String::valueOf).toArray(String[]::new);
        send(queue, texts);

        assertThat(rest(queue)).containsExactly(texts);
        assertThat(rest(queue)).isEmpty();
    }

    @Test
    void echoesADrainWhoseCreditMessagesHaveUsed() throws Exception {
        send(queue, "a");
        AmqpClient client = attached(receiver(0, queue));

        assertThat(echo(client, client.flow(0, 1).setDrain(true)).getLinkCredit())
                .isZero();
        assertThat(client.take(Transfer.class)).hasSize(1);
    }

    @Test
    void aReceiversDeliveryCountWraps() throws Exception {
        AmqpClient client = attached(receiver(0, queue));
        assertThat(echo(client, client.flow(0, 0xffff_ffffL).setDeliveryCount(1))
                        .getLinkCredit())
                .isEqualTo(0xffff_ffffL);
        client.send(client.flow(0, 0xffff_ffffL).setDrain(true));
        assertThat(client.next(Flow.class).getDeliveryCount()).isEqualTo(0xffff_ffffL);
        send(queue, "a", "b", "c");

        Flow two = client.flow(0, 2);
        client.send(two);

        assertThat(client.receive().show() + client.receive().show()).isEqualTo("ab");
        Flow state = echo(client, two);
        assertThat(List.of(state.getDeliveryCount(), state.getLinkCredit())).containsExactly(1L, 0L);
    }

    @ParameterizedTest
    @ValueSource(longs = {0x7fff_fffeL, 0xffff_fffeL})
    void aSendersNumbersWrap(long first) throws Exception {
        AmqpClient client = raw().logIn(
                        new Open().setContainerId(queue), AmqpClient.begin(1).setNextOutgoingId(first));
        client.attach(sender(0, queue).setInitialDeliveryCount(first));

        for (int i = 0; i < 4; i++) {
            client.write(client.transfer(0), text("m"));
            assertThat(client.next(Disposition.class).getFirst()).isEqualTo((first + i) % (1L << 32));
        }

        Flow state = echo(client, client.flow().setHandle(0));
        assertThat(state.getDeliveryCount())
                .isEqualTo(state.getNextIncomingId())
                .isEqualTo((first + 4) % (1L << 32));
    }

    @Test
    void keepsToASmallWindowAndSmallFrames() throws Exception {
        String body = "0123456789".repeat(300);
        send(queue, body);
        AmqpClient client = raw().logIn(new Open().setContainerId(queue).setMaxFrameSize(512), AmqpClient.begin(0));
        client.attach(receiver(0, queue));
        client.send(client.flow(0, 1).setIncomingWindow(0));

        ByteArrayOutputStream all = new ByteArrayOutputStream();
        Transfer transfer;
        do {
            Flow one = client.flow().setIncomingWindow(1);
            client.send(one);
            AmqpClient.Frame frame = client.nextFrame(Transfer.class);
            assertThat(frame.sizeBytes()).isLessThanOrEqualTo(512);
            assertThat(echo(client, one).getNextOutgoingId()).isEqualTo(one.getNextIncomingId() + 1);
            all.write(frame.payload().asByteArray());
            transfer = (Transfer) frame.performative();
        } while (transfer.getMore());

        assertThat(new AmqpClient.Delivery(transfer, new Binary(all.toByteArray())).show())
                .isEqualTo(body);
    }

    @ParameterizedTest
    @ValueSource(strings = {"move", "copy"})
    void creditThatIsWithdrawnAtAClosedWindowSkipsNothing(String mode) throws Exception {
        send(queue, "a", "b", "c");
        AmqpClient client = attached(
                receiver(0, queue).setSource(new Source().setAddress(queue).setDistributionMode(Symbol.valueOf(mode))));
        client.send(client.flow(0, 3).setIncomingWindow(1));
        client.receive();

        echo(client, client.flow(0, 0));
        echo(client, client.flow());

        assertThat(client.take(Transfer.class)).isEmpty();
        assertThat(drain(client, 0)).containsExactly("b", "c");
    }

    @Test
    void anyLinksFlowReopensTheWindow() throws Exception {
        send(queue, "a", "b");
        AmqpClient client = attached(receiver(0, queue), receiver(1, queue + "x"));
        client.send(client.flow(0, 2).setIncomingWindow(1));
        client.receive();

        client.send(client.flow(1, 0));

        assertThat(client.receive().show()).isEqualTo("b");
    }

    @ParameterizedTest
    @CsvSource({"3,1", "1,20000"})
    void aFullQueueStopsOnlyItsLinksAndSettlesNothingEarly(int links, int bytes) throws Exception {
        createQueue(Map.of("max-messages", "1", "overflow", "block"));
        send(queue, "first");
        AmqpClient client = attached();
        for (int link = 0; link < links; link++) {
            client.attach(sender(link, queue));
            for (long credit = client.next(Flow.class).getLinkCredit(); credit > 0; credit--) {
                client.write(client.transfer(link), text("x".repeat(bytes)));
            }
            assertThat(echo(client, client.flow().setHandle(link)).getLinkCredit())
                    .isZero();
        }

        client.attach(sender(links, queue + "x"));
        Transfer elsewhere = client.transfer(links);
        client.write(elsewhere, text("free"));
        assertThat(client.next(Disposition.class).getFirst()).isEqualTo(elsewhere.getDeliveryId());

        client.attach(receiver(9, queue).setSenderSettleMode(SenderSettleMode.SETTLED));
        client.send(client.flow(9, 10_000));
        for (long i = 0; i < elsewhere.getDeliveryId(); i++) {
            assertThat(client.next(Disposition.class).getState()).isInstanceOf(Accepted.class);
        }
        assertThat(client.take(Flow.class)).anyMatch(flow -> flow.getHandle() == 0 && flow.getLinkCredit() > 0);
    }

    @Test
    void anIdleLinkHasCreditForABurstOfLargeMessages() throws Exception {
        AmqpClient client = attached(sender(0, "topic://" + queue));
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 100; i++) {
            client.ask(client.transfer(0), text("x".repeat(70_000)));
            least = Math.min(least, echo(client, client.flow().setHandle(0)).getLinkCredit());
        }

        assertThat(least).isGreaterThanOrEqualTo(64);
    }

    @Test
    void noOutcomeFollowsTheDetach() throws Exception {
        createQueue(Map.of("max-messages", "1", "overflow", "block"));
        send(queue, "first");
        AmqpClient client = attached(sender(0, queue));
        client.write(client.transfer(0), text("blocked"));
        client.send(new Detach().setHandle(0).setClosed(true));
        client.next(Detach.class);

        client.attach(receiver(1, queue).setSenderSettleMode(SenderSettleMode.SETTLED));
        client.send(client.flow(1, 2));
        assertThat(client.receive().show() + client.receive().show()).isEqualTo("firstblocked");
        client.send(new Close());
        client.awaitClose();

        assertThat(client.take(Disposition.class)).isEmpty();
    }

    @Test
    void aLinkThatIsTooSmallLeavesTheMessageUncountedAtItsEnd() throws Exception {
        String large = "x".repeat(2_000);
        send(queue, "a", large, "c");
        AmqpClient client = attached(receiver(0, queue).setMaxMessageSize(1_000));

        assertThat(drain(client, 0)).containsExactly("a", "c");
        client.send(new Disposition()
                .setRole(Role.RECEIVER)
                .setFirst(0)
                .setLast(1)
                .setSettled(true)
                .setState(Accepted.getInstance()));
        client.send(new Detach().setHandle(0));
        client.next(Detach.class);

        assertThat(rest(queue)).containsExactly(large);
    }

    /** A heartbeat to a closed socket resets it, which discards what the client has not read. */
    @Test
    void onlyAReaderOfPresettledMessagesGetsMoreTimeAtTheEnd() throws Exception {
        String body = "a".repeat(1_000_000);
        send(queue, body);
        AmqpClient reader = attached(receiver(0, queue).setSenderSettleMode(SenderSettleMode.SETTLED));
        reader.send(reader.flow(0, 1));
        int firstBytes = reader.nextFrame(Transfer.class).payload().getLength();
        reader.send(new Close());
        AmqpClient stranger = raw();
        stranger.write(AmqpClient.header(0));

        for (int beat = 0; stranger.write(AmqpClient.frame(0)); beat++) {
            assertThat(beat).as("heartbeats accepted without a login").isLessThan(100);
            Thread.sleep(300);
            reader.write(AmqpClient.frame(0));
        }

        assertThat(firstBytes + reader.receive().bytes().getLength()).isGreaterThan(body.length());
        assertThat(reader.next(Close.class).getError()).isNull();
    }
}
