package io.corduroy.simulation.application;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.ProducerIdentity;
import io.corduroy.client.engine.Route;
import io.corduroy.client.engine.SendCompletion;
import io.corduroy.client.engine.SendRequest;
import io.corduroy.client.send.SessionRoutes;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.simulation.history.BranchRecord;
import io.corduroy.simulation.history.Outcome;
import io.corduroy.simulation.history.SentMessage;
import io.corduroy.simulation.history.TestMessage;
import io.corduroy.simulation.history.UnitOfWork;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.Ingredient;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.TreeMap;

/** The sending half of a session. */
final class Sender {

    static final int COLOURS = 4;
    private static final int GROUPS = 3;
    private static final int LONGEST_BODY = 600;
    private static final int LONGEST_BURST_BODY = 16;
    private static final int LARGE = 12;
    private static final int REPLIES = 5;
    private static final int MOST_CHUNKS = 4;

    private final SimulatedSession session;
    private final SessionPlan plan;
    private final SessionRoutes routes = new SessionRoutes();
    private final TreeMap<Integer, Long> lastSequences = new TreeMap<>();
    private int unconfirmed;
    private int sent;

    Sender(SimulatedSession session, SessionPlan plan) {
        this.session = session;
        this.plan = plan;
    }

    boolean mayNotSend() {
        return plan.sendsTo().isEmpty() || unconfirmed >= plan.window() || hasSentAll();
    }

    /** Whether its burst is complete. */
    boolean hasSentAll() {
        return sent >= plan.burst().messages();
    }

    /** How many messages it has sent or begun to send. */
    int sent() {
        return sent;
    }

    private boolean sendsBurst() {
        return !plan.burst().equals(SessionPlan.Burst.NONE);
    }

    boolean sendsNowhere() {
        return plan.sendsTo().isEmpty();
    }

    boolean isIdle() {
        return unconfirmed == 0;
    }

    void onNewSession() {
        lastSequences.clear();
    }

    void forgetRoutes(int partition) {
        routes.invalidateTopicsOn(partition);
    }

    /** Sends a message to a random destination, or first resolves its route. */
    void send(Optional<UnitOfWork> unit) {
        send(unit, session.name());
    }

    /**
     * Sends in an XA branch. Order holds only within one unit of work: branches commit in any order, and partitions
     * other than the coordinator learn the outcome of each unit separately.
     */
    void send(BranchRecord branch, int work) {
        send(Optional.of(branch.unit()), session.name() + SentMessage.Attributes.IN_BRANCH + branch.id() + "/" + work);
    }

    private void send(Optional<UnitOfWork> unit, String ordered) {
        ReplyAddresses replies = session.client.replyAddresses;
        DestinationName destination = !sendsBurst() && !replies.isEmpty() && session.chance.oneIn(REPLIES)
                ? replies.pick(session.chance)
                : session.chance.pick(plan.sendsTo());
        Route route = routes.get(destination);
        if (route == null) {
            find(destination);
            return;
        }
        SentMessage.Attributes attributes = attributesFor(destination, ordered);
        Route.Target target = route.targetFor(destination, attributes.group());
        int partition = target.partition();
        SentMessage message =
                session.client.ledger.sending(attributes, unit, partition, session.client.life(partition));
        message.sentToQueuePartition(target.destination().queuePartition());
        if (route.explicit()) {
            session.client
                    .ledger
                    .totals()
                    .count(
                            destination.kind().isQueue()
                                    ? "sends to queues with a layout"
                                    : "sends to topics with a layout");
        }
        if (route.isPartitioned()) {
            session.client.ledger.totals().count("sends to spread queues");
        }
        long sequence = lastSequences.merge(partition, 1L, Long::sum);
        sent++;
        if (!plan.burst().anyLength()) {
            send(
                    message,
                    partition,
                    sequence,
                    0,
                    TestMessage.write(message, session.chance.between(0, LONGEST_BURST_BODY)));
            return;
        }
        int chunkBytes = session.client.node.chunkBytes();
        if (chunkBytes == 0
                || session.client.ledger.settingsOf(destination).stream()
                || !draws(Ingredient.LARGE_MESSAGES, LARGE)) {
            send(message, partition, sequence, 0, TestMessage.write(message, session.chance.between(0, LONGEST_BODY)));
            return;
        }
        int bodyBytes = largeBodyBytes(chunkBytes);
        ByteBuffer letter = TestMessage.write(message, bodyBytes - Long.BYTES);
        if (bodyBytes <= chunkBytes) {
            session.client.ledger.totals().count("whole bodies at the large-message size");
            send(message, partition, sequence, 0, letter);
            return;
        }
        session.client.ledger.totals().count("bodies in pieces");
        ChunkSender chunks =
                new ChunkSender(session, partition, sequence, attributes.persistent(), TestMessage.bodyOf(letter));
        chunks.run(
                () -> send(message, partition, sequence, chunks.count(), TestMessage.head(letter)),
                () -> session.client.ledger.givenUp(message));
    }

    /** Half of the large bodies end within a byte of a chunk boundary; a body of at most one chunk is sent whole. */
    private int largeBodyBytes(int chunkBytes) {
        Chance chance = session.chance;
        return chance.oneIn(2)
                ? chance.between(1, 2) * chunkBytes + chance.between(-1, 1)
                : chance.between(chunkBytes + 1, MOST_CHUNKS * chunkBytes);
    }

    private void send(SentMessage message, int partition, long sequence, int chunks, ByteBuffer letter) {
        SentMessage.Attributes attributes = message.attributes();
        unconfirmed++;
        session.client.engine.send(
                new SendRequest(
                        session.id(),
                        attributes.destination().withQueuePartition(message.queuePartition()),
                        partition,
                        sequence,
                        message.isTransacted(),
                        attributes.persistent(),
                        attributes.priority(),
                        message.sentAtMs(),
                        attributes.timeToLiveMs(),
                        attributes.deliveryDelayMs(),
                        attributes.group(),
                        chunks,
                        Origin.HERE,
                        letter),
                new SendCompletion() {
                    @Override
                    public void onConfirmed(ProducerIdentity identity) {
                        ended(message, Outcome.CONFIRMED);
                    }

                    @Override
                    public void onFailed(Failure failure) {
                        session.client.ledger.totals().count("sends failed with " + failure.code());
                        if (failure.toString().contains("memory limit")) {
                            session.client.ledger.totals().count("sends refused at a memory limit");
                        }
                        session.client.world.note("send failed", message + ": " + failure, message.number());
                        ended(message, SimulatedSession.outcomeOf(failure));
                    }
                });
    }

    private void ended(SentMessage message, Outcome outcome) {
        unconfirmed--;
        session.client.ledger.sent(message, outcome);
        session.wake();
    }

    private void find(DestinationName destination) {
        session.await();
        session.client.engine.route(
                session.id(),
                destination,
                true,
                Completion.of(
                        route -> {
                            routes.put(destination, routes.continuing(destination, route));
                            session.proceed();
                        },
                        failure -> session.proceed()));
    }

    private SentMessage.Attributes attributesFor(DestinationName destination, String ordered) {
        Chance chance = session.chance;
        boolean extraordinary = plan.delays() && chance.oneIn(sendsBurst() ? 3 : 10);
        return new SentMessage.Attributes(
                destination,
                ordered,
                plan.burst().oneLane() || !draws(Ingredient.NON_PERSISTENT_SENDS, 4),
                !plan.burst().oneLane() && draws(Ingredient.PRIORITIES, 3) ? chance.between(0, 9) : 4,
                chance.between(0, COLOURS - 1),
                plan.groups() && chance.oneIn(2) ? "group " + chance.between(1, GROUPS) : "",
                extraordinary && draws(Ingredient.EXPIRATIONS, 2) ? chance.between(1, 2_000) : 0,
                extraordinary && draws(Ingredient.DELIVERY_DELAYS, 2) ? chance.between(1, 3_000) : 0);
    }

    private boolean draws(Ingredient ingredient, int oneIn) {
        return session.chance.oneIn(oneIn) && session.client.world.has(ingredient);
    }
}
