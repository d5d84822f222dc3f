package io.corduroy.stomp;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.corduroy.gateway.OversizedException;
import io.corduroy.protocol.message.ValueReader;
import jakarta.jms.JMSException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/** Writes a map body as a JSON object, and a stream body as an array. Bytes become Base64. */
final class JsonBody {
    private static final JsonFactory JSON = new JsonFactory();

    private JsonBody() {}

    static ByteBuffer of(ByteBuffer body, boolean named, int maxBytes) throws JMSException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream() {
            @Override
            public synchronized void write(byte[] part, int offset, int length) {
                if (length > maxBytes - size()) {
                    throw new UncheckedIOException(new IOException("it would have more than " + maxBytes + " bytes"));
                }
                super.write(part, offset, length);
            }
        };
        try (JsonGenerator out = JSON.createGenerator(bytes)) { // closing ends the object or array
            if (named) {
                out.writeStartObject();
            } else {
                out.writeStartArray();
            }
            for (ValueReader in = new ValueReader(body); in.hasNext(); ) {
                if (named) {
                    out.writeFieldName(in.nextName());
                }
                Object value = in.nextValue();
                out.writeObject(value instanceof Character ? value.toString() : value);
            }
        } catch (IOException | UncheckedIOException e) {
            throw new OversizedException("its body cannot be written as JSON: " + e.getMessage());
        }
        return ByteBuffer.wrap(bytes.toByteArray());
    }
}
