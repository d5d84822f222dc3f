package io.corduroy.model;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What some applications do, whichever provider they use. A step that does not apply, such as a commit on a closed
 * connection, is skipped, so any part of a history is a history too.
 *
 * @param partitioned whether the queue or stream has several partitions, where the provider offers that
 * @param targets what producers send to: one address, or the members of a composite
 * @param groups the number of message groups
 */
record History(
        long seed,
        Layout layout,
        boolean partitioned,
        Redelivery redelivery,
        int groups,
        List<Trait> traits,
        List<List<String>> targets,
        List<Source> sources,
        List<Mode> producers,
        List<Client> clients,
        List<Step> steps) {
    static final int REDELIVERY_DELAY_MS = 20;

    enum Layout {
        QUEUE,
        TOPIC,
        STREAM,
        WILDCARD,
        VIRTUAL_TOPIC,
        COMPOSITE;

        boolean isRouted() {
            return this == WILDCARD || this == VIRTUAL_TOPIC || this == COMPOSITE;
        }
    }

    enum Redelivery {
        IMMEDIATE,
        DELAYED,
        BLOCKING
    }

    /** What the messages may have. */
    enum Trait {
        PRIORITIES,
        NON_PERSISTENT,
        DELAYS,
        GROUP_ENDS,
        LARGE_BODIES
    }

    enum Mode {
        AUTO,
        DUPS_OK,
        CLIENT,
        /**
         * Not in the specification: each message is acknowledged individually, and an exception in a listener recovers.
         */
        INDIVIDUAL,
        TRANSACTED,
        XA;

        boolean isAutomatic() {
            return this == AUTO || this == DUPS_OK;
        }
    }

    enum Kind {
        QUEUE,
        /** The consumer queue of a virtual topic. */
        BOUND_QUEUE,
        NON_DURABLE,
        DURABLE,
        SHARED,
        SHARED_DURABLE,
        /** Reads a stream from its start. */
        READER;

        boolean isQueue() {
            return this == QUEUE || this == BOUND_QUEUE;
        }

        boolean isShared() {
            return this == SHARED || this == SHARED_DURABLE;
        }

        boolean outlivesConsumers() {
            return isQueue() || this == DURABLE || this == SHARED_DURABLE;
        }
    }

    /** Rejects the messages of one shade. */
    record Selector(int rejected) {
        static final Selector NONE = new Selector(-1);

        boolean selects(Sent sent) {
            return sent.shade() != rejected;
        }

        @Override
        public String toString() {
            return rejected < 0 ? "" : (rejected == 1 ? "(shade + 100) % 100 <> " : "shade <> ") + rejected;
        }
    }

    /**
     * A queue or subscription.
     *
     * @param name an address, a pattern or a list
     * @param addresses those that the name stands for
     */
    record Source(int number, Kind kind, String name, List<String> addresses, Selector selector) {
        @Override
        public String toString() {
            return ("s" + number + " " + kind + " " + name + " " + selector).strip();
        }
    }

    /** A connection with one session, which has a consumer on each source. The selector applies to queues. */
    record Client(Mode mode, boolean listens, List<Source> sources, Selector selector) {
        @Override
        public String toString() {
            return (mode + (listens ? " listener on " : " receiver on ")
                            + sources.stream().map(s -> "s" + s.number()).collect(Collectors.joining(", "))
                            + " " + selector)
                    .strip();
        }
    }

    enum Action {
        SEND,
        /** Sends in a transaction and rolls it back. */
        SEND_AND_ROLL_BACK,
        /** Opens what is not open, and starts a new connection. */
        OPEN,
        OPEN_STOPPED,
        CLOSE,
        CLOSE_CONSUMERS,
        STOP,
        START,
        RECEIVE,
        /** Commits or acknowledges; in individual mode only some messages, in any order. */
        COMMIT,
        /** Rolls back or recovers. */
        ROLL_BACK,
        PREPARE,
        /** Lets all running consumers receive until nothing is due. */
        DRAIN,
        /** Waits for the deployment's restart or failover, if it has one. */
        FAULT
    }

    /**
     * One step.
     *
     * @param actor the number of a producer or client
     * @param count of messages
     * @param seed decides the step's details
     */
    record Step(Action action, int actor, int count, long seed) {
        @Override
        public String toString() {
            return switch (action) {
                case SEND, SEND_AND_ROLL_BACK -> action + " p" + actor + " " + count;
                case RECEIVE -> action + " c" + actor + " " + count;
                case DRAIN, FAULT -> action.toString();
                default -> action + " c" + actor;
            };
        }
    }

    History with(List<Step> other) {
        return new History(
                seed, layout, partitioned, redelivery, groups, traits, targets, sources, producers, clients, other);
    }

    @Override
    public String toString() {
        return "  " + layout + (partitioned ? ", partitioned" : "") + ", redelivery " + redelivery + ", " + groups
                + " groups, " + traits + "\n  sources: " + sources + "\n  producers: " + numbered("p", producers)
                + "\n  clients: " + numbered("c", clients) + "\n  steps: " + steps;
    }

    private static List<String> numbered(String prefix, List<?> items) {
        return IntStream.range(0, items.size())
                .mapToObj(i -> prefix + i + " " + items.get(i))
                .toList();
    }
}
