package io.corduroy.amqp.message;

import io.corduroy.gateway.GrowingBuffer;
import io.corduroy.gateway.Utf8;
import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.message.ValueReader;
import io.corduroy.protocol.message.ValueWriter;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.qpid.protonj2.types.messaging.AmqpValue;
import org.jspecify.annotations.Nullable;

/** Converts bodies. One that JMS cannot express exactly is stored as the bytes of its sections. */
final class AmqpBodyConverter {
    static final String SERIALIZED = "application/x-java-serialized-object";
    static final String OCTETS = "application/octet-stream";

    /** By the value of {@code x-opt-jms-msg-type}. */
    static final List<BodyType> JMS_TYPES =
            List.of(BodyType.NONE, BodyType.OBJECT, BodyType.MAP, BodyType.BYTES, BodyType.STREAM, BodyType.TEXT);

    private static final int MAX_ELEMENTS = 200_000;
    private static final Pattern TEXTUAL = Pattern.compile(
            "(?i) *(text/[\\w.+-]+|application/(([\\w.-]+\\+)?(json|xml)|javascript|ecmascript|xml-dtd))"
                    + " *(;(?!.*charset=(?!\"?(utf-8|us-ascii))).*)?");

    private AmqpBodyConverter() {}

    /** The declared type is that of {@code x-opt-jms-msg-type}. */
    static void toGateway(
            List<MessageSections.Part> body,
            @Nullable BodyType declared,
            String contentType,
            MessageFields fields,
            Original original) {
        int code = body.isEmpty()
                ? ValueScanner.NULL
                : ValueScanner.typeOf(body.get(0).value());
        boolean single = body.size() == 1;
        if (body.isEmpty() || (single && code == ValueScanner.NULL)) {
            body.forEach(part -> original.addBytes(part.whole()));
            if (declared == BodyType.TEXT) {
                fields.nullText();
            } else if (declared != null) {
                fields.body(declared);
            }
        } else if ((single && code == ValueScanner.STRING)
                || body.stream().allMatch(part -> ValueScanner.typeOf(part.value()) == ValueScanner.BINARY)) {
            ByteBuffer[] payloads = new ByteBuffer[body.size()];
            for (int i = 0; i < payloads.length; i++) {
                payloads[i] = ValueScanner.payloadOf(body.get(i).value());
                original.addStart(body.get(i).whole(), payloads[i].remaining());
                original.addBody(payloads[i].remaining());
            }
            boolean text = code == ValueScanner.STRING
                    || declared == BodyType.TEXT
                    || (declared == null
                            && body.get(0).type() == MessageSections.Type.DATA
                            && TEXTUAL.matcher(contentType).matches());
            fields.body(
                    text && single && Utf8.isValid(payloads[0])
                            ? BodyType.TEXT
                            : contentType.equals(SERIALIZED) ? BodyType.OBJECT : BodyType.BYTES,
                    payloads);
        } else if (!(single
                && (code == ValueScanner.MAP || code == ValueScanner.LIST)
                && convertFlat(body.get(0), fields, original))) {
            body.forEach(part -> original.addBody(part.whole().remaining()));
            fields.body(
                    BodyType.BYTES,
                    body.stream().map(MessageSections.Part::whole).toArray(ByteBuffer[]::new));
        }
    }

    /** Returns false, and changes nothing, unless the same bytes can be rebuilt from the result. */
    private static boolean convertFlat(MessageSections.Part part, MessageFields fields, Original original) {
        boolean named = ValueScanner.typeOf(part.value()) == ValueScanner.MAP;
        List<ByteBuffer> elements =
                ValueScanner.elementsOf(part.value(), MAX_ELEMENTS).orElse(null);
        if (elements == null || !elements.stream().allMatch(ValueScanner::isScalar)) {
            return false;
        }
        ValueWriter out = new ValueWriter();
        for (Iterator<ByteBuffer> each = elements.iterator(); each.hasNext(); ) {
            Object first = ScalarConverter.toJms(each.next());
            if (!named) {
                out.writeValue(first);
            } else if (first instanceof String name && !name.isEmpty()) {
                out.writeNamed(name, ScalarConverter.toJms(each.next()));
            } else {
                return false;
            }
        }
        byte[] codes = new byte[elements.size()];
        int contentBytes = 0;
        for (int i = 0; i < codes.length; i++) {
            codes[i] = (byte) ValueScanner.codeOf(elements.get(i));
            contentBytes += elements.get(i).remaining();
        }
        ByteBuffer converted = out.toBuffer();
        GrowingBuffer rebuilt = new GrowingBuffer();
        Original.writeValues(converted.duplicate(), named, codes, rebuilt);
        if (!rebuilt.take().equals(part.whole().slice(part.whole().remaining() - contentBytes, contentBytes))) {
            return false;
        }
        original.addStart(part.whole(), contentBytes);
        original.addValues(codes);
        fields.body(named ? BodyType.MAP : BodyType.STREAM, converted);
        return true;
    }

    /** The body section for a message of another protocol, in parts. */
    static List<ByteBuffer> toAmqp(EncodedMessage head, ByteBuffer body) {
        BodyType type = head.bodyType();
        if (type == BodyType.NONE || head.hasNullText()) {
            return List.of(ValueScanner.encode(new AmqpValue<>(null)));
        } else if (type == BodyType.TEXT) {
            ByteBuffer text = Utf8.wellFormed(body);
            return List.of(
                    MessageSections.start(MessageSections.Type.VALUE, ValueScanner.STRING, text.remaining(), 0), text);
        } else if (type == BodyType.BYTES || type == BodyType.OBJECT) {
            // Qpid JMS expects a missing object as Java's serialization of null.
            ByteBuffer data = type == BodyType.OBJECT && !body.hasRemaining()
                    ? ByteBuffer.wrap(HexFormat.of().parseHex("aced000570"))
                    : body;
            return List.of(
                    MessageSections.start(MessageSections.Type.DATA, ValueScanner.BINARY, data.remaining(), 0), data);
        }
        GrowingBuffer out = new GrowingBuffer();
        int count = 0;
        for (ValueReader in = new ValueReader(body); in.hasNext(); count++) {
            Object value = type == BodyType.MAP && count % 2 == 0 ? in.nextName() : in.nextValue();
            ScalarConverter.write(value, out);
        }
        return List.of(
                MessageSections.start(
                        MessageSections.Type.VALUE,
                        type == BodyType.MAP ? ValueScanner.MAP : ValueScanner.LIST,
                        out.size(),
                        count),
                out.take());
    }
}
