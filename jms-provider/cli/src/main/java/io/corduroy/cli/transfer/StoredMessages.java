package io.corduroy.cli.transfer;

import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.state.offline.StrandedMessages;
import io.corduroy.client.CorduroyDestination;
import io.corduroy.client.message.MessageDecoder;
import io.corduroy.client.message.ObjectAllowList;
import io.corduroy.client.message.ProviderHeaders;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.ForeignHeader;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Copies messages out of a stopped server's log. */
public final class StoredMessages {
    private static final MessageDecoder DECODER = new MessageDecoder(ObjectAllowList.defaults(), () -> {});

    private StoredMessages() {}

    public static PortableMessage capture(StrandedMessages.Found found, DestinationName destination)
            throws JMSException, IOException {
        MessageRecord record = found.read();
        ProviderHeaders headers = new ProviderHeaders(
                found.identity(),
                CorduroyDestination.of(destination.withQueuePartition(0)),
                record.persistent(),
                record.priority(),
                record.timestampMs(),
                found.expirationMs,
                record.deliveryTimeMs(),
                1,
                found.origin);
        EncodedMessage view = EncodedMessage.of(record.message());
        boolean streams = record.chunks() > 0 && view.bodyType() == BodyType.BYTES;
        BodySpool spool = new BodySpool();
        try {
            if (!streams) {
                spool.write(arrayOf(record.message()));
            }
            for (int chunk = 0; chunk < record.chunks(); chunk++) {
                spool.write(arrayOf(found.log.chunk(record, chunk)));
            }
            PortableMessage copy = MessageCapture.ofCorduroy(
                    streams
                            ? DECODER.decodeLarge(record.message(), headers, spool)
                            : DECODER.decode(ByteBuffer.wrap(spool.open().readAllBytes()), headers));
            copy.kafka = view.opaque()
                    .filter(field -> ForeignHeader.of(view).isEmpty())
                    .map(StoredMessages::arrayOf)
                    .orElse(null);
            copy.delayedUntilMs = record.deliveryDelayMs() == 0 ? 0 : record.deliveryTimeMs();
            return copy;
        } finally {
            spool.discard();
        }
    }

    private static byte[] arrayOf(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return bytes;
    }
}
