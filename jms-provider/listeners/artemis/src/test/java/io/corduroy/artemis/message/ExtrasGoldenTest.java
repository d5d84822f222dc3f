package io.corduroy.artemis.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.artemis.wire.CoreWireMessage;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.ForeignHeader;
import io.corduroy.protocol.message.MessageEncoder;
import jakarta.jms.JMSException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** These bytes are in logs, so every later release must read them. */
class ExtrasGoldenTest {
    private static final ByteBuffer STORED = hex("""
            03 01 00000004                       # Core, and a map of four entries
            00000002 7400     07 fffffffffffffffe # the timestamp
            00000002 7900     03 09               # the type
            00000004 70006300 0b 00e9             # the char property "c"
            00000004 70006200 04 00000002 0102    # the bytes property "b"
            """);

    @Test
    void anOrdinaryMessageStoresOnlyItsIdAndTheProtocol() throws JMSException {
        assertThat(stored(4, 1, Map.of()))
                .isEqualTo(new ForeignHeader("ID:00000000-0000-0001-0000-000000000002", false, hex("03")));
    }

    @Test
    void writesTheStoredBytes() throws JMSException {
        Map<String, @Nullable Object> properties = new LinkedHashMap<>();
        properties.put("c", 'é');
        properties.put("b", new byte[] {1, 2});

        assertThat(stored(9, -2, properties).data()).isEqualTo(STORED);
    }

    @Test
    void readsTheStoredBytes() throws Exception {
        CoreExtraFields extras = CoreExtraFields.of(new ForeignHeader("", false, STORED));
        Map<String, @Nullable Object> properties = new LinkedHashMap<>();

        extras.addPropertiesTo(properties);

        assertThat(extras.timestampOr(1)).isEqualTo(-2);
        assertThat(extras.typeOr((byte) 4)).isEqualTo((byte) 9);
        assertThat(properties).hasSize(2).containsEntry("c", 'é').containsEntry("b", new byte[] {1, 2});
    }

    @Test
    void writesAndReadsWhatTheSenderHasLeftOutAndTheForm() throws Exception {
        ByteBuffer golden = hex("""
                03 01 00000004
                00000002 7200 00    # no routing type
                00000002 6900 00    # no ID
                00000002 6600 03 01 # in chunks
                00000016 70004a004d0053005200650070006c00790054006f00 0a 00000002 7200 # the reply address "r"
                """);
        List<ByteBuffer> chunks = List.of(ByteBuffer.allocate(1), ByteBuffer.allocate(1));
        Map<String, @Nullable Object> properties = new LinkedHashMap<>();

        ForeignHeader header =
                stored(new CoreWireMessage(0, "q", null, (byte) 4, true, 0, 1, 4, Map.of("JMSReplyTo", "r"), chunks));
        CoreExtraFields extras = CoreExtraFields.of(new ForeignHeader("", false, golden));
        extras.addPropertiesTo(properties);

        assertThat(header.data()).isEqualTo(golden);
        assertThat(extras.isUnrouted() && extras.isWithoutId()).isTrue();
        assertThat(extras.formOf(2)).isEqualTo(Form.CHUNKS);
        assertThat(properties).hasSize(1).containsEntry("JMSReplyTo", "r");
    }

    private static ForeignHeader stored(int type, long timestampMs, Map<String, @Nullable Object> properties)
            throws JMSException {
        Map<String, @Nullable Object> routed = new LinkedHashMap<>(properties);
        routed.put("_AMQ_ROUTING_TYPE", (byte) 1);
        return stored(new CoreWireMessage(
                0, "q", new UUID(1, 2), (byte) type, true, 0, timestampMs, 4, routed, List.of(ByteBuffer.allocate(1))));
    }

    private static ForeignHeader stored(CoreWireMessage message) throws JMSException {
        DestinationName queue = new DestinationName(DestinationName.Kind.QUEUE, "q");
        return ForeignHeader.of(EncodedMessage.of(
                        MessageEncoder.encode(CoreMessageConverter.toGateway(message, queue, 99).fields)))
                .orElseThrow();
    }

    private static ByteBuffer hex(String text) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(text.replaceAll("#.*|\\s", "")));
    }
}
