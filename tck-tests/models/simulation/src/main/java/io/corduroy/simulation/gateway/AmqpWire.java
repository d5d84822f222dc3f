package io.corduroy.simulation.gateway;

import io.corduroy.amqp.AmqpListener;
import io.corduroy.amqp.message.ValueScanner;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.qpid.protonj2.codec.CodecFactory;
import org.apache.qpid.protonj2.types.messaging.Accepted;
import org.apache.qpid.protonj2.types.messaging.Header;
import org.apache.qpid.protonj2.types.messaging.Source;
import org.apache.qpid.protonj2.types.messaging.Target;
import org.apache.qpid.protonj2.types.transport.Attach;
import org.apache.qpid.protonj2.types.transport.Begin;
import org.apache.qpid.protonj2.types.transport.Close;
import org.apache.qpid.protonj2.types.transport.Detach;
import org.apache.qpid.protonj2.types.transport.Disposition;
import org.apache.qpid.protonj2.types.transport.Flow;
import org.apache.qpid.protonj2.types.transport.Open;
import org.apache.qpid.protonj2.types.transport.Role;
import org.apache.qpid.protonj2.types.transport.SenderSettleMode;
import org.apache.qpid.protonj2.types.transport.Transfer;

/** AMQP 1.0 with one link. It renews its credit after each job, or fetches batches with drains and settles each batch at its end. */
final class AmqpWire extends Wire<ByteBuffer> {
    private static final long PROTOCOL_HEADER = 0x414d5150_00010000L;
    private static final int HEADER_BYTES = 8;
    private static final long POLL_US = 500_000;

    private final ByteBuffer input = ByteBuffer.allocate(64 << 10);
    private final List<Disposition> outcomes = new ArrayList<>();
    private boolean drains;
    private boolean draining;
    private long drainedUs;
    private int window;
    private int transfers;
    private int unfinished;
    private long deliveryCount;
    private long deliveryLimit;

    AmqpWire(OverloadWorkload run, String name) {
        super(run, name);
    }

    @Override
    SimulatedSocket<ByteBuffer> connect() {
        return run.process.accept(this, new AmqpListener());
    }

    @Override
    void consume(String queue) {
        boolean batches = worker().batchSize > 1; // this client renews its window and drains only when it settles
        drains = !batches && worker().chance.oneIn(3);
        window = drains || batches ? Integer.MAX_VALUE : worker().chance.pick(List.of(2, 10_000, 10_000));
        write(ByteBuffer.allocate(Long.BYTES).putLong(0, PROTOCOL_HEADER));
        send(new Open().setContainerId(name));
        send(new Begin().setNextOutgoingId(0).setIncomingWindow(window).setOutgoingWindow(1));
        send(new Attach()
                .setName(name)
                .setHandle(0)
                .setRole(Role.RECEIVER)
                .setSenderSettleMode(worker().acknowledges ? SenderSettleMode.UNSETTLED : SenderSettleMode.SETTLED)
                .setSource(new Source().setAddress(queue))
                .setTarget(new Target()));
        grant();
    }

    private void send(Object performative) {
        ByteBuffer frame = ValueScanner.encode(CodecFactory.getEncoder(), performative, HEADER_BYTES);
        write(frame.putInt(0, frame.remaining()).putInt(4, 2 << 24));
    }

    private void grant() {
        draining = drains;
        drainedUs = run.world.nowUs();
        deliveryLimit = deliveryCount + worker().prefetch - unfinished;
        send(new Flow()
                .setNextIncomingId(transfers)
                .setIncomingWindow(window)
                .setNextOutgoingId(0)
                .setOutgoingWindow(1)
                .setHandle(0)
                .setDeliveryCount(deliveryCount)
                .setLinkCredit(deliveryLimit - deliveryCount)
                .setDrain(drains));
    }

    private void proceed(long pauseUs) {
        if (!draining && (!drains || unfinished == 0)) {
            outcomes.forEach(this::send);
            outcomes.clear();
            run.world.after(pauseUs, this::grant);
        }
    }

    @Override
    boolean isOverdue() {
        return draining && run.world.nowUs() - drainedUs > Jobs.STALL_US;
    }

    @Override
    public int sizeOf(ByteBuffer bytes) {
        return bytes.remaining();
    }

    @Override
    Runnable decode(ByteBuffer bytes) {
        if (input.put(bytes.duplicate()).getLong(0) == PROTOCOL_HEADER) {
            input.clear();
        }
        if (input.position() < input.getInt(0)) {
            return NOTHING;
        }
        Object performative =
                ValueScanner.decode(CodecFactory.getDecoder(), input.flip().position(HEADER_BYTES));
        Runnable effect = NOTHING;
        if (performative instanceof Transfer transfer) {
            effect = decodeMessage(transfer);
        } else if (performative instanceof Flow flow && flow.getDrain()) {
            effect = () -> {
                run.stage.totals.count("drains");
                deliveryCount = flow.getDeliveryCount();
                draining = false;
                proceed(POLL_US);
            };
        } else if (performative instanceof Close || performative instanceof Detach) {
            run.require(false, name + " got " + performative);
        }
        input.clear();
        return effect;
    }

    private Runnable decodeMessage(Transfer transfer) {
        boolean redelivered = ValueScanner.decode(CodecFactory.getDecoder(), input) instanceof Header header
                && header.getDeliveryCount() > 0;
        Runnable arrival = worker().onWritten(
                        OverloadWorkload.jobIn(StandardCharsets.ISO_8859_1.decode(input)), redelivered, () -> {
                            unfinished--;
                            if (!transfer.getSettled()) {
                                outcomes.add(new Disposition()
                                        .setRole(Role.RECEIVER)
                                        .setFirst(transfer.getDeliveryId())
                                        .setSettled(true)
                                        .setState(Accepted.getInstance()));
                            }
                            proceed(0);
                        });
        return () -> {
            transfers++;
            unfinished++;
            run.require(++deliveryCount <= deliveryLimit, name + " gets a message beyond its credit");
            draining &= deliveryCount < deliveryLimit;
            arrival.run();
        };
    }
}
