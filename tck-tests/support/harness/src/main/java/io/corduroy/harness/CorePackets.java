package io.corduroy.harness;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.zip.DeflaterOutputStream;

/** Encodes the packets of an Artemis Core client, independently of the listener and without checking them. */
public final class CorePackets {
    /** The channel of the first session. */
    public static final long SESSION = 10;

    /** The type of a text message. */
    public static final int TEXT = 3;

    /** The type of a bytes message. */
    public static final int BYTES = 4;

    private static final int VERSION = 132;

    private CorePackets() {}

    /** Numbers and flags are written by their type, a string as Artemis' {@code SimpleString}, and an array as it is. */
    public static byte[] join(Object... fields) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (Object field : fields) {
            out.writeBytes(encode(field));
        }
        return out.toByteArray();
    }

    private static byte[] encode(Object field) {
        if (field instanceof Boolean flag) {
            return new byte[] {(byte) (flag ? 1 : 0)};
        } else if (field instanceof Byte number) {
            return new byte[] {number};
        } else if (field instanceof Integer number) {
            return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
        } else if (field instanceof Long number) {
            return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
        } else if (field instanceof String text) {
            ByteBuffer out =
                    ByteBuffer.allocate(Integer.BYTES + 2 * text.length()).putInt(2 * text.length());
            out.order(ByteOrder.LITTLE_ENDIAN).asCharBuffer().put(text);
            return out.array();
        }
        return (byte[]) field;
    }

    /** Bytes after their length. */
    public static byte[] sized(byte[] bytes) {
        return join(bytes.length, bytes);
    }

    /** Core's other form of a string, whose encoding depends on its length. */
    public static byte[] string(String text) {
        if (text.length() >= 0xfff) {
            return join(text.length(), text);
        } else if (text.length() < 9) {
            return join(text.length(), text.getBytes(StandardCharsets.UTF_16BE));
        }
        ByteArrayOutputStream utf = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(utf)) {
            out.writeUTF(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return join(text.length(), utf.toByteArray());
    }

    /** A compressed body. */
    public static byte[] deflated(byte[] body) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DeflaterOutputStream out = new DeflaterOutputStream(bytes)) {
            out.write(body);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** Any packet, with fields as for {@link #join}. */
    public static byte[] packet(int type, long channel, Object... fields) {
        return sized(join((byte) type, channel, join(fields)));
    }

    /** A socket's first bytes. */
    public static byte[] greeting() {
        return "ARTEMIS".getBytes(StandardCharsets.US_ASCII);
    }

    /** A heartbeat. */
    public static byte[] ping(long timeToLiveMs) {
        return packet(10, 0, timeToLiveMs);
    }

    /** Opens an anonymous session that commits at once. */
    public static byte[] session(long channel) {
        return session(channel, VERSION, "", "", false, true);
    }

    /** Opens a session. */
    public static byte[] session(
            long channel, int version, String password, String defaultAddress, boolean xa, boolean commits) {
        byte[] login = join(string("s"), channel, version, false, true, string(password));
        return packet(30, 1, login, 100 << 10, xa, commits, commits, -1, false, true, string(defaultAddress));
    }

    /** Creates a queue. The routing is 0 for multicast and 1 for anycast. */
    public static byte[] createQueue(
            long channel, String address, String queue, String filter, int routing, boolean temporary) {
        return packet(
                -12,
                channel,
                address,
                queue,
                true,
                filter,
                !temporary,
                temporary,
                true,
                true,
                (byte) routing,
                -1,
                false);
    }

    /** Opens a consumer without credit. */
    public static byte[] createConsumer(long channel, long id, String queue, String filter, boolean browses) {
        return packet(40, channel, id, queue, true, filter, browses, true);
    }

    /** Starts the session, and lifts the limit on a consumer's credit. */
    public static byte[] unlimitedCredit(long channel, long id) {
        return join(packet(67, channel), packet(70, channel, id, -1));
    }

    /** Typed values of the classes that {@link #join} takes. */
    public static byte[] map(Map<String, ?> entries) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        entries.forEach((name, value) -> out.writeBytes(join(name, typed(value))));
        return join(true, entries.size(), out.toByteArray());
    }

    private static byte[] typed(Object value) {
        if (value instanceof byte[] bytes) {
            return join((byte) 4, sized(bytes));
        }
        Map<Class<?>, Integer> types =
                Map.of(Boolean.class, 2, Byte.class, 3, Integer.class, 6, Long.class, 7, String.class, 10);
        return join(types.getOrDefault(value.getClass(), -1).byteValue(), value);
    }

    /** A persistent message without its body. */
    public static byte[] head(String address, int type, Map<String, ?> properties) {
        return join(0L, true, address, false, (byte) type, true, 0L, 1L, (byte) 4, map(properties));
    }

    /** Sends a whole message, and asks for a response. */
    public static byte[] send(long channel, byte[] head, byte[] body) {
        return packet(71, channel, body.length + 13, body, head, true, 1L);
    }

    /** Sends a part of the body that a packet of type 72 has begun. The last part asks for a response. */
    public static byte[] chunk(long channel, byte[] bytes, boolean last) {
        return packet(73, channel, sized(bytes), !last, new byte[last ? Long.BYTES : 0], last, 1L);
    }

    /** The ID of an XA branch. */
    public static byte[] xid(String name) {
        return join(1, sized(new byte[1]), sized(name.getBytes(StandardCharsets.UTF_8)));
    }
}
