package io.corduroy.protocol.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PropertyLookupTest {
    @Test
    void onePassFindsWhatSingleLookUpsFindEvenInDamagedMessages() {
        MessageFields fields = new MessageFields().text("body");
        Map<String, Object> properties = new TreeMap<>(Map.of("a", 1, "b", "text", "c", true, "d", 2.5, "e", "other"));
        properties.forEach(fields::property);
        ByteBuffer intact = MessageEncoder.encode(fields);
        Set<String> names = Set.of("a", "b", "d", "e", "missing");
        Random random = new Random(1);

        for (int i = 0; i < 5_000; i++) {
            ByteBuffer bytes = ByteBuffer.allocate(intact.remaining())
                    .put(intact.duplicate())
                    .flip();
            bytes.put(random.nextInt(bytes.limit()), (byte) random.nextInt());
            EncodedMessage message = EncodedMessage.of(bytes);
            Map<String, @Nullable Object> found = message.properties(names);

            names.forEach(name -> assertThat(found.get(name)).isEqualTo(single(message, name)));
            assertThat(inSlices(bytes, names)).isEqualTo(found);
        }
        assertThat(EncodedMessage.of(intact).headerBytes()).isEqualTo(intact.remaining() - "body".length());
    }

    /** One property at a time, each on a copy of the message at another position. */
    private static Map<String, @Nullable Object> inSlices(ByteBuffer bytes, Set<String> names) {
        PropertySearch search = new PropertySearch(names);
        for (int slice = 0; ; slice++) {
            ByteBuffer copy = ByteBuffer.allocate(slice + bytes.remaining()).position(slice);
            EncodedMessage message =
                    EncodedMessage.of(copy.put(bytes.duplicate()).position(slice));
            if (message.search(search, 1)) {
                return message.properties(search);
            }
        }
    }

    private static @Nullable Object single(EncodedMessage message, String name) {
        try {
            return message.property(name);
        } catch (MalformedMessageException e) {
            return null;
        }
    }
}
