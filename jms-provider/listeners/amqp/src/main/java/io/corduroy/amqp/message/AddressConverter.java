package io.corduroy.amqp.message;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationName.Kind;
import java.util.List;
import java.util.stream.Stream;
import org.apache.qpid.protonj2.types.Symbol;
import org.jspecify.annotations.Nullable;

/** Converts addresses. A prefix decides the kind, then a capability or an annotation; otherwise it is a queue. */
public final class AddressConverter {
    public static final String TOPIC_PREFIX = "topic://";

    /** By the value of {@code x-opt-jms-dest}. */
    static final List<Kind> KINDS = List.of(Kind.QUEUE, Kind.TOPIC, Kind.TEMPORARY_QUEUE, Kind.TEMPORARY_TOPIC);

    private static final List<String> PREFIXES = List.of("queue://", TOPIC_PREFIX, "temp-queue://", "temp-topic://");
    private static final List<String> CAPABILITIES = List.of("queue", "topic", "temporary-queue", "temporary-topic");

    private AddressConverter() {}

    /** Throws {@link IllegalArgumentException} if the name is missing or too long. */
    public static DestinationName parse(@Nullable String address, Kind suggested) {
        String name = address == null ? "" : address;
        Kind kind = suggested.isQueue() ? Kind.QUEUE : Kind.TOPIC; // a temporary one always has its prefix
        for (int i = 0; i < PREFIXES.size(); i++) {
            if (name.startsWith(PREFIXES.get(i))) {
                kind = KINDS.get(i);
                name = name.substring(PREFIXES.get(i).length());
                break;
            }
        }
        ValueScanner.require(
                !name.isBlank() && name.length() <= DestinationName.MAX_NAME_LENGTH,
                "an address must have 1 to " + DestinationName.MAX_NAME_LENGTH + " characters");
        return new DestinationName(kind, name);
    }

    /** Whether neither a prefix nor one of the capabilities states the kind. */
    public static boolean isBare(@Nullable String address, Symbol @Nullable [] capabilities) {
        return address != null
                && PREFIXES.stream().noneMatch(address::startsWith)
                && CAPABILITIES.stream().noneMatch(name -> has(capabilities, name));
    }

    public static String text(DestinationName name) {
        boolean plain = name.kind() == Kind.QUEUE && PREFIXES.stream().noneMatch(name.name()::startsWith);
        return plain ? name.name() : PREFIXES.get(KINDS.indexOf(name.kind())) + name.name();
    }

    /** The kind that the capabilities of a source or target name. */
    public static Kind kindOf(Symbol @Nullable [] capabilities) {
        return CAPABILITIES.stream()
                .filter(name -> has(capabilities, name))
                .findFirst()
                .map(name -> KINDS.get(CAPABILITIES.indexOf(name)))
                .orElse(Kind.QUEUE);
    }

    public static boolean has(Symbol @Nullable [] capabilities, String name) {
        return capabilities != null && Stream.of(capabilities).anyMatch(each -> name.equals(String.valueOf(each)));
    }
}
