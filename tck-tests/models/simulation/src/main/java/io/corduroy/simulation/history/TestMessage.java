package io.corduroy.simulation.history;

import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SplittableRandom;

/** The messages of simulated applications. The body is derived from the message number, so it can be verified. */
public final class TestMessage {

    /** The property that selectors test. */
    public static final String COLOUR = "colour";

    /** The property with the message number, for when the body is not available. */
    private static final String NUMBER = "number";

    /** A decoded message. */
    public record Content(long number, boolean intact) {}

    private TestMessage() {}

    /** A selector for one colour. Its forms mean the same, but an index lists them by a property, by a header, by either or not at all. */
    public static String selector(int colour, long form) {
        String equal = COLOUR + " = " + colour;
        String between = COLOUR + " BETWEEN " + colour + " AND " + colour;
        String anyMode = " AND JMSDeliveryMode IN ('PERSISTENT', 'NON_PERSISTENT')";
        List<String> forms = List.of(equal, between + anyMode, equal, equal + anyMode, between);
        return forms.get(Math.floorMod(form, forms.size()));
    }

    public static ByteBuffer write(SentMessage message, int fillerBytes) {
        MessageFields fields = new MessageFields()
                .property(COLOUR, message.attributes.colour())
                .property(NUMBER, message.number)
                .body(BodyType.BYTES, body(message.number, fillerBytes));
        if (!message.attributes.group().isEmpty()) {
            fields.groupId(message.attributes.group());
        }
        return MessageEncoder.encode(fields);
    }

    public static Content read(ByteBuffer bytes) {
        EncodedMessage message = EncodedMessage.of(bytes);
        ByteBuffer body = message.body();
        if (body.remaining() < Long.BYTES) {
            return new Content(-1, false);
        }
        long number = body.getLong(body.position());
        ByteBuffer expected = body(number, body.remaining() - Long.BYTES);
        return new Content(number, expected.equals(body));
    }

    /** Reads only the number; the body may be missing. */
    public static long numberOf(ByteBuffer bytes) {
        return EncodedMessage.of(bytes).property(NUMBER) instanceof Long number ? number : -1;
    }

    /** An encoded message without its body. */
    public static ByteBuffer head(ByteBuffer letter) {
        return letter.slice(
                letter.position(), letter.remaining() - bodyOf(letter).remaining());
    }

    public static ByteBuffer bodyOf(ByteBuffer letter) {
        return EncodedMessage.of(letter).body();
    }

    private static ByteBuffer body(long number, int fillerBytes) {
        byte[] filler = new byte[fillerBytes];
        new SplittableRandom(number).nextBytes(filler);
        ByteBuffer body = ByteBuffer.allocate(Long.BYTES + fillerBytes);
        return body.putLong(number).put(filler).flip();
    }
}
