package io.corduroy.broker.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.record.DecidedOperation;
import io.corduroy.broker.record.PreparedStep;
import io.corduroy.broker.state.checkpoint.ItemWriter;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.operation.OperationPlan;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The records and checkpoint items of operations are written as the golden file says, and read back. */
class OperationFormatsTest {
    private static final DecidedOperation DECIDED =
            new DecidedOperation("op", "queue://a", new OperationPlan(List.of(List.of(3), List.of(1, 2))));
    private static final PreparedStep PREPARED = new PreparedStep(
            new PreparedStep.Key("op", 1),
            3,
            new DestinationName(DestinationName.Kind.QUEUE, "a", 2),
            300,
            "queue.delete",
            Map.of("name", "a"));

    private static String hex(ByteBuffer bytes) {
        byte[] copy = new byte[bytes.remaining()];
        bytes.get(copy);
        return HexFormat.of().formatHex(copy);
    }

    @Test
    void theBytesNeverChange() throws IOException {
        OperationState state = new OperationState();
        state.applyDecided(DECIDED.decided().position(1));
        state.applyPrepared(PREPARED.prepared().position(1));
        ItemWriter items = new ItemWriter(3, Tuning.DEFAULTS) {};
        state.write(items);

        assertThat(state.decided()).containsExactly(DECIDED);
        assertThat(state.prepared()).containsExactly(PREPARED);
        try (InputStream golden = Objects.requireNonNull(getClass().getResourceAsStream("operations.txt"))) {
            assertThat(new String(golden.readAllBytes(), StandardCharsets.UTF_8).lines())
                    .containsExactly(
                            "OPERATION_DECIDED: " + hex(DECIDED.decided()),
                            "OPERATION_ENDED: " + hex(DecidedOperation.ended("op")),
                            "STEP_PREPARED: " + hex(PREPARED.prepared()),
                            "STEP_RELEASED: " + hex(PREPARED.key().released()),
                            "checkpoint items: " + hex(items.takeEntries().get(0)));
        }
    }
}
