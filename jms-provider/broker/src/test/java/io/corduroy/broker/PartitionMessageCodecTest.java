package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.broker.PartitionMessage.AskOutcome;
import io.corduroy.broker.PartitionMessage.ConfirmOutcome;
import io.corduroy.broker.PartitionMessage.TellOutcome;
import io.corduroy.broker.state.transaction.TransactionName;
import io.corduroy.protocol.value.ClientInstanceId;
import java.nio.ByteBuffer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PartitionMessageCodecTest {
    private static final TransactionName NAME = new TransactionName(new ClientInstanceId(-1, 2), 3, 1L << 40);

    static Stream<PartitionMessage> messages() {
        return Stream.of(
                new AskOutcome(1, NAME),
                new TellOutcome(2, NAME, true),
                new TellOutcome(2, NAME, false),
                new ConfirmOutcome(7, NAME));
    }

    @ParameterizedTest
    @MethodSource("messages")
    void aMessageIsReadAsItWasWritten(PartitionMessage message) {
        assertThat(PartitionMessageCodec.decode(PartitionMessageCodec.encode(message)))
                .isEqualTo(message);
    }

    @Test
    void refusesWhatIsNone() {
        ByteBuffer cut = PartitionMessageCodec.encode(new AskOutcome(1, NAME)).limit(20);

        assertThatThrownBy(() -> PartitionMessageCodec.decode(cut)).hasMessageContaining("too early");
        assertThatThrownBy(() -> PartitionMessageCodec.decode(ByteBuffer.allocate(33)))
                .hasMessageContaining("kind 0");
    }
}
