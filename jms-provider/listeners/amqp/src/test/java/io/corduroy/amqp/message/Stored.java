package io.corduroy.amqp.message;

import io.corduroy.client.engine.Delivery;
import io.corduroy.gateway.GrowingBuffer;
import io.corduroy.gateway.InboundMessage;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.MessageEncoder;
import jakarta.jms.JMSException;
import java.nio.ByteBuffer;
import java.util.HexFormat;

/** A message as the log holds it. AMQP's bytes are given and returned in hexadecimal. */
record Stored(ByteBuffer bytes) {
    static final HexFormat HEX = HexFormat.of();

    private static final DestinationName QUEUE = new DestinationName(DestinationName.Kind.QUEUE, "q");

    static Stored of(String sections) {
        ByteBuffer inFrame = ByteBuffer.wrap(HEX.parseHex("ffff" + sections)).position(2);
        return new Stored(MessageEncoder.encode(FromAmqp.convert(inFrame, QUEUE, 1, id -> false).fields));
    }

    static Stored encoding(Object... sections) {
        return of(hex(sections));
    }

    static String hex(Object... values) {
        StringBuilder all = new StringBuilder();
        for (Object value : values) {
            all.append(HEX.formatHex(ScalarConverter.bytesOf(ValueScanner.encode(value))));
        }
        return all.toString();
    }

    EncodedMessage view() {
        return EncodedMessage.of(bytes);
    }

    /** What a consumer gets after the header. */
    String delivered() throws JMSException {
        Delivery delivery = new Delivery(
                0,
                1,
                4,
                1,
                1,
                1,
                1,
                1,
                1,
                0,
                1,
                0,
                0,
                Origin.HERE,
                bytes,
                ServerFrame.Deliver.SAME_LANE,
                false,
                false,
                false);
        GrowingBuffer out = new GrowingBuffer();
        ToAmqp.convert(new InboundMessage(delivery, view(), view().body().asReadOnlyBuffer(), QUEUE), 1)
                .forEach(out::add);
        ByteBuffer all = out.take();
        ValueScanner.next(all);
        return HEX.formatHex(ScalarConverter.bytesOf(all));
    }
}
