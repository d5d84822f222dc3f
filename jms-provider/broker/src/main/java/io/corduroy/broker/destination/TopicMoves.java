package io.corduroy.broker.destination;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.attachment.AttachedClient.LinkSide;
import io.corduroy.broker.attachment.AttachedClient.RouteRequest;
import io.corduroy.broker.connection.AttachedClients;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.journal.PartitionContext;
import io.corduroy.broker.port.LeaderTask;
import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.port.PartitionSettings;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.value.ErrorCode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gathers the topics that are older than a pattern, before the pattern gets a subscription on this partition.
 *
 * <p>A topic moves only while no subscription receives it, so there is nothing to take along or to overtake. In a
 * <i>round</i>, every client that may have a route to it forgets that route, and responses to opening it are held. Then
 * the move is recorded. A send that still arrives here began before the move, when the topic had no subscribers: it is
 * confirmed and reaches none.
 *
 * <p>This state is transient. The subscriber repeats its request to a new leader. See
 * decisions/0050-gathered-topics.md.
 */
public final class TopicMoves implements LeaderTask {
    private static final Logger LOG = LoggerFactory.getLogger(TopicMoves.class);
    private static final int REPORT_MS = 2_000;

    /** How long publishers are held up for a client that does not respond. The next round waits for its response. */
    private static final int MAX_HOLD_MS = 2_000;

    /** With the grace period, long enough for a silent client to be dropped at the default idle timeout. */
    private static final int MAX_WAIT_MS = 35_000;

    private static final int POLL_MS = 20;
    private static final int MAX_REQUESTS = 10_000;

    private final int partition;
    private final PartitionSettings config;
    private final PartitionState state;
    private final Journal journal;
    private final AttachedClients clients;
    private final PartitionEffects shell;

    /** Requests whose topics are not all found yet, and those that wait for the moves. */
    private final ArrayDeque<Request> searching = new ArrayDeque<>();

    private final List<Request> waiting = new ArrayList<>();
    private int unappliedRequests;

    /** The topics to move, and one bit for each of their IDs modulo 64. */
    private final Set<Destination> wanted = new LinkedHashSet<>();

    private long wantedBits;

    /** The topics whose move is appended and not yet applied. */
    private final Set<Destination> leaving = new LinkedHashSet<>();

    /** Transactions from before a request. The move would take their messages from the new subscription. */
    private final AwaitedTransactions earlier;

    /** Transactions that were open during a move. The subscription starts after them, so that it sees no part of one. */
    private final AwaitedTransactions overlapping;

    private final List<Runnable> heldOpens = new ArrayList<>();

    /** 0 between rounds. */
    private long round;

    private long lastRound;
    private long giveUpMs;
    private long reportMs = Long.MAX_VALUE;
    private long dueMs = Long.MAX_VALUE;

    private static final class Request {
        final LinkSide link;
        final long requestId;
        final TopicPattern pattern;
        final Set<Destination> found = new LinkedHashSet<>();
        int lastSearchedId;

        Request(LinkSide link, long requestId, TopicPattern pattern) {
            this.link = link;
            this.requestId = requestId;
            this.pattern = pattern;
        }

        boolean matches(Destination topic) {
            return pattern.matches(topic.name().name());
        }
    }

    public TopicMoves(PartitionContext context, AttachedClients clients) {
        this.partition = context.partition();
        this.config = context.config();
        this.state = context.state();
        this.journal = context.journal();
        this.clients = clients;
        this.shell = context.shell();
        this.earlier = new AwaitedTransactions(state, config.graceMs());
        this.overlapping = new AwaitedTransactions(state, config.graceMs());
    }

    public void onGather(LinkSide link, ClientFrame.GatherTopics command) {
        Optional<TopicPattern> pattern = TopicPattern.of(command.wildcard());
        if (pattern.isEmpty() || state.destination(command.wildcard()) == null) {
            link.done(command.requestId()); // the subscription fails by itself
        } else if (unappliedRequests + searching.size() + waiting.size() >= MAX_REQUESTS) {
            link.failed(
                    command.requestId(),
                    ErrorCode.RESOURCE_EXHAUSTED,
                    "too many wildcard subscriptions are being opened; try again");
        } else {
            // A topic that was created without knowledge of the pattern may not be applied yet.
            Request request = new Request(link, command.requestId(), pattern.get());
            unappliedRequests++;
            journal.whenApplied(() -> {
                unappliedRequests--;
                searching.add(request);
                shell.continueSoon();
            });
        }
    }

    public void onRoutesForgotten(AttachedClient client, long confirmedRound) {
        RouteRequest request = client.routeRequest;
        if (request != null && !request.confirmed() && request.round() == confirmedRound) {
            client.routeRequest = new RouteRequest(request.round(), request.sentMs(), true);
            dueMs = Math.min(dueMs, journal.nowMs());
        }
    }

    /**
     * Whether the response to opening a destination has to wait; {@code retry} then runs later. A client whose attachment is not yet applied
     * waits for it, because the next leader would otherwise move the topic without asking that client.
     */
    public boolean holdsOpen(AttachedClient client, LinkSide link, Destination destination, Runnable retry) {
        if (!state.movableTopics().contains(destination)) {
            return false;
        }
        if (client.client != null && state.earlyRegistrations().contains(client.client)) {
            journal.whenApplied(retry);
            return true;
        }
        if (!leaving.contains(destination) && (round == 0 || !wanted.contains(destination))) {
            return false;
        }
        heldOpens.add(retry);
        if (heldOpens.size() > MAX_REQUESTS && leaving.isEmpty()) {
            endRound();
        }
        return true;
    }

    /** Whether a command could create a subscription for a topic whose move is appended and not yet applied. */
    public boolean delays(ClientFrame.Command command) {
        if (leaving.isEmpty()) {
            return false;
        }
        if (command instanceof ClientFrame.OpenConsumer open) {
            Destination topic = state.destination(open.destinationId());
            return topic != null && (leaving.contains(topic) || TopicPattern.isWildcardTopic(topic.name()));
        }
        return command instanceof ClientFrame.Admin;
    }

    /** Whether topics are being gathered, so that responses to opening them may be held. */
    public boolean isBusy() {
        return !wanted.isEmpty() || !leaving.isEmpty() || !heldOpens.isEmpty();
    }

    /** Continues the search for topics to gather, and their moves. */
    @Override
    public boolean run(Conditions conditions) {
        if (!searching.isEmpty()) {
            search();
        }
        if (journal.nowMs() >= dueMs) {
            dueMs = journal.nowMs() + POLL_MS;
            if (leaving.isEmpty()) {
                advance();
            }
        }
        return false;
    }

    @Override
    public long nextDueMs() {
        return dueMs;
    }

    private void search() {
        for (int i = 0; i < state.tuning().get(Threshold.ITEMS_PER_STEP) && !searching.isEmpty(); i++) {
            Request request = searching.element();
            Destination topic = nextTopicFor(request);
            if (topic == null) {
                onSearched(searching.remove());
            } else if (request.matches(topic) && canMove(topic)) {
                request.found.add(topic);
            }
        }
        if (!searching.isEmpty()) {
            shell.continueSoon();
        }
    }

    private @Nullable Destination nextTopicFor(Request request) {
        Destination next = request.link.isOpen() ? state.movableTopics().after(request.lastSearchedId) : null;
        if (next != null) {
            request.lastSearchedId = next.id();
        }
        return next;
    }

    private boolean canMove(Destination topic) {
        return state.movableTopics().isFree(topic)
                && !state.routes().any(topic, each -> !each.subscriptions().isEmpty())
                && !state.hasDuplicateIds(topic, true)
                && journal.settings.configured(topic.name()).layout().isEmpty();
    }

    private void onSearched(Request request) {
        // The search does not find the topics that were moved for an earlier request, perhaps by an earlier leader.
        journal.applyTransient();
        overlapping.add(topic -> topic.hasMoved() && topic.relay() == null && request.matches(topic), journal.nowMs());
        if (request.found.isEmpty() && leaving.isEmpty() && overlapping.isEmpty()) {
            request.link.done(request.requestId);
            return;
        }
        request.found.removeIf(topic -> wanted.contains(topic) || leaving.contains(topic));
        if (!request.found.isEmpty()) {
            if (wanted.isEmpty()) {
                giveUpMs = journal.nowMs() + config.graceMs() + MAX_WAIT_MS;
                wantedBits = 0;
            }
            endRound(); // clients may have opened these topics during it
            earlier.add(request.found::contains, journal.nowMs());
            wanted.addAll(request.found);
            request.found.forEach(topic -> wantedBits |= 1L << topic.id());
            request.found.clear();
        }
        if (waiting.isEmpty()) {
            reportMs = journal.nowMs() + REPORT_MS;
        }
        waiting.add(request);
        dueMs = journal.nowMs();
    }

    private void advance() {
        long nowMs = journal.nowMs();
        giveUp(earlier.takeOverdue(nowMs), "a transaction that has sent to them is still open");
        overlapping.takeOverdue(nowMs).forEach(this::refuseSubscribersOf);
        if (nowMs >= reportMs && !waiting.isEmpty()) {
            reportMs = Long.MAX_VALUE;
            LOG.info(
                    "a subscriber waits for topics to be gathered: partition={} pattern={} waitsFor={}",
                    partition,
                    waiting.iterator().next().pattern,
                    awaited());
        }
        if (!wanted.isEmpty()) {
            List<AttachedClient> users =
                    clients.all().stream().filter(this::mayHaveRoutes).toList();
            Optional<AttachedClient> away = users.stream().filter(this::isAway).findFirst();
            if (nowMs >= giveUpMs) {
                giveUp(
                        new LinkedHashSet<>(wanted),
                        away.map(client -> "client " + client.instance + " does not respond")
                                .orElse("their clients have not responded in time"));
            } else if (away.isPresent() || !earlier.isEmpty()) {
                endRound();
            } else if (haveForgotten(users)) {
                record();
            }
        }
        if (wanted.isEmpty() && leaving.isEmpty()) {
            endRound();
            if (overlapping.isEmpty()) {
                waiting.forEach(request -> request.link.done(request.requestId));
                waiting.clear();
                dueMs = earlier.isEmpty() ? Long.MAX_VALUE : dueMs;
            }
        }
    }

    /** They would get the later messages of a transaction without those that it has sent before the move. */
    private void refuseSubscribersOf(Destination topic) {
        List<Request> refused =
                waiting.stream().filter(request -> request.matches(topic)).toList();
        waiting.removeAll(refused);
        refused.forEach(request -> request.link.failed(
                request.requestId,
                ErrorCode.IN_USE,
                "a transaction that has sent to " + topic.name()
                        + " is still open, and the subscription would get only a part of it;"
                        + " try again when it has ended, or find it with \"corduroy transaction list\""));
    }

    private String awaited() {
        if (!earlier.isEmpty() || !overlapping.isEmpty()) {
            return "open transactions that have sent to them";
        }
        return clients.all().stream()
                .filter(client -> mayHaveRoutes(client) && isAway(client))
                .findFirst()
                .map(client -> "client " + client.instance)
                .orElse("responses of their clients");
    }

    private void giveUp(Set<Destination> topics, String reason) {
        topics.retainAll(wanted);
        if (!topics.isEmpty()) {
            wanted.removeAll(topics);
            LOG.warn(
                    "topics are not gathered for a pattern: partition={} count={} first={} reason={}",
                    partition,
                    topics.size(),
                    topics.iterator().next().name().name(),
                    reason);
        }
    }

    /** A client that is attaching for the first time has no routes. */
    private boolean mayHaveRoutes(AttachedClient client) {
        return (client.client != null || client.reattached) && client.mayKnowAnyLayout(wantedBits);
    }

    /** A client that resumes may be about to reopen a subscription, and must be able to open its topics for that. */
    private boolean isAway(AttachedClient client) {
        RouteRequest request = client.routeRequest;
        return !client.attached
                || (client.reattached && client.resuming)
                || (request != null && !request.confirmed() && journal.nowMs() >= request.sentMs() + MAX_HOLD_MS);
    }

    /** Begins a round if there is none, and asks the clients that it has not asked yet. */
    private boolean haveForgotten(List<AttachedClient> users) {
        round = round == 0 ? ++lastRound : round;
        boolean all = true;
        for (AttachedClient client : users) {
            RouteRequest request = client.routeRequest;
            if (request == null || (request.confirmed() && request.round() != round)) {
                request = new RouteRequest(round, journal.nowMs(), false);
                client.routeRequest = request;
                client.link.send(new ServerFrame.ForgetRoutes(partition, round));
            }
            all &= request.confirmed();
        }
        return all;
    }

    private void record() {
        journal.applyTransient();
        for (Destination topic : wanted.stream()
                .limit(state.tuning().get(Threshold.ITEMS_PER_STEP))
                .toList()) {
            wanted.remove(topic);
            if (canMove(topic)) {
                leaving.add(topic);
                journal.append(journal.write.topicGathered(topic.id()));
            }
        }
        // The second wait is for the sends that were under way.
        journal.whenApplied(() -> journal.whenApplied(this::onRecorded));
    }

    private void onRecorded() {
        leaving.removeIf(topic -> !topic.hasMoved());
        if (!leaving.isEmpty()) {
            LOG.info(
                    "topics gathered for a pattern: partition={} count={} first={}",
                    partition,
                    leaving.size(),
                    leaving.iterator().next().name().name());
            journal.applyTransient();
            overlapping.add(leaving::contains, journal.nowMs());
            leaving.clear();
        }
        retryOpens();
        dueMs = journal.nowMs();
        shell.continueSoon();
    }

    private void endRound() {
        round = 0;
        retryOpens();
    }

    private void retryOpens() {
        List<Runnable> held = List.copyOf(heldOpens);
        heldOpens.clear();
        held.forEach(Runnable::run);
    }
}
