package io.corduroy.stomp;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.StompClient;
import io.corduroy.harness.StompClient.Frame;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class HeadersTest extends EveryVersion {
    private Frame roundTrip(byte[] body, String... headers) throws IOException {
        StompClient client = connect();
        client.subscribe(queue);
        client.write(
                "SEND",
                body,
                Stream.concat(Stream.of("destination:" + queue), Stream.of(headers))
                        .toArray(String[]::new));
        return client.receive();
    }

    private Map<String, String> roundTrip(String... headers) throws IOException {
        return roundTrip(new byte[0], headers).headers();
    }

    @Test
    void headersArriveAsSent() throws IOException {
        String[] headers = {
            "persistent:true",
            "priority:7",
            "correlation-id:a:b",
            "type:order",
            "reply-to:/topic/a/b",
            "content-type:text/plain",
            "JMSXGroupID:g",
            "empty:",
            "x.y-z:007",
            "größe:€",
            "and:1e3",
            "JMSOther:true"
        };
        assertThat(roundTrip(headers).entrySet())
                .map(each -> each.getKey() + ":" + each.getValue())
                .contains(headers);
    }

    @Test
    void aMessageIsPersistentTextByDefault() throws IOException {
        assertThat(roundTrip("a:first", "a:second", "reply-to:me", "correlation-id:", "type:", "JMSXGroupID:"))
                .containsAllEntriesOf(
                        Map.of("destination", queue, "priority", "4", "expires", "0", "a", "first", "reply-to", "me"))
                .containsEntry("persistent", "true")
                .doesNotContainKeys("redelivered", "content-length");
    }

    @ParameterizedTest
    @CsvSource({
        "JMSDeliveryMode:2,persistent,true",
        "JMSDeliveryMode:PERSISTENT,persistent,true",
        "persistent:1,persistent,true",
        "_AMQ_GROUP_ID:g,JMSXGroupID,g",
        "JMSPriority:7,priority,7",
        "JMSExpiration:9000000000000,expires,9000000000000",
        "expires:9000000000000,expires,9000000000000",
        "JMSReplyTo:replies,reply-to,/queue/replies",
        "JMSCorrelationID:a,correlation-id,a",
        "priority:99,priority,9"
    })
    void aHeaderSetsItsField(String sent, String header, String value) throws IOException {
        assertThat(roundTrip(sent)).containsEntry(header, value);
    }

    @Test
    void textSurvives() throws IOException {
        String text = version.equals("1.0") ? "C:\\dir ü" : " a:b\\n\\\n\nack:x\rü ";
        assertThat(roundTrip("note:" + text, "correlation-id:" + text))
                .containsEntry("note", text)
                .containsEntry("correlation-id", text);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3 << 20})
    void bytesSurvive(int length) throws IOException {
        byte[] body = new byte[length];
        new Random(1).nextBytes(body);
        Frame message = roundTrip(body, "content-length:" + length, "transformation:jms-map-xml");
        assertThat(message.headers()).containsKeys("content-length", "transformation");
        assertThat(Arrays.mismatch(message.body(), body)).isNegative();
    }

    @Test
    void anExpiredMessageIsNotDelivered() throws IOException {
        connect().send(queue, "old", "expires:1");
        assertThat(rest()).isEmpty();
    }
}
