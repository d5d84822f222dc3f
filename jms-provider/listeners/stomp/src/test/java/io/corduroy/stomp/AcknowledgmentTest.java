package io.corduroy.stomp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.harness.StompClient;
import io.corduroy.harness.StompClient.Frame;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Acknowledgment modes and transactions. */
@Tag("slow")
class AcknowledgmentTest extends EveryVersion {
    @Test
    void autoConsumesWhatIsWritten() throws IOException {
        StompClient client = afterSending("a", "b", "c");
        client.subscribe(queue, "activemq.prefetchSize:1");
        assertThat(receive(client, 3)).map(Frame::text).containsExactly("a", "b", "c");
        client.request("DISCONNECT");
        assertThat(rest()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"client,DISCONNECT,c*", "client,UNSUBSCRIBE,c*", "client-individual,DISCONNECT,a* c*"})
    void theUnacknowledgedReturnFlagged(String mode, String end, String left) throws IOException {
        StompClient client = afterSending("a", "b", "c");
        client.subscribe(queue, "ack:" + mode);
        client.settle("ACK", receive(client, 3).get(1));
        client.request(end, "id:" + queue);
        assertThat(String.join(" ", rest())).isEqualTo(left);
    }

    @Test
    void thePrefetchLeavesTheRestToOthersAndReturnsAfterACrash() throws IOException {
        StompClient slow = afterSending("a", "b", "c");
        slow.subscribe(queue, "ack:client", "activemq.prefetchSize:1");
        slow.settle("ACK", slow.receive());
        assertThat(slow.receive().text()).isEqualTo("b");
        StompClient other = connect();
        other.subscribe(queue);
        assertThat(show(other.receive())).isEqualTo("c");
        slow.close();
        assertThat(show(other.receive())).isEqualTo("b*");
    }

    @Test
    void anUnknownIdLeavesTheConnectionOpen() throws IOException {
        StompClient client = afterSending("a");
        client.subscribe(queue, "ack:client");
        Frame message = client.receive();
        client.settle("ACK", message);
        assertThatThrownBy(() -> client.settle("ACK", message)).hasMessageContaining("ERROR");
        assertThatThrownBy(() -> client.request("UNSUBSCRIBE", "id:none")).hasMessageContaining("ERROR");
        client.send(queue, "b");
        assertThat(client.receive().text()).isEqualTo("b");
    }

    @Test
    void onlyCommittedSendsArrive() throws IOException {
        StompClient client = connect();
        for (String each : List.of("committed", "aborted", "open")) {
            client.request("BEGIN", "transaction:" + each);
            client.send(queue, each, "transaction:" + each);
        }
        assertThat(rest()).isEmpty();
        client.write("ABORT", "transaction:aborted");
        client.write("COMMIT", "transaction:committed");
        client.send(queue, "later");
        client.request("DISCONNECT");
        assertThat(rest()).containsExactly("committed", "later");
    }

    @ParameterizedTest
    @CsvSource({"COMMIT,b*", "ABORT,a* b*", "ABORT COMMIT,b*"})
    void anAcknowledgmentNeedsItsCommit(String ends, String left) throws IOException {
        StompClient client = afterSending("a", "b");
        client.subscribe(queue, "ack:client");
        Frame first = receive(client, 2).get(0);
        for (String end : ends.split(" ", -1)) {
            client.request("BEGIN", "transaction:t");
            client.settle("ACK", first, "transaction:t");
            client.request(end, "transaction:t");
        }
        client.request("DISCONNECT");
        assertThat(String.join(" ", rest())).isEqualTo(left);
    }

    @ParameterizedTest
    @CsvSource({"COMMIT,''", "ABORT,a* b*", "DISCONNECT,a* b*"})
    void aTransactionOutgrowsThePrefetchAndOutlivesTheSubscription(String end, String left) throws IOException {
        StompClient client = afterSending("a", "b");
        client.subscribe(queue, "ack:client-individual", "activemq.prefetchSize:1");
        client.request("BEGIN", "transaction:t");
        client.settle("ACK", client.receive(), "transaction:t");
        client.settle("ACK", client.receive(), "transaction:t");
        client.request("UNSUBSCRIBE", "id:" + queue);
        client.request(end, "transaction:t");
        assertThat(String.join(" ", rest())).isEqualTo(left);
    }

    @Test
    void runsThatTakeOneMessageLeaveTheOthersUncounted() throws IOException {
        afterSending("a", "b", "c");

        for (String expected : List.of("a", "b2", "c2")) {
            StompClient run = connect();
            run.subscribe(queue, "ack:client-individual");
            Frame first = receive(run, 'd' - expected.charAt(0)).get(0);
            assertThat(first.text() + first.header("JMSXDeliveryCount")).isEqualTo(expected);
            run.settle("ACK", first);
            run.request("DISCONNECT");
        }
    }
}
