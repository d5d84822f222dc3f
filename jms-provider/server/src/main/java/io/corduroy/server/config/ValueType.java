package io.corduroy.server.config;

import io.corduroy.membership.Discovery;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.destination.QueueTemplates;
import io.corduroy.protocol.value.BooleanText;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.protocol.value.SettingText;
import io.corduroy.protocol.value.ZoneName;
import io.corduroy.transport.web.WebClient;
import java.net.URI;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Parses, validates and formats a setting's value.
 *
 * @param <T> the parsed type
 */
public final class ValueType<T> {

    private final String allowed;
    private final Function<String, Optional<T>> parser;
    private final Function<T, String> formatter;

    private ValueType(String allowed, Function<String, Optional<T>> parser, Function<T, String> formatter) {
        this.allowed = allowed;
        this.parser = parser;
        this.formatter = formatter;
    }

    /** What may be written, for comments and error messages. */
    public String allowed() {
        return allowed;
    }

    /** The value of a text; empty if it is not allowed. */
    Optional<T> parse(String text) {
        return parser.apply(text.strip());
    }

    /** A text that {@link #parse} reads back as the same value. */
    public String format(T value) {
        return formatter.apply(value);
    }

    static ValueType<Boolean> flag() {
        return new ValueType<>("true or false", BooleanText::parseYaml, String::valueOf);
    }

    /** A flag, or a word that leaves it open. */
    static ValueType<Optional<Boolean>> flagOr(String word) {
        return new ValueType<>(
                word + ", true or false",
                text -> text.equalsIgnoreCase(word)
                        ? Optional.of(Optional.empty())
                        : BooleanText.parseYaml(text).flatMap(flag -> Optional.of(Optional.of(flag))),
                value -> value.map(String::valueOf).orElse(word));
    }

    static ValueType<Integer> integer(int min, int max) {
        return new ValueType<>(
                min + " to " + max,
                text -> wholeNumber(text)
                        .filter(value -> value >= min && value <= max)
                        .map(Long::intValue),
                String::valueOf);
    }

    /** A whole number, or a word that stands for 0. */
    static ValueType<Integer> integerOr(String zeroWord, int min, int max) {
        return new ValueType<>(
                zeroWord + ", or " + min + " to " + max,
                text -> text.equalsIgnoreCase(zeroWord)
                        ? Optional.of(0)
                        : wholeNumber(text)
                                .filter(value -> value >= min && value <= max)
                                .map(Long::intValue),
                value -> value == 0 ? zeroWord : String.valueOf(value));
    }

    /** A number of bytes, such as {@code 64MiB}; the program sees bytes. */
    static ValueType<Long> bytes(long min, long max) {
        return new ValueType<>(
                formatBytes(min) + " to " + formatBytes(max) + " (units: B, KiB, MiB, GiB, TiB)",
                text -> parseBytes(text).filter(value -> value >= min && value <= max),
                ValueType::formatBytes);
    }

    /** A time, such as {@code 10s}; the program sees milliseconds. */
    static ValueType<Long> durationMs(String min, String max) {
        long minMs = parseDuration(min).orElseThrow();
        long maxMs = parseDuration(max).orElseThrow();
        return new ValueType<>(
                min + " to " + max + " (units: ms, s, m, h, d)",
                text -> parseDuration(text).filter(value -> value >= minMs && value <= maxMs),
                ValueType::formatDurationMs);
    }

    /** One of an enum's constants, written in lower case with hyphens. */
    static <E extends Enum<E>> ValueType<E> oneOf(Class<E> type) {
        E[] constants = type.getEnumConstants();
        return new ValueType<>(
                Arrays.stream(constants).map(ValueType::word).collect(Collectors.joining(", ")),
                text -> Arrays.stream(constants)
                        .filter(constant -> word(constant).equals(text.toLowerCase(Locale.ROOT)))
                        .findFirst(),
                ValueType::word);
    }

    /** Numbers of nodes and their addresses, such as {@code 1=10.0.0.1:9760, 2=10.0.0.2:9760}. */
    static ValueType<Map<Integer, ListenAddress>> nodes() {
        return new ValueType<>(
                "NUMBER=HOST:PORT, separated by commas",
                ValueType::parseNodes,
                nodes -> nodes.entrySet().stream()
                        .map(node -> node.getKey() + "=" + node.getValue())
                        .collect(Collectors.joining(", ")));
    }

    private static Optional<Map<Integer, ListenAddress>> parseNodes(String text) {
        Map<Integer, ListenAddress> nodes = new TreeMap<>();
        if (text.isBlank()) {
            return Optional.of(nodes);
        }
        for (String part : text.split(",", -1)) {
            String[] sides = part.split("=", 2);
            Optional<Integer> number = integer(1, 65_535).parse(sides[0]);
            Optional<ListenAddress> address =
                    sides.length < 2 ? Optional.empty() : ListenAddress.parse(sides[1].strip());
            if (number.isEmpty() || address.isEmpty() || nodes.put(number.get(), address.get()) != null) {
                return Optional.empty();
            }
        }
        return Optional.of(nodes);
    }

    /** Where nodes look for each other. */
    static ValueType<String> zone() {
        return new ValueType<>(
                "empty, or " + ZoneName.FORM + "; not \"" + ZoneName.NONE + "\"",
                text -> Optional.of(text).filter(name -> name.isEmpty() || ZoneName.isValid(name)),
                Function.identity());
    }

    static ValueType<Discovery> discovery() {
        return new ValueType<>("nodes, dns:NAME, or a URL jdbc:…", Discovery::parse, Discovery::toString);
    }

    static ValueType<DefaultKinds> defaultKinds() {
        return new ValueType<>(DefaultKinds.ALLOWED, DefaultKinds::parse, DefaultKinds::toString);
    }

    static ValueType<Optional<URI>> urlOrNone() {
        return new ValueType<>(
                "an https or http URL without credentials, or empty",
                text -> Optional.of(WebClient.parseUrl(text.strip())).filter(url -> url.isPresent() || text.isBlank()),
                url -> url.map(URI::toString).orElse(""));
    }

    static ValueType<String> text(String allowed) {
        return new ValueType<>(allowed, Optional::of, Function.identity());
    }

    /** A setting of a destination, whose ranges and units the protocol knows. */
    static ValueType<String> ofDestination(DestinationSetting setting) {
        return new ValueType<>(
                setting.allowed(),
                text -> {
                    String value = canonical(setting, text);
                    try {
                        QueueTemplates.check(setting.key(), value);
                        return Optional.of(
                                setting.textIn(DestinationSettings.DEFAULTS.with(Map.of(setting.key(), value))));
                    } catch (InvalidArgumentException e) {
                        return Optional.empty(); // the caller reports the allowed values
                    }
                },
                Function.identity());
    }

    /** Rewrites a destination's flag or size from any spelling of the configuration file to one that every server reads. */
    public static String canonical(DestinationSetting setting, String text) {
        return switch (setting) {
            case MAX_BYTES, RETENTION_SIZE ->
                parseBytes(text).map(String::valueOf).orElse(text);
            default ->
                setting.allowed().startsWith("true")
                        ? flag().parse(text).map(String::valueOf).orElse(text)
                        : text;
        };
    }

    /** A path, or nothing. */
    static ValueType<Optional<Path>> path() {
        return new ValueType<>(
                "a path, or empty",
                text -> {
                    try {
                        return Optional.of(text.isEmpty() ? Optional.empty() : Optional.of(Path.of(text)));
                    } catch (InvalidPathException e) {
                        return Optional.empty();
                    }
                },
                value -> value.map(Path::toString).orElse(""));
    }

    static ValueType<ListenAddress> address() {
        return new ValueType<>(
                "host:port with a port of 0 to 65535 (0: any free one)", ListenAddress::parse, ListenAddress::toString);
    }

    static ValueType<Optional<ListenAddress>> addressOrNone() {
        return new ValueType<>(
                "host:port, or empty",
                text -> text.isEmpty()
                        ? Optional.of(Optional.empty())
                        : ListenAddress.parse(text).flatMap(address -> Optional.of(Optional.of(address))),
                value -> value.map(ListenAddress::toString).orElse(""));
    }

    /** The text of an address, a word, or nothing. */
    static ValueType<String> addressOr(String word) {
        return new ValueType<>(
                "host:port, " + word + ", or empty",
                text -> Optional.of(text)
                        .filter(given -> given.isEmpty()
                                || given.equals(word)
                                || ListenAddress.parse(given).isPresent()),
                Function.identity());
    }

    static ValueType<List<ListenAddress>> addresses() {
        return listOf("host:port, several different ones with commas, or empty", ListenAddress::parse);
    }

    /** Yields the form that browsers send: lower case, without the scheme's default port (RFC 6454, 6.2). */
    static ValueType<List<String>> origins() {
        return listOf(
                "origins such as https://shop.example, with commas and without paths; or *",
                text -> Optional.of(text.toLowerCase(Locale.ROOT))
                        .filter(origin ->
                                origin.matches("\\*|[a-z][a-z0-9+.-]*://([\\w.-]+|\\[[0-9a-f:]+])(:\\d{1,5})?"))
                        .map(origin -> origin.replaceFirst("^(http:.*):80$|^(https:.*):443$", "$1$2")));
    }

    private static <E> ValueType<List<E>> listOf(String allowed, Function<String, Optional<E>> element) {
        return new ValueType<>(
                allowed,
                text -> {
                    List<String> parts = text.isEmpty() ? List.of() : List.of(text.split(",", -1));
                    List<E> values = parts.stream()
                            .flatMap(part -> element.apply(part.strip()).stream())
                            .distinct()
                            .toList();
                    return values.size() == parts.size() ? Optional.of(values) : Optional.empty();
                },
                values -> values.stream().map(String::valueOf).collect(Collectors.joining(",")));
    }

    /**
     * Reads a time such as {@code 10s}.
     *
     * @param text a number and a unit of ms, s, m, h or d
     * @return milliseconds; empty if it is none
     */
    public static Optional<Long> parseDuration(String text) {
        return SettingText.parseDurationMs(text.strip()).stream().boxed().findAny();
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static Optional<Long> wholeNumber(String text) {
        try {
            return Optional.of(Long.parseLong(text));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    private static Optional<Long> parseBytes(String text) {
        return SettingText.parseSizeBytes(text).stream().boxed().findAny();
    }

    /** Bytes in the largest unit that leaves no fraction, such as {@code 64MiB} or {@code 100B}. */
    public static String formatBytes(long value) {
        String text = SettingText.formatSizeBytes(value);
        return text.endsWith("B") ? text : text + "B";
    }

    /** Milliseconds in the largest unit that leaves no fraction, such as {@code 10s}. */
    public static String formatDurationMs(long value) {
        return SettingText.formatDurationMs(value);
    }
}
