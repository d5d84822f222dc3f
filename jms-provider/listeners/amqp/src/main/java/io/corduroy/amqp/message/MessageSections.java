package io.corduroy.amqp.message;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.UnsignedLong;
import org.apache.qpid.protonj2.types.messaging.Header;
import org.apache.qpid.protonj2.types.messaging.Properties;
import org.jspecify.annotations.Nullable;

/** The sections of an encoded message (3.2), as slices of it. */
public final class MessageSections {
    static final int MAX_ENTRIES = 10_000;

    private static final int MAX_SECTIONS = 10_000;

    /** In the order of their descriptors, which is also their order in a message. */
    enum Type {
        HEADER("header:list"),
        DELIVERY_ANNOTATIONS("delivery-annotations:map"),
        ANNOTATIONS("message-annotations:map"),
        PROPERTIES("properties:list"),
        APPLICATION_PROPERTIES("application-properties:map"),
        DATA("data:binary"),
        SEQUENCE("amqp-sequence:list"),
        VALUE("amqp-value:*"),
        FOOTER("footer:map");

        private static final List<Type> ALL = List.of(values());

        private final String symbol;

        Type(String name) {
            symbol = "amqp:" + name;
        }

        int descriptor() {
            return 0x70 + ALL.indexOf(this);
        }

        boolean isBody() {
            return this == DATA || this == SEQUENCE || this == VALUE;
        }
    }

    /** A section with its descriptor, and without. */
    record Part(Type type, ByteBuffer whole, ByteBuffer value) {}

    final List<Part> parts = new ArrayList<>();

    MessageSections(ByteBuffer message) {
        Type last = null;
        for (ByteBuffer in = message.duplicate(); in.hasRemaining(); ) {
            ByteBuffer whole = ValueScanner.next(in);
            ValueScanner.require(ValueScanner.codeOf(whole) == 0, "a section has no descriptor");
            ByteBuffer rest = whole.duplicate().position(1);
            Type type = typeOf(ValueScanner.decode(ValueScanner.next(rest)));
            boolean repeats = type == last && (type == Type.DATA || type == Type.SEQUENCE);
            ValueScanner.require(
                    type == Type.FOOTER
                            ? find(type).isEmpty()
                            : last == null
                                    || repeats
                                    || (type.compareTo(last) > 0 && !(type.isBody() && last.isBody())),
                    "the sections are repeated or out of order");
            ValueScanner.require(parts.size() < MAX_SECTIONS, "a message may have " + MAX_SECTIONS + " sections");
            parts.add(new Part(type, whole, rest.slice()));
            last = type == Type.FOOTER ? last : type; // rhea writes the footer before the body
        }
    }

    private static Type typeOf(@Nullable Object descriptor) {
        for (Type type : Type.ALL) {
            if (descriptor instanceof UnsignedLong code
                    ? code.longValue() == type.descriptor()
                    : descriptor instanceof Symbol name && name.toString().equals(type.symbol)) {
                return type;
            }
        }
        throw new IllegalArgumentException("a section has an unknown descriptor");
    }

    /** The decoded body of a request to the coordinator; throws {@link IllegalArgumentException} if it is malformed. */
    public static Optional<Object> requestOf(ByteBuffer message) {
        return new MessageSections(message).find(Type.VALUE).map(part -> ValueScanner.decode(part.value()));
    }

    Optional<Part> find(Type type) {
        for (Part part : parts) {
            if (part.type() == type) {
                return Optional.of(part);
            }
        }
        return Optional.empty();
    }

    Header header() {
        return find(Type.HEADER)
                .map(part -> (Header) ValueScanner.decode(part.whole()))
                .orElseGet(Header::new);
    }

    Properties properties() {
        return find(Type.PROPERTIES)
                .map(part -> (Properties) ValueScanner.decode(part.whole()))
                .orElseGet(Properties::new);
    }

    /** The keys and values of a section that is a map, alternating. */
    List<ByteBuffer> entriesOf(Type type) {
        return find(type)
                .map(part -> {
                    int code = ValueScanner.typeOf(part.value());
                    ValueScanner.require(
                            code == ValueScanner.MAP || code == ValueScanner.NULL,
                            "annotations, application properties and the footer must be maps");
                    return ValueScanner.elementsOf(part.value(), 2 * MAX_ENTRIES)
                            .orElseThrow(() -> new IllegalArgumentException(
                                    "a message may have " + MAX_ENTRIES + " properties, and as many annotations"));
                })
                .orElse(List.of());
    }

    /** Those entries that JMS can express. */
    Map<String, @Nullable Object> scalarsOf(Type type) {
        Map<String, @Nullable Object> scalars = new LinkedHashMap<>();
        List<ByteBuffer> entries = entriesOf(type);
        for (int i = 0; i < entries.size(); i += 2) {
            if (ValueScanner.isScalar(entries.get(i))
                    && ValueScanner.isScalar(entries.get(i + 1))
                    && ScalarConverter.toJms(entries.get(i)) instanceof String name) {
                scalars.put(name, ScalarConverter.toJms(entries.get(i + 1)));
            }
        }
        return scalars;
    }

    /** The start of a section whose value has a 32-bit size; a list or map also has a count. */
    static ByteBuffer start(Type type, int code, int contentBytes, int count) {
        ByteBuffer out = ByteBuffer.allocate(12).put(new byte[] {0, 0x53, (byte) type.descriptor(), (byte) code});
        return (code >= ValueScanner.LIST
                        ? out.putInt(Integer.BYTES + contentBytes).putInt(count)
                        : out.putInt(contentBytes))
                .flip();
    }
}
