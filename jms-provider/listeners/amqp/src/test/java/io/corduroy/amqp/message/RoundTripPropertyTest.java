package io.corduroy.amqp.message;

import static io.corduroy.amqp.message.Stored.HEX;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.corduroy.protocol.message.BodyType;
import java.util.EnumSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RoundTripPropertyTest {
    private static final int MESSAGES = Integer.getInteger("messages", 2_000);

    private final Random random = new Random(Long.getLong("property.seed", 1));
    private final RandomSections sections = new RandomSections(random);

    @Test
    void annotationsBareMessageAndFooterKeepTheirBytes() {
        Set<BodyType> seen = EnumSet.noneOf(BodyType.class);
        for (int i = 0; i < MESSAGES; i++) {
            String sent = sections.rest();

            Stored stored = assertDoesNotThrow(() -> Stored.of(sections.start() + sent), sent);

            stored.view().validate();
            seen.add(stored.view().bodyType());
            assertThat(assertDoesNotThrow(stored::delivered, sent)).isEqualTo(sent);
        }
        assertThat(seen).containsExactlyInAnyOrder(BodyType.values());
    }

    @Test
    void aDamagedMessageIsRejectedOrCanBeDelivered() {
        int rejected = 0;
        for (int i = 0; i < MESSAGES; i++) {
            byte[] bytes = HEX.parseHex("00537045" + sections.rest());
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            String sent = HEX.formatHex(bytes, 0, i % 4 == 0 ? random.nextInt(bytes.length) : bytes.length);
            try {
                Stored stored = Stored.of(sent);
                assertDoesNotThrow(stored.view()::validate, sent);
                assertDoesNotThrow(stored::delivered, sent);
            } catch (IllegalArgumentException e) {
                rejected++;
            }
        }
        assertThat(rejected).isBetween(MESSAGES / 4, MESSAGES * 9 / 10);
    }
}
