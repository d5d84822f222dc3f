package io.corduroy.simulation.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import io.corduroy.simulation.history.Outcome;
import io.corduroy.simulation.script.MessageModel.Message;
import io.corduroy.simulation.script.MessageModel.Sight;
import io.corduroy.simulation.script.MessageModel.Unit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MessageModelTest {
    private static final DestinationName A = new DestinationName(DestinationName.Kind.QUEUE, "a");
    private static final DestinationName B = new DestinationName(DestinationName.Kind.QUEUE, "b");

    private final List<String> violations = new ArrayList<>();
    private final MessageModel model = new MessageModel(violations::add, 100);
    private final Unit unit = new Unit();

    private Message sent(DestinationName queue) {
        Message message = model.sending("sender", queue, true, unit);
        message.routeTo(queue, true);
        model.requested(unit);
        return message;
    }

    private Sight see(Message message, String place, int count) {
        Sight sight = new Sight("receiver", message.destination, message.number, place, count);
        model.onSeen(sight, true);
        return sight;
    }

    private void assertViolated(String rule) {
        assertThat(violations).singleElement().asString().startsWith(rule);
    }

    @Test
    void owesTheOtherMembersOfACompositeOnceOneWasSeen() {
        Message first = sent(A);
        sent(B);
        assertThat(model.missing(true)).isEmpty();

        model.onAcknowledging(see(first, "1", 1));

        assertThat(model.missing(true)).singleElement().asString().contains("message 101");
    }

    @Test
    void owesASeenMessageUntilItIsAcknowledged() {
        Message message = sent(A);
        see(message, "1", 1);
        assertThat(model.missing(true)).hasSize(1);

        model.onAcknowledging(see(message, "1", 2));

        assertThat(model.missing(true)).isEmpty();
        assertThat(violations).isEmpty();
    }

    @Test
    void noticesASecondCopy() {
        Message message = sent(A);
        see(message, "1", 1);
        see(message, "2", 2);
        assertViolated("twice in a queue");
    }

    @Test
    void noticesAWrongOrder() {
        Message first = sent(A);
        see(sent(A), "1", 1);
        see(first, "2", 1);
        assertViolated("out of order");
    }

    @Test
    void noticesAWrongQueue() {
        model.onSeen(new Sight("receiver", B, sent(A).number, "1", 1), true);
        assertViolated("not routed there");
    }

    @Test
    void noticesARefusedMessage() {
        Message message = sent(A);
        model.ended(unit, Outcome.VOID);
        see(message, "1", 1);
        assertViolated("refused, rolled back or uncommitted");
    }

    @Test
    void noticesARefusalAfterTheDelivery() {
        see(sent(A), "1", 1);
        model.ended(unit, Outcome.VOID);
        assertViolated("delivered, and then refused");
    }

    @Test
    void noticesARepetitionWithoutTheFlag() {
        Message message = sent(A);
        see(message, "1", 1);
        see(message, "1", 1);
        assertViolated("seen before and not flagged");
    }

    @Test
    void noticesADeliveryToAnotherConsumerAfterTheAcknowledgment() {
        Message message = sent(A);
        model.onAcknowledged(see(message, "1", 1));
        model.onSeen(new Sight("competitor", A, message.number, "1", 2), false);
        assertViolated("acknowledged, and delivered again");
    }
}
