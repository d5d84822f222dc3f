package io.corduroy.stomp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.harness.Sizes;
import io.corduroy.harness.StompClient;
import io.corduroy.harness.StompClient.Frame;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Negotiation, heartbeats, receipts, and scripts that do not wait. */
@Tag("slow")
class ConnectionTest extends EveryVersion {
    @Test
    void theNewestCommonVersionIsAgreed() throws IOException {
        assertThat(raw().tryConnect(version + ",1.0,9.9").headers())
                .containsEntry("version", version)
                .containsEntry("heart-beat", "0,0")
                .containsKey("session");
        assertThat(raw().tryConnect("9.9").command()).isEqualTo("ERROR");
    }

    @Test
    void heartbeatsAreSentAndSilenceEndsTheConnection() throws IOException {
        StompClient silent = connect("heart-beat:100,0");
        StompClient client = raw();
        assertThat(client.tryConnect(version, "heart-beat:0,100").header("heart-beat"))
                .isEqualTo("100,0");
        for (int i = 0; i < 4; i++) {
            assertThat(client.readByte()).isEqualTo('\n');
        }
        silent.readToEnd();
        client.request("DISCONNECT");
    }

    @Test
    void receiptsKeepTheOrderOfTheirFrames() throws IOException {
        StompClient client = connect();
        for (int i = 0; i < 30; i++) {
            client.write("SEND", "destination:" + queue + i % 5, "persistent:" + (i % 2 == 0), "receipt:" + i);
        }
        client.write("DISCONNECT", "receipt:30");
        for (int i = 0; i <= 30; i++) {
            assertThat(client.read().header("receipt-id")).isEqualTo("" + i);
        }
    }

    @Test
    void paddingBetweenFramesIsSkipped() throws IOException {
        StompClient client = connect();
        client.writeRaw("\n\r\n\0\n\0".getBytes(UTF_8));
        client.send(queue, "a");
        assertThat(rest()).containsExactly("a");
    }

    @ParameterizedTest
    @CsvSource({"false,false", "false,true", "true,false", "true,true"})
    void aScriptMayCloseWithoutReading(boolean transacted, boolean disconnects) throws IOException {
        List<String> texts = IntStream.range(0, Sizes.of(20, 100))
                .mapToObj(Integer::toString)
                .toList();
        StringBuilder script = new StringBuilder("CONNECT\naccept-version:" + version + "\n\n\0");
        for (String text : texts) {
            String send = "destination:" + queue + "\npersistent:true\n\n" + text + "\0";
            script.append(
                    transacted
                            ? "BEGIN\ntransaction:t\n\n\0SEND\ntransaction:t\n" + send + "COMMIT\ntransaction:t\n\n\0"
                            : "SEND\n" + send);
        }
        try (StompClient client = raw()) {
            client.writeRaw((script + (disconnects ? "DISCONNECT\n\n\0" : "")).getBytes(UTF_8));
        }
        StompClient consumer = connect();
        consumer.subscribe(queue);
        assertThat(receive(consumer, texts.size())).map(Frame::text).isEqualTo(texts);
    }

    @Test
    void autoDoesNotConsumeAMessageWhoseWriteFails() throws Exception {
        int lengthBytes = 16 << 20; // more than the socket buffers take
        StompClient other = afterSending("a".repeat(lengthBytes));
        StompClient lost = connect();
        lost.socket().setReceiveBufferSize(64 << 10);
        lost.write("SUBSCRIBE", "id:1", "destination:" + queue, "ack:auto");
        Await.until("the message begins to arrive", lost::hasFrame);

        lost.close();

        other.subscribe(queue);
        assertThat(other.receive().body()).hasSize(lengthBytes);
    }

    @Test
    void anAcknowledgmentJustBeforeTheEndCounts() throws IOException {
        StompClient client = afterSending("a", "b");
        client.subscribe(queue, "ack:client");
        Frame first = receive(client, 2).get(0);
        client.write(
                "ACK",
                "subscription:" + queue,
                version.equals("1.2") ? "id:" + first.header("ack") : "message-id:" + first.header("message-id"));
        client.close();
        StompClient next = connect();
        next.subscribe(queue);
        assertThat(next.receive().text()).isEqualTo("b");
    }
}
