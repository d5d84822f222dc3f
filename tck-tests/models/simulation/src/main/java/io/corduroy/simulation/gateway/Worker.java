package io.corduroy.simulation.gateway;

import io.corduroy.openwire.wire.Command;
import io.corduroy.openwire.wire.Command.MessageAck;
import io.corduroy.openwire.wire.Command.TransactionInfo.Operation;
import io.corduroy.openwire.wire.Id;
import io.corduroy.openwire.wire.WireMessage;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Consumes jobs with drawn options. It buffers, acknowledges and redelivers as Classic's client does. */
final class Worker extends ClassicClient {
    private enum Mode {
        AUTO,
        CLIENT,
        TRANSACTED,
        XA
    }

    private final Mode mode;
    private final int prefetch;
    private final boolean prioritizes;
    private final boolean allowsRedelivery;
    private final List<Command.MessageDispatch> buffer = new ArrayList<>();
    /** Received by the application, and not acknowledged. */
    private final List<WireMessage> delivered = new ArrayList<>();

    /** By producer and priority, the last job that came on its first dispatch. */
    private final Map<List<Integer>, Integer> lastJobs = new HashMap<>();

    private Id.@Nullable ConsumerId consumer;
    private Id.@Nullable TransactionId transaction;
    private int numbers;
    private int reported;
    private long lastDelivered;
    private long idleSinceUs = Long.MAX_VALUE;

    Worker(GatewayWorkload run, int number) {
        super(run, "worker-" + number);
        mode = chance.pick(List.of(Mode.values()));
        prefetch = chance.pick(List.of(0, 1, 1, 2, 5, 50));
        prioritizes = chance.oneIn(2);
        allowsRedelivery = mode != Mode.TRANSACTED || chance.oneIn(2);
    }

    @Override
    void onLoggedIn() {
        if (mode == Mode.XA) {
            ask(id -> step(id, null, Operation.RECOVER), this::rollBackOwn);
        } else {
            subscribe();
        }
    }

    private void rollBackOwn(Command listed) {
        byte[] own = name.getBytes(StandardCharsets.UTF_8);
        (listed instanceof Command.DataArrayResponse found ? found.ids().stream() : Stream.<Id.XaTransactionId>empty())
                .filter(each -> Arrays.equals(each.branchQualifier(), own))
                .findFirst()
                .ifPresentOrElse(
                        left -> ask(id -> step(id, left, Operation.ROLLBACK), response -> onLoggedIn()),
                        this::subscribe);
    }

    private void subscribe() {
        Id.ConsumerId next = new Id.ConsumerId(name, 1, ++numbers);
        consumer = next;
        lastDelivered = -1;
        must(id -> consumerInfo(id, next, GatewayWorkload.QUEUE, prefetch), this::receive);
    }

    @Override
    void onDispatchWritten(Command.MessageDispatch dispatch, Object via) {
        run.jobs.onDispatched(dispatch, via);
    }

    @Override
    void onDispatch(Command.MessageDispatch dispatch) {
        if (dispatch.consumerId().equals(consumer)) {
            Jobs.Job job = run.jobs.of(messageOf(dispatch));
            if (job.dispatches == 1 && run.jobs.isSteadySince(world.nowUs())) {
                judgeOrder(job);
            }
            buffer.add(dispatch);
            if (idleSinceUs != Long.MAX_VALUE) {
                receive();
            }
        }
    }

    private void judgeOrder(Jobs.Job job) {
        Integer before = lastJobs.put(List.of(job.producer, job.priority), job.number);
        if (before != null && before > job.number && !run.hasClosedConsumers) {
            world.violated(name + " gets " + job + " after job " + before + ", although no other consumer had it");
        }
    }

    @Override
    void onDisconnected() {
        consumer = null;
        transaction = null;
        buffer.clear();
        delivered.clear();
        reported = 0;
        idleSinceUs = Long.MAX_VALUE;
    }

    /** Called regularly. */
    void look() {
        if (idleSinceUs != Long.MAX_VALUE) {
            run.jobs.judgeIdle(name, idleSinceUs);
            if (run.isEnding()) {
                leave();
            }
        }
    }

    private void receive() {
        idleSinceUs = Long.MAX_VALUE;
        if (buffer.isEmpty()) {
            idleSinceUs = world.nowUs();
            if (prefetch == 0) {
                write(new Command.MessagePull(0, false, Objects.requireNonNull(consumer), 0));
            }
            return;
        }
        Command.MessageDispatch next = buffer.stream()
                .max(Comparator.comparingInt(
                        each -> prioritizes ? messageOf(each).priority() : 0))
                .orElseThrow();
        // OpenWire names only the last delivery, so the broker cannot tell that these were passed over.
        buffer.subList(0, buffer.indexOf(next)).forEach(each -> run.jobs.of(messageOf(each)).mayBeCounted = true);
        buffer.remove(next);
        WireMessage message = messageOf(next);
        if (!allowsRedelivery && message.redeliveryCounter() > 0 && !Jobs.isPresumed(message)) {
            write(ack(0, MessageAck.Kind.POISON, List.of(message), null));
            run.jobs.of(message).named = true;
            receive();
        } else {
            begin(message);
        }
    }

    private void begin(WireMessage message) {
        run.jobs.of(message).seen = true;
        lastDelivered = message.messageId().brokerSequenceId();
        delivered.add(message);
        if (transaction == null && (mode == Mode.TRANSACTED || mode == Mode.XA)) {
            transaction = mode == Mode.TRANSACTED
                    ? new Id.LocalTransactionId(++numbers)
                    : new Id.XaTransactionId(
                            1,
                            String.valueOf(++numbers).getBytes(StandardCharsets.UTF_8),
                            name.getBytes(StandardCharsets.UTF_8));
            write(step(0, transaction, Operation.BEGIN));
        }
        if (mode != Mode.AUTO && 2 * (delivered.size() - reported) >= prefetch) {
            write(ack(0, MessageAck.Kind.DELIVERED, delivered.subList(reported, delivered.size()), transaction));
            reported = delivered.size();
        }
        long workUs = chance.oneIn(25) ? chance.between(Jobs.STALL_US, 3 * Jobs.STALL_US) : chance.delayUs(5_000);
        after(workUs, this::onWorked);
    }

    private void onWorked() {
        if (run.closesConsumers && chance.oneIn(15)) {
            leave();
        } else if (mode != Mode.AUTO && !buffer.isEmpty() && chance.oneIn(2)) {
            receive();
        } else if (transaction != null) {
            endTransaction(transaction);
        } else {
            List<Jobs.Job> named = name(delivered);
            ask(id -> ack(id, MessageAck.Kind.STANDARD, delivered, null), response -> onSettled(named, response));
        }
    }

    private List<Jobs.Job> name(List<WireMessage> messages) {
        List<Jobs.Job> named = messages.stream().map(run.jobs::of).toList();
        named.forEach(job -> job.named = true);
        return named;
    }

    /** An acknowledgment outside a transaction may be ambiguous if priorities have changed the order. */
    private void onSettled(List<Jobs.Job> named, Command response) {
        if (response instanceof Command.Response && (!prioritizes || mode != Mode.CLIENT)) {
            named.forEach(job -> job.consumed = true);
            run.stage.totals.add("jobs consumed " + mode, named.size());
        }
        next();
    }

    private void next() {
        transaction = null;
        delivered.clear();
        reported = 0;
        if (run.isEnding()) {
            leave();
        } else {
            receive();
        }
    }

    private void endTransaction(Id.TransactionId open) {
        write(ack(0, MessageAck.Kind.STANDARD, delivered, open));
        if (mode == Mode.TRANSACTED) {
            decide(open, Operation.COMMIT_ONE_PHASE);
            return;
        }
        ask(
                id -> step(id, open, Operation.END),
                ended -> ask(id -> step(id, open, Operation.PREPARE), vote -> {
                    if (vote instanceof Command.IntegerResponse) {
                        long pauseUs = chance.between(0, chance.pick(List.of(1_000L, 1_000_000L)));
                        after(pauseUs, () -> decide(open, Operation.COMMIT_TWO_PHASE));
                    } else {
                        leave();
                    }
                }));
    }

    /** A worker whose commit fails starts over with a new connection. */
    private void decide(Id.TransactionId open, Operation commit) {
        if (chance.oneIn(5)) {
            ask(id -> step(id, open, Operation.ROLLBACK), response -> {
                if (response instanceof Command.Response) {
                    onRolledBack();
                } else {
                    leave();
                }
            });
            return;
        }
        List<Jobs.Job> unnamed =
                delivered.stream().map(run.jobs::of).filter(job -> !job.named).toList();
        List<Jobs.Job> named = name(delivered);
        ask(id -> step(id, open, commit), response -> {
            if (response instanceof Command.ExceptionResponse failed) {
                boolean rolledBack = failed.failure().className().endsWith("TransactionRolledBackException");
                unnamed.forEach(job -> job.named = !rolledBack);
                run.stage.totals.count("failed commits");
                leave();
            } else {
                onSettled(named, response);
            }
        });
    }

    private void onRolledBack() {
        run.stage.totals.count("rollbacks " + mode);
        if (allowsRedelivery) {
            write(ack(0, MessageAck.Kind.REDELIVERED, delivered, null));
            Id.ConsumerId own = Objects.requireNonNull(consumer);
            buffer.addAll(
                    0,
                    delivered.stream()
                            .map(each -> new Command.MessageDispatch(own, each.destination(), each, false))
                            .toList());
        } else {
            name(delivered);
            write(ack(0, MessageAck.Kind.POISON, delivered, null));
        }
        next();
    }

    /** Closes its consumer or its connection, without acknowledging. */
    private void leave() {
        Id.ConsumerId closing = Objects.requireNonNull(consumer);
        Id.TransactionId open = transaction;
        run.hasClosedConsumers = true;
        run.stage.totals.add("jobs unseen at a close", buffer.size());
        onDisconnected();
        if (open != null || run.isEnding() || chance.oneIn(2)) {
            close(lastDelivered, run.isEnding() && !(open instanceof Id.XaTransactionId));
        } else {
            must(id -> new Command.RemoveInfo(id, true, closing, lastDelivered), () -> {
                onConsumerClosed();
                subscribe();
            });
        }
    }

    private MessageAck ack(int id, MessageAck.Kind kind, List<WireMessage> messages, Id.@Nullable TransactionId in) {
        Id.MessageId first = messages.get(0).messageId();
        Id.MessageId last = messages.get(messages.size() - 1).messageId();
        MessageAck ack = new MessageAck(
                id, id != 0, in, Objects.requireNonNull(consumer), kind, first, last, messages.size(), null);
        long passed = buffer.stream()
                .map(each -> messageOf(each).messageId().brokerSequenceId())
                .filter(sequence -> sequence > first.brokerSequenceId() && sequence < last.brokerSequenceId())
                .count();
        run.stage.totals.add("jobs within a range that does not name them", passed);
        return kind == MessageAck.Kind.STANDARD ? run.mutant.toGateway(ack, messages.size() + (int) passed) : ack;
    }

    private static WireMessage messageOf(Command.MessageDispatch dispatch) {
        return Objects.requireNonNull(dispatch.message());
    }
}
