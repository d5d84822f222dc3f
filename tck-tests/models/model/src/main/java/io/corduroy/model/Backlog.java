package io.corduroy.model;

import io.corduroy.model.History.Kind;
import io.corduroy.model.History.Layout;
import io.corduroy.model.History.Redelivery;
import io.corduroy.model.History.Source;
import io.corduroy.model.Model.Consumer;
import io.corduroy.model.Model.Session;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The unacknowledged messages of one queue or subscription, and the rules for their delivery. Prefetch is invisible to
 * an application, so a message is either held by a session or waiting. Numbers are sections of Jakarta Messaging 3.1.
 */
final class Backlog {
    private static final class Copy {
        final Sent sent;
        final String address;
        final int priority;
        final long sentAt;
        final @Nullable Group group;
        boolean owed;
        long acknowledgedAt;
        long waitingSince;
        long notBeforeMs;
        boolean delayed;
        boolean uncounted;
        int count;
        /** How many of its deliveries only the client knows of. */
        int unreported;

        @Nullable
        Session holder;

        @Nullable
        Consumer receiver;

        @Nullable
        Session returnedBy;

        /** The sessions whose present consumer received a later message while this one waited. */
        long passedBy;

        /** The sessions that may do so, because this one comes back from a competitor. */
        long mayPass;

        Copy(Sent sent, String address, int priority, boolean owed, long sentAt, @Nullable Group group) {
            this.sent = sent;
            this.address = address;
            this.priority = priority;
            this.owed = owed;
            this.sentAt = sentAt;
            this.group = group;
        }
    }

    private static final class Group {
        @Nullable
        Consumer owner;

        int held;
        boolean pinned;

        /** Messages with JMSXGroupSeq=-1 that were seen and have not ended the group yet. */
        int ends;

        /** Those of them that were acknowledged ahead of other messages of the group. */
        int acknowledgedEnds;

        boolean endedLast;

        /**
         * The consumer that has begun to settle the group's end. The broker moves the group later, when that is stored and the
         * prefetch is back. Only the next delivery shows that it has.
         */
        @Nullable
        Consumer endedBy;

        /** When the message was sent that the owner received last. */
        long lastSentAt;

        /** Messages sent before this time waited for the group to move, while those of other groups went on. */
        long movedAt;

        /** Set where {@link Deviation#GROUP_MOVES_EARLY} applies. */
        boolean unjudged;

        void take(Consumer consumer, Copy copy) {
            owner = consumer;
            endedBy = null;
            lastSentAt = copy.sentAt;
            held++;
            endedLast = copy.sent.closesGroup();
            ends += endedLast && copy.count == 0 ? 1 : 0;
            pinned = ends == 0;
        }
    }

    final Source source;
    final long createdAt;
    private final Model model;
    private final Layout layout;
    private boolean groupsPass;
    private final List<Consumer> consumers = new ArrayList<>();
    private final Map<Integer, Copy> copies = new HashMap<>();
    private final Map<Integer, Copy> acknowledged = new HashMap<>();
    private final Map<Session, List<Copy>> held = new HashMap<>();
    private final Map<String, Group> groups = new HashMap<>();
    private final NavigableSet<Copy> waiting = new TreeSet<>(
            Comparator.<Copy>comparingInt(copy -> -copy.priority).thenComparingInt(copy -> copy.sent.id()));

    Backlog(Model model, Source source) {
        this.model = model;
        this.source = source;
        createdAt = model.tick();
        layout = model.history.layout();
    }

    /** Takes a message if it belongs here. One that is not owed may arrive, and is judged if it does. */
    void add(Sent sent, long notBeforeMs, boolean owed) {
        for (String address : sent.addresses()) {
            if (source.addresses().contains(address) && source.selector().selects(sent)) {
                Group group = sent.group() == null ? null : groups.computeIfAbsent(sent.group(), name -> new Group());
                int priority = layout == Layout.STREAM ? 0 : sent.priority();
                Copy copy = new Copy(sent, address, priority, owed, model.tick(), group);
                copy.waitingSince = copy.sentAt;
                copy.notBeforeMs = notBeforeMs;
                copy.delayed = sent.delayMs() > 0;
                copies.put(sent.id(), copy);
                waiting.add(copy);
                if (group != null && sent.closesGroup()) {
                    group.unjudged |= deviates(Deviation.GROUP_MOVES_EARLY);
                }
            }
        }
    }

    void withdraw(Sent sent) {
        Copy copy = copies.remove(sent.id());
        if (copy != null) {
            waiting.remove(copy);
        }
    }

    void open(Consumer consumer) {
        for (Copy copy : waiting) {
            copy.passedBy &= ~consumer.session.bit;
            copy.mayPass = consumers.isEmpty() ? 0 : copy.mayPass; // without prefetch, everything is in order again
            if (!consumers.isEmpty() && copy.returnedBy != null && model.history.redelivery() == Redelivery.BLOCKING) {
                copy.mayPass |= ~copy.returnedBy.bit; // other sessions' workers go on during the delay
            }
        }
        consumers.add(consumer);
        groupsPass |= consumers.size() > 1 && deviates(Deviation.GROUP_PASSES_OTHERS);
    }

    /** Returns whether it was the last consumer. */
    boolean close(Consumer consumer) {
        consumers.remove(consumer);
        releasePrefetch(consumer);
        if (deviates(Deviation.CLOSE_FORGETS) || delaysPrefetch()) {
            forgetOrder(deviates(Deviation.CLOSE_FORGETS));
        }
        for (Group group : groups.values()) {
            boolean held = group.owner == consumer && group.held > 0;
            group.movedAt = held ? Long.MAX_VALUE : group.movedAt;
            group.unjudged |= (held || !consumers.isEmpty()) && deviates(Deviation.GROUP_MOVES_EARLY);
        }
        return consumers.isEmpty();
    }

    /** What the session has settled without confirmation is in doubt (6.2.12). Returns its consumers. */
    List<Consumer> disconnect(Session session) {
        for (Copy copy : List.copyOf(acknowledged.values())) {
            if (copy.holder == session && copy.acknowledgedAt >= session.confirmedAt) {
                restore(copy, session);
            }
        }
        waiting.stream().filter(copy -> copy.returnedBy == session).forEach(copy -> copy.notBeforeMs = 0);
        return consumers.stream().filter(own -> own.session == session).toList();
    }

    private void restore(Copy copy, Session holder) {
        copies.put(copy.sent.id(), copy);
        acknowledged.remove(copy.sent.id());
        held.computeIfAbsent(holder, absent -> new ArrayList<>()).add(copy);
        copy.owed = false;
        if (copy.group != null) {
            copy.group.held++;
            copy.group.unjudged |= copy.sent.closesGroup();
        }
    }

    /** A disconnected client may have acknowledged the message just in time. */
    Sent deliverLate(Consumer consumer, int id) {
        Copy copy = copies.containsKey(id) ? copies.get(id) : acknowledged.get(id);
        if (copy == null) {
            throw new Violation("unexpected", consumer + " got #" + id + ", which was not sent to it");
        }
        copy.owed &= !consumer.session.acknowledgesAtOnce;
        return copy.sent;
    }

    private void releasePrefetch(Consumer consumer) {
        long competitors = 0;
        for (Consumer other : consumers) {
            competitors |= other == consumer ? 0 : other.session.bit;
        }
        // A competitor that gets them late can return them to a later consumer of the closing one's session.
        long takers = competitors == 0 ? 0 : competitors | consumer.session.bit;
        for (Copy copy : waiting) {
            copy.mayPass |= consumer.selector.selects(copy.sent) ? takers : 0;
        }
    }

    private boolean delaysPrefetch() {
        return deviates(Deviation.DELAY_HOLDS_PREFETCH) && model.history.redelivery() == Redelivery.DELAYED;
    }

    /** For peers only. */
    private void forgetOrder(boolean andCount) {
        for (Copy copy : waiting) {
            copy.delayed = true;
            copy.uncounted |= andCount;
            copy.notBeforeMs = andCount ? 0 : copy.notBeforeMs;
            if (copy.group != null) {
                copy.group.unjudged = true;
            }
        }
    }

    Sent deliver(Consumer consumer, int id, boolean redelivered, int count, long nowMs) {
        Session session = consumer.session;
        Copy copy = copies.get(id);
        if (copy == null) {
            throw new Violation("unexpected", consumer + " got #" + id + ", which is acknowledged or not sent to it");
        }
        releaseIfClosing(copy.holder, session);
        require(consumers.contains(consumer) && session.running, "stopped", consumer, copy, "while stopped or closed");
        require(copy.holder == null, "duplicate", consumer, copy, "while a session holds it");
        require(consumer.selector.selects(copy.sent), "selector", consumer, copy, "against its selector");
        boolean forgotten =
                deviates(Deviation.CLOSE_FORGETS_ROLLBACKS) && copy.receiver != null && copy.receiver.closing;
        require(nowMs >= copy.notBeforeMs || forgotten, "early", consumer, copy, "before its delay ended");
        boolean counted = model.overcounts ? count > copy.count : count == copy.count + 1; // 3.4.7, 3.5.11
        // A rollback whose response is lost with the connection is repeated, and may count twice (3.5.11).
        counted |= model.precedesFault(copy.sentAt) && copy.returnedBy != null && count == copy.count + 2;
        counted |= forgotten
                && count > (Objects.requireNonNull(copy.receiver).closesWithOthers ? 0 : 1)
                && count <= copy.count + 1;
        counted |= count <= copy.count
                && count > copy.count - copy.unreported
                && (copy.receiver != consumer || copy.delayed);
        if (redelivered != count > 1 || !(counted || copy.uncounted || closingForgets())) {
            String seen = "with JMSRedelivered=" + redelivered + " and count " + count + " after count " + copy.count;
            throw violation("count", consumer, copy, seen);
        }
        if (copy.group != null) {
            judgeGroup(consumer, copy, copy.group);
        }
        judgeOrder(consumer, copy);
        if (copy.group != null) {
            copy.group.take(consumer, copy);
        }
        waiting.remove(copy);
        held.computeIfAbsent(session, absent -> new ArrayList<>()).add(copy);
        copy.holder = session;
        copy.receiver = consumer;
        copy.count = count;
        return copy.sent;
    }

    private boolean closingForgets() {
        return deviates(Deviation.CLOSE_FORGETS) && consumers.stream().anyMatch(any -> any.closing);
    }

    /** A competitor can get a session's messages before its {@code close} returns. */
    private void releaseIfClosing(@Nullable Session holder, Session receiver) {
        if (holder != null && holder != receiver && holder.closing) {
            release(holder, 0);
        }
    }

    private void judgeGroup(Consumer consumer, Copy copy, Group group) {
        if (group.endedBy != null && group.endedBy != consumer) {
            group.movedAt = Math.max(group.movedAt, model.tick());
        }
        Consumer owner = group.owner;
        if (owner != null && owner != consumer) {
            releaseIfClosing(owner.session, consumer.session);
            group.unjudged |= owner.closing && deviates(Deviation.GROUP_MOVES_EARLY);
            // A broker that dispatched both messages knows the owner.
            boolean forgotten = model.precedesFault(Math.min(group.lastSentAt, copy.sentAt));
            boolean free = group.held == 0 || owner.session == consumer.session || mayHaveLostAllHeld(group);
            boolean ended = !group.pinned || owner.closing || forgotten;
            require(group.unjudged || (free && ended), "group", consumer, copy, "while " + owner + " has the group");
            boolean waitedForDelay =
                    copy.returnedBy == owner.session && model.history.redelivery() == Redelivery.BLOCKING;
            if (forgotten || waitedForDelay) { // it brings its older messages along
                group.movedAt = Math.max(group.movedAt, model.tick());
            }
        }
    }

    /** A broker cannot keep a group for messages that it lost in a restart. */
    private boolean mayHaveLostAllHeld(Group group) {
        return model.restarted
                && held.values().stream().flatMap(List::stream).noneMatch(copy -> copy.group == group && isOwed(copy));
    }

    /**
     * An earlier message that still waits is a violation at once if no competitor can have prefetched it, or if it is
     * of the same group. Otherwise it is one if that message later arrives at the same consumer (4.1.2, 6.2.9, 6.2.10).
     */
    private void judgeOrder(Consumer consumer, Copy copy) {
        if ((copy.passedBy & consumer.session.bit) != 0 && !copy.delayed && !mayPass(consumer, copy)) {
            throw violation("order", consumer, copy, "after a later message");
        }
        if (consumers.stream().anyMatch(other -> other != consumer && other.closing)) {
            copy.mayPass |= copy.passedBy & consumer.session.bit; // as if that close had returned already
        }
        for (Copy ahead : waiting.headSet(copy, false)) {
            if (!consumer.selector.selects(ahead.sent)) {
                continue;
            }
            if (precedesInGroup(ahead, copy) && isOwed(ahead)) {
                throw violation("group order", consumer, copy, "before " + ahead.sent);
            }
            if (precedes(ahead, copy)) {
                if (isOwed(ahead) && isOnlyTaker(consumer, ahead) && !mayPass(consumer, ahead)) {
                    throw violation("order", consumer, copy, "before " + ahead.sent);
                }
                ahead.passedBy |= ahead.priority == copy.priority ? consumer.session.bit : 0;
            } else if (outranks(ahead, copy, consumer) && isOnlyTaker(consumer, ahead) && !mayPass(consumer, ahead)) {
                throw violation("priority", consumer, copy, "before " + ahead.sent);
            }
        }
    }

    /** 6.2.9.2: only a higher priority, another delivery mode or a delay lets a session's later message pass. */
    private boolean precedes(Copy first, Copy second) {
        return first.sent.producer() == second.sent.producer()
                && first.sent.id() < second.sent.id()
                && first.address.equals(second.address)
                && (first.sent.persistent() == second.sent.persistent() || layout == Layout.STREAM)
                && !first.delayed
                && !second.delayed
                && (first.group == second.group || !(model.partitioned || groupsPass));
    }

    /** A group keeps its order across consumers, redelivery delays and the topics of a pattern or list. */
    private boolean precedesInGroup(Copy first, Copy second) {
        return first.group != null
                && first.group == second.group
                && !first.group.unjudged
                && first.sent.producer() == second.sent.producer();
    }

    /** 3.4.10: a backlog that was stored before its consumer opened is delivered by priority. */
    private boolean outranks(Copy first, Copy second, Consumer consumer) {
        return first.priority > second.priority
                && (layout == Layout.QUEUE || layout == Layout.TOPIC)
                && !model.partitioned
                && first.waitingSince < consumer.openedAt
                && first.sent.persistent()
                && !first.delayed
                && isOwed(first);
    }

    private boolean mayPass(Consumer consumer, Copy copy) {
        return (copy.mayPass & consumer.session.bit) != 0
                || (copy.group != null && (copy.sentAt < copy.group.movedAt || copy.group.unjudged))
                || consumers.stream().anyMatch(other -> other != consumer && other.closing);
    }

    private boolean isOnlyTaker(Consumer consumer, Copy copy) {
        for (Consumer other : consumers) {
            if (other != consumer && other.selector.selects(copy.sent)) {
                return false;
            }
        }
        return true;
    }

    /** 7.7, 8.3: a restart may lose non-persistent messages and those of a non-durable subscription; some providers must say so. */
    private boolean isOwed(Copy copy) {
        boolean stored = copy.sent.persistent() || layout == Layout.STREAM;
        boolean durable = source.kind().outlivesConsumers() || source.kind() == Kind.READER;
        boolean untold =
                source.kind() == Kind.NON_DURABLE && consumers.stream().anyMatch(only -> only.session.learnsOfGaps);
        return copy.owed && (!model.restarted || (stored && (durable || untold)));
    }

    void acknowledge(Session session) {
        if (!session.disconnected) {
            settle(session, any -> true).forEach(copy -> remove(copy, session));
        }
    }

    void acknowledge(Session session, int id) {
        Copy copy = copies.get(id);
        if (copy != null
                && !session.disconnected
                && held.containsKey(session)
                && held.get(session).remove(copy)) {
            onSettled(copy);
            remove(copy, session);
        }
    }

    /** A group ends only when none of its messages is held any more. */
    private void remove(Copy copy, Session session) {
        copy.acknowledgedAt = session.acknowledgedAt;
        acknowledged.put(copy.sent.id(), copy);
        copies.remove(copy.sent.id());
        Group group = copy.group;
        if (group != null) {
            group.acknowledgedEnds += copy.sent.closesGroup() ? 1 : 0;
            if (group.acknowledgedEnds > 0 && group.held == 0) {
                group.ends -= group.acknowledgedEnds;
                group.acknowledgedEnds = 0;
                group.owner = group.endedLast ? null : group.owner;
            }
        }
    }

    /** Returns what a session holds: by a rollback at the given time, or by its close. */
    void release(Session session, long nowMs) {
        release(session, any -> true, nowMs);
    }

    void release(Consumer consumer, long nowMs) {
        release(consumer.session, copy -> copy.receiver == consumer, nowMs);
    }

    /** The client goes on with its prefetch, also in the message's group. */
    void releaseUnseen(Consumer consumer) {
        for (Copy copy : held.getOrDefault(consumer.session, List.of())) {
            copy.delayed = true;
            if (copy.group != null) {
                copy.group.unjudged = true;
            }
        }
        release(consumer, 0);
    }

    private void release(Session session, Predicate<Copy> which, long nowMs) {
        boolean local = session.recoversLocally && !session.closing;
        Redelivery redelivery = source.kind() == Kind.READER ? Redelivery.IMMEDIATE : model.history.redelivery();
        List<Copy> returned = settle(session, which);
        if (returned.isEmpty() && session.mayChargeUnseen && !session.closing && redelivery == Redelivery.DELAYED) {
            waiting.forEach(copy -> copy.delayed = true); // whichever is counted also waits
        }
        for (Copy copy : returned) {
            copy.holder = null;
            copy.uncounted |= session.uncounted;
            copy.unreported += local ? 1 : 0;
            copy.returnedBy = session;
            copy.waitingSince = model.tick();
            copy.notBeforeMs = redelivery == Redelivery.IMMEDIATE || local || session.disconnected
                    ? 0
                    : nowMs + History.REDELIVERY_DELAY_MS;
            if (session.uncounted && !session.closing && deviates(Deviation.INDIVIDUAL_UNSEEN)) {
                copy.notBeforeMs = 0;
                if (copy.group != null) {
                    copy.group.pinned = false;
                    copy.group.movedAt = Long.MAX_VALUE;
                }
            }
            copy.passedBy = 0;
            copy.mayPass |= ~session.bit;
            copy.delayed |= redelivery == Redelivery.DELAYED;
            if (copy.group != null && copy.delayed) {
                copy.group.movedAt = Long.MAX_VALUE;
                copy.group.unjudged |= deviates(Deviation.GROUP_MOVES_EARLY);
            }
            waiting.add(copy);
        }
        if (delaysPrefetch()) {
            forgetOrder(false);
        }
        if (deviates(Deviation.ROLLBACK_RELEASES_PREFETCH)) {
            consumers.stream().filter(own -> own.session == session).forEach(this::releasePrefetch);
        }
    }

    private List<Copy> settle(Session session, Predicate<Copy> which) {
        List<Copy> all = held.getOrDefault(session, new ArrayList<>());
        List<Copy> settled = all.stream().filter(which).toList();
        all.removeIf(which);
        settled.forEach(this::onSettled);
        return settled;
    }

    private void onSettled(Copy copy) {
        Group group = copy.group;
        if (group != null) {
            group.held--;
            if ((copy.sent.closesGroup() || group.acknowledgedEnds > 0) && consumers.size() > 1) {
                group.endedBy = copy.receiver;
                group.movedAt = Math.max(group.movedAt, model.tick());
            }
        }
    }

    /** A waiting message is due if a running consumer selects it, and no stopped consumer or group can hold it. */
    Optional<Sent> due(@Nullable Session at) {
        if (deviates(Deviation.GROUP_BLOCKS_OTHERS)
                && !groups.isEmpty()
                && consumers.size() > 1
                && (at != null || consumers.stream().anyMatch(any -> !any.session.running))) {
            return Optional.empty();
        }
        Set<Group> blocked = new HashSet<>();
        for (Copy copy : waiting) {
            if (copy.group != null && (isBlocked(copy.group) || mayBeWithStopped(copy))) {
                blocked.add(copy.group);
            }
        }
        for (Copy copy : waiting) {
            if (isOwed(copy) && !blocked.contains(copy.group) && !mayBeWithStopped(copy)) {
                for (Consumer consumer : consumers) {
                    if (consumer.session.running
                            && consumer.selector.selects(copy.sent)
                            && (at == null || (consumer.session == at && isOnlyTaker(consumer, copy)))) {
                        return Optional.of(copy.sent);
                    }
                }
            }
        }
        return Optional.empty();
    }

    private boolean isBlocked(Group group) {
        Consumer owner = group.owner;
        if (group.unjudged && consumers.stream().anyMatch(any -> !any.session.running)) {
            return true;
        }
        if (owner == null) {
            return false;
        }
        boolean moving = owner.closing || (group.ends > 0 && consumers.size() > 1);
        return (moving && group.held > 0) || (!owner.closing && !owner.session.running);
    }

    private boolean mayBeWithStopped(Copy copy) {
        for (Consumer consumer : consumers) {
            Session session = consumer.session;
            if (!session.running
                    && consumer.selector.selects(copy.sent)
                    && (copy.waitingSince < session.stoppedAt
                            || copy.returnedBy == session
                            // A new leader does not know which of the earlier consumers had it.
                            || model.precedesFault(Math.max(copy.sentAt, consumer.openedAt))
                            || deviates(Deviation.PREFETCH_WHILE_STOPPED))) {
                return true;
            }
        }
        return false;
    }

    private boolean deviates(Deviation deviation) {
        return model.deviations.contains(deviation);
    }

    private static void require(boolean condition, String rule, Consumer consumer, Copy copy, String otherwise) {
        if (!condition) {
            throw violation(rule, consumer, copy, otherwise);
        }
    }

    private static Violation violation(String rule, Consumer consumer, Copy copy, String how) {
        return new Violation(rule, consumer + " got " + copy.sent + " " + how);
    }
}
