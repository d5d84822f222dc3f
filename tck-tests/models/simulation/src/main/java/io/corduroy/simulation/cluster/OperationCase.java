package io.corduroy.simulation.cluster;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.VerbSpec;
import io.corduroy.protocol.destination.SubscriptionAddress;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.simulation.history.Outcome;
import io.corduroy.simulation.script.Publisher;
import io.corduroy.simulation.script.ScriptedConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** One operation on its own destination, and the states that its response allows. */
final class OperationCase {
    private static final int QUEUE_PARTITIONS = 4;
    private static final int MESSAGES = 8;
    private static final int LIMIT = 5;
    private static final long LOOK_AGAIN_US = 500_000;
    private static final long DELAY_MS = 30 * 86_400_000L;
    private static final String NOTHING = "{}";
    private static final List<String> SUBSCRIPTIONS = List.of("s1", "s2", "s3");

    private final OperationWorkload workload;
    private final String name;
    private final DestinationName queue;
    private final Kind kind;

    /** Whether the messages are delayed beyond the end of the run. */
    private final boolean delayed;

    private final Set<String> allowed = new TreeSet<>();
    private @Nullable Publisher publisher;
    private Runnable ended = () -> {};
    private String seen = "nothing yet";

    private enum Kind {
        DELETE,
        DELETE_WHILE_SENDING,
        PAUSE,
        PURGE,
        MOVE,
        FORK,
        SUBSCRIBE,
        UNSUBSCRIBE,
        UNSUBSCRIBE_AS_CLIENT,
        DELIVER_TO_SUBSCRIPTION
    }

    OperationCase(OperationWorkload workload, String name) {
        this.workload = workload;
        this.name = name + "-";
        this.queue = new DestinationName(DestinationName.Kind.QUEUE, this.name + "a");
        this.kind = workload.chance.pick(List.of(Kind.values()));
        this.delayed = Set.of(Kind.PURGE, Kind.MOVE, Kind.PAUSE).contains(kind) && name.hashCode() % 2 == 0;
    }

    /** Calls back when the response has come. */
    void run(Publisher sender, Runnable whenEnded) {
        publisher = sender;
        ended = whenEnded;
        String a = queue.name();
        String b = name + "b";
        String full = "{a=" + MESSAGES + "}";
        Map<String, String> subscription = Map.of("topic", a, "subscription", name, "shared", "true");
        String subscribed = "{subscriptions=" + QUEUE_PARTITIONS + "}";
        if (delayed) {
            filled(() -> createQueue(b, () -> changeDelayed(a, b)));
            return;
        }
        switch (kind) {
            case DELETE ->
                filled(() -> operate(AdminVerb.QUEUE_DELETE, Map.of("name", a, "force", "true"), full, NOTHING));
            case DELETE_WHILE_SENDING -> createQueue(a, () -> resolve(this::deleteWhileSending));
            case PAUSE ->
                filled(() -> operate(AdminVerb.QUEUE_PAUSE, Map.of("name", a), full, "{a paused=" + MESSAGES + "}"));
            case PURGE ->
                filled(() -> operate(
                        AdminVerb.MESSAGE_PURGE,
                        Map.of("name", a, "limit", String.valueOf(LIMIT)),
                        full,
                        "{a=" + (MESSAGES - LIMIT) + "}"));
            case MOVE ->
                filled(() -> createQueue(
                        b,
                        () -> operate(
                                AdminVerb.MESSAGE_MOVE,
                                Map.of("from", a, "to", b),
                                "{a=" + MESSAGES + ", b=0}",
                                "{a=0, b=" + MESSAGES + "}")));
            case FORK ->
                filled(() -> operate(
                        AdminVerb.QUEUE_FORK,
                        Map.of(
                                "name",
                                a,
                                VerbSpec.of(AdminVerb.QUEUE_FORK)
                                        .required()
                                        .get(1)
                                        .key(),
                                b),
                        full,
                        "{a=" + MESSAGES + ", b=" + MESSAGES + "}"));
            case DELIVER_TO_SUBSCRIPTION -> filled(() -> createTopic(this::deliverToSubscriptions));
            case SUBSCRIBE ->
                createStream(() -> operate(AdminVerb.SUBSCRIPTION_CREATE, subscription, NOTHING, subscribed));
            case UNSUBSCRIBE ->
                createStream(() -> workload.create(
                        AdminVerb.SUBSCRIPTION_CREATE,
                        subscription,
                        () -> operate(AdminVerb.SUBSCRIPTION_DELETE, subscription, subscribed, NOTHING)));
            case UNSUBSCRIBE_AS_CLIENT ->
                createStream(() ->
                        workload.create(AdminVerb.SUBSCRIPTION_CREATE, subscription, () -> unsubscribe(subscribed)));
        }
    }

    /** The topic's first subscription rejects every message by its selector. The last gets none. */
    private void createTopic(Runnable then) {
        Map<String, String> settings = Map.of(
                "name",
                name + "t",
                "retention-time",
                "none",
                "retention-size",
                "none",
                "overflow",
                "reject",
                "subscription-limits",
                "");
        Runnable all = then;
        for (String each : SUBSCRIPTIONS) {
            Runnable next = all;
            Map<String, String> arguments =
                    new TreeMap<>(Map.of("topic", name + "t", "subscription", name + each, "shared", "true"));
            arguments.put("selector", each.equals(SUBSCRIPTIONS.get(0)) ? "absent = 1" : "absent IS NULL");
            all = () -> workload.create(AdminVerb.SUBSCRIPTION_CREATE, arguments, next);
        }
        workload.create(AdminVerb.TOPIC_CREATE, settings, all);
    }

    private String addressOf(String subscription) {
        return new SubscriptionAddress(name + "t", "", name + subscription).toString();
    }

    /** Moves the queue's messages to one subscription, and some from there to another. Either move may stop partway. */
    private void deliverToSubscriptions() {
        String first = addressOf(SUBSCRIPTIONS.get(0));
        workload.operate(AdminVerb.MESSAGE_MOVE, Map.of("from", queue.name(), "to", first), filling -> {
            if (filling != Outcome.CONFIRMED) {
                for (int done = 0; done <= MESSAGES; done++) {
                    allow(filling == Outcome.UNKNOWN || done == 0, subscriptionsWith(done, 0));
                }
                ended.run();
                return;
            }
            Map<String, String> some =
                    Map.of("from", first, "to", addressOf(SUBSCRIPTIONS.get(1)), "limit", String.valueOf(LIMIT));
            workload.operateForRows(AdminVerb.MESSAGE_MOVE, some, (passing, rows) -> {
                long reported = passing == Outcome.CONFIRMED ? AdminColumn.AFFECTED.sumOf(rows) : 0;
                for (int done = 0; done <= LIMIT; done++) {
                    allow(passing == Outcome.UNKNOWN || done == reported, subscriptionsWith(MESSAGES - done, done));
                }
                workload.stage.totals.count("deliveries to a subscription");
                ended.run();
            });
        });
    }

    private static String subscriptionsWith(int inFirst, int inSecond) {
        return "{a=" + (MESSAGES - inFirst - inSecond) + ", s1=" + inFirst + ", s2=" + inSecond + ", s3=0}";
    }

    /** Adds what each subscription could dispatch, which leaves out a message that is stuck in its inbox. */
    private void lookAtSubscriptions(int step, Map<String, Long> state, Consumer<String> then) {
        ScriptedConnection connection = publisher().connection;
        List<Integer> partitions = connection.engine.partitions();
        if (step >= partitions.size() * SUBSCRIPTIONS.size()) {
            then.accept(state.toString());
            return;
        }
        String subscription = SUBSCRIPTIONS.get(step % SUBSCRIPTIONS.size());
        Consumer<List<Map<String, String>>> add = rows -> {
            state.merge(subscription, AdminColumn.MESSAGES.sumOf(rows), Long::sum);
            lookAtSubscriptions(step + 1, state, then);
        };
        connection.engine.admin(
                partitions.get(step / SUBSCRIPTIONS.size()),
                AdminVerb.QUEUE_DIAGNOSE.key(),
                Map.of("name", addressOf(subscription)),
                connection.then(add, failure -> {
                    if (failure.code() == ErrorCode.DESTINATION_UNKNOWN
                            || failure.code() == ErrorCode.SUBSCRIPTION_UNKNOWN) {
                        add.accept(List.of());
                    } else {
                        then.accept(failure.toString());
                    }
                }));
    }

    /** A purge is atomic. A move or delivery may stop partway, but keeps every message. */
    private void changeDelayed(String a, String b) {
        workload.stage.totals.count("operations on delayed messages");
        switch (kind) {
            case PURGE ->
                operate(AdminVerb.MESSAGE_PURGE, Map.of("name", a), stateOf(MESSAGES, 0, MESSAGES), stateOf(0, 0, 0));
            case MOVE ->
                operateInTurn(
                        AdminVerb.MESSAGE_MOVE,
                        Map.of("from", a, "to", b, "delayed", "true"),
                        done -> stateOf(MESSAGES - done, done, MESSAGES));
            default ->
                operateInTurn(
                        AdminVerb.MESSAGE_DELIVER, Map.of("name", a), done -> stateOf(MESSAGES, 0, MESSAGES - done));
        }
    }

    private static String stateOf(int inA, int inB, int waiting) {
        return "{a=" + inA + ", b=" + inB + ", delayed=" + waiting + "}";
    }

    private void operateInTurn(AdminVerb verb, Map<String, String> arguments, IntFunction<String> stateAfter) {
        workload.operateForRows(verb, arguments, (outcome, rows) -> {
            int reported = outcome == Outcome.CONFIRMED ? reportedIn(rows.get(0)) : 0;
            for (int done = 0; done <= MESSAGES; done++) {
                allow(outcome == Outcome.UNKNOWN || done == reported, stateAfter.apply(done));
            }
            ended.run();
        });
    }

    /** All messages, unless a move says that it has stopped because its target did not respond. */
    private static int reportedIn(Map<String, String> row) {
        String detail = row.getOrDefault(AdminColumn.DETAIL.key(), "");
        return detail.startsWith(AdminColumn.STOPPED) && detail.contains("did not respond")
                ? Integer.parseInt(row.getOrDefault(AdminColumn.AFFECTED.key(), ""))
                : MESSAGES;
    }

    private Publisher publisher() {
        return Objects.requireNonNull(publisher);
    }

    private void createQueue(String queueName, Runnable then) {
        Map<String, String> settings = partitioned(queueName);
        settings.putAll(Map.of("retention-time", "none", "retention-size", "none", "exclusive", "false"));
        workload.create(AdminVerb.QUEUE_CREATE, settings, then);
    }

    private void createStream(Runnable then) {
        Map<String, String> settings = partitioned(queue.name());
        settings.put("stream", "true");
        workload.create(AdminVerb.TOPIC_CREATE, settings, then);
    }

    private static Map<String, String> partitioned(String destination) {
        return new TreeMap<>(
                Map.of("name", destination, "partitions", String.valueOf(QUEUE_PARTITIONS), "layout", "even"));
    }

    private void resolve(Runnable then) {
        publisher().connection.after(0, () -> publisher().resolve(List.of(queue), then));
    }

    private void filled(Runnable then) {
        createQueue(queue.name(), () -> resolve(() -> fill(MESSAGES, then)));
    }

    /** After a send with an unknown outcome there is nothing to compare with, so the case ends. */
    private void fill(int missing, Runnable then) {
        if (missing == 0) {
            then.run();
            return;
        }
        send(outcome -> {
            switch (outcome) {
                case CONFIRMED -> fill(missing - 1, then);
                case VOID -> publisher().connection.after(LOOK_AGAIN_US, () -> fill(missing, then));
                default -> ended.run();
            }
        });
    }

    private void send(Consumer<Outcome> then) {
        ScriptedConnection connection = publisher().connection;
        publisher().delayMs = delayed ? DELAY_MS : 0;
        publisher().sendEmpty(queue, failure -> connection.after(0, () -> then.accept(Publisher.outcomeOf(failure))));
    }

    private void operate(AdminVerb verb, Map<String, String> arguments, String before, String after) {
        workload.operate(verb, arguments, outcome -> {
            allow(outcome != Outcome.CONFIRMED, before);
            allow(outcome != Outcome.VOID, after);
            ended.run();
        });
    }

    /** A subscription that exists must not be reported as unknown, and it has no consumer, so nothing may refuse. */
    private void unsubscribe(String subscribed) {
        ScriptedConnection connection = publisher().connection;
        Consumer<Boolean> end = done -> {
            allow(!done, subscribed);
            allow(true, NOTHING);
            connection.after(0, ended);
        };
        if (workload.chance.oneIn(2)) {
            workload.stage.world.after(workload.chance.delayUs(100_000), workload.stage.world::inviteFault);
        }
        connection.after(
                0,
                () -> connection.engine.unsubscribe(
                        new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", name, false),
                        Completion.of(done -> end.accept(true), failure -> {
                            if (failure.kind() == Failure.Kind.REFUSED) {
                                throw new AssertionError("unsubscribe from " + queue.name() + ": " + failure);
                            }
                            end.accept(false);
                        })));
    }

    /**
     * The deletion has no force flag, so a confirmed message remains: in this queue, or in one that the send creates
     * again.
     */
    private void deleteWhileSending() {
        Map<String, Outcome> outcomes = new TreeMap<>();
        Runnable onOutcome = () -> {
            if (outcomes.size() == 2) {
                Outcome send = outcomes.get("send");
                Outcome deletion = outcomes.get("deletion");
                allow(send != Outcome.CONFIRMED && deletion != Outcome.VOID, NOTHING);
                allow(send != Outcome.CONFIRMED, "{a=0}");
                allow(send != Outcome.VOID, "{a=1}");
                ended.run();
            }
        };
        workload.operate(AdminVerb.QUEUE_DELETE, Map.of("name", queue.name()), outcome -> {
            outcomes.put("deletion", outcome);
            onOutcome.run();
        });
        long delayUs = workload.chance.delayUs(workload.chance.pick(List.of(2_000L, 20_000L, 100_000L)));
        publisher()
                .connection
                .after(
                        delayUs,
                        () -> send(outcome -> {
                            outcomes.put("send", outcome);
                            onOutcome.run();
                        }));
    }

    private void allow(boolean condition, String state) {
        if (condition) {
            allowed.add(state);
        }
    }

    /** Polls until it sees an allowed state. Otherwise the run never becomes idle, and fails. */
    void judge(Runnable whenRight) {
        ScriptedConnection connection = publisher().connection;
        Runnable again = () -> connection.after(LOOK_AGAIN_US, () -> judge(whenRight));
        connection.after(
                0,
                () -> look(new ArrayList<>(connection.engine.partitions()), new TreeMap<>(), state -> {
                    seen = state;
                    if (allowed.isEmpty() || allowed.contains(state)) {
                        workload.stage.totals.count(allowed.isEmpty() ? "operations abandoned" : "operations judged");
                        connection.engine.close();
                        whenRight.run();
                    } else {
                        again.run();
                    }
                }));
    }

    /** Adds up the messages of the case's queues, or its subscriptions, over the partitions. */
    private void look(List<Integer> partitions, Map<String, Long> state, Consumer<String> then) {
        if (partitions.isEmpty() && kind == Kind.DELIVER_TO_SUBSCRIPTION) {
            lookAtSubscriptions(0, state, then);
            return;
        }
        if (partitions.isEmpty()) {
            then.accept(state.toString());
            return;
        }
        boolean ofStream = kind == Kind.SUBSCRIBE || kind == Kind.UNSUBSCRIBE || kind == Kind.UNSUBSCRIBE_AS_CLIENT;
        ScriptedConnection connection = publisher().connection;
        connection.engine.admin(
                partitions.remove(0),
                (ofStream ? AdminVerb.SUBSCRIPTION_LIST : AdminVerb.QUEUE_LIST).key(),
                Map.of("pattern", name + "*"),
                connection.then(
                        rows -> {
                            rows.forEach(row -> state.merge(
                                    ofStream ? "subscriptions" : labelOf(row),
                                    ofStream ? 1 : Long.parseLong(row.getOrDefault("messages", "")),
                                    Long::sum));
                            if (delayed) {
                                rows.forEach(row -> state.merge(
                                        "delayed", Long.parseLong(row.getOrDefault("delayed", "")), Long::sum));
                            }
                            look(partitions, state, then);
                        },
                        failure -> then.accept(failure.toString())));
    }

    private String labelOf(Map<String, String> row) {
        return row.getOrDefault("name", "").substring(name.length())
                + ("true".equals(row.get("paused")) ? " paused" : "");
    }

    @Override
    public String toString() {
        return kind + " of " + queue.name() + " allows " + allowed + ", and shows " + seen;
    }
}
