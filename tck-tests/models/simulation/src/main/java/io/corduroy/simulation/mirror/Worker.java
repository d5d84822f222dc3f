package io.corduroy.simulation.mirror;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.ConsumerSpec;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.value.BranchState;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.simulation.script.Publisher;
import io.corduroy.simulation.script.ScriptedConnection;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.Sizes;
import io.corduroy.simulation.world.World;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One connection of an application that sends, consumes or forwards, in plain, transacted and XA work. It dies at any
 * failure, and its role passes to a new one.
 */
final class Worker {

    private static final int SESSION = ScriptedConnection.SESSION;
    private static final int CONSUMER = 1;
    private static final int LONGEST_FILLER_BYTES = 600;

    /**
     * What an application does.
     *
     * @param input the queue of which it is the only consumer
     * @param outputs the queues that it sends to; the list may grow
     * @param pauseUs the longest time between two pieces of work
     */
    record Role(Optional<DestinationName> input, List<DestinationName> outputs, long pauseUs) {}

    private final TransactionLoad load;
    private final Role role;
    private final ScriptedConnection connection;
    private final Publisher publisher;
    private final WorkHistory history;
    private final World world;
    private final Chance chance;
    private @Nullable Work current;
    private boolean waiting;
    private boolean gone;

    Worker(TransactionLoad load, Role role, ScriptedConnection connection) {
        this.load = load;
        this.role = role;
        this.connection = connection;
        publisher = new Publisher(connection);
        history = load.history;
        world = load.stage.world;
        chance = connection.chance;
    }

    void start() {
        role.input().ifPresentOrElse(this::consume, this::next);
    }

    private void consume(DestinationName queue) {
        connection.consumerId = CONSUMER;
        connection.listen(new ScriptedConnection.Listener() {
            @Override
            public void onArrival() {
                if (waiting) {
                    waiting = false;
                    next();
                }
            }

            @Override
            public void onConsumerClosed(int consumerId, Failure failure) {
                connection.after(0, Worker.this::die);
            }
        });
        ConsumerSpec spec = new ConsumerSpec(
                CONSUMER,
                SESSION,
                queue,
                SubscriptionSpec.OF_QUEUE,
                "",
                ClientFrame.OpenConsumer.Mode.EXCLUSIVE,
                chance.pick(List.of(5, Sizes.PREFETCH)),
                1 << 20);
        connection.engine.openConsumer(spec, then(open -> next()));
    }

    private void next() {
        current = null;
        connection.after(chance.between(0L, load.isCalm() ? 1_000L : role.pauseUs()), () -> {
            List<DestinationName> outputs = List.copyOf(role.outputs());
            publisher.resolve(outputs, () -> work(outputs));
        });
    }

    private void work(List<DestinationName> outputs) {
        if (role.input().isEmpty() && load.retires(role)) {
            return;
        } else if (role.input().isPresent() && connection.unseen.isEmpty()) {
            waiting = true;
            return;
        }
        List<Delivery> taken = take();
        int sends = outputs.isEmpty() ? 0 : chance.between(1, 4);
        Work.Kind kind = chance.pick(List.of(Work.Kind.values()));
        if (kind == Work.Kind.PLAIN && taken.isEmpty()) {
            sendPlainly(outputs, !load.isCalm() && chance.oneIn(150) ? Sizes.around(Sizes.PREFETCH, chance) : sends);
        } else if (kind == Work.Kind.PLAIN) {
            acknowledgePlainly(taken);
        } else {
            Work work = history.begin(kind);
            current = work;
            if (kind == Work.Kind.BRANCH) {
                connection.engine.enterBranch(SESSION);
            }
            taken.forEach(each -> history.acknowledging(work, history.messageOf(each)));
            List<LaneRange> ranges = taken.stream().map(Delivery::range).toList();
            Map<Integer, List<LaneRange>> seen = ranges.isEmpty() ? Map.of() : Map.of(CONSUMER, ranges);
            boolean resumes = kind == Work.Kind.BRANCH && suspendsBranches() && !seen.isEmpty() && sends > 0;
            if (resumes) {
                connection.engine.leaveBranch(SESSION, -work.number, seen);
                connection.engine.enterBranch(SESSION);
            }
            for (int i = 0; i < sends; i++) {
                send(work, chance.pick(outputs), failure -> {});
            }
            if (resumes) {
                prepareResumed(work, seen);
            } else if (kind == Work.Kind.BRANCH) {
                prepare(work, seen);
            } else {
                commit(work, ranges);
            }
        }
        if (!load.isCalm() && chance.oneIn(200)) {
            connection.after(chance.delayUs(2_000), this::die);
        }
    }

    private List<Delivery> take() {
        int count = Math.min(connection.unseen.size(), chance.between(1, load.isCalm() ? 200 : 12));
        List<Delivery> taken = List.copyOf(connection.unseen.subList(0, count));
        connection.unseen.subList(0, count).clear();
        for (Delivery delivery : taken) {
            history.onSeen(history.messageOf(delivery));
            if (delivery.deliveryCount() > 1) {
                connection.engine.processing(delivery);
            }
        }
        if (count > 0) {
            connection.engine.taken(CONSUMER, count);
        }
        return taken;
    }

    private void send(Work work, DestinationName queue, Consumer<Optional<Failure>> ended) {
        MessageFields fields = new MessageFields()
                .property("number", (long) history.sending(work, queue, connection.name).number)
                .body(BodyType.BYTES, ByteBuffer.allocate(chance.between(0, LONGEST_FILLER_BYTES)));
        publisher.sendToQueuePartition(queue, 0, "", work.kind != Work.Kind.PLAIN, fields, ended);
    }

    // Plain work

    private void sendPlainly(List<DestinationName> outputs, int count) {
        int[] unconfirmed = {count};
        for (int i = 0; i < count; i++) {
            Work work = history.begin(Work.Kind.PLAIN);
            work.requestedUs = world.nowUs();
            send(work, chance.pick(outputs), failure -> {
                if (failure.isPresent()) {
                    onFailed(failure.get());
                    return;
                }
                onConfirmed(work);
                if (--unconfirmed[0] == 0) {
                    next();
                }
            });
        }
    }

    private void acknowledgePlainly(List<Delivery> taken) {
        List<Work> works = new ArrayList<>();
        for (Delivery delivery : taken) {
            Work work = history.begin(Work.Kind.PLAIN);
            history.acknowledging(work, history.messageOf(delivery));
            work.requestedUs = world.nowUs();
            works.add(work);
        }
        connection.engine.acknowledge(
                CONSUMER, false, taken.stream().map(Delivery::range).toList(), then(done -> {
                    works.forEach(this::onConfirmed);
                    next();
                }));
    }

    // Transactions

    private void commit(Work work, List<LaneRange> ranges) {
        if (!ranges.isEmpty()) {
            connection.engine.acknowledge(CONSUMER, true, ranges, Completion.of(done -> {}, failure -> {}));
        }
        if (chance.oneIn(12)) {
            work.aborted = true;
            connection.engine.rollback(SESSION, then(done -> release(ranges)));
            return;
        }
        work.requestedUs = world.nowUs();
        connection.engine.commit(SESSION, then(done -> {
            onConfirmed(work);
            next();
        }));
    }

    private void prepare(Work work, Map<Integer, List<LaneRange>> seen) {
        connection.engine.leaveBranch(SESSION, work.number, seen);
        connection.engine.branchPartitions(SESSION, work.number, then(partitions -> {
            if (partitions.isEmpty()) { // the broker has expired this client
                die();
                return;
            }
            int coordinator = Collections.min(partitions);
            load.stage.totals.add("branches over several partitions", partitions.size() > 1 ? 1 : 0);
            work.requestedUs = world.nowUs();
            prepareLast(work, coordinator, () -> finish(work, work.number, coordinator, seen));
        }));
    }

    /** In every fourth run, a branch is suspended between its receives and its sends. */
    private boolean suspendsBranches() {
        return Math.floorMod(world.seed(), 4) == 3;
    }

    /** The first association has the negated number of the work. */
    private void prepareResumed(Work work, Map<Integer, List<LaneRange>> seen) {
        connection.engine.leaveBranch(SESSION, work.number, Map.of());
        connection.engine.branchPartitions(
                SESSION,
                -work.number,
                then(first -> connection.engine.branchPartitions(SESSION, work.number, then(second -> {
                    if (first.isEmpty() || second.isEmpty()) {
                        die();
                        return;
                    }
                    int coordinator = Math.min(Collections.min(first), Collections.min(second));
                    load.stage.totals.count("branches with two associations");
                    work.requestedUs = world.nowUs();
                    Runnable finishFirst = () -> finish(work, -work.number, coordinator, seen);
                    Runnable finishBoth = () -> {
                        if (work.aborted) {
                            connection.engine.finishRolledBack(
                                    SESSION, work.number, Map.of(), then(held -> finishFirst.run()));
                        } else {
                            connection.engine.finishCommitted(
                                    SESSION, work.number, coordinator, then(done -> finishFirst.run()));
                        }
                    };
                    connection.engine.prepareBranchInPart(
                            SESSION,
                            -work.number,
                            work.branch(),
                            coordinator,
                            then(done -> prepareLast(work, coordinator, finishBoth)));
                }))));
    }

    private void prepareLast(Work work, int coordinator, Runnable whenDecided) {
        connection.engine.prepareBranch(SESSION, work.number, work.branch(), coordinator, false, then(done -> {
            work.preparedUs = world.nowUs();
            connection.after(
                    chance.between(0L, chance.oneIn(10) ? 100_000L : 2_000L),
                    () -> decide(work, coordinator, whenDecided));
        }));
    }

    private void decide(Work work, int coordinator, Runnable whenDecided) {
        work.decidedUs = world.nowUs();
        work.aborted = chance.oneIn(12);
        connection.engine.decideBranch(coordinator, work.branch(), !work.aborted, then(state -> {
            work.endedUs = world.nowUs();
            if (state != BranchState.decided(!work.aborted, false)) {
                world.violated(work + " was prepared and is " + state + " after its decision");
                return;
            }
            if (!work.aborted) {
                onConfirmed(work);
            }
            whenDecided.run();
        }));
    }

    private void finish(Work work, int association, int coordinator, Map<Integer, List<LaneRange>> seen) {
        if (work.aborted) {
            connection.engine.finishRolledBack(
                    SESSION, association, seen, then(held -> release(held.getOrDefault(CONSUMER, List.of()))));
        } else {
            connection.engine.finishCommitted(SESSION, association, coordinator, then(done -> next()));
        }
    }

    private void release(List<LaneRange> ranges) {
        if (ranges.isEmpty()) {
            next();
        } else {
            connection.engine.release(CONSUMER, true, ranges, then(done -> next()));
        }
    }

    // Outcomes

    private void onConfirmed(Work work) {
        history.onConfirmed(work);
        load.onConfirmed(role, work);
    }

    /** Continues in a turn of its own, at the same time. */
    private <T> Completion<T> then(Consumer<T> next) {
        return Completion.of(result -> connection.after(0, () -> next.accept(result)), this::onFailed);
    }

    private void onFailed(Failure failure) {
        world.note("work failed", failure, 0);
        connection.after(0, this::die);
    }

    private void die() {
        if (gone) {
            return;
        }
        gone = true;
        connection.kill();
        Work work = current;
        if (work != null && work.kind == Work.Kind.BRANCH) {
            work.abandoned = true;
            if (work.decidedUs == Work.NEVER) {
                work.decidedUs = world.nowUs();
                work.aborted = true;
            }
        }
        load.replace(role);
    }
}
