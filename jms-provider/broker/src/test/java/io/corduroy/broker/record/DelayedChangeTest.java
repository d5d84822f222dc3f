package io.corduroy.broker.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The record is written as the golden file says, and read back. */
class DelayedChangeTest {
    @Test
    void theBytesNeverChange() throws IOException {
        List<DelayedChange.Entry> entries =
                List.of(new DelayedChange.Entry(4, 0, 9), new DelayedChange.Entry(5, 100, 7));
        try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream("delayed-change.txt"))) {
            for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList()) {
                String[] fields = line.split(" ", 2);
                DelayedChange.Action action = DelayedChange.Action.valueOf(fields[0]);
                DelayedChange change = new DelayedChange(
                        7,
                        action,
                        action == DelayedChange.Action.MOVE
                                ? Optional.of(new DestinationName(DestinationName.Kind.QUEUE, "b"))
                                : Optional.empty(),
                        entries,
                        fields[0].equals("DELETE") && fields[1].endsWith("2a") ? 42 : 0);
                ByteBuffer golden = ByteBuffer.wrap(HexFormat.of().parseHex(fields[1]));

                assertThat(change.encode()).isEqualTo(golden);
                assertThat(DelayedChange.read(golden.position(1))).isEqualTo(change);
            }
        }
    }
}
