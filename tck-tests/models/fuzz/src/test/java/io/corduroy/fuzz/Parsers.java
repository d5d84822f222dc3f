package io.corduroy.fuzz;

import io.corduroy.cli.transfer.ExportReader;
import io.corduroy.cli.transfer.ExportWriter;
import io.corduroy.cli.transfer.MessageCapture;
import io.corduroy.cli.transfer.PortableMessage;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyDestination;
import io.corduroy.client.message.CorduroyMessage;
import io.corduroy.client.message.MessageDecoder;
import io.corduroy.client.message.ObjectAllowList;
import io.corduroy.client.message.ProviderHeaders;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.message.DuplicateDetection;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.MalformedMessageException;
import io.corduroy.selector.Selector;
import io.corduroy.selector.SelectorException;
import io.corduroy.transport.codec.FrameCodec;
import io.corduroy.transport.codec.MalformedFrameException;
import jakarta.jms.JMSException;
import jakarta.jms.ObjectMessage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Calls each parser and catches only its documented failure. The methods return whether the input is valid. */
final class Parsers {
    static final int MAX_BYTES = 1 << 20;

    private static final MessageDecoder DECODER =
            new MessageDecoder(ObjectAllowList.defaults(), () -> {}, () -> MAX_BYTES);
    private static final ProviderHeaders HEADERS = new ProviderHeaders(
            null,
            CorduroyDestination.of(new DestinationName(DestinationName.Kind.QUEUE, "q")),
            true,
            4,
            0,
            0,
            0,
            1,
            Origin.HERE);
    private static final Map<String, Object> VALUES =
            Map.of("s", "a".repeat(200), "i", Integer.MIN_VALUE, "l", -1L, "d", Double.NaN, "b", true);

    private Parsers() {}

    /** The input in small parts, as a socket may deliver it. */
    static List<ByteBuffer> cut(byte[] input) {
        List<ByteBuffer> parts = new ArrayList<>();
        int step = 1 + input.length % 7;
        for (int at = 0; at < input.length; at += step) {
            parts.add(ByteBuffer.wrap(input, at, Math.min(step, input.length - at)));
        }
        return parts;
    }

    static boolean frame(FrameCodec<?> codec, byte[] input) {
        try {
            codec.decode(ByteBuffer.wrap(input));
            return true;
        } catch (MalformedFrameException | BufferUnderflowException e) {
            return false;
        }
    }

    /** Reads as the broker does, and then as an application does. */
    static boolean message(byte[] input) throws IOException {
        DuplicateDetection.idOf(ByteBuffer.wrap(input));
        try {
            CorduroyMessage message = DECODER.decode(ByteBuffer.wrap(input), HEADERS);
            MessageCapture.ofCorduroy(message).close();
            if (message instanceof ObjectMessage object) {
                object.getObject();
            }
            EncodedMessage.of(ByteBuffer.wrap(input)).validate();
            return true;
        } catch (JMSException | MalformedMessageException e) {
            return false;
        }
    }

    static boolean selector(String text) {
        try {
            Selector.parse(text).matches(VALUES::get);
            return true;
        } catch (SelectorException e) {
            return false;
        }
    }

    /** The constructor parses the URL and its options; it does not connect. */
    static boolean url(String text) {
        try {
            var unused = new CorduroyConnectionFactory(text);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** A valid file must also survive being written and read again. */
    static boolean importFile(byte[] input) throws IOException {
        byte[] written;
        try {
            written = rewrite(input);
        } catch (IOException e) {
            return false;
        }
        if (!Arrays.equals(written, rewrite(written))) {
            throw new AssertionError("the file changed in a round trip");
        }
        return true;
    }

    private static byte[] rewrite(byte[] file) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ExportReader reader = new ExportReader(new ByteArrayInputStream(file));
        ExportWriter writer = new ExportWriter(out);
        for (var next = reader.next(); next.isPresent(); next = reader.next()) {
            try (PortableMessage message = next.get()) {
                writer.write(message);
            }
        }
        writer.finish();
        return out.toByteArray();
    }
}
