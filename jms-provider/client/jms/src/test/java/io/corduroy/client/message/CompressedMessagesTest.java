package io.corduroy.client.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.compression.Algorithm;
import io.corduroy.client.compression.BodyCompression;
import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import jakarta.jms.JMSException;
import jakarta.jms.MessageFormatException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Consumers read compressed bodies like any others; an untouched body keeps its encoding. */
class CompressedMessagesTest {
    private static final String TEXT = "Knüppeldamm, corduroy road. ".repeat(100);
    private static final BodyCompression LZ4 = new BodyCompression(Algorithm.LZ4, 1_000);

    private static ByteBuffer encode(CorduroyMessage message, BodyCompression compression) throws JMSException {
        return message.encode(Map.of(), compression);
    }

    private static CorduroyMessage deliver(ByteBuffer bytes) throws JMSException {
        return new MessageDecoder(ObjectAllowList.defaults(), () -> {}, () -> 5_000_000)
                .decode(bytes, Deliveries.headers(1));
    }

    private static int compressionOf(ByteBuffer message) {
        return EncodedMessage.of(message).compression();
    }

    @ParameterizedTest
    @EnumSource
    void eachKindOfBodyComesAsItWas(Algorithm algorithm) throws JMSException {
        BodyCompression compression = new BodyCompression(algorithm, 100);
        CorduroyMapMessage map = new CorduroyMapMessage();
        map.setString("text", TEXT);
        CorduroyStreamMessage stream = new CorduroyStreamMessage();
        stream.writeString(TEXT);
        CorduroyObjectMessage object = new CorduroyObjectMessage(ObjectAllowList.defaults());
        object.setObject(TEXT);
        CorduroyBytesMessage bytes = new CorduroyBytesMessage();
        bytes.writeBytes(new byte[3_000]);
        for (CorduroyMessage sent : new CorduroyMessage[] {new CorduroyTextMessage(TEXT), map, stream, object, bytes}) {
            ByteBuffer encoded = encode(sent, compression);
            assertThat(compressionOf(encoded)).isEqualTo(algorithm.number());
            assertThat(encoded.remaining()).isLessThan(500);
            assertThat(sent.plainBytes()).isGreaterThan(2_900);
        }

        assertThat(deliver(encode(new CorduroyTextMessage(TEXT), compression)).getBody(String.class))
                .isEqualTo(TEXT);
        assertThat(((CorduroyMapMessage) deliver(encode(map, compression))).getString("text"))
                .isEqualTo(TEXT);
        assertThat(((CorduroyStreamMessage) deliver(encode(stream, compression))).readString())
                .isEqualTo(TEXT);
        assertThat(((CorduroyObjectMessage) deliver(encode(object, compression))).getObject())
                .isEqualTo(TEXT);
        assertThat(deliver(encode(bytes, compression)).getBody(byte[].class)).isEqualTo(new byte[3_000]);
    }

    @Test
    void shortBodiesAndNoBodiesStayAsTheyAre() throws JMSException {
        CorduroyTextMessage shorter = new CorduroyTextMessage("x".repeat(999));

        assertThat(encode(shorter, LZ4)).isEqualTo(shorter.encode());
        assertThat(deliver(encode(new CorduroyTextMessage(null), LZ4)).getBody(String.class))
                .isNull();
        assertThat(compressionOf(encode(new CorduroyMessage(), LZ4))).isZero();
    }

    @Test
    void theSameMessageGoesOutAsEachSenderWants() throws JMSException {
        CorduroyTextMessage message = new CorduroyTextMessage(TEXT);

        assertThat(compressionOf(encode(message, LZ4))).isEqualTo(1);
        assertThat(compressionOf(encode(message, BodyCompression.NONE))).isZero();
        assertThat(message.plainBytes()).isEqualTo(message.encode().remaining());
    }

    @Test
    void whatWasReceivedGoesOnAsItCame() throws JMSException {
        ByteBuffer encoded = encode(new CorduroyTextMessage(TEXT), LZ4);
        CorduroyMessage received = deliver(encoded);

        assertThat(encode(received, BodyCompression.NONE)).isEqualTo(encoded);
        assertThat(received.getBody(String.class)).isEqualTo(TEXT);
        assertThat(encode(received, BodyCompression.NONE)).isEqualTo(encoded);

        CorduroyMessage changed = deliver(encoded);
        changed.setJMSType("road");

        assertThat(compressionOf(encode(changed, BodyCompression.NONE))).isEqualTo(1);
        assertThat(deliver(encode(changed, BodyCompression.NONE)).getBody(String.class))
                .isEqualTo(TEXT);
    }

    @Test
    void bytesThatAreLongWhenInflatedAreReadWithoutTheMemoryForThem() throws JMSException, IOException {
        int length = 6_000_000;
        CorduroyBytesMessage sent = new CorduroyBytesMessage();
        sent.writeBytes(new byte[length]);

        CorduroyBytesMessage received = (CorduroyBytesMessage) deliver(encode(sent, LZ4));

        assertThat(received.getBodyLength()).isEqualTo(length);
        assertThat(received.readLong()).isZero();
        assertThat(received.hasStreamedBody()).isFalse();
        assertThatThrownBy(() -> received.getBody(byte[].class)) // longer than the broker's limit, 5 MB here
                .isInstanceOf(JMSException.class)
                .hasMessageContaining("6000000");
    }

    @Test
    void theLimitConcernsOnlyWhatIsInflated() throws JMSException {
        CorduroyBytesMessage sent = new CorduroyBytesMessage();
        sent.writeBytes(new byte[6_000_000]);

        assertThat(deliver(sent.encode()).getBody(byte[].class)).hasSize(6_000_000);
    }

    @Test
    void bodiesFromStreamsAreCompressedOnTheWay() throws JMSException, IOException {
        byte[] plain = new byte[2_000_000];
        Arrays.fill(plain, (byte) 'x');
        CorduroyBytesMessage sent = new CorduroyBytesMessage();
        sent.setObjectProperty(CorduroyBytesMessage.INPUT_STREAM, new ByteArrayInputStream(plain));
        ByteBuffer head = encode(sent, LZ4);
        byte[] body = sent.openStreamedBody().readAllBytes();

        CorduroyBytesMessage received = new MessageDecoder(ObjectAllowList.defaults(), () -> {})
                .decodeLarge(head, Deliveries.headers(1), new LargeBody() {
                    @Override
                    public long lengthBytes() {
                        return body.length;
                    }

                    @Override
                    public InputStream open() {
                        return new ByteArrayInputStream(body);
                    }
                });

        assertThat(body).hasSizeLessThan(20_000);
        assertThat(received.getBodyLength()).isEqualTo(plain.length);
        assertThat(received.getBody(byte[].class)).isEqualTo(plain);
        assertThat(encode(received, BodyCompression.NONE)).isEqualTo(head);
        assertThat(received.openStreamedBody().readAllBytes()).isEqualTo(body);
    }

    @Test
    void aBodyThatClaimsMoreThanTheBrokerTakesIsRefusedBeforeMemoryIsTaken() throws JMSException {
        byte[] bomb = new byte[5 * 20];
        for (int i = 0; i < bomb.length; i += 5) { // chunks of 1 MiB in one byte
            bomb[i] = (byte) 0x80;
            bomb[i + 1] = (byte) 0x80;
            bomb[i + 2] = 0x40;
            bomb[i + 3] = 1;
        }
        CorduroyMessage received = deliver(MessageEncoder.encode(
                new MessageFields().body(BodyType.TEXT, ByteBuffer.wrap(bomb)).compression(1)));

        assertThatThrownBy(() -> received.getBody(String.class))
                .isInstanceOf(JMSException.class)
                .hasMessageContaining("claims to be 20971520 bytes long");
    }

    @Test
    void garbageIsAMessageFormatException() throws JMSException {
        for (BodyType type : new BodyType[] {BodyType.TEXT, BodyType.MAP, BodyType.OBJECT, BodyType.BYTES}) {
            ByteBuffer garbage = ByteBuffer.wrap(new byte[] {9, 3, 1, 2, 3});
            CorduroyMessage received = deliver(MessageEncoder.encode(
                    new MessageFields().body(type, garbage).compression(1)));

            assertThatThrownBy(() -> received.getBody(Object.class))
                    .isInstanceOf(MessageFormatException.class)
                    .hasMessageContaining("the compressed body is damaged");
        }
    }
}
