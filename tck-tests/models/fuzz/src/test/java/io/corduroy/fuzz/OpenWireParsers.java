package io.corduroy.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.engine.Delivery;
import io.corduroy.gateway.InboundMessage;
import io.corduroy.gateway.OutboundMessage;
import io.corduroy.openwire.message.OpenWireMessageConverter;
import io.corduroy.openwire.wire.Command;
import io.corduroy.openwire.wire.Id;
import io.corduroy.openwire.wire.OpenWireCodec;
import io.corduroy.openwire.wire.WireDestination;
import io.corduroy.openwire.wire.WireMessage;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.transport.codec.MalformedFrameException;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.activemq.command.ActiveMQBytesMessage;
import org.apache.activemq.command.ActiveMQMapMessage;
import org.apache.activemq.command.ActiveMQMessage;
import org.apache.activemq.command.ActiveMQObjectMessage;
import org.apache.activemq.command.ActiveMQQueue;
import org.apache.activemq.command.ActiveMQStreamMessage;
import org.apache.activemq.command.ActiveMQTextMessage;
import org.apache.activemq.command.ConnectionControl;
import org.apache.activemq.command.ConnectionId;
import org.apache.activemq.command.ConnectionInfo;
import org.apache.activemq.command.ConsumerControl;
import org.apache.activemq.command.ConsumerInfo;
import org.apache.activemq.command.DestinationInfo;
import org.apache.activemq.command.LocalTransactionId;
import org.apache.activemq.command.MessageAck;
import org.apache.activemq.command.MessageDispatch;
import org.apache.activemq.command.MessageId;
import org.apache.activemq.command.MessagePull;
import org.apache.activemq.command.ProducerInfo;
import org.apache.activemq.command.RemoveSubscriptionInfo;
import org.apache.activemq.command.SessionInfo;
import org.apache.activemq.command.TransactionInfo;
import org.apache.activemq.command.XATransactionId;
import org.apache.activemq.openwire.OpenWireFormat;
import org.apache.activemq.openwire.OpenWireFormatFactory;
import org.apache.activemq.util.ByteSequence;

/** The OpenWire listener's codec and message conversion, and seeds for them. */
final class OpenWireParsers {
    private static final int MAX_BYTES = 128 * 1024;
    private static final OpenWireCodec CODEC = new OpenWireCodec(MAX_BYTES);
    private static final OpenWireFormat CLASSIC = (OpenWireFormat) new OpenWireFormatFactory().createWireFormat();
    private static final WireDestination QUEUE = new WireDestination(WireDestination.Kind.QUEUE, "q");

    private OpenWireParsers() {}

    /** An accepted message must be deliverable in a frame that Classic reads, and keep its body when it is forwarded. */
    static boolean frame(byte[] input) throws IOException, JMSException {
        WireMessage sent;
        OutboundMessage stored;
        try {
            if (!(CODEC.decode(ByteBuffer.wrap(input)) instanceof Command.Send send)) {
                return true;
            }
            sent = send.message();
            stored = OpenWireMessageConverter.toGateway(sent, true, 1, MAX_BYTES);
        } catch (MalformedFrameException | JMSException e) {
            return false;
        }
        ByteBuffer encoded = MessageEncoder.encode(stored.fields);
        EncodedMessage head = EncodedMessage.of(encoded);
        head.validate();
        Delivery delivery = new Delivery(
                1,
                1,
                4,
                1,
                1,
                1,
                1,
                1,
                1,
                0,
                0,
                0,
                0,
                Origin.HERE,
                encoded,
                ServerFrame.Deliver.SAME_LANE,
                false,
                false,
                false);
        WireMessage delivered = OpenWireMessageConverter.toWire(
                new InboundMessage(delivery, head, head.body(), stored.destination), QUEUE, 1, 11 + input.length % 2);
        ByteBuffer frame = CODEC.encodeToBuffer(
                new Command.MessageDispatch(new Id.ConsumerId("c", 1, 1), QUEUE, delivered, false));
        byte[] prefixed = ByteBuffer.allocate(4 + frame.remaining())
                .putInt(frame.remaining())
                .put(frame)
                .array();
        MessageDispatch read = (MessageDispatch) CLASSIC.unmarshal(new ByteSequence(prefixed));
        assertThat(read.getMessage().getMessageId())
                .hasToString(sent.messageId().text());
        assertThat(OpenWireMessageConverter.toGateway(delivered, true, 1, Integer.MAX_VALUE)
                        .fields
                        .body())
                .isEqualTo(stored.fields.body());
        return true;
    }

    static List<ByteBuffer> seeds() throws IOException, JMSException {
        ConnectionId id = new ConnectionId("ID:c");
        ConnectionInfo connection = new ConnectionInfo(id);
        SessionInfo session = new SessionInfo(connection, 1);
        ProducerInfo producer = new ProducerInfo(session, 2);
        ConsumerInfo consumer = new ConsumerInfo(session, 3);
        ActiveMQQueue queue = new ActiveMQQueue("a,topic://b");
        consumer.setDestination(queue);
        MessagePull pull = new MessagePull();
        pull.configure(consumer);
        ConsumerControl control = new ConsumerControl();
        control.setConsumerId(consumer.getConsumerId());
        MessageAck ack = new MessageAck();
        ack.setConsumerId(consumer.getConsumerId());
        ack.setMessageID(new MessageId(producer, 1));
        ack.setTransactionId(new LocalTransactionId(id, 1));
        ack.setPoisonCause(new JMSException("cause"));
        List<Object> commands = new ArrayList<>(List.of(
                CLASSIC.getPreferedWireFormatInfo(),
                connection,
                session,
                producer,
                consumer,
                pull,
                control,
                ack,
                consumer.createRemoveCommand(),
                new ConnectionControl(),
                new RemoveSubscriptionInfo(),
                new DestinationInfo(id, DestinationInfo.ADD_OPERATION_TYPE, queue),
                new TransactionInfo(id, new XATransactionId(), TransactionInfo.PREPARE)));
        for (ActiveMQMessage message : messages()) {
            message.setProducerId(producer.getProducerId());
            message.setMessageId(new MessageId(producer, 1));
            message.setDestination(queue);
            message.setReplyTo(queue);
            message.setProperty("JMSXGroupID", "é😀");
            message.setProperty("nested", List.of('c', Map.of("a", 1.5)));
            commands.add(message.copy());
            message.getMessageId().setTextView("ID:a:1:2:3");
            message.compress();
            commands.add(message);
        }
        List<ByteBuffer> seeds = new ArrayList<>();
        for (Object command : commands) {
            ByteSequence frame = CLASSIC.marshal(command);
            seeds.add(ByteBuffer.wrap(frame.data.clone(), frame.offset + 4, frame.length - 4));
        }
        return seeds;
    }

    private static List<ActiveMQMessage> messages() throws JMSException {
        ActiveMQTextMessage text = new ActiveMQTextMessage();
        text.setText("some text \0é€😀");
        ActiveMQBytesMessage bytes = new ActiveMQBytesMessage();
        bytes.writeLong(1);
        ActiveMQObjectMessage object = new ActiveMQObjectMessage();
        object.setObject("object");
        ActiveMQMapMessage map = new ActiveMQMapMessage();
        map.setObject("list", List.of("a"));
        ActiveMQStreamMessage stream = new ActiveMQStreamMessage();
        for (Object value : List.<Object>of(true, (byte) 1, (short) 2, 'c', 3, 4L, 5f, 6d, "é😀", new byte[2])) {
            map.setObject(value.getClass().getSimpleName(), value);
            stream.writeObject(value);
        }
        return List.of(new ActiveMQMessage(), text, bytes, object, map, stream);
    }
}
