package io.corduroy.simulation.gateway;

import io.corduroy.openwire.wire.Command;
import io.corduroy.openwire.wire.Id;
import io.corduroy.openwire.wire.WireDestination;
import io.corduroy.openwire.wire.WireMessage;
import java.util.List;

/** At the end of a run, consumes what is left in the queue and in the dead-letter queue. */
final class Sweeper extends ClassicClient {
    private static final WireDestination DEAD_LETTERS = new WireDestination(WireDestination.Kind.QUEUE, "DLQ");

    private final List<Id.ConsumerId> consumers = List.of(new Id.ConsumerId(name, 1, 1), new Id.ConsumerId(name, 1, 2));

    Sweeper(GatewayWorkload run) {
        super(run, "sweeper");
    }

    @Override
    void onLoggedIn() {
        must(id -> consumerInfo(id, consumers.get(0), GatewayWorkload.QUEUE, 10), () -> {});
        must(id -> consumerInfo(id, consumers.get(1), DEAD_LETTERS, 10), () -> {});
    }

    @Override
    void onDispatch(Command.MessageDispatch dispatch) {
        WireMessage message = dispatch.message();
        if (message == null) {
            return;
        } else if (dispatch.consumerId().equals(consumers.get(1))) {
            run.stage.totals.count("dead jobs");
            run.jobs.onDeadLetter(message);
        } else {
            run.jobs.onDispatched(dispatch, this);
            run.jobs.of(message).named = true;
        }
        Id.MessageId id = message.messageId();
        write(new Command.MessageAck(
                0, false, null, dispatch.consumerId(), Command.MessageAck.Kind.STANDARD, id, id, 1, null));
    }
}
