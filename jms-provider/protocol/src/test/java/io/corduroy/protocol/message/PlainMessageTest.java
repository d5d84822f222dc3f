package io.corduroy.protocol.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PlainMessageTest {
    private final PlainMessage plain = new PlainMessage();

    /** Also checks that an accepted message has the parts that the general reader finds. */
    private boolean isPlain(ByteBuffer message) {
        int length = message.remaining();
        byte[] bytes = ByteBuffer.allocate(1 + length)
                .put((byte) -1)
                .put(message.duplicate())
                .array();
        if (!plain.wrap(bytes, 1, length)) {
            return false;
        }
        EncodedMessage general = EncodedMessage.of(message);
        assertThat(general.bodyType()).isIn(BodyType.BYTES, BodyType.TEXT);
        assertThat(general.properties().keySet()).isEmpty();
        assertThat(ByteBuffer.wrap(bytes, plain.bodyAt(), bytes.length - plain.bodyAt()))
                .isEqualTo(general.body());
        assertThat(plain.groupIdBytes() < 0 ? null : ByteBuffer.wrap(bytes, plain.groupIdAt(), plain.groupIdBytes()))
                .isEqualTo(general.groupIdBytes().orElse(null));
        return true;
    }

    @Test
    void acceptsBytesAndTextWithAGroupIdAndNoOtherField() {
        assertThat(List.of(
                        new MessageFields().text(""),
                        new MessageFields().text("t").groupId("g"),
                        new MessageFields()
                                .body(BodyType.BYTES, ByteBuffer.allocate(3))
                                .groupId("g".repeat(16_383))))
                .allMatch(fields -> isPlain(MessageEncoder.encode(fields)));
        assertThat(List.of(
                        new MessageFields(),
                        new MessageFields().body(BodyType.MAP),
                        new MessageFields().text("t").property("p", 1),
                        new MessageFields().text("t").compression(1),
                        new MessageFields().text("t").groupId("g").groupSeq(1),
                        new MessageFields().text("t").groupId("g".repeat(16_384))))
                .noneMatch(fields -> isPlain(MessageEncoder.encode(fields)));
    }

    @Test
    void acceptsNoBytesThatTheGeneralReaderReadsDifferently() {
        Random random = new Random(Long.getLong("property.seed", 1));
        byte[] likely = {0, 1, 1, 2, 3, (byte) 0x80, (byte) 0x81, (byte) 0x82, -1};
        int accepted = 0;
        for (int i = 0; i < 5_000; i++) {
            byte[] bytes = new byte[random.nextInt(7)];
            for (int at = 0; at < bytes.length; at++) {
                bytes[at] = likely[random.nextInt(likely.length)];
            }
            accepted += isPlain(ByteBuffer.wrap(bytes)) ? 1 : 0;
        }
        assertThat(accepted).isPositive();
    }
}
