package io.corduroy.amqp.message;

import static io.corduroy.amqp.message.Stored.HEX;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes valid messages in hexadecimal, with every encoding of every type (1.6) and without the product's codec. */
record RandomSections(Random random) {
    /** The sections that a broker replaces or drops. */
    String start() {
        return maybe(section("70", "header:list", compound(false, 1, i -> pick("40", "41", "42", "5601"))))
                + maybe(section("71", "delivery-annotations:map", map(3, 1)));
    }

    String rest() {
        return maybe(section("72", "message-annotations:map", map(3, 2)))
                + maybe(section("73", "properties:list", compound(false, random.nextInt(14), this::field)))
                + maybe(section("74", "application-properties:map", map(1, random.nextInt(2))))
                + body()
                + maybe(section("78", "footer:map", map(3, 1)));
    }

    private String field(int index) {
        return pick(
                "40",
                switch (index) {
                    case 0, 5 -> pick(text(1), binary(), "98" + bytes(16), "80" + bytes(8), "5307", "44");
                    case 1 -> "a000";
                    case 6, 7 ->
                        sized(
                                3,
                                pick("", "None", "text/plain", AmqpBodyConverter.OCTETS, AmqpBodyConverter.SERIALIZED));
                    case 8 -> "830000000000000000";
                    case 9 -> "83" + bytes(8);
                    case 11 -> pick("43", "70" + bytes(4));
                    default -> sized(1, pick("", "a", "topic://é"));
                });
    }

    private String body() {
        return switch (random.nextInt(6)) {
            case 0 -> repeat(random.nextInt(4), i -> section("75", "data:binary", binary()));
            case 1 -> repeat(random.nextInt(3), i -> section("76", "amqp-sequence:list", list(random.nextInt(2))));
            case 2 -> section("77", "amqp-value:*", value(3));
            default -> section("77", "amqp-value:*", pick(text(1), binary(), list(0), map(1, 0), map(3, 0), "40"));
        };
    }

    private String value(int depth) {
        return switch (random.nextInt(depth == 0 ? 8 : 13)) {
            case 0 -> pick("40", "41", "42", "43", "44", "5600", "5601", "73000000e9", "730001f600");
            case 1 -> pick("50", "51", "52", "53", "54", "55") + bytes(1);
            case 2 -> pick("60", "61") + bytes(2);
            case 3 -> pick("70", "71", "72", "74") + pick(bytes(4), "7fa00001");
            case 4 -> pick("80", "81", "82", "83", "84") + bytes(8);
            case 5 -> pick("94", "98") + bytes(16);
            case 6 -> pick(text(1), text(3));
            case 7 -> binary();
            case 8 -> list(depth - 1);
            case 9 -> map(1, depth - 1);
            case 10 -> compound(true, 2, i -> value(depth - 1));
            case 11 -> pick("e00402510102", "f0000000050000ffff40");
            default -> "00" + pick(text(3), "5377") + value(depth - 1);
        };
    }

    private String list(int depth) {
        return compound(false, random.nextInt(5), i -> value(depth));
    }

    private String map(int keyType, int depth) {
        return compound(true, 2 * random.nextInt(4), i -> i % 2 == 0 ? sized(keyType, "x-opt-" + i) : value(depth));
    }

    private String compound(boolean map, int count, IntFunction<String> element) {
        String content = repeat(count, element);
        int size = content.length() / 2;
        String wide = "d%d%08x%08x".formatted(map ? 1 : 0, size + 4, count);
        String narrow = size < 255 ? "c%d%02x%02x".formatted(map ? 1 : 0, size + 1, count) : wide;
        return pick(wide, narrow, count == 0 && !map ? "45" : narrow) + content;
    }

    private String section(String code, String name, String value) {
        return "00" + pick("53" + code, "8000000000000000" + code, sized(3, "amqp:" + name)) + value;
    }

    /** Type 1 is a string, and 3 a symbol. */
    private String text(int type) {
        return sized(type, pick("", "a", "ID:AMQP_ULONG:1", "x".repeat(255), type == 1 ? "é\0😀".repeat(40) : "b"));
    }

    private String binary() {
        return withSize(0, pick("", "6869", bytes(random.nextInt(300))));
    }

    private String sized(int type, String text) {
        return withSize(type, HEX.formatHex(text.getBytes(UTF_8)));
    }

    private String withSize(int type, String content) {
        int size = content.length() / 2;
        return (size < 256 && random.nextBoolean() ? "a%d%02x" : "b%d%08x").formatted(type, size) + content;
    }

    private String bytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return pick(HEX.formatHex(bytes), HEX.formatHex(bytes), "00".repeat(count), "ff".repeat(count));
    }

    private String maybe(String section) {
        return pick("", section);
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static String repeat(int count, IntFunction<String> each) {
        return IntStream.range(0, count).mapToObj(each).collect(Collectors.joining());
    }
}
