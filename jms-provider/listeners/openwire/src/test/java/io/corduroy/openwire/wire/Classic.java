package io.corduroy.openwire.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.apache.activemq.command.ActiveMQBlobMessage;
import org.apache.activemq.command.ActiveMQBytesMessage;
import org.apache.activemq.command.ActiveMQDestination;
import org.apache.activemq.command.ActiveMQMapMessage;
import org.apache.activemq.command.ActiveMQMessage;
import org.apache.activemq.command.ActiveMQObjectMessage;
import org.apache.activemq.command.ActiveMQStreamMessage;
import org.apache.activemq.command.ActiveMQTextMessage;
import org.apache.activemq.command.BaseCommand;
import org.apache.activemq.command.BrokerId;
import org.apache.activemq.command.ConnectionControl;
import org.apache.activemq.command.ConnectionError;
import org.apache.activemq.command.ConnectionId;
import org.apache.activemq.command.ConnectionInfo;
import org.apache.activemq.command.ConsumerControl;
import org.apache.activemq.command.ConsumerId;
import org.apache.activemq.command.ConsumerInfo;
import org.apache.activemq.command.DestinationInfo;
import org.apache.activemq.command.ExceptionResponse;
import org.apache.activemq.command.KeepAliveInfo;
import org.apache.activemq.command.LocalTransactionId;
import org.apache.activemq.command.MessageAck;
import org.apache.activemq.command.MessagePull;
import org.apache.activemq.command.ProducerId;
import org.apache.activemq.command.ProducerInfo;
import org.apache.activemq.command.RemoveInfo;
import org.apache.activemq.command.RemoveSubscriptionInfo;
import org.apache.activemq.command.SessionId;
import org.apache.activemq.command.SessionInfo;
import org.apache.activemq.command.ShutdownInfo;
import org.apache.activemq.command.TransactionInfo;
import org.apache.activemq.command.WireFormatInfo;
import org.apache.activemq.command.XATransactionId;
import org.apache.activemq.openwire.OpenWireFormat;
import org.apache.activemq.openwire.OpenWireFormatFactory;
import org.apache.activemq.util.ByteSequence;
import org.jspecify.annotations.Nullable;

/** Classic's codec, after a real negotiation with ours, and a seeded source of its commands. */
public final class Classic {
    public static final OpenWireCodec CODEC = new OpenWireCodec(1 << 20);
    static final Command.WireFormatInfo OFFER = Negotiation.offer(20_000, 0, "1");
    private static final List<String> LETTERS = List.of("a", "Z", "7", ".", "é", "€", "\uFFFD", "\0", "😀", "\uD800");

    public final Random random;
    final OpenWireFormat format;
    final Negotiation negotiation;

    public Classic(int version) throws Exception {
        random = new Random(Long.getLong("seed", 0) * 31 + version);
        OpenWireFormatFactory factory = new OpenWireFormatFactory();
        factory.setVersion(version);
        format = (OpenWireFormat) factory.createWireFormat();
        negotiation = Negotiation.of(OFFER, (Command.WireFormatInfo) send(format.getPreferedWireFormatInfo()));
        format.renegotiateWireFormat((WireFormatInfo) receive(OFFER));
    }

    /** The frame without its length. */
    byte[] marshal(Object command) throws IOException {
        ByteSequence frame = format.marshal(command);
        return Arrays.copyOfRange(frame.data, frame.offset + 4, frame.offset + frame.length);
    }

    /** Decodes from the middle of a heap or direct buffer, which is then overwritten as a socket's would be. */
    public Command send(Object command) throws Exception {
        byte[] bytes = marshal(command);
        ByteBuffer buffer = random.nextBoolean()
                ? ByteBuffer.allocate(bytes.length + 9)
                : ByteBuffer.allocateDirect(bytes.length + 9);
        Command decoded =
                CODEC.decode(buffer.put(5, bytes).slice(2, 3 + bytes.length).position(3));
        buffer.put(5, new byte[bytes.length]);
        return decoded;
    }

    /** Also checks that Classic encodes the result to the same bytes. */
    public Object receive(Command command) throws IOException {
        ByteBuffer encoded = CODEC.encodeToBuffer(command);
        byte[] frame = ByteBuffer.allocate(4 + encoded.remaining())
                .putInt(encoded.remaining())
                .put(encoded.duplicate())
                .array();
        Object decoded = format.unmarshal(new ByteSequence(frame));
        if (!(decoded instanceof ExceptionResponse || decoded instanceof ConnectionError)) { // it renames their classes
            assertThat(ByteBuffer.wrap(marshal(decoded))).isEqualTo(encoded);
        }
        return decoded;
    }

    /** Sets every field that has a type of the wire, so that fields which we skip vary too. */
    <T> T fill(T command) throws Exception {
        for (Class<?> type = command.getClass(); type != null; type = type.getSuperclass()) {
            Field[] fields = type.getDeclaredFields();
            Arrays.sort(fields, Comparator.comparing(Field::getName));
            for (Field field : fields) {
                Object value = (field.getModifiers() & (Modifier.STATIC | Modifier.FINAL | Modifier.TRANSIENT)) == 0
                        ? valueOf(field)
                        : null;
                if (value != null) {
                    field.setAccessible(true);
                    field.set(command, value);
                }
            }
        }
        return command;
    }

    private @Nullable Object valueOf(Field field) throws Exception {
        boolean required = field.getType().isPrimitive()
                || field.getName().matches("destination|(connection|session|consumer|producer|message)Id");
        if (!required && random.nextInt(3) == 0) {
            return null;
        }
        return switch (field.getType().getSimpleName()) {
            case "boolean" -> random.nextBoolean();
            case "byte" -> (byte) random.nextInt(field.getName().equals("operationType") ? 2 : 7);
            case "int" -> random.nextInt();
            case "long" -> random.nextLong();
            case "String" -> text(true);
            case "byte[]" -> bytes();
            case "ByteSequence" -> new ByteSequence(bytes());
            case "Throwable" -> new IllegalStateException(text(true));
            case "ActiveMQDestination" -> destination();
            case "ConnectionId" -> new ConnectionId(text(true));
            case "SessionId", "ConsumerId", "ProducerId", "MessageId" ->
                fill(field.getType().getConstructor().newInstance());
            case "TransactionId" -> random.nextBoolean() ? xid() : fill(new LocalTransactionId());
            case "BrokerId[]" ->
                random.nextInt(4) == 0 ? new BrokerId[] {new BrokerId("a"), new BrokerId("b")} : new BrokerId[0];
            default -> null;
        };
    }

    XATransactionId xid() {
        XATransactionId id = new XATransactionId();
        id.setFormatId(random.nextInt());
        id.setGlobalTransactionId(bytes());
        id.setBranchQualifier(bytes());
        return id;
    }

    public ActiveMQDestination destination() {
        return ActiveMQDestination.createDestination(
                "d" + text(true) + "d", new byte[] {1, 2, 5, 6}[random.nextInt(4)]);
    }

    public String text(boolean loneSurrogates) {
        int letters = 1 + random.nextInt(LETTERS.size() - (loneSurrogates ? 0 : 1));
        StringBuilder text = new StringBuilder();
        random.ints(random.nextInt(24), 0, letters).forEach(i -> text.append(LETTERS.get(i)));
        return text.toString();
    }

    public byte[] bytes() {
        byte[] bytes = new byte[random.nextInt(65)];
        random.nextBytes(bytes);
        return bytes;
    }

    /** One of each command that a client sends. */
    List<BaseCommand> commands() throws Exception {
        TransactionInfo transaction = fill(new TransactionInfo(null, xid(), (byte) 0));
        transaction.setType((byte) random.nextInt(8));
        ConsumerInfo consumer = fill(new ConsumerInfo());
        if (random.nextInt(8) == 0) {
            consumer.addNetworkConsumerId(fill(new ConsumerId()));
        }
        List<BaseCommand> commands = new ArrayList<>(List.of(transaction, consumer));
        for (BaseCommand command : List.of(
                new ConnectionInfo(),
                new ConnectionControl(),
                new SessionInfo(),
                new ProducerInfo(),
                new ConsumerControl(),
                new DestinationInfo(),
                new RemoveSubscriptionInfo(),
                new MessageAck(),
                new MessagePull(),
                new KeepAliveInfo(),
                new ShutdownInfo(),
                new RemoveInfo(new ConnectionId("c")),
                new RemoveInfo(fill(new SessionId())),
                new RemoveInfo(fill(new ConsumerId())),
                new RemoveInfo(fill(new ProducerId())),
                new ActiveMQMessage(),
                new ActiveMQTextMessage(),
                new ActiveMQBytesMessage(),
                new ActiveMQMapMessage(),
                new ActiveMQStreamMessage(),
                new ActiveMQObjectMessage(),
                new ActiveMQBlobMessage())) {
            commands.add(fill(command));
        }
        return commands;
    }
}
