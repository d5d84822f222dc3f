package io.corduroy.stomp;

import static io.corduroy.harness.WebSocketClient.BINARY;
import static io.corduroy.harness.WebSocketClient.CLOSE;
import static io.corduroy.harness.WebSocketClient.PING;
import static io.corduroy.harness.WebSocketClient.PONG;
import static io.corduroy.harness.WebSocketClient.TEXT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.StompClient;
import io.corduroy.harness.WebSocketClient;
import io.corduroy.harness.WebSocketClient.Received;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class WebSocketTest extends StompFixture {
    private static final String CONNECT = "CONNECT\naccept-version:1.2\n\n\0";
    private static final String BROWSER = "User-Agent: Mozilla/5.0";

    WebSocketTest() {
        super(Map.of("websocket.allowed-origins", "https://Shop.example:443, http://localhost:3000"));
    }

    private WebSocketClient connected() throws IOException {
        WebSocketClient client = webSocket();
        client.send(TEXT, CONNECT);
        assertThat(client.receive().payload()).startsWith("CONNECTED\n");
        return client;
    }

    @Test
    void respondsWithOneOfferedSubprotocolAndNoExtension() throws IOException {
        assertThat(webSocket(
                                "sec-websocket-protocol: x, v10.stomp",
                                "Sec-WebSocket-Protocol: v11.stomp",
                                "Sec-WebSocket-Extensions: permessage-deflate")
                        .response())
                .contains(" 101 ", "Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=\r\n", "Protocol: v11.stomp\r\n")
                .doesNotContain("Extensions");
        assertThat(webSocket().response()).contains(" 101 ").doesNotContain("Protocol:");
    }

    @ParameterizedTest
    @CsvSource({
        "https://shop.example, 101",
        "http://localhost:3000, 101",
        "http://shop.example, 403",
        "https://shop.example.other.example, 403",
        "http://localhost:3001, 403",
        "null, 403",
        "'', 403",
        "http://broker:1, 403"
    })
    void aBrowserNeedsAListedOrigin(String origin, int status) throws IOException {
        assertThat(webSocket(BROWSER, "Origin: " + origin).response()).startsWith("HTTP/1.1 " + status);
    }

    @Test
    void aLibraryMayNameTheServerAsItsOrigin() throws IOException {
        assertThat(webSocket("Origin: http://broker:1").response()).contains(" 101 ");
        assertThat(webSocket("Origin: http://other:1").rest()).contains("websocket.allowed-origins", "http://other:1");
    }

    @Test
    void aRefusalGivesItsReason() throws IOException {
        assertThat(webSocket("Sec-WebSocket-Protocol: mqttv3.1").rest()).contains("does not serve MQTT");
        assertThat(webSocket("Sec-WebSocket-Protocol: amqp").rest()).contains("serves [stomp]");
        assertThat(webSocket("Sec-WebSocket-Version: 8").rest()).contains("version 13");
        assertThat(webSocket("Sec-WebSocket-Key: second").rest()).contains("16 bytes");
        assertThat(webSocket("Cookie: " + "x".repeat(9_000)).rest()).contains("exceeds 8192 bytes");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 1_000, 70_000, 3_000_000})
    void eachFrameIsOneMessageAndTextIfItCanBe(int length) throws IOException {
        WebSocketClient client = connected();
        client.send(TEXT, "SUBSCRIBE\nid:1\ndestination:" + queue + "\n\n\0");
        for (int kind : new int[] {TEXT, BINARY}) {
            String body = (kind == TEXT ? "a" : "ÿ").repeat(length);
            client.send(kind, "SEND\ndestination:" + queue + "\ncontent-length:" + length + "\n\n" + body + "\0");

            Received message = client.receive();
            assertThat(message.first()).isEqualTo(kind);
            assertThat(message.payload()).startsWith("MESSAGE\n").endsWith("\n\n" + body + "\0");
        }
    }

    @Test
    void controlFramesMayComeBetweenFragments() throws IOException {
        WebSocketClient client = webSocket();
        client.send(0x01, "CONN");
        client.send(PONG, "unrequested");
        client.send(PING, "there?");
        client.send(0x00, "");
        client.send(0x80, "ECT\n");
        client.writeRaw(WebSocketClient.fragments("accept-version:1.2\nheart-beat:0,100\n\n\0".getBytes(UTF_8)));

        assertThat(client.receive()).isEqualTo(new Received(PONG, "there?"));
        assertThat(client.receive().payload()).startsWith("CONNECTED\n");
        assertThat(client.receive()).isEqualTo(new Received(TEXT, "\n"));
    }

    @Test
    void aBurstOfPingsGetsFewPongsIncludingTheLast() throws IOException {
        WebSocketClient client = connected();
        ByteArrayOutputStream pings = new ByteArrayOutputStream();
        for (int i = 1; i <= 1_000; i++) {
            pings.writeBytes(WebSocketClient.frame(PING, String.valueOf(i).getBytes(UTF_8)));
        }
        client.writeRaw(pings.toByteArray());

        for (int pongs = 1; !client.receive().equals(new Received(PONG, "1000")); pongs++) {
            assertThat(pongs).isLessThan(100);
        }
    }

    /** Unmasked, a reserved bit, two unknown opcodes, a negative length, a long and a split ping, and misplaced fragments. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "8100",
                "c180",
                "8380",
                "8b80",
                "82ff800000000000000000000000",
                "89fe",
                "0980",
                "8080",
                "0180000000008180"
            })
    void aMalformedFrameClosesWithAProtocolError(String hex) throws IOException {
        WebSocketClient client = connected();
        client.writeRaw(HexFormat.of().parseHex(hex));

        assertClosed(client, 1002);
    }

    @Test
    void anErrorPrecedesTheClose() throws IOException {
        WebSocketClient client = connected();
        client.send(TEXT, "SEND\n\n\0");

        assertThat(client.receive().payload()).startsWith("ERROR\n");
        assertClosed(client, 1002);
    }

    @Test
    void aRefusalClosesWithAPolicyViolation() throws IOException {
        String connect = "CONNECT\naccept-version:1.2\nclient-id:" + UUID.randomUUID() + "\n\n\0";
        WebSocketClient first = webSocket();
        first.send(TEXT, connect);
        assertThat(first.receive().payload()).startsWith("CONNECTED\n");
        WebSocketClient second = webSocket();
        second.send(TEXT, connect);

        assertThat(second.receive().payload()).startsWith("ERROR\n");
        assertClosed(second, 1008);
    }

    @Test
    void aDisconnectClosesNormally() throws IOException {
        WebSocketClient client = connected();
        client.send(TEXT, "DISCONNECT\nreceipt:1\n\n\0");

        assertThat(client.receive().payload()).startsWith("RECEIPT\n");
        assertClosed(client, 1000);
    }

    @Test
    void whatPrecedesTheCloseIsExecuted() throws IOException {
        for (int count : new int[] {1, 2_000}) {
            WebSocketClient client = webSocket();
            ByteArrayOutputStream script = new ByteArrayOutputStream();
            script.writeBytes(WebSocketClient.frame(
                    TEXT,
                    (CONNECT + ("SEND\ndestination:" + queue + count + "\n\nbye\0").repeat(count)).getBytes(UTF_8)));
            script.writeBytes(WebSocketClient.frame(CLOSE, new byte[0]));
            client.writeRaw(script.toByteArray());
            client.rest();
            client.close();

            StompClient consumer = connect();
            consumer.subscribe(queue + count);
            assertThat(receive(consumer, count)).map(StompFixture::show).containsOnly("bye");
        }
    }

    /** A heartbeat to a closed socket resets it, which discards what {@code ack:auto} has consumed and the client has not read. */
    @Test
    void aSlowReaderGetsWhatPrecedesTheEndOfItsConnection() throws Exception {
        String body = "a".repeat(1_000_000);
        Map<String, WebSocketClient> byLastFrame = Map.of("RECEIPT", connected(), "ERROR", connected());
        for (Map.Entry<String, WebSocketClient> each : byLastFrame.entrySet()) {
            WebSocketClient client = each.getValue();
            String destination = "destination:" + queue + each.getKey().charAt(0) + "\n\n";
            client.send(TEXT, "SEND\n" + destination + "first\0SEND\nreceipt:1\n" + destination + body + "\0");
            assertThat(client.receive().payload()).startsWith("RECEIPT\n");
            client.send(TEXT, "SUBSCRIBE\nid:1\n" + destination + "\0");
            assertThat(client.receive().payload()).endsWith("first\0");
            client.send(TEXT, each.getKey().equals("ERROR") ? "SEND\n\n\0" : "DISCONNECT\nreceipt:2\n\n\0");
        }
        for (int beat = 0; beat < 8; beat++) { // for longer than other links linger
            Thread.sleep(500);
            for (WebSocketClient client : byLastFrame.values()) {
                client.send(TEXT, "\n");
            }
        }

        for (Map.Entry<String, WebSocketClient> each : byLastFrame.entrySet()) {
            assertThat(each.getValue().rest().replace(body, "")).contains(each.getKey() + "\n");
        }
    }

    @Test
    void aCleanCloseCountsNoDeliveryAndALostSocketDoes() throws IOException {
        afterSending("notice");
        for (boolean clean : List.of(true, true, true, false, false)) {
            try (WebSocketClient page = connected()) {
                page.send(TEXT, "SUBSCRIBE\nid:1\nack:client\ndestination:" + queue + "\n\n\0");
                assertThat(page.receive().payload()).contains("notice").doesNotContain("JMSXDeliveryCount:3");
                if (clean) {
                    page.send(CLOSE, "");
                    assertClosed(page, 1000);
                }
            }
        }

        StompClient last = connect();
        last.subscribe(queue);
        assertThat(last.receive().headers()).containsEntry("JMSXDeliveryCount", "3");
    }

    private static void assertClosed(WebSocketClient client, int status) throws IOException {
        assertThat(client.receive()).isEqualTo(new Received(CLOSE, "" + (char) (status >> 8) + (char) (status & 0xff)));
        assertThat(client.rest()).isEmpty();
    }
}
