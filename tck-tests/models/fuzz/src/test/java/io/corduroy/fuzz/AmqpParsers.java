package io.corduroy.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.amqp.FrameReading;
import io.corduroy.amqp.message.FromAmqp;
import io.corduroy.amqp.message.ToAmqp;
import io.corduroy.amqp.message.ValueScanner;
import io.corduroy.client.engine.Delivery;
import io.corduroy.gateway.GrowingBuffer;
import io.corduroy.gateway.InboundMessage;
import io.corduroy.gateway.OutboundMessage;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.MessageEncoder;
import jakarta.jms.JMSException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.qpid.protonj2.codec.CodecFactory;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.UnknownDescribedType;
import org.apache.qpid.protonj2.types.UnsignedInteger;
import org.apache.qpid.protonj2.types.UnsignedLong;
import org.apache.qpid.protonj2.types.messaging.AmqpSequence;
import org.apache.qpid.protonj2.types.messaging.AmqpValue;
import org.apache.qpid.protonj2.types.messaging.ApplicationProperties;
import org.apache.qpid.protonj2.types.messaging.Data;
import org.apache.qpid.protonj2.types.messaging.Footer;
import org.apache.qpid.protonj2.types.messaging.Header;
import org.apache.qpid.protonj2.types.messaging.MessageAnnotations;
import org.apache.qpid.protonj2.types.messaging.Modified;
import org.apache.qpid.protonj2.types.messaging.Properties;
import org.apache.qpid.protonj2.types.messaging.Source;
import org.apache.qpid.protonj2.types.transactions.TransactionalState;
import org.apache.qpid.protonj2.types.transport.Attach;
import org.apache.qpid.protonj2.types.transport.Disposition;
import org.apache.qpid.protonj2.types.transport.Open;
import org.apache.qpid.protonj2.types.transport.Role;
import org.apache.qpid.protonj2.types.transport.Transfer;

/** The AMQP listener's frame reader and message conversion, and seeds for them. */
final class AmqpParsers {
    private static final DestinationName QUEUE = new DestinationName(DestinationName.Kind.QUEUE, "q");

    private AmqpParsers() {}

    /** Reads the input as frames, as the content of one frame, and as a message. */
    static boolean input(byte[] input) throws JMSException {
        assertThat(FrameReading.payloadsOf(Parsers.cut(input)))
                .isEqualTo(FrameReading.payloadsOf(List.of(ByteBuffer.wrap(input))));
        ByteBuffer header = ByteBuffer.allocate(8).putInt(0, 8 + input.length).put(4, (byte) 2);
        return !FrameReading.payloadsOf(List.of(header, ByteBuffer.wrap(input))).isEmpty() || message(input);
    }

    /** An accepted message must be deliverable, and keep its body when it is forwarded. */
    private static boolean message(byte[] input) throws JMSException {
        OutboundMessage sent;
        try {
            sent = FromAmqp.convert(ByteBuffer.wrap(input), QUEUE, 1, id -> false);
        } catch (IllegalArgumentException e) {
            return false;
        }
        ByteBuffer encoded = MessageEncoder.encode(sent.fields);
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
        GrowingBuffer delivered = new GrowingBuffer();
        ToAmqp.convert(new InboundMessage(delivery, head, head.body(), QUEUE), 1)
                .forEach(delivered::add);
        EncodedMessage forwarded = EncodedMessage.of(
                MessageEncoder.encode(FromAmqp.convert(delivered.take(), QUEUE, 1, id -> false).fields));
        assertThat(forwarded.body()).isEqualTo(head.body());
        return true;
    }

    static List<ByteBuffer> seeds() {
        List<Object> scalars = List.of(
                true,
                (byte) 1,
                (short) 2,
                'c',
                3,
                4L,
                5f,
                6d,
                "é😀",
                new Binary(new byte[2]),
                new UUID(1, 2),
                Symbol.valueOf("s"),
                UnsignedLong.valueOf(-1),
                UnsignedInteger.valueOf(7));
        Map<String, Object> named = new LinkedHashMap<>();
        scalars.forEach(value -> named.put("k" + named.size(), value));
        Source source = new Source()
                .setAddress("a")
                .setCapabilities(Symbol.valueOf("topic"))
                .setFilter(
                        Map.of(Symbol.valueOf("f"), new UnknownDescribedType(Symbol.valueOf("d"), "x".repeat(1_000))));
        List<ByteBuffer> seeds = new ArrayList<>(List.of(
                encode(new Open().setContainerId("c").setProperties(Map.of(Symbol.valueOf("p"), named))),
                encode(new Attach()
                        .setName("l")
                        .setHandle(0)
                        .setRole(Role.RECEIVER)
                        .setSource(source)),
                encode(new Disposition().setRole(Role.RECEIVER).setFirst(0).setState(new Modified(true, false))),
                encode(new Transfer()
                        .setHandle(0)
                        .setState(new TransactionalState().setTxnId(new Binary(new byte[1])))),
                encode(new Data(new byte[1]), new Data(new byte[2]), new Footer(Map.of(Symbol.valueOf("f"), 1))),
                encode(new AmqpSequence<>(scalars)),
                encode(new ApplicationProperties(named)),
                encode(
                        new Header().setDurable(true).setTimeToLive(5),
                        new Properties()
                                .setMessageId(new UUID(1, 2))
                                .setCorrelationId("c")
                                .setUserId(new byte[] {'u'})
                                .setSubject("s")
                                .setReplyTo("topic://r")
                                .setContentType("text/plain")
                                .setGroupId("g")
                                .setAbsoluteExpiryTime(9),
                        new Data(new byte[] {'a'}))));
        for (Object body : List.<Object>of("text", scalars, named, List.of(named, new int[2]))) {
            seeds.add(encode(new AmqpValue<>(body)));
        }
        for (String name :
                List.of("x-opt-jms-msg-type", "x-opt-delivery-delay", "JMSXGroupID", "JMSXGroupSeq", "JMSXUserID")) {
            seeds.add(encode(
                    new MessageAnnotations(Map.of(Symbol.valueOf(name), (byte) 2)),
                    new ApplicationProperties(Map.of(name, "1"))));
        }
        return seeds;
    }

    private static ByteBuffer encode(Object... values) {
        GrowingBuffer out = new GrowingBuffer();
        for (Object value : values) {
            out.add(ValueScanner.encode(CodecFactory.getEncoder(), value, 0));
        }
        return out.take();
    }
}
