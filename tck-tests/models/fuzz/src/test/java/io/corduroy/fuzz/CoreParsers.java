package io.corduroy.fuzz;

import static io.corduroy.harness.CorePackets.SESSION;
import static io.corduroy.harness.CorePackets.head;
import static io.corduroy.harness.CorePackets.join;
import static io.corduroy.harness.CorePackets.packet;
import static io.corduroy.harness.CorePackets.send;
import static io.corduroy.harness.CorePackets.sized;
import static io.corduroy.harness.CorePackets.string;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.artemis.message.CoreMessageConverter;
import io.corduroy.artemis.message.FilterConverter;
import io.corduroy.artemis.wire.CoreRequest;
import io.corduroy.artemis.wire.CoreRequestReader;
import io.corduroy.artemis.wire.CoreResponse;
import io.corduroy.artemis.wire.CoreWireMessage;
import io.corduroy.artemis.wire.PacketSplitter;
import io.corduroy.client.engine.Delivery;
import io.corduroy.gateway.InboundMessage;
import io.corduroy.gateway.OutboundMessage;
import io.corduroy.harness.CorePackets;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.transport.codec.MalformedFrameException;
import jakarta.jms.JMSException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.activemq.artemis.utils.SelectorTranslator;
import org.jspecify.annotations.Nullable;

/** The Core listener's packets, messages and filters, and seeds for them. */
final class CoreParsers {
    private static final int MAX_BYTES = 64 << 10;
    private static final DestinationName QUEUE = new DestinationName(DestinationName.Kind.QUEUE, "q");
    private static final SubscriptionSpec DURABLE =
            new SubscriptionSpec(SubscriptionSpec.Kind.UNSHARED_DURABLE, "c", "s", false);

    /** The listener's own marks, and a value that the client has overlooked. A durable subscription with these is refused. */
    private static final Pattern IRREVERSIBLE = Pattern.compile("\f|__AMQ_CID|'(NON_)?PERSISTENT'");

    private CoreParsers() {}

    /** Reads the input as a socket's bytes behind the greeting, and as one packet. */
    static boolean packets(byte[] input) throws JMSException {
        byte[] stream = join(CorePackets.greeting(), input);
        assertThat(split(Parsers.cut(stream))).isEqualTo(split(List.of(ByteBuffer.wrap(stream))));
        try {
            return !(CoreRequestReader.read(ByteBuffer.wrap(input)).request() instanceof CoreRequest.Send send)
                    || message(send.message());
        } catch (MalformedFrameException e) {
            return false;
        }
    }

    private static List<Object> split(List<ByteBuffer> parts) {
        PacketSplitter splitter = new PacketSplitter();
        List<Object> read = new ArrayList<>();
        try {
            for (ByteBuffer part : parts) {
                while (part.hasRemaining()) {
                    splitter.read(part).ifPresent(read::add);
                }
            }
        } catch (MalformedFrameException e) {
            read.add(e.toString());
        }
        return read;
    }

    /** An accepted message must be deliverable, and keep its body, type and ID when it is forwarded. */
    private static boolean message(CoreWireMessage sent) throws JMSException {
        OutboundMessage converted;
        try {
            converted = CoreMessageConverter.toGateway(sent, QUEUE, MAX_BYTES);
        } catch (JMSException e) {
            return false;
        }
        ByteBuffer encoded = MessageEncoder.encode(converted.fields);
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
        InboundMessage inbound = new InboundMessage(delivery, head, head.body(), QUEUE);
        CoreWireMessage delivered =
                CoreMessageConverter.toWire(inbound, 1, 4 * MAX_BYTES, true).message();
        assertThat(new CoreResponse.Packet(SESSION, new CoreResponse.Deliver(0, 1, delivered))
                        .encode()
                        .remaining())
                .isGreaterThan(delivered.body().remaining());
        assertThat(delivered.type()).isEqualTo(sent.type());
        assertThat(shownByArtemis(delivered.id())).isEqualTo(shownByArtemis(sent.id()));
        OutboundMessage forwarded = CoreMessageConverter.toGateway(delivered, QUEUE, 4 * MAX_BYTES);
        assertThat(EncodedMessage.of(MessageEncoder.encode(forwarded.fields)).body())
                .isEqualTo(head.body());
        return true;
    }

    /** Artemis' client sets the version and the variant of every ID that it decodes. */
    private static String shownByArtemis(@Nullable UUID id) {
        if (id == null) {
            return "";
        }
        byte[] bytes = ByteBuffer.allocate(16)
                .putLong(id.getMostSignificantBits())
                .putLong(id.getLeastSignificantBits())
                .array();
        return new org.apache.activemq.artemis.utils.UUID(org.apache.activemq.artemis.utils.UUID.TYPE_TIME_BASED, bytes)
                .toString();
    }

    /** A client deletes a durable subscription unless it is told exactly the filter that it has made of its selector. */
    static boolean filter(String selector) {
        for (boolean ofJms : List.of(false, true)) {
            assertThat(roundTrip(selector, ofJms)).isNotNull();
        }
        String filter = SelectorTranslator.convertToActiveMQFilterString(selector);
        if (selector.isBlank() || IRREVERSIBLE.matcher(filter).find() || !Parsers.selector(selector)) {
            return false;
        }
        for (String written : List.of(filter, filter + " AND __AMQ_CID<>'c'")) {
            assertThat(roundTrip(written, true)).isEqualTo(written);
            assertThat(roundTrip(written, false)).isEqualTo(written);
        }
        if (!selector.contains("AMQ")) { // the resource adapter does not translate
            assertThat(roundTrip(selector, false)).isEqualTo(selector);
        }
        return true;
    }

    private static String roundTrip(String filter, boolean ofJms) {
        return FilterConverter.toFilter(FilterConverter.toSelector(filter, ofJms), DURABLE, ofJms);
    }

    /** Packets with and without their length. */
    static List<byte[]> seeds() {
        Map<String, Object> values = new TreeMap<>(
                Map.of("a", true, "b", (byte) 1, "c", 2, "d", 3L, "e", "é😀", "f", new byte[2], "_AMQ_DUPL_ID", "d"));
        Map<String, Object> headers = new TreeMap<>(Map.of(
                "JMSReplyTo", "temp-queue://r",
                "JMSCorrelationID", new byte[2],
                "JMSType", "t",
                "JMSXUserID", "u",
                "_AMQ_GROUP_ID", "g",
                "_AMQ_GROUP_SEQUENCE", 1,
                "_AMQ_SCHED_DELIVERY", 1L));
        byte[] text = join(true, "é😀");
        return Stream.of(
                        CorePackets.session(SESSION, 132, "a longer password", "q", false, true),
                        CorePackets.createQueue(SESSION, "t", "c.s", "a = 1", 0, false),
                        CorePackets.createConsumer(SESSION, 0, "q", "a = 1", false),
                        CorePackets.chunk(SESSION, text, true),
                        packet(-11, SESSION, "t", sized(new byte[2]), true, true),
                        packet(-13, SESSION, "t", "s", false, true, (byte) 0, true, true, 1, true, true, true, true),
                        packet(53, SESSION, CorePackets.xid("x"), true),
                        packet(106, SESSION, string("jms-client-id"), string("c"), true),
                        packet(72, SESSION, head("q", 4, values)),
                        send(SESSION, head("q", 0, headers), new byte[0]),
                        send(SESSION, head("q", 2, Map.of()), sized(new byte[3])),
                        send(SESSION, head("q", 3, values), text),
                        send(SESSION, head("q", 3, Map.of("_AMQ_LARGE_COMPRESSED", true)), CorePackets.deflated(text)),
                        send(SESSION, head("q", 5, Map.of()), CorePackets.map(values)),
                        send(SESSION, head("q", 6, Map.of()), join((byte) 10, true, string("nine chars"), (byte) 8, 1)))
                .flatMap(packet -> Stream.of(packet, Arrays.copyOfRange(packet, Integer.BYTES, packet.length)))
                .toList();
    }
}
