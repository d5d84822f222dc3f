package io.corduroy.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.engine.Delivery;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.frame.ServerFrame;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BranchMessagesTest {
    @ParameterizedTest
    @CsvSource({"0, true", "101, true", "100, false"})
    @SuppressWarnings("NullAway") // the message needs no receiver here
    void aRollbackDoesNotAwaitAnExpiredMessage(long expirationMs, boolean awaited) {
        Delivery delivery = new Delivery(
                1,
                1,
                4,
                1,
                1,
                1,
                1,
                1,
                0,
                expirationMs,
                0,
                0,
                0,
                Origin.HERE,
                ByteBuffer.allocate(0),
                ServerFrame.Deliver.SAME_LANE,
                false,
                false,
                false);
        BranchMessages messages = new BranchMessages(true);

        messages.onRolledBack(List.of(new UnsettledMessage(null, delivery)), List.of());

        assertThat(messages.awaitsAny(100)).isEqualTo(awaited);
        assertThat(messages.onDelivered(delivery.range())).isEqualTo(BranchMessages.Arrival.COPY);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @SuppressWarnings("NullAway") // the message needs no receiver here
    void aCopyStaysValidIfItsMessageVanishesBeforeOrAfterTheRollback(boolean before) {
        Delivery delivery = new Delivery(
                1,
                1,
                14,
                1,
                1,
                1,
                1,
                1,
                0,
                0,
                0,
                0,
                0,
                Origin.HERE,
                ByteBuffer.allocate(0),
                ServerFrame.Deliver.SAME_LANE,
                false,
                false,
                false);
        UnsettledMessage copy = new UnsettledMessage(null, delivery);
        BranchMessages messages = new BranchMessages(true);

        if (before) {
            messages.onVanished(delivery.range());
        }
        messages.onRolledBack(List.of(copy), List.of());
        if (!before) {
            messages.onVanished(delivery.range());
        }

        assertThat(copy.state).isEqualTo(UnsettledMessage.State.HELD);
        assertThat(messages.lostCount()).isZero();
    }
}
