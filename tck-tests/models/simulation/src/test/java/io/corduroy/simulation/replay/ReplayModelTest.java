package io.corduroy.simulation.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.engine.Delivery;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.simulation.world.World;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checker notices each way in which a rewind to the second of three messages can go wrong. */
class ReplayModelTest {
    private final World world = new World(1, false);
    private final ReplayModel model = new ReplayModel(world);

    @ParameterizedTest
    @CsvSource({
        "2, 2, 0, lost",
        "012, 2, 0, not selected",
        "112, 2, 0, after its acknowledgment",
        "21, 2, 0, came after",
        "12, 1, 0, redelivered flag",
        "12, 2, 7, came again as"
    })
    void reports(String delivered, int deliveryCount, int offsetShift, String violation) {
        List<ReplayModel.Sent> sent = List.of(model.sending(0, 4), model.sending(0, 4), model.sending(0, 4));
        model.expect(sent, false);
        sent.forEach(each -> consume(each.number, 1, 0));
        model.onDrained();
        assertThat(world.violations()).isEmpty();

        model.expect(sent.subList(1, 3), true);
        delivered.chars().forEach(digit -> consume(sent.get(digit - '0').number, deliveryCount, offsetShift));
        model.onDrained();

        assertThat(world.violations()).first().asString().contains(violation);
    }

    private void consume(long number, int deliveryCount, int offsetShift) {
        Delivery delivery = new Delivery(
                1,
                1,
                4,
                number + offsetShift,
                deliveryCount,
                1,
                1,
                number,
                0,
                0,
                0,
                0,
                0,
                Origin.HERE,
                MessageEncoder.encode(new MessageFields().property("number", number)),
                ServerFrame.Deliver.SAME_LANE,
                false,
                false,
                false);
        model.onSeen(delivery, true);
        model.onAcknowledged(delivery);
    }
}
