package io.corduroy.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import io.corduroy.http.transport.Response;
import io.corduroy.protocol.value.ErrorCode;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Converts between JSON and maps, lists, strings, numbers and booleans. */
final class Json {
    /** A token of two bytes can become an object of eighty. */
    private static final int MAX_TOKENS = 20_000;

    private static final JsonFactory FACTORY = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(32)
                    .maxTokenCount(MAX_TOKENS)
                    .build())
            .build();

    private Json() {}

    /** An ordered, mutable object from alternating names and values. */
    static Map<String, Object> object(Object... members) {
        Map<String, Object> object = new LinkedHashMap<>();
        for (int i = 0; i < members.length; i += 2) {
            object.put((String) members[i], members[i + 1]);
        }
        return object;
    }

    /** Reads one object; an empty body is an empty object. */
    @SuppressWarnings("unchecked") // readObject has made it
    static Map<String, Object> parse(ByteBuffer body) {
        if (parseValue(body) instanceof Map<?, ?> object) {
            return (Map<String, Object>) object;
        }
        throw ApiException.invalid("the body must be one JSON object");
    }

    /** The same for a value of any type. */
    static Object parseValue(ByteBuffer body) {
        byte[] bytes = new byte[body.remaining()];
        body.duplicate().get(bytes);
        try (JsonParser in = FACTORY.createParser(bytes)) {
            Object value = in.nextToken() == null ? Map.of() : read(in);
            if (in.nextToken() != null) {
                throw ApiException.invalid("the body must be one JSON object");
            }
            return value;
        } catch (IOException e) {
            throw ApiException.invalid("invalid JSON: "
                    + (e instanceof JsonProcessingException json ? json.getOriginalMessage() : e.getMessage()));
        }
    }

    private static Map<String, Object> readObject(JsonParser in) throws IOException {
        Map<String, Object> object = new LinkedHashMap<>();
        while (in.nextToken() != JsonToken.END_OBJECT) {
            String name = in.currentName();
            in.nextToken();
            object.put(name, read(in));
        }
        return object;
    }

    /** Null is rejected: read as "absent", a null selector would purge a whole queue. */
    private static Object read(JsonParser in) throws IOException {
        return switch (in.currentToken()) {
            case START_OBJECT -> readObject(in);
            case START_ARRAY -> {
                List<Object> list = new ArrayList<>();
                while (in.nextToken() != JsonToken.END_ARRAY) {
                    list.add(read(in));
                }
                yield list;
            }
            case VALUE_STRING -> in.getText();
            case VALUE_TRUE, VALUE_FALSE -> in.getBooleanValue();
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> in.getNumberValue();
            default -> throw ApiException.invalid("null is not allowed; omit the field");
        };
    }

    static Response response(int status, Object value) {
        return response(status, value, HttpLimits.MIN_BYTES);
    }

    static Response response(int status, Object value, long maxBytes) {
        return Response.of(status, "application/json", format(value, maxBytes));
    }

    /** Measures first, so that an oversized result takes no memory. */
    static List<ByteBuffer> format(Object value, long maxBytes) {
        long size = sizeOf(value);
        if (size > maxBytes) {
            throw new ApiException(
                    ErrorCode.MESSAGE_TOO_LARGE,
                    "the response would have " + size + " bytes, and this heap allows " + maxBytes
                            + "; ask for fewer rows with \"count\"");
        }
        BodyParts body = new BodyParts();
        writeTo(body, value);
        return body.toList();
    }

    static long sizeOf(Object value) {
        Counter counter = new Counter();
        writeTo(counter, value);
        return counter.size;
    }

    private static void writeTo(OutputStream sink, Object value) {
        try (JsonGenerator out = FACTORY.createGenerator(sink)) {
            write(out, value);
            out.writeRaw('\n');
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static final class Counter extends OutputStream {
        long size;

        @Override
        public void write(int value) {
            size++;
        }

        @Override
        public void write(byte[] source, int offset, int length) {
            size += length;
        }
    }

    private static void write(JsonGenerator out, Object value) throws IOException {
        if (value instanceof Map<?, ?> object) {
            out.writeStartObject();
            for (Map.Entry<?, ?> member : object.entrySet()) {
                out.writeFieldName(member.getKey().toString());
                write(out, member.getValue());
            }
            out.writeEndObject();
        } else if (value instanceof List<?> list) {
            out.writeStartArray();
            for (Object element : list) {
                write(out, element);
            }
            out.writeEndArray();
        } else {
            out.writeObject(value);
        }
    }
}
