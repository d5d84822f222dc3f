package io.corduroy.cli.message;

import io.corduroy.client.message.CorduroyObjectMessage;
import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageEOFException;
import jakarta.jms.ObjectMessage;
import jakarta.jms.StreamMessage;
import jakarta.jms.TextMessage;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Enumeration;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A message body as text. Bytes are printed as they are if they are UTF-8, otherwise in Base64. */
final class MessageBody {

    static final int MAX_PREVIEW_BYTES = 1 << 20;

    /** A multiple of three, so that only the last Base64 chunk is padded. */
    private static final int CHUNK_BYTES = 3 << 12;

    private static final String BASE64 = "base64:";

    private MessageBody() {}

    /** For browsing: the body, or a placeholder for an object or a large byte array. */
    static String preview(Message message) throws JMSException {
        if (message instanceof ObjectMessage) {
            return "(an object)";
        }
        if (message instanceof BytesMessage bytes && bytes.getBodyLength() > MAX_PREVIEW_BYTES) {
            return "(" + bytes.getBodyLength() + " bytes)";
        }
        StringBuilder text = new StringBuilder();
        write(message, text::append);
        return text.toString();
    }

    /** Writes the complete body, in one or more parts. */
    static void write(Message message, Consumer<String> out) throws JMSException {
        if (message instanceof TextMessage text) {
            out.accept(Objects.toString(text.getText(), ""));
        } else if (message instanceof BytesMessage bytes) {
            if (writeUtf8(bytes, part -> {})) { // a first pass validates, since the body may not fit in memory
                writeUtf8(bytes, out);
            } else {
                writeBase64(bytes, out);
            }
        } else if (message instanceof MapMessage map) {
            Enumeration<?> names = map.getMapNames();
            for (String separator = ""; names.hasMoreElements(); separator = ", ") {
                String name = names.nextElement().toString();
                out.accept(separator + name + "=" + value(map.getObject(name)));
            }
        } else if (message instanceof StreamMessage stream) {
            writeStream(stream, out);
        } else if (message instanceof CorduroyObjectMessage object) {
            out.accept(value(object.serializedObject())); // deserializing would run code chosen by the sender
        }
    }

    /** Stops and returns false at the first invalid byte. */
    private static boolean writeUtf8(BytesMessage message, Consumer<String> out) throws JMSException {
        message.reset();
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        byte[] chunk = new byte[CHUNK_BYTES];
        ByteBuffer bytes = ByteBuffer.allocate(CHUNK_BYTES + 3); // plus an incomplete character from the last chunk
        CharBuffer chars = CharBuffer.allocate(bytes.capacity());
        for (int length = message.readBytes(chunk); length > 0; length = message.readBytes(chunk)) {
            bytes.put(chunk, 0, length).flip();
            if (decoder.decode(bytes, chars.clear(), false).isError()) {
                return false;
            }
            out.accept(chars.flip().toString());
            bytes.compact();
        }
        return bytes.position() == 0;
    }

    private static void writeBase64(BytesMessage message, Consumer<String> out) throws JMSException {
        message.reset();
        out.accept(BASE64);
        byte[] chunk = new byte[CHUNK_BYTES];
        for (int length = message.readBytes(chunk); length > 0; length = message.readBytes(chunk)) {
            out.accept(Base64.getEncoder().encodeToString(Arrays.copyOf(chunk, length)));
        }
    }

    private static void writeStream(StreamMessage stream, Consumer<String> out) throws JMSException {
        try {
            for (String separator = ""; ; separator = ", ") {
                out.accept(separator + value(stream.readObject()));
            }
        } catch (MessageEOFException e) {
            // A StreamMessage has no other way to signal its end.
        }
    }

    private static String value(@Nullable Object value) {
        return value instanceof byte[] bytes
                ? BASE64 + Base64.getEncoder().encodeToString(bytes)
                : String.valueOf(value);
    }
}
