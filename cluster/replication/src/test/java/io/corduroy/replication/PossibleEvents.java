package io.corduroy.replication;

import io.corduroy.log.FlushTask;
import io.corduroy.log.ReadTask;
import io.corduroy.replication.ModelEvent.Kind;
import io.corduroy.replication.PeerMessage.AppendAnswer;
import io.corduroy.replication.PeerMessage.AppendRequest;
import io.corduroy.replication.PeerMessage.TakeOver;
import io.corduroy.replication.PeerMessage.VoteAnswer;
import io.corduroy.replication.PeerMessage.VoteRequest;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The possible events within a bound: some at any time, and each message once it has been sent. */
final class PossibleEvents {
    /** Who does not vote learns. */
    private static final List<Membership> MEMBERSHIPS = List.of(
            Membership.of(0, 1, 2),
            new Membership(List.of(0, 1), List.of(2)),
            new Membership(List.of(0, 2), List.of(1)),
            new Membership(List.of(1, 2), List.of(0)),
            new Membership(List.of(0), List.of(1, 2)),
            new Membership(List.of(1), List.of(0, 2)),
            new Membership(List.of(2), List.of(0, 1)));

    private final List<ModelEvent> all = new ArrayList<>();
    private final Map<Object, ModelEvent> known = new HashMap<>();
    private final List<BitSet> ofNode = new ArrayList<>();
    private final BitSet atAnyTime;

    PossibleEvents(SearchBound bound) {
        for (int node = 0; node < LoneNode.NODES; node++) {
            ofNode.add(new BitSet());
        }
        for (int node = 0; node < LoneNode.NODES; node++) {
            addWhatIsAlwaysPossible(node, bound);
        }
        atAnyTime = new BitSet();
        atAnyTime.set(0, all.size());
    }

    private void addWhatIsAlwaysPossible(int node, SearchBound bound) {
        for (long epoch = 1; epoch <= bound.epochs(); epoch++) {
            for (int nominee = 0; nominee < LoneNode.NODES; nominee++) {
                nomination(node, epoch, nominee);
            }
        }
        clock(node);
        if (bound.isFragile(node)) {
            add(node, Kind.DISK, "has saved a promise", lone -> lone.finish(StoredVote.class));
            add(node, Kind.DISK, "has flushed its log", lone -> lone.finish(FlushTask.class));
            add(node, Kind.DISK, "has read from its log", lone -> lone.finish(ReadTask.class));
            add(node, Kind.POWER_CUT, "loses its power and starts again", LoneNode::cutPower);
        }
        if (bound.diskLosses() > 0) {
            diskLoss(node);
        }
        if (bound.appends() > 0) {
            add(node, Kind.APPEND, "appends something", LoneNode::append);
        }
        if (bound.changesOfVoters() > 0) {
            for (Membership membership : MEMBERSHIPS) {
                changeOfVoters(node, membership);
            }
        }
    }

    private ModelEvent add(int node, Kind kind, String words, Consumer<LoneNode> effect) {
        return add(List.of(node, words), node, kind, node, words, effect);
    }

    private ModelEvent add(Object key, int node, Kind kind, int from, String words, Consumer<LoneNode> effect) {
        ModelEvent former = known.get(key);
        if (former != null) {
            return former;
        }
        ModelEvent added = new ModelEvent(all.size(), node, kind, from, words, effect);
        all.add(added);
        known.put(key, added);
        ofNode.get(node).set(added.number);
        return added;
    }

    /** A node learns of a nomination. */
    ModelEvent nomination(int node, long epoch, int nominee) {
        String words = "hears that node " + nominee + " is nominated for epoch " + epoch;
        return add(node, Kind.NOMINATION, words, lone -> lone.hearNomination(epoch, nominee));
    }

    ModelEvent clock(int node) {
        return add(node, Kind.CLOCK, "looks at its clock", LoneNode::tick);
    }

    ModelEvent changeOfVoters(int node, Membership to) {
        String words = "is asked to let " + to.voters() + " vote";
        return add(node, Kind.CHANGE_OF_VOTERS, words, lone -> lone.changeMembership(to));
    }

    ModelEvent diskLoss(int node) {
        return add(node, Kind.DISK_LOSS, "loses its disk and starts again with an empty one", LoneNode::loseDisk);
    }

    /** A message arrives. It is the same one if all that it says is the same. */
    ModelEvent arrival(int from, int to, PeerMessage message) {
        Object key = Fingerprint.of(List.of(from, to, message));
        ModelEvent former = known.get(key);
        if (former != null) {
            return former;
        }
        String words = "hears from node " + from + ": " + words(message);
        return add(key, to, Kind.ARRIVAL, from, words, lone -> lone.hear(from, message));
    }

    /** The same thing, as another search knows it. */
    ModelEvent like(ModelEvent other, PossibleEvents others) {
        for (Map.Entry<Object, ModelEvent> entry : others.known.entrySet()) {
            ModelEvent mine = entry.getValue() == other ? known.get(entry.getKey()) : null;
            if (mine != null) {
                return mine;
            }
        }
        throw new IllegalArgumentException("here it can not happen that " + other);
    }

    BitSet atAnyTime() {
        return atAnyTime;
    }

    BitSet ofNode(int node) {
        return ofNode.get(node);
    }

    ModelEvent get(int number) {
        return all.get(number);
    }

    private static String words(PeerMessage message) {
        if (message instanceof VoteRequest ask) {
            return (ask.preVote() ? "would you elect me" : "elect me") + " for epoch " + ask.epoch()
                    + "? My log ends at " + ask.endPosition() + " in epoch " + ask.lastEpoch()
                    + (ask.released() > 0 ? ", and the leader of epoch " + ask.released() + " has stopped for me" : "");
        }
        if (message instanceof VoteAnswer vote) {
            return (vote.granted() ? "yes" : "no") + (vote.preVote() ? ", I would" : "") + ", for epoch "
                    + vote.asked();
        }
        if (message instanceof AppendRequest request) {
            return "I lead in epoch " + request.epoch() + " and have committed " + request.commitPosition()
                    + "; behind position " + request.position() + " of epoch " + request.previousEpoch() + " comes "
                    + (request.batches().isEmpty() ? "nothing" : request.batches());
        }
        if (message instanceof AppendAnswer response) {
            return response.matches()
                    ? "in epoch " + response.epoch() + " I have what you have, up to " + response.matchPosition()
                    : "no, I am in epoch " + response.epoch() + "; try position " + response.tryPosition();
        }
        if (message instanceof TakeOver released) {
            return "I have stopped leading in epoch " + released.epoch() + ", it is your turn";
        }
        return message.toString();
    }
}
