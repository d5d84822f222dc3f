package io.corduroy.simulation.node;

import io.corduroy.broker.state.transaction.TransactionName;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.destination.SubscriptionSpec.Kind;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.TransactionNumber;
import io.corduroy.simulation.application.NodeView;
import io.corduroy.simulation.history.Ledger;
import io.corduroy.simulation.history.TestMessage;
import io.corduroy.simulation.world.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Checks dispatch from the frames between clients and one partition. A message is in flight to at most one consumer of
 * a subscription, and is not redelivered after a confirmed acknowledgment. No consumer exceeds its credit. A group or
 * an exclusive subscription moves to another consumer only when none of its messages can still be returned.
 */
public final class DispatchChecker {

    /** Identifies a consumer across reconnects. */
    private record ConsumerKey(ClientInstanceId client, int consumerId) {}

    /** A message for one subscription. */
    private record SubscriptionMessage(String subscription, int lane, long sequence) {
        boolean isTransient() {
            return lane >= LaneRange.FIRST_TRANSIENT;
        }
    }

    private record RequestKey(ClientInstanceId client, long requestId) {}

    private record TransactionKey(ClientInstanceId client, int sessionId, long transaction) {}

    private static final class Known {
        String subscription = "";
        int sessionId;
        boolean browses;
        boolean exclusive;
        boolean closed;
        long credit;
    }

    private final World world;
    private final NodeView node;
    private final int partition;
    private final Ledger ledger;
    private final Acknowledged acknowledged;
    private final Map<ConsumerKey, Known> consumers = new HashMap<>();
    private final Map<SubscriptionMessage, ConsumerKey> inFlight = new HashMap<>();
    private final Map<RequestKey, Runnable> whenDone = new HashMap<>();
    private final Map<RequestKey, Runnable> whenFailed = new HashMap<>();
    private final Map<ClientInstanceId, Set<SubscriptionMessage>> claims = new HashMap<>();

    private final Map<String, ClientInstanceId> byClientId = new HashMap<>();

    /** Clients that cannot resume: their deliveries end with their link. */
    private final Set<ClientInstanceId> withoutGracePeriod = new HashSet<>();

    /** Clients that are new or have expired, whose claims cannot be verified. */
    private final Set<ClientInstanceId> unknownClients = new HashSet<>();

    /** In-flight messages whose acknowledgment or commit was requested, so the broker need not wait for them. */
    private final Set<SubscriptionMessage> finished = new HashSet<>();

    /** Transactions whose outcome arrived from another partition after the Prepare, possibly before its response. */
    private final Set<TransactionKey> told = new HashSet<>();

    /** Rolled back by their client. A prepared part responds only after its messages have come back. */
    private final Set<TransactionKey> rollingBack = new HashSet<>();
    /** The deliveries that a consumer claimed when it was opened, until it releases them. */
    private final Map<ConsumerKey, Set<SubscriptionMessage>> claiming = new HashMap<>();

    /** The deliveries from earlier links that a reopened consumer did not claim. */
    private final Map<ConsumerKey, Set<SubscriptionMessage>> unclaimed = new HashMap<>();

    /** The acknowledgments that a partition has confirmed. Survives its process. */
    public static final class Acknowledged {
        private final Set<SubscriptionMessage> everything = new HashSet<>();
        private final Map<TransactionKey, List<SubscriptionMessage>> inTransaction = new HashMap<>();
        /** Prepared transactions that another partition coordinates; only its decision ends their acknowledgments. */
        private final Map<TransactionKey, List<SubscriptionMessage>> inDoubt = new HashMap<>();
        /** What is, or was, prepared under a branch. */
        private final Map<String, Set<TransactionKey>> ofBranches = new HashMap<>();
        /** Those of them that have been decided. */
        private final Set<TransactionKey> decided = new HashSet<>();
        /** Acknowledged in work sent to be prepared under a branch. The session may have lost them without knowing. */
        private final Set<SubscriptionMessage> leftInBranches = new HashSet<>();
        /** Messages whose acknowledgment was requested, with an unknown outcome. */
        private final Set<SubscriptionMessage> asked = new HashSet<>();

        private final Map<SubscriptionMessage, String> groups = new HashMap<>();

        /** A client whose temporary queue was made again repeats acknowledgments of the former one's messages: they prove nothing. */
        private final Set<SubscriptionMessage> dispatched = new HashSet<>();

        /** Drops the non-persistent messages, which the restart has lost. */
        private void onProcessStarted() {
            for (Map<TransactionKey, List<SubscriptionMessage>> each : List.of(inTransaction, inDoubt)) {
                each.replaceAll((unit, messages) -> new ArrayList<>(messages.stream()
                        .filter(message -> !message.isTransient())
                        .toList()));
            }
        }
    }

    public DispatchChecker(World world, NodeView node, int partition, Acknowledged acknowledged, Ledger ledger) {
        this.world = world;
        this.partition = partition;
        this.ledger = ledger;
        this.node = node;
        this.acknowledged = acknowledged;
        acknowledged.onProcessStarted();
    }

    public void onConnected(ClientInstanceId client, boolean resumable) {
        if (!resumable) {
            withoutGracePeriod.add(client);
        }
        whenDone.keySet().removeIf(key -> key.client.equals(client));
        whenFailed.keySet().removeIf(key -> key.client.equals(client));
        claims.put(client, new HashSet<>());
        if (node.mayHaveExpired(client)) { // or is about to; the client claims what it keeps
            endClients(client::equals);
        }
    }

    /** A client replaces the disconnected one that had its client ID. */
    public void onIdentified(ClientInstanceId client, String clientId) {
        ClientInstanceId before = clientId.isEmpty() ? null : byClientId.put(clientId, client);
        if (before != null && !before.equals(client)) {
            endClients(before::equals);
        }
    }

    private void endClients(Predicate<ClientInstanceId> which) {
        inFlight.values().removeIf(holder -> which.test(holder.client));
        ledger.reassignments().onClientsEnded(which);
    }

    /** Consumers end with everything that they hold. */
    private void endConsumers(Predicate<ConsumerKey> which) {
        inFlight.values().removeIf(which);
        consumers.keySet().stream()
                .filter(which)
                .forEach(each -> ledger.reassignments().onClosed(each.client, each.consumerId));
    }

    public void onDisconnected(ClientInstanceId client, boolean orderly) {
        if (withoutGracePeriod.remove(client) || orderly) {
            // Until the partition handles this, it may still dispatch to the closed link.
            consumers.forEach((key, consumer) -> consumer.closed |= key.client.equals(client));
            endClients(client::equals);
        }
    }

    // Client frames

    public void onCommand(ClientInstanceId client, ClientFrame.Command command) {
        if (command instanceof OpenConsumer open) {
            onOpen(client, open);
        } else if (command instanceof ClientFrame.Credit credit) {
            known(client, credit.consumerId()).credit += credit.add();
        } else if (command instanceof ClientFrame.Acknowledge acknowledge) {
            onAcknowledge(client, acknowledge);
        } else if (command instanceof ClientFrame.Receipt receipt) {
            LaneRange message = new LaneRange(receipt.lane(), receipt.sequence(), receipt.sequence());
            asked(owed(client, receipt.consumerId(), List.of(message)));
        } else if (command instanceof ClientFrame.Release release && !release.isTooLarge()) {
            free(client, release.consumerId(), release.ranges());
        } else if (command instanceof ClientFrame.FetchChunk fetch) { // a failed fetch ends the delivery
            LaneRange message = new LaneRange(fetch.lane(), fetch.sequence(), fetch.sequence());
            whenFailed.put(
                    new RequestKey(client, fetch.requestId()),
                    () -> free(client, fetch.consumerId(), List.of(message)));
        } else if (command instanceof ClientFrame.CloseConsumer close) {
            known(client, close.consumerId()).closed = true;
            ledger.reassignments().onClosed(client, close.consumerId());
            freeBut(client, close.consumerId(), close.kept());
        } else if (command instanceof ClientFrame.CloseSession close) {
            endConsumers(holder ->
                    holder.client.equals(client) && known(client, holder.consumerId).sessionId == close.sessionId());
        } else if (command instanceof ClientFrame.Commit commit) {
            TransactionKey unit = new TransactionKey(client, commit.sessionId(), commit.transaction());
            onDecided(unit);
            whenDone.put(new RequestKey(client, commit.requestId()), () -> onCommitted(unit));
        } else if (command instanceof ClientFrame.Prepare prepare && prepare.coordinator() != prepare.partition()) {
            onPrepare(client, prepare);
        } else if (command instanceof ClientFrame.Rollback rollback) {
            TransactionKey unit = new TransactionKey(client, rollback.sessionId(), rollback.transaction());
            rollingBack.add(unit);
            whenDone.put(new RequestKey(client, rollback.requestId()), () -> onGivenUp(unit));
        } else if (command instanceof ClientFrame.PrepareBranch prepare) {
            onPrepareBranch(client, prepare);
        } else if (command instanceof ClientFrame.DecideBranch decide) {
            onDecided(decide.branch().toString());
        } else if (command instanceof ClientFrame.Admin admin
                && admin.arguments().containsKey("branch")) {
            onDecided(admin.arguments().get("branch"));
        } else if (command instanceof ClientFrame.Attach) {
            endClients(other -> ledger.replaces(client, other));
            freeUnclaimed(client);
        } else if (command instanceof ClientFrame.Resumed) {
            freeUnclaimed(client);
            Set<SubscriptionMessage> claimed = claims.getOrDefault(client, Set.of());
            inFlight.entrySet()
                    .removeIf(entry -> entry.getValue().client.equals(client) && !claimed.contains(entry.getKey()));
        }
    }

    private void onOpen(ClientInstanceId client, OpenConsumer open) {
        Known consumer = known(client, open.consumerId());
        consumer.subscription = nameOf(client, open);
        consumer.sessionId = open.sessionId();
        consumer.browses = open.mode() == OpenConsumer.Mode.BROWSE;
        consumer.exclusive = open.mode() == OpenConsumer.Mode.EXCLUSIVE;
        consumer.closed = false;
        consumer.credit = open.credit();
        ConsumerKey key = new ConsumerKey(client, open.consumerId());
        Set<SubscriptionMessage> held = new LinkedHashSet<>(owed(client, open.consumerId(), open.held()));
        claiming.put(key, held);
        Set<SubscriptionMessage> notHeld = new HashSet<>();
        inFlight.forEach((message, holder) -> {
            if (holder.equals(key)) {
                notHeld.add(message);
            }
        });
        held.forEach(notHeld::remove);
        unclaimed.put(key, notHeld);
        claims.computeIfAbsent(client, c -> new HashSet<>()).addAll(held);
        whenDone.put(new RequestKey(client, open.requestId()), () -> {
            for (SubscriptionMessage claim : held) {
                if (!acknowledged.everything.contains(claim) && !unknownClients.contains(client)) {
                    if (!inFlight.containsKey(claim) && acknowledged.asked.contains(claim)) {
                        finished.add(claim); // from an earlier incarnation; may be gone
                    }
                    if (!acknowledged.leftInBranches.contains(claim)) {
                        inFlight.putIfAbsent(claim, key);
                    }
                }
            }
        });
    }

    /** Releases unclaimed deliveries when resumption ends or its link is lost. */
    private void freeUnclaimed(ClientInstanceId client) {
        unclaimed.forEach((consumer, messages) -> {
            if (consumer.client.equals(client)) {
                messages.forEach(message -> inFlight.remove(message, consumer));
            }
        });
        unclaimed.keySet().removeIf(consumer -> consumer.client.equals(client));
    }

    private static String nameOf(ClientInstanceId client, OpenConsumer open) {
        Kind kind = open.subscription().kind();
        String name = kind == Kind.UNSHARED
                ? client + "/" + open.consumerId()
                : kind.isDurable() + "/" + open.subscription().clientId() + "/"
                        + open.subscription().name();
        return open.destinationId() + " " + (kind == Kind.QUEUE ? "" : name);
    }

    private void onAcknowledge(ClientInstanceId client, ClientFrame.Acknowledge acknowledge) {
        List<SubscriptionMessage> messages = owed(client, acknowledge.consumerId(), acknowledge.ranges());
        RequestKey request = new RequestKey(client, acknowledge.requestId());
        if (acknowledge.transaction() == 0) {
            asked(messages);
            whenDone.put(request, () -> settle(messages));
            whenFailed.put(request, () -> free(client, acknowledge.consumerId(), acknowledge.ranges()));
        } else {
            TransactionKey unit = new TransactionKey(client, acknowledge.sessionId(), acknowledge.transaction());
            List<SubscriptionMessage> inUnit = acknowledged.inTransaction.computeIfAbsent(unit, u -> new ArrayList<>());
            messages.stream()
                    .filter(message -> !message.isTransient() || inFlight.containsKey(message)) // else lost in a crash
                    .forEach(inUnit::add);
        }
    }

    private void asked(List<SubscriptionMessage> messages) {
        finished.addAll(messages);
        acknowledged.asked.addAll(messages);
    }

    private void onPrepare(ClientInstanceId client, ClientFrame.Prepare prepare) {
        TransactionKey unit = new TransactionKey(client, prepare.sessionId(), prepare.transaction());
        List<SubscriptionMessage> messages = acknowledged.inTransaction.getOrDefault(unit, List.of());
        told.remove(unit); // an outcome that arrives before the Prepare has no effect
        whenDone.put(new RequestKey(client, prepare.requestId()), () -> {
            if (told.contains(unit)) { // the client has abandoned it; the partition releases the messages
                messages.forEach(inFlight::remove);
            } else {
                acknowledged.inDoubt.put(unit, messages);
            }
        });
        if (TransactionNumber.isOfBranch(prepare.transaction())) {
            acknowledged.leftInBranches.addAll(messages);
        }
    }

    /** The transaction may commit from now on, or its coordinator has rolled it back. */
    private void onDecided(TransactionKey unit) {
        asked(acknowledged.inTransaction.getOrDefault(unit, List.of()));
        acknowledged.inDoubt.remove(unit);
    }

    /** After a Rollback of a prepared part, the broker redelivers its messages without a Release. */
    private void onGivenUp(TransactionKey unit) {
        Map<TransactionKey, List<SubscriptionMessage>> prepared =
                told.contains(unit) ? acknowledged.inTransaction : acknowledged.inDoubt;
        prepared.getOrDefault(unit, List.of()).forEach(inFlight::remove);
    }

    /** Another partition reports a transaction's outcome. */
    public void onOutcome(TransactionName name) {
        TransactionKey unit = new TransactionKey(name.instance(), name.session(), name.number());
        told.add(unit);
        onDecided(unit);
        if (TransactionNumber.isOfBranch(name.number()) || rollingBack.remove(unit)) {
            acknowledged.inTransaction.getOrDefault(unit, List.of()).forEach(inFlight::remove);
        }
    }

    private void onPrepareBranch(ClientInstanceId client, ClientFrame.PrepareBranch prepare) {
        TransactionKey unit = new TransactionKey(client, prepare.sessionId(), prepare.transaction());
        List<SubscriptionMessage> messages = acknowledged.inTransaction.getOrDefault(unit, List.of());
        if (prepare.onePhase()) {
            onDecided(unit);
            whenDone.put(new RequestKey(client, prepare.requestId()), () -> onCommitted(unit));
            return;
        }
        acknowledged.leftInBranches.addAll(messages);
        acknowledged
                .ofBranches
                .computeIfAbsent(prepare.branch().toString(), name -> new HashSet<>())
                .add(unit);
        whenDone.put(new RequestKey(client, prepare.requestId()), () -> {
            if (!acknowledged.decided.contains(unit)) { // another client may have decided it before this response
                acknowledged.inDoubt.put(unit, messages);
            }
        });
    }

    /** After a rollback, the branch's messages may go to any consumer. */
    private void onDecided(String branch) {
        for (TransactionKey unit : acknowledged.ofBranches.getOrDefault(branch, Set.of())) {
            acknowledged.decided.add(unit);
            onDecided(unit);
            acknowledged.inTransaction.getOrDefault(unit, List.of()).forEach(inFlight::remove);
        }
    }

    private void onCommitted(TransactionKey unit) {
        List<SubscriptionMessage> messages = acknowledged.inTransaction.remove(unit);
        if (messages != null) {
            settle(messages);
        }
    }

    private void settle(List<SubscriptionMessage> messages) {
        messages.stream().filter(acknowledged.dispatched::contains).forEach(acknowledged.everything::add);
        messages.forEach(inFlight::remove);
    }

    private void free(ClientInstanceId client, int consumerId, List<LaneRange> ranges) {
        Set<SubscriptionMessage> claimed = claiming.getOrDefault(new ConsumerKey(client, consumerId), new HashSet<>());
        ConsumerKey consumer = new ConsumerKey(client, consumerId);
        for (SubscriptionMessage message : owed(client, consumerId, ranges)) {
            inFlight.remove(message, consumer);
            claimed.remove(message);
        }
    }

    private void freeBut(ClientInstanceId client, int consumerId, List<LaneRange> kept) {
        ConsumerKey consumer = new ConsumerKey(client, consumerId);
        inFlight.entrySet().removeIf(entry -> entry.getValue().equals(consumer) && !isIn(kept, entry.getKey()));
        claiming.getOrDefault(consumer, new HashSet<>()).removeIf(message -> !isIn(kept, message));
    }

    private static boolean isIn(List<LaneRange> ranges, SubscriptionMessage message) {
        return ranges.stream()
                .anyMatch(range -> range.lane() == message.lane
                        && range.firstSequence() <= message.sequence
                        && message.sequence <= range.lastSequence());
    }

    private List<SubscriptionMessage> owed(ClientInstanceId client, int consumerId, List<LaneRange> ranges) {
        String subscription = known(client, consumerId).subscription;
        List<SubscriptionMessage> messages = new ArrayList<>();
        for (LaneRange range : ranges) {
            for (long sequence = range.firstSequence(); sequence <= range.lastSequence(); sequence++) {
                messages.add(new SubscriptionMessage(subscription, range.lane(), sequence));
            }
        }
        return messages;
    }

    private Known known(ClientInstanceId client, int consumerId) {
        return consumers.computeIfAbsent(new ConsumerKey(client, consumerId), key -> new Known());
    }

    // Server frames

    public void onSend(ClientInstanceId client, ServerFrame frame) {
        if (frame instanceof ServerFrame.Done done) {
            responded(new RequestKey(client, done.requestId()), whenDone, whenFailed);
        } else if (frame instanceof ServerFrame.Failed failed) {
            responded(new RequestKey(client, failed.requestId()), whenFailed, whenDone);
        } else if (frame instanceof ServerFrame.Attached attached && attached.known()) {
            unknownClients.remove(client);
        } else if (frame instanceof ServerFrame.Attached) {
            unknownClients.add(client);
            endClients(client::equals); // the client had expired before it attached
        } else if (frame instanceof ServerFrame.Deliver deliver) {
            onDeliver(client, deliver);
        }
    }

    private static void responded(
            RequestKey request, Map<RequestKey, Runnable> actions, Map<RequestKey, Runnable> otherwise) {
        otherwise.remove(request);
        Runnable action = actions.remove(request);
        if (action != null) {
            action.run();
        }
    }

    private void onDeliver(ClientInstanceId client, ServerFrame.Deliver deliver) {
        ConsumerKey consumer = new ConsumerKey(client, deliver.consumerId());
        Known known = known(client, deliver.consumerId());
        known.credit--;
        if (known.credit < 0) {
            world.violated("more than it gave credit for: consumer " + consumer);
        }
        if (known.browses) {
            return;
        }
        boolean moved =
                deliver.origin().isElsewhere() && !deliver.origin().reason().equals(Origin.WILDCARD);
        ledger.dispatched(known.subscription, TestMessage.numberOf(deliver.message()), moved);
        ledger.reassignments()
                .onDispatched(
                        known.subscription,
                        TestMessage.numberOf(deliver.message()),
                        client,
                        deliver.consumerId(),
                        earlier -> node.mayHaveExpired(earlier, partition));
        if (known.closed) { // its close has arrived, and waits behind other work
            ledger.reassignments().onClosed(client, deliver.consumerId());
        }
        SubscriptionMessage message = new SubscriptionMessage(known.subscription, deliver.lane(), deliver.sequence());
        if (moved && !client.isInternal()) {
            ledger.dispatchedAsDeadLetter(TestMessage.numberOf(deliver.message()), partition + " " + message);
        }
        if (ledger.rewound().remove(TestMessage.numberOf(deliver.message()))) {
            acknowledged.everything.remove(message);
        }
        if (acknowledged.everything.contains(message)) {
            world.violated("dispatched again although its acknowledgment was answered: " + message + " to " + consumer);
        }
        if (deliver.expirationMs() != 0 && world.nowMs() - world.clockErrorMs() >= deliver.expirationMs()) {
            world.violated("dispatched after its expiration: " + message + " to " + consumer);
        }
        acknowledged.dispatched.add(message);
        if (acknowledged.leftInBranches.remove(message)) { // a late decision about that branch does not concern it
            acknowledged.inTransaction.forEach((unit, messages) -> {
                if (TransactionNumber.isOfBranch(unit.transaction) && !acknowledged.inDoubt.containsKey(unit)) {
                    messages.remove(message);
                }
            });
        }
        finished.remove(message);
        acknowledged.asked.remove(message);
        String group = ledger.groupOf(TestMessage.numberOf(deliver.message()));
        acknowledged.groups.put(message, group);
        if (known.exclusive) {
            ledger.totals().count("deliveries to exclusive consumers");
        }
        if (known.exclusive || !group.isEmpty()) {
            inFlight.forEach((other, holder) -> checkExclusive(consumer, message, other, holder));
            acknowledged.inDoubt.forEach(
                    (unit, messages) -> messages.forEach(other -> judgeInDoubt(consumer, message, other, unit)));
        }
        // The consumer's close waits for disk space; deliveries until then are released with it.
        ConsumerKey holder = known.closed ? inFlight.get(message) : inFlight.put(message, consumer);
        if (holder != null && !node.mayHaveExpired(holder.client, partition)) {
            world.violated("in flight twice: " + message + " to " + holder + " and to " + consumer);
        }
    }

    /**
     * Checks that no other consumer holds a returnable message of the same exclusive subscription or group. Messages
     * that the same session has seen through another consumer are exempt.
     */
    private void checkExclusive(
            ConsumerKey served, SubscriptionMessage message, SubscriptionMessage other, ConsumerKey holder) {
        if (!belongTogether(served, message, other)
                || holder.equals(served)
                || finished.contains(other)
                || node.mayHaveExpired(holder.client, partition)) {
            return;
        }
        Known having = known(holder.client, holder.consumerId);
        boolean sameSession = holder.client.equals(served.client)
                && having.sessionId == known(served.client, served.consumerId).sessionId;
        if (!sameSession || !(having.closed || isInTransaction(other))) {
            world.violated("not alone: " + served + " is served " + message + ", while " + holder + " has " + other);
        }
    }

    private boolean isInTransaction(SubscriptionMessage message) {
        return acknowledged.inTransaction.values().stream().anyMatch(messages -> messages.contains(message));
    }

    private boolean belongTogether(ConsumerKey served, SubscriptionMessage message, SubscriptionMessage other) {
        if (!other.subscription.equals(message.subscription) || other.equals(message)) {
            return false;
        }
        String group = acknowledged.groups.getOrDefault(message, "");
        boolean sameGroup = !group.isEmpty() && group.equals(acknowledged.groups.get(other));
        return sameGroup || known(served.client, served.consumerId).exclusive;
    }

    private void judgeInDoubt(
            ConsumerKey served, SubscriptionMessage message, SubscriptionMessage other, TransactionKey unit) {
        boolean sameSession = unit.client.equals(served.client)
                && unit.sessionId == known(served.client, served.consumerId).sessionId;
        if (belongTogether(served, message, other) && !sameSession) {
            world.violated("not alone: " + served + " is served " + message + ", while " + other
                    + " is acknowledged in " + unit + ", which is in doubt");
        }
    }

    /** The number of messages in flight. */
    int inFlightCount() {
        return inFlight.size();
    }
}
