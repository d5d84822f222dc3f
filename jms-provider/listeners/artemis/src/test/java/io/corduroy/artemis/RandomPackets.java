package io.corduroy.artemis;

import static io.corduroy.harness.CorePackets.SESSION;
import static io.corduroy.harness.CorePackets.join;
import static io.corduroy.harness.CorePackets.packet;
import static io.corduroy.harness.CorePackets.sized;
import static io.corduroy.harness.CorePackets.string;

import io.corduroy.harness.ArtemisClient;
import io.corduroy.harness.CorePackets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;

/** Packets in an order and with values that no client would choose. Few names and IDs make them refer to each other. */
final class RandomPackets {
    private static final List<String> FILTERS = List.of("a = 1", "AMQPriority > 3", "_AMQX=-1", "(", " ", "'", "\f");
    private static final List<String> PROPERTIES = List.of(
            "a",
            "",
            "JMSReplyTo",
            "JMSCorrelationID",
            "JMSType",
            "JMSXGroupSeq",
            "JMSXUserID",
            "_AMQ_GROUP_ID",
            "_AMQ_ROUTING_TYPE",
            "_AMQ_LARGE_COMPRESSED",
            "_AMQ_SCHED_DELIVERY",
            "_AMQ_DUPL_ID",
            "AMQ_SCHEDULED_REPEAT");

    private final Random random;
    private final List<String> usual;
    private final List<String> odd;
    private final List<Long> numbers = new ArrayList<>(List.of(0L));
    private final List<Long> channels = new ArrayList<>(List.of(SESSION));
    private long lastChannel = SESSION;

    RandomPackets(int seed) {
        random = new Random(seed);
        String own = "r" + seed;
        usual = List.of(own, own, own, own + "t", new UUID(seed, 1).toString());
        odd = List.of(
                "",
                ".",
                "::",
                own + "::",
                "::" + own,
                own + "t::" + own,
                own + ",",
                own + "," + own + "t",
                own + "?",
                own + "?exclusive=true",
                own + ".#",
                own + "\0\n\ud800",
                "nonDurable.",
                "nonDurable." + own,
                "ID:",
                "ID:" + own + ":1",
                "temp-queue://",
                "topic://" + own,
                "activemq.management",
                "c".repeat(300) + ".s",
                "x".repeat(2_000),
                new UUID(seed, 2) + "x".repeat(2_000));
    }

    /** Opens a transacted and an XA session, and a consumer in each session. */
    byte[] prologue() {
        byte[] sessions = join(open(false, false), open(true, false));
        byte[] queue = CorePackets.createQueue(SESSION, usual.get(0), usual.get(0), "", 1, false);
        Stream<byte[]> consumers = channels.stream()
                .filter(channel -> random.nextInt(4) > 0)
                .map(channel -> join(
                        CorePackets.createConsumer(channel, 0, usual.get(0), "", false),
                        CorePackets.unlimitedCredit(channel, 0)));
        return random.nextInt(5) == 0 ? sessions : join(sessions, queue, join(consumers.toArray()));
    }

    void onReceived(ArtemisClient.Packet packet) {
        if (packet.type() == 75 || packet.type() == 76) {
            numbers.add(packet.number());
        }
    }

    byte[] wellFormed(int count) {
        return join(Stream.generate(this::next).limit(count).toArray());
    }

    /** Packets with a few wrong bytes. */
    byte[] damaged() {
        byte[] bytes = wellFormed(4);
        for (int i = 0; i < 3; i++) {
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
        }
        return bytes;
    }

    private byte[] next() {
        long channel = oneOf(channels);
        long id = random.nextInt(3);
        String name = name();
        String queue = flag() ? name : name();
        return switch (random.nextInt(28)) {
            case 0 -> open(flag(), flag());
            case 1 -> packet(oneOf(List.of(35, 45, 49)), channel, name);
            case 2 -> packet(-11, channel, name, sized(new byte[] {routing()}), awaited(), flag());
            case 3, 4, 5 ->
                packet(-12, channel, name, queue, filter(), flag(), flag(), awaited(), flag(), routing(), -1, false);
            case 6 -> packet(-13, channel, name, queue, filter(), flag(), routing(), awaited());
            case 7, 8 -> packet(40, channel, id, name, filter(), flag(), awaited());
            case 9 -> packet(74, channel, id);
            case 10 -> packet(70, channel, id, number());
            case 11 -> packet(78, channel, id, 1L);
            case 12, 13 -> packet(oneOf(List.of(41, 81, 42)), channel, flag() ? 0 : id, oneOf(numbers), flag());
            case 14 -> packet(79, channel, number(), name);
            case 15, 16, 17 -> send(channel, name);
            case 18 -> join(packet(72, channel, head(name)), CorePackets.chunk(channel, body(), flag()));
            case 19 -> CorePackets.chunk(channel, body(), flag());
            case 20 -> packet(43, channel, (long) number());
            case 21 -> packet(oneOf(List.of(44, 22, 67, 67, 68)), channel, flag());
            case 22 -> packet(oneOf(List.of(58, 61, 63, 65)), channel, number());
            case 23, 24, 25 ->
                packet(
                        oneOf(List.of(39, 51, 51, 52, 53, 54, 56, 57, 60)),
                        channel,
                        CorePackets.xid(oneOf(List.of(usual.get(0), usual.get(0), name))),
                        flag());
            case 26 ->
                packet(
                        oneOf(List.of(105, 106)),
                        channel,
                        string(oneOf(List.of("jms-client-id", "jms-session", "resource-adapter"))),
                        string(name),
                        awaited());
            default -> {
                channels.remove(channel);
                yield join(packet(69, channel), open(flag(), flag()));
            }
        };
    }

    private byte[] open(boolean xa, boolean commits) {
        channels.add(++lastChannel);
        byte[] login = join(string("s"), lastChannel, 132, false, false);
        return packet(30, 1, login, number(), xa, commits, commits, number(), random.nextInt(5) == 0, false);
    }

    private byte[] send(long channel, String address) {
        if (address.equals("activemq.management")) {
            Map<String, Object> request = Map.of(
                    "_AMQ_ResourceName",
                    "broker",
                    "_AMQ_OperationName",
                    flag() ? "createQueue" : "createAddress",
                    "JMSReplyTo",
                    name());
            String json = oneOf(List.of("[", "[]", "[\"{\"]", "[null]", "[\"" + name() + "\",\"ANYCAST\"]"));
            return CorePackets.send(channel, CorePackets.head(address, CorePackets.TEXT, request), join(true, json));
        }
        byte[] body = body();
        return packet(71, channel, body.length + 13, body, head(address), flag(), (long) number());
    }

    private byte[] head(String address) {
        Map<String, Object> properties = new LinkedHashMap<>();
        while (flag()) {
            properties.put(
                    oneOf(PROPERTIES), oneOf(List.<Object>of(name(), true, routing(), number(), time(), new byte[2])));
        }
        byte priority = (byte) (random.nextInt(8) == 0 ? number() : 4);
        byte type = (byte) random.nextInt(8);
        return join(0L, true, address, false, type, flag(), time(), time(), priority, CorePackets.map(properties));
    }

    private byte[] body() {
        return oneOf(List.of(
                new byte[0],
                new byte[3_000],
                join(true, name()),
                CorePackets.map(Map.of(name(), 1)),
                CorePackets.deflated(new byte[100])));
    }

    private String name() {
        return oneOf(random.nextInt(3) == 0 ? odd : usual);
    }

    private byte[] filter() {
        return random.nextInt(3) == 0 ? join(true, oneOf(FILTERS)) : join(false);
    }

    private byte routing() {
        return (byte) (random.nextInt(3) - 1);
    }

    private int number() {
        return oneOf(List.of(-1, -1, 0, 1, 10, 100_000, Integer.MAX_VALUE, Integer.MIN_VALUE));
    }

    private long time() {
        return oneOf(List.of(0L, 0L, 0L, 0L, 1L, -1L, Long.MAX_VALUE, Long.MIN_VALUE));
    }

    /** The failure of a request that is not awaited ends the connection. */
    private boolean awaited() {
        return random.nextInt(40) > 0;
    }

    private boolean flag() {
        return random.nextBoolean();
    }

    private <T> T oneOf(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
