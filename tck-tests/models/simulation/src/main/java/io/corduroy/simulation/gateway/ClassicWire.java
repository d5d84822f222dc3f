package io.corduroy.simulation.gateway;

import io.corduroy.openwire.wire.Command;
import io.corduroy.openwire.wire.Id;
import io.corduroy.openwire.wire.Negotiation;
import io.corduroy.openwire.wire.WireDestination;
import io.corduroy.openwire.wire.WireMessage;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** OpenWire, with an acknowledgment for each job. */
final class ClassicWire extends Wire<Command> {
    private final Id.ConsumerId consumer;

    ClassicWire(OverloadWorkload run, String name) {
        super(run, name);
        consumer = new Id.ConsumerId(name, 1, 1);
    }

    @Override
    SimulatedSocket<Command> connect() {
        return run.process.accept(this).orElseThrow();
    }

    @Override
    void consume(String queue) {
        WireDestination from = new WireDestination(WireDestination.Kind.QUEUE, queue);
        write(Negotiation.offer(0, 0, ""));
        write(new Command.ConnectionInfo(
                1, true, new Id.ConnectionId(name), name, null, null, false, false, false, false));
        write(ClassicClient.consumerInfo(2, consumer, from, worker().prefetch));
    }

    @Override
    public int sizeOf(Command command) {
        return command instanceof Command.MessageDispatch dispatch
                ? Objects.requireNonNull(dispatch.message()).sizeBytes()
                : 1;
    }

    @Override
    Runnable decode(Command command) {
        if (!(command instanceof Command.MessageDispatch dispatch)) {
            run.require(
                    !(command instanceof Command.ConnectionError || command instanceof Command.ExceptionResponse),
                    name + " got " + command);
            return NOTHING;
        }
        WireMessage message = Objects.requireNonNull(dispatch.message());
        Id.MessageId id = message.messageId();
        return worker().onWritten(
                        OverloadWorkload.jobIn(StandardCharsets.ISO_8859_1.decode(
                                Objects.requireNonNull(message.content()).duplicate())),
                        message.redeliveryCounter() > 0,
                        () -> write(new Command.MessageAck(
                                0, false, null, consumer, Command.MessageAck.Kind.STANDARD, id, id, 1, null)));
    }
}
