package io.corduroy.broker.admin;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.destination.TopicGathering;
import io.corduroy.broker.destination.TopicMoves;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.journal.PartitionContext;
import io.corduroy.broker.record.IdleSettings;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes idle queues and topics without rejecting a send. A send names its destination by a cached ID, so in a
 * <i>round</i> every client that may have the ID gives it up first. Its earlier sends arrive before its response, and
 * its later ones follow an open. Either cancels the deletion, and an open that is too late for that waits and creates
 * the destination again.
 *
 * <p>This state is transient. See decisions/0120-destination-rules.md.
 */
public final class IdleDestinations {

    private static final Logger LOG = LoggerFactory.getLogger(IdleDestinations.class);
    /** After this time, whatever a silent client may know stays until another round. */
    private static final int MAX_WAIT_MS = 5_000;

    private static final int CLIENTS_PER_TURN = 64;
    private static final int DELETIONS_PER_TURN = 32;
    /** The rounds of {@link TopicMoves} have the same response, and count from 1. */
    private static final long FIRST_ROUND = 1L << 40;

    private final PartitionContext context;
    private final PartitionState state;
    private final Journal journal;
    private final IdleRules rules;
    private final TopicMoves moves;
    private final ArrayDeque<Destination> candidates = new ArrayDeque<>();
    private final ArrayDeque<AttachedClient> unasked = new ArrayDeque<>();
    private final Set<AttachedClient> asked = new LinkedHashSet<>();
    /** Those whose deletion is appended and not yet applied; for look-ups only. */
    private final Set<DestinationName> leaving = new HashSet<>();

    private boolean inRound;
    private long round = FIRST_ROUND;
    private long giveUpMs;
    private boolean earlierRecordsApplied;
    /** The {@link AttachedClient#knownIds} of the clients that cannot be asked or have not responded. */
    private long keptIds;

    IdleDestinations(PartitionContext context, IdleRules rules, TopicMoves moves) {
        this.context = context;
        this.state = context.state();
        this.journal = context.journal();
        this.rules = rules;
        this.moves = moves;
    }

    void offer(Destination destination) {
        if (isDue(destination) && returnsInPlace(destination.name())) {
            destination.setIdleCandidate(true);
            candidates.add(destination);
        }
    }

    /** A wildcard subscription needs the topic for the {@code JMSDestination} of its backlog. */
    private boolean isDue(Destination destination) {
        return !destination.isDeleted()
                && destination.deleteAfterIdleMs() > 0
                && (destination.isQueue() || destination.subscriptions().isEmpty())
                && rules.idleMs(destination) >= destination.deleteAfterIdleMs()
                && !destination.isBound()
                && !destination.settings().paused()
                && !state.routes().any(destination, each -> IdleRules.messagesOf(each) > 0)
                && state.operations().preparedOn(destination.name()).isEmpty();
    }

    /** A send may have chosen this log partition already, so the destination must not be created again elsewhere. */
    private boolean returnsInPlace(DestinationName name) {
        return IdleSettings.isDeletable(name, journal.settings.configured(name))
                && (context.partition() == QueueLayout.GATHERING_PARTITION
                        || TopicGathering.settingsFor(name, Map.of(), state, journal)
                                .isEmpty());
    }

    boolean isFull() {
        return candidates.size() >= ServerFrame.ForgetDestinations.MAX_IDS;
    }

    boolean isInRound() {
        return inRound;
    }

    /** A client that the log does not know forgets all IDs when it attaches. */
    void beginRound() {
        if (candidates.isEmpty()) {
            return;
        }
        inRound = true;
        round++;
        keptIds = 0;
        giveUpMs = state.uses().nowMs() + MAX_WAIT_MS;
        for (AttachedClient client : rules.clients().all()) {
            if (client.client == null || client.detaching) {
                continue;
            }
            if (client.attached) {
                unasked.add(client);
            } else {
                keptIds |= client.knownIds;
            }
        }
        candidates.removeIf(each -> isAmong(each, keptIds));
        earlierRecordsApplied = false;
        journal.whenApplied(() -> earlierRecordsApplied = true);
        context.shell().continueSoon();
    }

    private static boolean isAmong(Destination destination, long ids) {
        return (ids & (1L << destination.id())) != 0;
    }

    void advance() {
        if (!unasked.isEmpty()) {
            for (int i = 0; i < CLIENTS_PER_TURN && !unasked.isEmpty(); i++) {
                ask(unasked.remove());
            }
            context.shell().continueSoon();
        } else if (haveResponded() && earlierRecordsApplied && leaving.isEmpty()) {
            deleteSome();
            inRound = !candidates.isEmpty() || !leaving.isEmpty();
            context.shell().continueSoon();
        }
    }

    private void ask(AttachedClient client) {
        List<Integer> ids = candidates.stream()
                .filter(each -> isAmong(each, client.knownIds))
                .map(Destination::id)
                .toList();
        if (ids.isEmpty() || client.detaching) {
            return;
        }
        if (client.attached && client.link.isWritable()) {
            asked.add(client);
            client.link.send(new ServerFrame.ForgetDestinations(context.partition(), round, ids));
        } else {
            keptIds |= client.knownIds;
        }
    }

    public void onForgotten(AttachedClient client, long confirmedRound) {
        if (confirmedRound == round) {
            asked.remove(client);
        }
    }

    private boolean haveResponded() {
        for (Iterator<AttachedClient> each = asked.iterator(); each.hasNext(); each.remove()) {
            AttachedClient client = each.next();
            if (client.connected && client.attached && state.uses().nowMs() < giveUpMs) {
                return false;
            }
            keptIds |= client.detaching ? 0 : client.knownIds;
        }
        return true;
    }

    private void deleteSome() {
        journal.applyTransient();
        // Each check visits the sends of all open transactions.
        for (int left = state.transactions().isEmpty() ? DELETIONS_PER_TURN : 4;
                left > 0 && !candidates.isEmpty();
                left--) {
            Destination next = candidates.remove();
            if (next.isIdleCandidate()
                    && !isAmong(next, keptIds)
                    && isDue(next)
                    && returnsInPlace(next.name())
                    && (next.isQueue() || !moves.isBusy())
                    && rules.obstacle(next).isEmpty()) {
                leaving.add(next.name());
                next.abandon();
                journal.append(journal.write.destinationDeleted(next.id()));
                journal.whenApplied(() -> {
                    leaving.remove(next.name());
                    LOG.debug("idle destination deleted: destination={}", next.name());
                });
            }
        }
    }

    /** Whether a command must wait, because it could find a destination whose deletion is appended. */
    public boolean delays(ClientFrame.Command command) {
        return !leaving.isEmpty()
                && (command instanceof ClientFrame.Admin
                        || (command instanceof ClientFrame.OpenDestination open
                                && leaving.contains(open.destination())));
    }
}
