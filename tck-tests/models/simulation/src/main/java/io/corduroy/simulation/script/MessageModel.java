package io.corduroy.simulation.script;

import io.corduroy.protocol.DestinationName;
import io.corduroy.simulation.history.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What the consumers of a workload's queues may see: each message once in each queue that it is routed to and in no other,
 * a transaction whole or not at all, repetitions flagged, and nothing after its acknowledgment.
 */
public final class MessageModel {
    private static final int SHOWN = 5;

    private final Consumer<String> violated;
    private final long firstNumber;
    private final List<Message> messages = new ArrayList<>();
    private final Map<String, Long> lastInOrder = new HashMap<>();

    /** Messages that arrive together or not at all: those of a transaction, or a single one. */
    public static final class Unit {
        private Outcome outcome = Outcome.UNKNOWN;
        private boolean requested;
        private boolean seen;
    }

    /** A message as its sender knows it. */
    public static final class Message {
        public final long number;
        public final DestinationName destination;
        public final boolean persistent;
        private final String sender;
        private final Unit unit;
        private final Map<DestinationName, Copy> copies = new TreeMap<>();
        private boolean grouped;

        private Message(long number, DestinationName destination, boolean persistent, String sender, Unit unit) {
            this.number = number;
            this.destination = destination;
            this.persistent = persistent;
            this.sender = sender;
            this.unit = unit;
        }

        /** The message may arrive in a queue; if {@code owed}, it must, provided that its unit takes effect. */
        public void routeTo(DestinationName queue, boolean owed) {
            copies.put(queue, new Copy(owed));
        }

        /** The message belongs to its sender's group, which keeps its order across destinations. */
        public void joinGroup() {
            grouped = true;
        }

        @Override
        public String toString() {
            return "message " + number + " to " + destination + (persistent ? " (" : " (non-persistent, ")
                    + unit.outcome + ")";
        }
    }

    /** A message in one queue. */
    private static final class Copy {
        final boolean owed;
        final Set<String> acknowledgedBy = new HashSet<>(2);
        String place = "";
        boolean seenUnflagged;
        boolean acknowledging;
        int acknowledgedCount = Integer.MAX_VALUE;

        Copy(boolean owed) {
            this.owed = owed;
        }
    }

    /**
     * A delivery as an application saw it.
     *
     * @param place the entry of the queue, which a redelivery shares and a second copy does not
     */
    public record Sight(String receiver, DestinationName queue, long number, String place, int deliveryCount) {}

    /**
     * Begins with nothing sent.
     *
     * @param firstNumber apart from the numbers of other workloads
     */
    public MessageModel(Consumer<String> violated, long firstNumber) {
        this.violated = violated;
        this.firstNumber = firstNumber;
    }

    public Message sending(String sender, DestinationName destination, boolean persistent, Unit unit) {
        Message message = new Message(firstNumber + messages.size(), destination, persistent, sender, unit);
        messages.add(message);
        return message;
    }

    /** The send or commit is requested: from now on the messages may be seen. */
    public void requested(Unit unit) {
        unit.requested = true;
    }

    public void ended(Unit unit, Outcome outcome) {
        unit.outcome = outcome;
        if (outcome == Outcome.VOID && unit.seen) {
            violated.accept("delivered, and then refused or rolled back: "
                    + messages.stream()
                            .filter(each -> each.unit == unit)
                            .limit(SHOWN)
                            .toList());
        }
    }

    /**
     * Judges a delivery.
     *
     * @param ordered whether the receiver is the only one of its queue
     */
    public void onSeen(Sight sight, boolean ordered) {
        Message message = messageOf(sight);
        Copy copy = message == null ? null : message.copies.get(sight.queue);
        if (message == null || copy == null) {
            violated.accept("not routed there, and delivered: " + sight);
            return;
        }
        if (!message.unit.requested || message.unit.outcome == Outcome.VOID) {
            violated.accept("refused, rolled back or uncommitted, and delivered: " + message + " as " + sight);
        }
        message.unit.seen = true;
        if (copy.place.isEmpty()) {
            copy.place = sight.place;
            String scope = message.grouped ? "group" : message.destination.toString();
            String key = sight.queue + " " + message.sender + " " + scope + " " + message.persistent;
            long last = lastInOrder.merge(key, message.number, Math::max);
            if (ordered && last != message.number) {
                violated.accept("out of order: " + message + " after message " + last + " as " + sight);
            }
        } else if (!copy.place.equals(sight.place)) {
            violated.accept("twice in a queue: " + message + " at " + copy.place + " and as " + sight);
        } else if (copy.acknowledgedBy.contains(sight.receiver) || sight.deliveryCount > copy.acknowledgedCount) {
            violated.accept("acknowledged, and delivered again: " + message + " as " + sight);
        } else if (copy.seenUnflagged && sight.deliveryCount == 1) {
            violated.accept("seen before and not flagged: " + message + " as " + sight);
        }
        copy.seenUnflagged |= sight.deliveryCount == 1;
    }

    /** The acknowledgment is requested. Even if it fails, the message need not come again. */
    public void onAcknowledging(Sight sight) {
        copyOf(sight).ifPresent(copy -> copy.acknowledging = true);
    }

    public void onAcknowledged(Sight sight) {
        copyOf(sight).ifPresent(copy -> {
            copy.acknowledgedBy.add(sight.receiver);
            copy.acknowledgedCount = copy.acknowledgedBy.size() == 1
                    ? sight.deliveryCount
                    : Math.max(copy.acknowledgedCount, sight.deliveryCount);
        });
    }

    /**
     * The first few messages that are still owed. A unit has taken effect if it was confirmed or any part of it was seen.
     *
     * @param withNonPersistent whether non-persistent messages are owed too
     */
    public List<String> missing(boolean withNonPersistent) {
        return messages.stream()
                .filter(each -> each.unit.outcome == Outcome.CONFIRMED || each.unit.seen)
                .filter(each -> each.persistent || withNonPersistent)
                .flatMap(each -> each.copies.entrySet().stream()
                        .filter(copy -> copy.getValue().owed && !copy.getValue().acknowledging)
                        .map(copy -> each + " in " + copy.getKey()))
                .limit(SHOWN)
                .toList();
    }

    private @Nullable Message messageOf(Sight sight) {
        long index = sight.number - firstNumber;
        return index < 0 || index >= messages.size() ? null : messages.get((int) index);
    }

    private Optional<Copy> copyOf(Sight sight) {
        return Optional.ofNullable(messageOf(sight)).map(message -> message.copies.get(sight.queue));
    }
}
