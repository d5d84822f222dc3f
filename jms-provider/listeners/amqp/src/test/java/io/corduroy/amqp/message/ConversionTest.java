package io.corduroy.amqp.message;

import static io.corduroy.amqp.message.Stored.HEX;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.corduroy.gateway.Utf8;
import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.message.DuplicateDetection;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.ForeignHeader;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.message.ValueReader;
import jakarta.jms.JMSException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.UnsignedLong;
import org.apache.qpid.protonj2.types.messaging.AmqpValue;
import org.apache.qpid.protonj2.types.messaging.ApplicationProperties;
import org.apache.qpid.protonj2.types.messaging.Data;
import org.apache.qpid.protonj2.types.messaging.Properties;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;

class ConversionTest {
    @ParameterizedTest(name = "{0}")
    @CsvFileSource(resources = "/golden/messages-level-4.csv")
    void theStoredFormStays(String name, BodyType type, String sections, String stored) throws JMSException {
        Stored golden = new Stored(ByteBuffer.wrap(HEX.parseHex(stored)));

        assertThat(golden.delivered()).as(name).isEqualTo(sections);
        assertThat(golden.view().bodyType()).isEqualTo(type);
        assertThat(Stored.of(sections)).isEqualTo(golden);
    }

    @ParameterizedTest
    @CsvSource({
        "a1026869, no descriptor",
        "00537940, unknown descriptor",
        "005377, ends too early",
        "00537701, not a format code",
        "005375b0ffffffff, longer than what contains it",
        "0053774000537740, repeated or out of order",
        "005375a00000537645, repeated or out of order",
        "0053774000537345, repeated or out of order",
        "005378c1010000537740005378c10100, repeated or out of order",
        "00537445, must be maps",
        "00537845, must be maps",
        "005374c1020140, wrong count",
        "005377d0000000047fffffff, wrong count",
        "005377c003014040, longer than its elements",
        "005370a100, cannot be decoded",
        "005374c11002a10c4a4d535847726f757053657141, JMSXGroupSeq must be"
    })
    void aMalformedMessageIsRejectedWithTheReason(String sections, String reason) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Stored.of(sections))
                .withMessageContaining(reason);
    }

    @Test
    void theFooterThatRheaPutsBeforeTheBodyIsDeliveredAfterIt() throws JMSException {
        String footer = "005378d10000000900000002a101615201";

        assertThat(Stored.of("0053704500537345" + footer + "005377a1026869").delivered())
                .isEqualTo("00537345005377a1026869" + footer);
    }

    /** rhea's encoding of {a: 1, b: -1, c: 1.5, d: 3e9, e: 5e12, f: new Date(5), g: 0, h: 200}. */
    @Test
    void anObjectOfRheaIsAMapWithSignedNumbers() {
        Stored stored = Stored.of("005377d10000004400000010a101615201a1016254ffa10163823ff8000000000000a1016470b2d05e00"
                + "a10165800000048c27395000a10166830000000000000005a101675400a1016852c8");

        List<@Nullable Object> values = new ArrayList<>();
        for (ValueReader in = new ValueReader(stored.view().body()); in.hasNext(); ) {
            in.nextName();
            values.add(in.nextValue());
        }
        assertThat(values).containsExactly(1, -1, 1.5, 3_000_000_000L, 5_000_000_000_000L, 5L, 0, 200);
    }

    @Test
    void emptyAndZeroFieldsAreAbsent() {
        EncodedMessage view = Stored.encoding(new Properties()
                        .setReplyTo("")
                        .setContentType("")
                        .setGroupId("")
                        .setGroupSequence(0))
                .view();

        assertThat(view.replyTo()).isEmpty();
        assertThat(view.groupId()).isEmpty();
        assertThat(view.groupSeq()).isEmpty();
        assertThat(view.properties().keySet()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "text/plain, TEXT, BYTES",
        "text/plain ;format=flowed;  charset=\"UTF-8\", TEXT, BYTES",
        "application/cloudevents+json; v=1, TEXT, BYTES",
        "application/javascript, TEXT, BYTES",
        "text/plain; charset=utf-16, BYTES, BYTES",
        "None, BYTES, BYTES",
        "application/x-java-serialized-object, OBJECT, OBJECT"
    })
    void theContentTypeDecidesAsOnArtemis(String contentType, BodyType ofData, BodyType ofValue) {
        Properties properties = new Properties().setContentType(contentType);
        byte[] body = "hi".getBytes(UTF_8);

        assertThat(Stored.encoding(properties, new Data(body)).view().bodyType())
                .isEqualTo(ofData);
        assertThat(Stored.encoding(properties, new AmqpValue<>(new Binary(body)))
                        .view()
                        .bodyType())
                .isEqualTo(ofValue);
    }

    @Test
    void aReplyGetsTheTypeOfTheRequestsId() throws JMSException {
        for (Object id : List.of(
                "", "a", "ID:a", "ID:AMQP_ULONG:1", new UUID(1, -1), UnsignedLong.valueOf(-1), new Binary(new byte[] {-1
                }))) {
            EncodedMessage request = Stored.encoding(
                            new Properties().setMessageId(id).setCorrelationId(id))
                    .view();
            for (String text : List.of(
                    ForeignHeader.messageIdOf(request).orElseThrow(),
                    request.correlationId().orElseThrow())) {
                assertThat(delivered(new MessageFields().correlationId(text))
                                .properties()
                                .getCorrelationId())
                        .isEqualTo(id);
            }
        }
    }

    @Test
    void fieldsThatJmsLacksHaveArtemissPropertyNames() throws JMSException {
        EncodedMessage view = Stored.encoding(new Properties()
                        .setContentType("a/b")
                        .setContentEncoding("gzip")
                        .setReplyToGroupId("g"))
                .view();
        MessageFields forwarded = new MessageFields();
        view.forEachProperty(forwarded::property);

        assertThat(view.properties().keySet())
                .containsExactly("JMS_AMQP_ContentType", "JMS_AMQP_ContentEncoding", "JMS_AMQP_ReplyToGroupID");
        assertThat(delivered(forwarded).properties())
                .extracting(Properties::getContentType, Properties::getContentEncoding, Properties::getReplyToGroupId)
                .containsExactly("a/b", "gzip", "g");
    }

    @Test
    void aBinaryDuplicateIdCounts() {
        Stored stored = Stored.encoding(new ApplicationProperties(Map.of("_AMQ_DUPL_ID", new Binary(new byte[] {-1}))));

        assertThat(DuplicateDetection.idOf(stored.bytes())).isEqualTo("ID:AMQP_BINARY:FF");
    }

    /** Qpid JMS shows the application property if the field is absent. */
    @Test
    void aUserThatTheGatewayHasNotStoredIsNotDelivered() throws JMSException {
        Stored stored = Stored.encoding(
                new Properties().setUserId("admin".getBytes(UTF_8)),
                new ApplicationProperties(Map.of("JMSXUserID", "admin", "other", "kept")));

        assertThat(new String(HEX.parseHex(stored.delivered()), UTF_8))
                .contains("kept")
                .doesNotContain("admin");
    }

    @Test
    void halfASurrogatePairLeavesAsValidText() throws JMSException {
        String cut = "a\ud83d";

        MessageSections out =
                delivered(new MessageFields().type(cut).property(cut, cut + "b").text(cut));

        assertThat(out.properties().getSubject()).startsWith("a");
        assertThat(out.entriesOf(MessageSections.Type.APPLICATION_PROPERTIES))
                .hasSize(2)
                .map(ValueScanner::payloadOf)
                .allMatch(Utf8::isValid);
        assertThat(out.scalarsOf(MessageSections.Type.APPLICATION_PROPERTIES).toString())
                .endsWith("b}");
        assertThat(ValueScanner.payloadOf(
                        out.find(MessageSections.Type.VALUE).orElseThrow().value()))
                .matches(Utf8::isValid);
    }

    private static MessageSections delivered(MessageFields fields) throws JMSException {
        return new MessageSections(
                ByteBuffer.wrap(HEX.parseHex(new Stored(MessageEncoder.encode(fields)).delivered())));
    }
}
