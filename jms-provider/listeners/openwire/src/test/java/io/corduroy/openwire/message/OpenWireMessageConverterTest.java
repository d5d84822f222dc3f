package io.corduroy.openwire.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.message.MessageDecoder;
import io.corduroy.client.message.ObjectAllowList;
import io.corduroy.gateway.InboundMessage;
import io.corduroy.gateway.OutboundMessage;
import io.corduroy.openwire.wire.Classic;
import io.corduroy.openwire.wire.Command;
import io.corduroy.openwire.wire.Id;
import io.corduroy.openwire.wire.WireDestination;
import io.corduroy.openwire.wire.WireMessage;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.ForeignHeader;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.MessageIdentity;
import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageEOFException;
import jakarta.jms.ObjectMessage;
import jakarta.jms.StreamMessage;
import jakarta.jms.TextMessage;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.activemq.command.ActiveMQBlobMessage;
import org.apache.activemq.command.ActiveMQBytesMessage;
import org.apache.activemq.command.ActiveMQDestination;
import org.apache.activemq.command.ActiveMQMapMessage;
import org.apache.activemq.command.ActiveMQMessage;
import org.apache.activemq.command.ActiveMQObjectMessage;
import org.apache.activemq.command.ActiveMQQueue;
import org.apache.activemq.command.ActiveMQStreamMessage;
import org.apache.activemq.command.ActiveMQTextMessage;
import org.apache.activemq.command.ActiveMQTopic;
import org.apache.activemq.command.MessageDispatch;
import org.apache.activemq.command.MessageId;
import org.apache.activemq.util.ByteSequence;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Classic's message classes write what is converted; they and our client's classes read the result. */
@Tag("slow")
class OpenWireMessageConverterTest {
    private static final int MAX_BYTES = 256 << 10;
    private static final long NOW_MS = 5_000;
    private static final DestinationName QUEUE = new DestinationName(DestinationName.Kind.QUEUE, "orders");

    private int version = 12;
    private Classic classic = new Classic(version);
    private long sequence;

    OpenWireMessageConverterTest() throws Exception {}

    @ParameterizedTest
    @ValueSource(ints = {10, 11, 12})
    void generatedMessagesReachBothClients(int wireVersion) throws Exception {
        version = wireVersion;
        classic = new Classic(version);
        for (int round = 0; round < 300; round++) {
            List<@Nullable Object> body = new ArrayList<>();
            ActiveMQMessage sent = addressed(withBody(round % 6, body));
            fillHeaders(sent);
            Map<String, @Nullable Object> properties = new HashMap<>();
            for (int i = classic.random.nextInt(5); i > 0; i--) {
                properties.put("é" + i, value());
                sent.setProperty("é" + i, properties.get("é" + i));
            }
            if (classic.random.nextBoolean()) {
                sent.compress();
            }

            OutboundMessage stored = send(sent);
            ActiveMQMessage received = deliver(stored, Origin.HERE);
            Message ours = new MessageDecoder(ObjectAllowList.defaults(), () -> {})
                    .decode(MessageEncoder.encode(stored.fields));

            assertThat(received).hasSameClassAs(sent);
            assertThat(headers(received)).isEqualTo(headers(sent));
            assertThat(received.getRedeliveryCounter()).isEqualTo(2);
            assertThat(bodyOf(received)).containsExactlyElementsOf(body);
            assertThat(bodyOf(ours)).containsExactlyElementsOf(body);
            assertThat(received.getProperties()).containsOnlyKeys(properties.keySet());
            for (var property : properties.entrySet()) {
                Object value = property.getValue();
                assertThat(received.getProperty(property.getKey())).isEqualTo(value);
                assertThat(ours.getObjectProperty(property.getKey()))
                        .isEqualTo(
                                value instanceof Character ? value.toString() : value instanceof byte[] ? null : value);
            }
            assertThat(((Command.Send) classic.send(sent)).message().sizeBytes())
                    .isEqualTo(sent.getSize());
        }
    }

    @Test
    void nestedValuesSurviveAndCanBeForwarded() throws Exception {
        Object nested = Map.of("a", List.of(1, 2L, 'c', true, 1f, 2d, (short) 3, Map.of("b", (byte) 1)));
        ActiveMQMapMessage sent = addressed(new ActiveMQMapMessage());
        sent.setObjectProperty("nested", nested);
        sent.setObject("list", List.of(nested));
        sent.setString("text", "😀\0");

        ActiveMQMapMessage received = (ActiveMQMapMessage) deliver(send(deliver(send(sent), Origin.HERE)), Origin.HERE);

        assertThat(received.getObjectProperty("nested")).isEqualTo(nested);
        assertThat(received.getObject("list")).isEqualTo(List.of(nested));
        assertThat(received.getString("text")).isEqualTo("😀\0");
    }

    @Test
    void storedExtrasKeepTheirFormat() throws Exception {
        ActiveMQMapMessage sent = addressed(new ActiveMQMapMessage());
        sent.setObject("l", List.of());
        sent.setProperty("c", 'x');

        String data = "01" + "00000003" + "000174060000000000000000" + "00026d6c00" + "00027063030078";
        assertThat(headerOf(send(sent)))
                .isEqualTo(new ForeignHeader(
                        "ID:host-1-2-3:1:4:5:6",
                        true,
                        ByteBuffer.wrap(HexFormat.of().parseHex(data))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ID:chosen", "ID:a:01:2:3", "ID:a:b:c:d"})
    void aChosenIdIsKeptButIsNoDuplicateId(String id) throws Exception {
        ActiveMQMessage sent = addressed(new ActiveMQMessage());
        sent.getMessageId().setTextView(id);

        assertThat(deliver(send(sent), Origin.HERE).getJMSMessageID()).isEqualTo(id);
        assertThat(headerOf(send(sent)).deduplicated()).isFalse();
    }

    @Test
    void otherProtocolsMessagesKeepTheirIdAndUser() throws Exception {
        OutboundMessage stored = new OutboundMessage(QUEUE);
        stored.fields
                .property("JMSXUserID", "ann")
                .correlationIdBytes(new byte[] {'c'})
                .replyTo(new DestinationName(DestinationName.Kind.TOPIC, "t?a=%zz"));

        ActiveMQMessage received = deliver(stored, Origin.HERE);

        assertThat(received.getJMSMessageID()).isEqualTo(new MessageIdentity(-7, 8, 9).toString());
        assertThat(received.getMessageId().getBrokerSequenceId()).isEqualTo(sequence);
        assertThat(received.getStringProperty("JMSXUserID")).isEqualTo("ann");
        assertThat(received.getJMSCorrelationID()).isEqualTo("c");
        assertThat(received.getJMSReplyTo()).isEqualTo(new ActiveMQTopic("t"));
    }

    @Test
    void aSenderCannotSetTheUser() throws Exception {
        for (Object claimed : List.of("admin", 'a', List.of("admin"))) {
            ActiveMQMessage sent = addressed(new ActiveMQMessage());
            sent.setUserID("admin");
            sent.setProperty("JMSXUserID", claimed);

            assertThat(deliver(send(sent), Origin.HERE).getObjectProperty("JMSXUserID"))
                    .isNull();
        }
    }

    @Test
    void deadLettersNameTheirOriginAndAreNoDuplicatesOfEachOther() throws Exception {
        ActiveMQMessage sent = addressed(new ActiveMQMessage());

        ActiveMQMessage first = deliver(send(sent), new Origin("topic://prices", "DELIVERIES_USED_UP"));
        ActiveMQMessage second = deliver(send(sent), new Origin("", "EXPIRED"));

        assertThat(first.getOriginalDestination()).isEqualTo(new ActiveMQTopic("prices"));
        assertThat(first.getStringProperty("dlqDeliveryFailureCause"))
                .contains("redelivery policy limit:RedeliveryPolicy");
        assertThat(second.getOriginalDestination()).isNull();
        assertThat(second.getStringProperty("dlqDeliveryFailureCause")).contains("Expired");
        assertThat(sent.getJMSMessageID()).isEqualTo(first.getJMSMessageID()).isEqualTo(second.getJMSMessageID());
        assertThat(first.getMessageId().toProducerKey())
                .isNotEqualTo(second.getMessageId().toProducerKey());
    }

    @Test
    void compositesKeepTheirMembersTypes() throws Exception {
        ActiveMQMessage sent = addressed(new ActiveMQMessage());
        sent.getDestination()
                .setCompositeDestinations(new ActiveMQDestination[] {new ActiveMQTopic("t"), new ActiveMQQueue("q")});

        assertThat(send(sent).destination).isEqualTo(new DestinationName(DestinationName.Kind.QUEUE, "topic://t,q"));
        sent.setDestination(new ActiveMQQueue("q".repeat(1025)));
        assertRefused(sent, "1025 characters");
    }

    @Test
    void inflatesUpToTheLimitAndNoFurther() throws Exception {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        ActiveMQTextMessage largest = addressed(new ActiveMQTextMessage());
        largest.setText("a".repeat(MAX_BYTES));
        largest.compress();
        assertThat(send(largest).fields.body().get(0).remaining()).isEqualTo(MAX_BYTES);

        for (ActiveMQMessage bomb : List.of(new ActiveMQBytesMessage(), new ActiveMQObjectMessage())) {
            addressed(bomb).setContent(new ByteSequence(new byte[16 << 20]));
            bomb.compress();
            long before = threads.getCurrentThreadAllocatedBytes();
            assertRefused(bomb, "larger than the limit");
            assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(8 << 20);
            bomb.getContent().setLength(20);
            assertRefused(bomb, "incomplete");
        }
    }

    @Test
    void refusesBadContentWithItsReason() throws Exception {
        assertRefused(addressed(new ActiveMQBlobMessage()), "BlobMessage is not supported");
        assertRefused(withContent(new ActiveMQTextMessage(), "7fffffff61"), "does not fit");
        assertRefused(withContent(new ActiveMQTextMessage(), "00000002e282"), "not modified UTF-8");
        assertRefused(withContent(new ActiveMQStreamMessage(), "0a7fffffff"), "does not fit");
        assertRefused(withContent(new ActiveMQMapMessage(), "7fffffff"), "at most 100000");
        assertRefused(withContent(new ActiveMQMapMessage(), "00000001000000"), "empty name");
        assertRefused(
                withContent(new ActiveMQMapMessage(), "00000001000161" + "0c00000001".repeat(40_000)),
                "nested more than 32");
    }

    @Test
    void refusesToDeliverWhatWouldBreakTheConnection() {
        OutboundMessage longHeader = new OutboundMessage(QUEUE);
        longHeader.fields.type("€".repeat(22_000));
        OutboundMessage blankName = new OutboundMessage(QUEUE);
        blankName.fields.replyTo(new DestinationName(DestinationName.Kind.QUEUE, "a,topic:// "));

        assertThatThrownBy(() -> deliver(longHeader, Origin.HERE))
                .isInstanceOf(JMSException.class)
                .hasMessageContaining("JMSType");
        assertThatThrownBy(() -> deliver(blankName, Origin.HERE))
                .isInstanceOf(JMSException.class)
                .hasMessageContaining("JMSReplyTo");
    }

    private void assertRefused(ActiveMQMessage message, String reason) {
        assertThatThrownBy(() -> send(message)).isInstanceOf(JMSException.class).hasMessageContaining(reason);
    }

    private OutboundMessage send(ActiveMQMessage message) throws Exception {
        message.onSend();
        return OpenWireMessageConverter.toGateway(
                ((Command.Send) classic.send(message)).message(), true, NOW_MS, MAX_BYTES);
    }

    private ActiveMQMessage deliver(OutboundMessage stored, Origin origin) throws Exception {
        ByteBuffer encoded = MessageEncoder.encode(stored.fields);
        EncodedMessage head = EncodedMessage.of(encoded);
        int lane = stored.priority + (stored.persistent ? 0 : LaneRange.FIRST_TRANSIENT);
        Delivery delivery = new Delivery(
                1,
                1,
                lane,
                ++sequence,
                3,
                -7,
                8,
                9,
                stored.timestampMs,
                stored.expirationMs,
                0,
                0,
                0,
                origin,
                encoded,
                ServerFrame.Deliver.SAME_LANE,
                false,
                false,
                false);
        WireDestination destination = OpenWireDestinationConverter.toWire(stored.destination);
        WireMessage wire = OpenWireMessageConverter.toWire(
                new InboundMessage(delivery, head, head.body(), stored.destination), destination, sequence, version);
        MessageDispatch dispatch = (MessageDispatch)
                classic.receive(new Command.MessageDispatch(new Id.ConsumerId("c", 1, 1), destination, wire, false));
        dispatch.getMessage().setReadOnlyBody(true);
        return (ActiveMQMessage) dispatch.getMessage();
    }

    private static ForeignHeader headerOf(OutboundMessage stored) {
        return ForeignHeader.of(EncodedMessage.of(MessageEncoder.encode(stored.fields)))
                .orElseThrow();
    }

    private static <M extends ActiveMQMessage> M addressed(M message) {
        message.setMessageId(new MessageId("ID:host-1-2-3:1:4:5:6"));
        message.setProducerId(message.getMessageId().getProducerId());
        message.setDestination(new ActiveMQQueue(QUEUE.name()));
        return message;
    }

    private static ActiveMQMessage withContent(ActiveMQMessage message, String hex) {
        message.setContent(new ByteSequence(HexFormat.of().parseHex(hex)));
        return addressed(message);
    }

    private void fillHeaders(ActiveMQMessage message) {
        Random random = classic.random;
        message.setDestination(classic.destination());
        message.setReplyTo(random.nextBoolean() ? classic.destination() : null);
        message.setCorrelationId(random.nextBoolean() ? classic.text(true) : null);
        message.setType(random.nextBoolean() ? classic.text(true) : null);
        message.setGroupID(random.nextBoolean() ? classic.text(true) : null);
        message.setGroupSequence(random.nextInt(3) - 1);
        message.setPersistent(random.nextBoolean());
        message.setPriority((byte) random.nextInt(10));
        message.setTimestamp(random.nextInt(3) * 4_000L);
        message.setExpiration(random.nextInt(3) * 4_000L);
    }

    private static List<@Nullable Object> headers(ActiveMQMessage m) {
        return Arrays.asList(
                m.getMessageId(),
                m.getJMSMessageID(),
                m.getProducerId(),
                m.getDestination(),
                m.getReplyTo(),
                m.getCorrelationId(),
                m.getType(),
                m.getGroupID(),
                m.getGroupSequence(),
                m.isPersistent(),
                m.getPriority(),
                m.getTimestamp(),
                m.getExpiration());
    }

    private @Nullable Object value() {
        long bits = classic.random.nextLong();
        // Below version 12 the Java client misreads NUL and supplementary characters in maps, as it does on Classic.
        String text = version == 12 ? classic.text(false) : "é€" + bits;
        List<@Nullable Object> values = Arrays.asList(
                null,
                bits > 0,
                (byte) bits,
                (short) bits,
                (char) bits,
                (int) bits,
                bits,
                (float) bits,
                (double) bits,
                text,
                "€".repeat(bits > 0 ? 9_000 : 12_000),
                classic.bytes());
        return values.get(classic.random.nextInt(values.size()));
    }

    /** A message of one of the six types. Adds what its body holds to the list. */
    private ActiveMQMessage withBody(int type, List<@Nullable Object> body) throws JMSException {
        int count = classic.random.nextInt(5);
        String text = count == 0 ? null : count == 1 ? "" : classic.text(true);
        switch (type) {
            case 0 -> {
                ActiveMQTextMessage message = new ActiveMQTextMessage();
                message.setText(text);
                body.add(text);
                return message;
            }
            case 1 -> {
                ActiveMQObjectMessage message = new ActiveMQObjectMessage();
                message.setObject(text);
                body.add(text);
                return message;
            }
            case 2 -> {
                ActiveMQBytesMessage message = new ActiveMQBytesMessage();
                byte[] bytes = count == 0 ? new byte[0] : classic.bytes();
                message.writeBytes(bytes);
                body.add(bytes);
                return message;
            }
            case 3 -> {
                ActiveMQMapMessage message = new ActiveMQMapMessage();
                for (int i = 0; i < count; i++) {
                    body.add(value());
                    message.setObject("k" + i, body.get(i));
                }
                return message;
            }
            case 4 -> {
                ActiveMQStreamMessage message = new ActiveMQStreamMessage();
                for (int i = 0; i < count; i++) {
                    body.add(value());
                    message.writeObject(body.get(i));
                }
                return message;
            }
            default -> {
                return new ActiveMQMessage();
            }
        }
    }

    private static List<@Nullable Object> bodyOf(Message message) throws JMSException {
        List<@Nullable Object> body = new ArrayList<>();
        if (message instanceof TextMessage text) {
            body.add(text.getText());
        } else if (message instanceof ObjectMessage object) {
            body.add(object.getObject());
        } else if (message instanceof BytesMessage bytes) {
            byte[] all = new byte[(int) bytes.getBodyLength()];
            bytes.readBytes(all);
            body.add(all);
        } else if (message instanceof MapMessage map) {
            while (map.itemExists("k" + body.size())) {
                body.add(map.getObject("k" + body.size()));
            }
        } else if (message instanceof StreamMessage stream) {
            assertThatThrownBy(() -> {
                        while (true) {
                            body.add(stream.readObject());
                        }
                    })
                    .isInstanceOf(MessageEOFException.class);
        }
        return body;
    }
}
