package io.corduroy.simulation.application;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.destination.SubscriptionSpec.Kind;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.simulation.history.SubscriptionRecord;
import io.corduroy.simulation.script.Feature;
import io.corduroy.simulation.script.Mix;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The applications of a run and their behavior, generated from the seed. */
public final class Scenario {

    public static final String DEAD_LETTERS = "DLQ";

    /** The queue at which producers may block. */
    public static final DestinationName LIMITED = new DestinationName(DestinationName.Kind.QUEUE, "limited");

    /**
     * The behavior of one application, across its restarts.
     *
     * @param outlivesTrouble whether it is restarted in the calm phase
     * @param connections the number of connections, to which sessions are assigned round-robin
     */
    record Role(
            String clientId,
            long reconnectTimeoutMs,
            List<SessionRole> sessions,
            boolean outlivesTrouble,
            ApplicationKind profession,
            int connections) {

        Role(String clientId, long reconnectTimeoutMs, List<SessionRole> sessions, boolean outlivesTrouble) {
            this(clientId, reconnectTimeoutMs, sessions, outlivesTrouble, ApplicationKind.ORDINARY, 1);
        }
    }

    /** One session of an application; without consumers it only sends. */
    public record SessionRole(SessionPlan plan, List<ConsumerPlan> consumers) {}

    /** One in this many runs has XA branches. */
    private static final int BRANCHES = 3;

    /** The default most often, and both sides of it and of the starting window. */
    private static final List<Integer> PREFETCHES =
            List.of(0, 0, 0, 1, 1, 1, 5, 5, 5, 31, 32, 33, 50, 255, 256, 256, 256, 256, 257, 500);

    private final Chance chance;
    private final int partitions;
    private final Predicate<DestinationName> isPartitioned;
    private final List<DestinationName> queues = new ArrayList<>();
    private final List<DestinationName> topics = new ArrayList<>();
    private final List<Role> roles = new ArrayList<>();
    private final boolean groups;
    private final boolean delays;
    private final boolean selectors;
    /** One in this many queue consumers is exclusive. */
    private final int exclusive;

    private boolean hasLimitedQueue;
    private Mix mix = Mix.ORDINARY;
    private int named;
    private Optional<Audience> audience = Optional.empty();

    /** @param isPartitioned whether a queue is on several partitions: then it cannot have exclusive consumers */
    public Scenario(Chance chance, int partitions, Predicate<DestinationName> isPartitioned) {
        this.chance = chance;
        this.partitions = partitions;
        this.isPartitioned = isPartitioned;
        selectors = chance.oneIn(2);
        // A group stays with its consumer, whose selector may not want the next of its messages.
        groups = !selectors && chance.oneIn(2);
        exclusive = chance.oneIn(4) ? 2 : 8;
        delays = chance.oneIn(3);
        for (int i = chance.between(1, 3); i > 0; i--) {
            queues.add(new DestinationName(DestinationName.Kind.QUEUE, "queue " + i));
        }
        for (int i = chance.between(0, 2); i > 0; i--) {
            topics.add(new DestinationName(DestinationName.Kind.TOPIC, "topic " + i));
        }
        for (int i = chance.between(1, 3); i > 0; i--) {
            roles.add(producer());
        }
        for (int i = chance.between(1, 3); i > 0; i--) {
            roles.add(consumer());
        }
        if (!topics.isEmpty()) {
            roles.add(subscriber(topics));
        }
        if (chance.oneIn(3)) {
            roles.add(replyReceiver());
        }
        if (chance.oneIn(3)) {
            roles.add(browser());
        }
    }

    /** Adds applications that work in branches of global transactions to some runs, and to some of these an operator. */
    public Scenario withBranches(Chance ofBranches) {
        if (ofBranches.oneIn(BRANCHES)) {
            for (int i = ofBranches.between(1, 2); i > 0; i--) {
                roles.add(inBranches(ofBranches));
            }
            if (ofBranches.oneIn(3)) {
                SessionPlan plan = new SessionPlan(SessionPlan.Mode.AUTO, List.of(), 1, 1, 100_000, false, false, 2);
                roles.add(new Role(
                        "", -1, List.of(new SessionRole(plan, List.of())), false, ApplicationKind.OPERATOR, 1));
            }
        }
        return this;
    }

    /**
     * Adds a producer that sends a burst, and a consumer that starts later and settles in large or small units.
     *
     * @param threshold what the size of the burst is drawn around; 0 adds nothing
     */
    public Scenario withBurst(int threshold, Chance ofBursts) {
        if (threshold == 0) {
            return this;
        }
        Bursts bursts = new Bursts(threshold, ofBursts, groups, selectors);
        if (!topics.isEmpty() && ofBursts.oneIn(4)) {
            roles.addAll(bursts.on(ofBursts.pick(topics)));
        } else if (bursts.isSmall() && ofBursts.oneIn(3)) {
            roles.addAll(bursts.on(ofBursts.pick(queues)));
        } else {
            DestinationName own = new DestinationName(DestinationName.Kind.QUEUE, "queue 0");
            queues.add(own);
            roles.addAll(bursts.on(own));
        }
        return this;
    }

    /**
     * Adds producers of each kind that send to {@link #LIMITED} among other destinations, and a slower consumer. They receive
     * nothing, so that none waits for itself.
     */
    public Scenario withLimitedQueue(boolean blocks) {
        hasLimitedQueue = blocks;
        if (!blocks) {
            return this;
        }
        List<DestinationName> targets = List.of(LIMITED, LIMITED, LIMITED, queues.get(0));
        for (int kind = 0; kind < 3; kind++) {
            SessionPlan.Mode mode = kind == 0 ? SessionPlan.Mode.AUTO : SessionPlan.Mode.TRANSACTED;
            int unit = kind == 0 ? 1 : chance.between(1, 10);
            SessionPlan plan = new SessionPlan(mode, targets, chance.between(1, 32), unit, 5_000, false, groups, 50);
            ApplicationKind profession = kind == 2 ? ApplicationKind.GLOBAL : ApplicationKind.ORDINARY;
            roles.add(new Role(
                    "", reconnectTimeoutMs(), List.of(new SessionRole(plan, List.of())), kind == 2, profession, 1));
        }
        SessionPlan slow = new SessionPlan(SessionPlan.Mode.AUTO, List.of(), 1, 1, 15_000, false, false, 200);
        roles.add(new Role(
                "", reconnectTimeoutMs(), List.of(new SessionRole(slow, List.of(queueConsumer(LIMITED)))), false));
        return this;
    }

    /** Adds a topic with many durable subscriptions to the runs that have that workload. */
    public Scenario withAudience(World world, Mix given) {
        if (given.has(Feature.AUDIENCE, world.seed())) {
            audience = Optional.of(new Audience(world, partitions));
            roles.add(audience.get().subscribers());
        }
        return this;
    }

    Optional<Audience> audience() {
        return audience;
    }

    /** Adds a producer and an application that reads by offset for each stream. */
    public Scenario withReaders(Predicate<DestinationName> isStream) {
        for (DestinationName stream : topics.stream().filter(isStream).toList()) {
            SessionPlan sending =
                    new SessionPlan(SessionPlan.Mode.AUTO, List.of(stream), 4, 1, 50_000, delays, groups, 50);
            roles.add(new Role("", -1, List.of(new SessionRole(sending, List.of())), false));
            ConsumerPlan reader = new ConsumerPlan(
                    stream, Kind.UNSHARED, "", OpenConsumer.Mode.SHARED, SubscriptionRecord.ALL_COLOURS, prefetch());
            roles.add(new Role(
                    "",
                    -1,
                    List.of(new SessionRole(plan(SessionPlan.Mode.CLIENT, false), List.of(reader))),
                    true,
                    ApplicationKind.READER,
                    1));
        }
        return this;
    }

    /**
     * Adds subscribers of patterns to some runs.
     *
     * @param withForeignTopics whether another workload has topics, whose messages the ledger does not know
     */
    public Scenario withWildcards(Chance ofWildcards, boolean withForeignTopics) {
        if (!withForeignTopics && !topics.isEmpty() && ofWildcards.oneIn(3)) {
            roles.add(subscriber(Stream.of("*", "#", "topic 1.>", "topic 1,topic 2", "topic 1.*,topic 2")
                    .map(pattern -> new DestinationName(DestinationName.Kind.TOPIC, TopicPattern.PREFIX + pattern))
                    .toList()));
        }
        return this;
    }

    /** The last step: removes the applications that a mix does not have. */
    public Scenario in(Mix given) {
        mix = given;
        if (mix == Mix.SELECTORS) {
            if (topics.isEmpty()) {
                topics.add(new DestinationName(DestinationName.Kind.TOPIC, "topic 1"));
            }
            addManySelectors(chance.pick(topics));
        }
        if (mix.isOfOneWorkload()) {
            roles.clear();
            hasLimitedQueue = false;
            if (chance.oneIn(8)) {
                roles.addAll(List.of(producer(), consumer()));
            }
        }
        return this;
    }

    /** Adds durable subscriptions, most of which match nothing, and producers that commit and delay their messages. */
    private void addManySelectors(DestinationName topic) {
        String clientId = "client " + ++named;
        List<SessionRole> sessions = new ArrayList<>();
        for (int colour = chance.between(32, 40); colour >= 0; colour--) {
            ConsumerPlan consumer = new ConsumerPlan(
                    topic,
                    Kind.UNSHARED_DURABLE,
                    "subscription " + ++named,
                    OpenConsumer.Mode.SHARED,
                    colour,
                    prefetch());
            sessions.add(
                    new SessionRole(plan(chance.pick(List.of(SessionPlan.Mode.values())), false), List.of(consumer)));
        }
        roles.add(new Role(clientId, -1, sessions, true));
        roles.add(publisher(topic, SessionPlan.Mode.AUTO, ApplicationKind.ORDINARY));
        roles.add(publisher(topic, SessionPlan.Mode.TRANSACTED, ApplicationKind.ORDINARY));
        roles.add(publisher(topic, SessionPlan.Mode.TRANSACTED, ApplicationKind.GLOBAL));
    }

    /** Some of its transactions also send to a queue, which may be on another partition. */
    private Role publisher(DestinationName topic, SessionPlan.Mode mode, ApplicationKind kind) {
        List<DestinationName> targets = List.of(topic, topic, topic, queues.get(0));
        int unit = mode == SessionPlan.Mode.AUTO ? 1 : chance.between(1, 10);
        SessionPlan plan = new SessionPlan(mode, targets, chance.between(4, 32), unit, 5_000, true, groups, 200);
        return new Role("", -1, List.of(new SessionRole(plan, List.of())), kind == ApplicationKind.GLOBAL, kind, 1);
    }

    boolean mayHaveReplays() {
        return !mix.isOfOneWorkload();
    }

    /** Adds a queue during the run, and returns further applications, which use it together with the others. */
    List<Role> addQueue(DestinationName queue) {
        queues.add(0, queue); // every sender uses the first one
        SessionPlan plan = plan(chance.pick(List.of(SessionPlan.Mode.values())), false);
        Role consumer = new Role(
                "", reconnectTimeoutMs(), List.of(new SessionRole(plan, List.of(queueConsumer(queue)))), false);
        return List.of(producer(), consumer, inBranches(chance));
    }

    private Role inBranches(Chance ofBranches) {
        List<SessionRole> sessions = new ArrayList<>();
        for (int i = ofBranches.between(1, 3); i > 0; i--) {
            List<ConsumerPlan> consumers = new ArrayList<>();
            for (int j = ofBranches.between(0, 2); j > 0; j--) {
                consumers.add(queueConsumer(ofBranches.pick(queues)));
            }
            boolean sends = consumers.isEmpty() || !ofBranches.oneIn(3);
            sessions.add(new SessionRole(plan(SessionPlan.Mode.TRANSACTED, sends), consumers));
        }
        return new Role("", reconnectTimeoutMs(), sessions, true, ApplicationKind.GLOBAL, ofBranches.between(1, 2));
    }

    /** An application that receives replies on a temporary queue. */
    private Role replyReceiver() {
        DestinationName replies = new DestinationName(DestinationName.Kind.TEMPORARY_QUEUE, "replies");
        SessionPlan.Mode mode = chance.pick(List.of(SessionPlan.Mode.values()));
        ConsumerPlan consumer = new ConsumerPlan(
                replies, Kind.QUEUE, "", OpenConsumer.Mode.SHARED, SubscriptionRecord.ALL_COLOURS, prefetch());
        return new Role(
                "", reconnectTimeoutMs(), List.of(new SessionRole(plan(mode, false), List.of(consumer))), false);
    }

    private Role browser() {
        ConsumerPlan consumer = new ConsumerPlan(
                chance.pick(queues),
                Kind.QUEUE,
                "",
                OpenConsumer.Mode.BROWSE,
                SubscriptionRecord.ALL_COLOURS,
                prefetch());
        SessionPlan plan = plan(SessionPlan.Mode.AUTO, false);
        return new Role("", reconnectTimeoutMs(), List.of(new SessionRole(plan, List.of(consumer))), false);
    }

    /** The topics, unless messages have groups: widening a stream moves those to other partitions. */
    public List<DestinationName> topicsWithoutKeys() {
        return groups ? List.of() : List.copyOf(topics);
    }

    public List<Role> roles() {
        return roles;
    }

    private Role producer() {
        List<SessionRole> sessions = new ArrayList<>();
        for (int i = chance.between(1, 2); i > 0; i--) {
            sessions.add(new SessionRole(
                    plan(chance.oneIn(3) ? SessionPlan.Mode.TRANSACTED : SessionPlan.Mode.AUTO, true), List.of()));
        }
        return new Role("", reconnectTimeoutMs(), sessions, false);
    }

    private Role consumer() {
        List<SessionRole> sessions = new ArrayList<>();
        for (int i = chance.between(1, 2); i > 0; i--) {
            SessionPlan.Mode mode = chance.pick(List.of(SessionPlan.Mode.values()));
            List<ConsumerPlan> consumers = new ArrayList<>();
            for (int j = chance.between(1, 2); j > 0; j--) {
                consumers.add(queueConsumer(chance.pick(queues)));
            }
            sessions.add(
                    new SessionRole(plan(mode, mode == SessionPlan.Mode.TRANSACTED && chance.oneIn(2)), consumers));
        }
        return new Role("", reconnectTimeoutMs(), sessions, false);
    }

    private ConsumerPlan queueConsumer(DestinationName queue) {
        boolean isExclusive = chance.oneIn(exclusive);
        return new ConsumerPlan(
                queue,
                Kind.QUEUE,
                "",
                isExclusive && !isPartitioned.test(queue) ? OpenConsumer.Mode.EXCLUSIVE : OpenConsumer.Mode.SHARED,
                isExclusive ? SubscriptionRecord.ALL_COLOURS : colour(), // the only consumer must take every message
                prefetch());
    }

    private Role subscriber(List<DestinationName> choice) {
        String clientId = "client " + ++named;
        List<SessionRole> sessions = new ArrayList<>();
        for (Kind kind : List.of(Kind.UNSHARED, Kind.UNSHARED_DURABLE, Kind.SHARED, Kind.SHARED_DURABLE)) {
            if (chance.oneIn(2)) {
                String name = kind == Kind.UNSHARED ? "" : "subscription " + ++named;
                ConsumerPlan consumer = new ConsumerPlan(
                        chance.pick(choice), kind, name, OpenConsumer.Mode.SHARED, colour(), prefetch());
                List<ConsumerPlan> consumers =
                        kind.isShared() && chance.oneIn(2) ? List.of(consumer, consumer) : List.of(consumer);
                SessionPlan.Mode mode = chance.pick(List.of(SessionPlan.Mode.values()));
                sessions.add(new SessionRole(plan(mode, false), consumers));
            }
        }
        // It is always restarted in the calm phase, and drains its durable subscriptions.
        return new Role(clientId, reconnectTimeoutMs(), sessions, true);
    }

    /** The applications that drain the queues at the end. */
    List<Role> sweepers() {
        if (roles.isEmpty()) {
            return List.of();
        }
        List<ConsumerPlan> consumers = new ArrayList<>();
        List<DestinationName> all = new ArrayList<>(queues);
        all.addAll(deadLetters());
        if (hasLimitedQueue) {
            all.add(LIMITED);
        }
        for (DestinationName queue : all) {
            consumers.add(new ConsumerPlan(
                    queue, Kind.QUEUE, "", OpenConsumer.Mode.SHARED, SubscriptionRecord.ALL_COLOURS, 100));
        }
        SessionPlan plan = new SessionPlan(SessionPlan.Mode.AUTO, List.of(), 1, 1, 100, false, false, 1);
        return List.of(new Role("", -1, List.of(new SessionRole(plan, consumers)), true));
    }

    /** The dead-letter queues: DLQ, and on each other partition the first of DLQ.1, DLQ.2 … that hashes there. */
    private List<DestinationName> deadLetters() {
        TreeMap<Integer, DestinationName> byPartition = new TreeMap<>();
        for (int n = 0; byPartition.size() < partitions; n++) {
            DestinationName name =
                    new DestinationName(DestinationName.Kind.QUEUE, n == 0 ? DEAD_LETTERS : DEAD_LETTERS + "." + n);
            byPartition.putIfAbsent(MetadataImage.partitionOf(name, partitions), name);
        }
        return List.copyOf(byPartition.values());
    }

    private SessionPlan plan(SessionPlan.Mode mode, boolean sends) {
        List<DestinationName> targets = new ArrayList<>();
        if (sends) {
            targets.addAll(queues);
            targets.addAll(topics);
            if (chance.oneIn(2)) {
                targets.subList(chance.between(1, targets.size()), targets.size())
                        .clear();
            }
        }
        return new SessionPlan(
                mode,
                targets,
                chance.oneIn(2) ? 1 : chance.between(2, 32),
                mode == SessionPlan.Mode.AUTO ? 1 : chance.between(1, 10),
                chance.pick(List.of(2_000L, 10_000L, 50_000L)),
                delays,
                groups,
                chance.pick(List.of(20, 50, 200)));
    }

    private int colour() {
        return selectors && chance.oneIn(3) ? chance.between(0, Sender.COLOURS - 1) : SubscriptionRecord.ALL_COLOURS;
    }

    private int prefetch() {
        return chance.pick(PREFETCHES);
    }

    private long reconnectTimeoutMs() {
        return chance.oneIn(4) ? chance.between(1_000L, 8_000L) : -1;
    }
}
