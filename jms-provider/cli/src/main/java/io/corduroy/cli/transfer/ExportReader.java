package io.corduroy.cli.transfer;

import static io.corduroy.cli.transfer.JsonValues.require;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import io.corduroy.client.CorduroyDestination;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.message.BodyType;
import io.corduroy.transport.text.TextInput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads export files one message at a time. White space and field order are free, and files may be concatenated. */
public final class ExportReader {
    private static final String TRUNCATED = "the file is truncated: its end line is missing";
    private static final String XML =
            "it is XML, and not a file of \"message export\". Artemis' XML export is not needed:"
                    + " \"corduroy migrate --all\" moves all messages from the running broker, scheduled ones too. If only the"
                    + " export is left, load it into an empty broker with \"artemis data imp\" first";
    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .build())
            .build();

    private final JsonParser json;
    private boolean started;
    private long count;

    /** Reads UTF-8, or UTF-16 with a byte order mark, from a stream that the caller closes. */
    public ExportReader(InputStream bytes) throws IOException {
        // Given the bytes, Jackson would replace invalid ones silently, because field names are not canonicalized.
        json = JSON.createParser(TextInput.of(bytes).reader());
    }

    /**
     * Reads the next message, which the caller closes.
     *
     * @return empty at the end of a complete file
     * @throws IOException if the file is invalid or truncated; the text names the line
     */
    public Optional<PortableMessage> next() throws IOException {
        try {
            return advance() ? Optional.of(message()) : Optional.empty();
        } catch (JsonProcessingException e) {
            String problem = e.getOriginalMessage();
            if (!started && problem.startsWith("Unexpected character ('<'")) {
                throw new IOException(XML, e);
            }
            throw invalid(problem.contains("end-of-input") ? TRUNCATED : problem, e);
        } catch (CharacterCodingException e) {
            throw new IOException("the file is truncated, compressed or not in UTF-8", e);
        } catch (IllegalArgumentException e) {
            throw invalid(e.getMessage(), e);
        }
    }

    private IOException invalid(@Nullable String problem, Exception cause) {
        return new IOException("line " + json.currentLocation().getLineNr() + ": " + problem, cause);
    }

    /** Moves to the first field of the next message. */
    private boolean advance() throws IOException {
        if (!started) {
            json.nextToken();
            header();
            started = true;
        }
        while (true) {
            require(json.nextToken() != null, TRUNCATED);
            require(json.hasToken(JsonToken.START_OBJECT), "expected a JSON object");
            if (!"end".equals(json.nextFieldName())) {
                return true;
            }
            long declared = soleNumber();
            require(declared == count, "the end line counts " + declared + " messages, but the file has " + count);
            if (json.nextToken() == null) {
                return false;
            }
            header();
        }
    }

    private void header() throws IOException {
        require(
                json.hasToken(JsonToken.START_OBJECT) && ExportWriter.FORMAT.equals(json.nextFieldName()),
                "not an export file: expected {\"corduroy-export\":1}");
        long version = soleNumber();
        require(
                version == ExportWriter.VERSION,
                "format version " + version + " is not supported; use the release that wrote the file");
        count = 0;
    }

    private long soleNumber() throws IOException {
        json.nextToken();
        long number = number();
        require(json.nextToken() == JsonToken.END_OBJECT, "version and end lines have only one field");
        return number;
    }

    private PortableMessage message() throws IOException {
        PortableMessage message = new PortableMessage();
        try {
            for (; json.hasToken(JsonToken.FIELD_NAME); json.nextToken()) {
                String name = json.currentName();
                json.nextToken();
                field(name, message);
            }
            MessageAssembly.head(message, false); // validates the properties
        } catch (IOException | RuntimeException e) {
            message.close();
            throw e;
        }
        count++;
        return message;
    }

    private void field(String name, PortableMessage message) throws IOException {
        switch (name) {
            case "message-id" -> message.messageId = text();
            case "timestamp" -> message.timestampMs = number();
            case "delivery-time" -> message.deliveryTimeMs = number();
            case "delayed-until" -> message.delayedUntilMs = number();
            case "kafka" -> message.kafka = json.getBinaryValue();
            case "expiration" -> message.expirationMs = number();
            case "persistent" -> message.persistent = json.getBooleanValue();
            case "type" -> message.type = text();
            case "reply-to" -> message.replyTo = destination(text());
            case "properties" -> entries(message.properties);
            case "priority" -> {
                long priority = number();
                require(priority >= 0 && priority <= 9, "priority must be 0 to 9");
                message.priority = (int) priority;
            }
            case "correlation-id" -> {
                Object id = JsonValues.read(json);
                require(
                        id == null || id instanceof String || id instanceof byte[],
                        "correlation-id must be a string or bytes");
                message.correlationId = id;
            }
            case "text", "bytes", "object", "map", "stream" ->
                body(BodyType.valueOf(name.toUpperCase(Locale.ROOT)), message);
            default -> throw new IllegalArgumentException("unknown field \"" + name + "\"");
        }
    }

    private void body(BodyType type, PortableMessage message) throws IOException {
        require(message.bodyType == BodyType.NONE, "a message has only one body");
        message.bodyType = type;
        switch (type) {
            case TEXT -> message.text = text();
            case MAP -> entries(message.map);
            case STREAM -> {
                require(json.hasToken(JsonToken.START_ARRAY), "stream must be an array");
                while (json.nextToken() != JsonToken.END_ARRAY) {
                    message.stream.add(JsonValues.read(json));
                }
            }
            default -> {
                require(json.hasToken(JsonToken.VALUE_STRING), "a binary body must be a Base64 string");
                json.readBinaryValue(message.bytes);
            }
        }
    }

    private void entries(Map<String, @Nullable Object> entries) throws IOException {
        require(json.hasToken(JsonToken.START_OBJECT), json.currentName() + " must be an object");
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String name = json.currentName();
            require(!name.isEmpty(), "a name must not be empty");
            json.nextToken();
            entries.put(name, JsonValues.read(json));
        }
    }

    private static @Nullable DestinationName destination(@Nullable String text) {
        if (text == null) {
            return null;
        }
        for (DestinationName.Kind kind : DestinationName.Kind.values()) {
            String prefix = ExportWriter.prefixOf(kind);
            if (text.startsWith(prefix)) {
                return CorduroyDestination.of(new DestinationName(kind, text.substring(prefix.length())))
                        .destinationName();
            }
        }
        throw new IllegalArgumentException("reply-to must be queue:NAME or topic:NAME");
    }

    private @Nullable String text() throws IOException {
        require(
                json.hasToken(JsonToken.VALUE_STRING) || json.hasToken(JsonToken.VALUE_NULL),
                json.currentName() + " must be a string");
        return json.getValueAsString();
    }

    private long number() throws IOException {
        try {
            return Long.parseLong(json.getText());
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(json.currentName() + " must be an integer, not " + json.getText(), e);
        }
    }
}
