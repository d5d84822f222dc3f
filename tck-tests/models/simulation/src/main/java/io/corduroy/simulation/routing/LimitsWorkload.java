package io.corduroy.simulation.routing;

import io.corduroy.client.engine.ConsumerSpec;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.simulation.history.TestMessage;
import io.corduroy.simulation.script.AdminDesk;
import io.corduroy.simulation.script.Destinations;
import io.corduroy.simulation.script.MessageModel;
import io.corduroy.simulation.script.Publisher;
import io.corduroy.simulation.script.ScriptedConnection;
import io.corduroy.simulation.script.Stage;
import io.corduroy.simulation.script.Workload;
import io.corduroy.simulation.world.Chance;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Fills queues that have {@code max-bytes} with messages of mixed sizes and empties them again, in rounds. It keeps its own
 * count of bytes: a confirmed message may be missing, or a send refused, only if the limit really was exceeded.
 */
public final class LimitsWorkload implements Workload {
    private static final long FIRST_NUMBER = 29L << 40;

    /** The most that the log adds to a message, and to one that it has forwarded. */
    private static final int HEAD_BYTES = 32;

    private static final int FORWARDED_HEAD_BYTES = 96;

    private static final long POLL_US = 50_000;
    private static final int CALM_POLLS = 100;
    private static final int MIN_ROUNDS = 2;

    private final Stage stage;
    private final AdminDesk desk;
    private final Chance chance;
    private final MessageModel numbers;
    private final List<Script> scripts = new ArrayList<>();
    private boolean calm;

    /** How messages reach the limited queue, and its policy. */
    private enum Way {
        SENT_TO_RING("drop-oldest"),
        SENT_TO_DAM("reject"),
        MOVED_TO_RING("drop-oldest"),
        BOUND_TO_RING("drop-oldest");

        final String overflow;

        Way(String overflow) {
            this.overflow = overflow;
        }
    }

    private record Sent(long number, int bytes) {}

    public LimitsWorkload(Stage stage, AdminDesk desk) {
        this.stage = stage;
        this.desk = desk;
        chance = stage.world.chance("limits");
        numbers = new MessageModel(stage.world::violated, FIRST_NUMBER);
    }

    public LimitsWorkload start() {
        for (Way way : Way.values()) {
            if (way == Way.SENT_TO_RING || chance.oneIn(2)) {
                Script script = new Script(way);
                scripts.add(script);
                stage.connect("", script::create);
            }
        }
        return this;
    }

    private final class Script {
        private final Way way;
        private final DestinationName queue;

        /** Where the messages are sent to. */
        private final DestinationName entry;

        private final int limitBytes = chance.between(2_000, 6_000);
        private final List<Sent> confirmed = new ArrayList<>();
        private final Set<Long> seen = new HashSet<>();

        /** Of the sends without an outcome, which may arrive in any round. */
        private long unknownBytes;

        private boolean limited = chance.oneIn(2);
        private long reportedBytes;
        private int round;
        private int session = ScriptedConnection.SESSION;
        private String doing = "connecting";

        Script(Way way) {
            this.way = way;
            String suffix = way.name().toLowerCase(Locale.ROOT) + " " + chance.between(0, 99);
            queue = new DestinationName(DestinationName.Kind.QUEUE, "limited " + suffix);
            entry = switch (way) {
                case SENT_TO_RING, SENT_TO_DAM -> queue;
                case MOVED_TO_RING -> new DestinationName(DestinationName.Kind.QUEUE, "source " + suffix);
                case BOUND_TO_RING -> new DestinationName(DestinationName.Kind.TOPIC, "source " + suffix);
            };
        }

        void create(ScriptedConnection connection) {
            doing = "creating";
            Publisher publisher = new Publisher(connection);
            Runnable begin = () -> publisher.resolve(List.of(entry), () -> beginRound(publisher));
            Map<String, String> settings = Map.of(
                    "partitions", "1", "overflow", way.overflow, "max-bytes", limited ? limitBytes + "B" : "unlimited");
            Destinations.create(
                    connection,
                    List.of(queue),
                    settings,
                    () -> Destinations.create(
                            connection,
                            List.of(entry),
                            Map.of("partitions", "1"),
                            way == Way.BOUND_TO_RING ? () -> bind(connection, begin) : begin));
        }

        private void bind(ScriptedConnection connection, Runnable next) {
            administer(
                    connection,
                    AdminVerb.TOPIC_BIND,
                    Map.of("topic", entry.name(), "queue", queue.name()),
                    rows -> next.run(),
                    failure -> {
                        if (failure.code() == ErrorCode.SUBSCRIPTION_CONFLICT) {
                            next.run();
                        } else {
                            bind(connection, next);
                        }
                    });
        }

        private void beginRound(Publisher publisher) {
            if (calm && round >= MIN_ROUNDS) {
                doing = "";
                return;
            }
            doing = "sending";
            round++;
            confirmed.clear();
            seen.clear();
            if (way == Way.BOUND_TO_RING) {
                publisher.connection.after(chance.between(0L, 30_000L), () -> replaceSelector(publisher.connection));
            }
            send(publisher, chance.between(limitBytes / 2, 3 * limitBytes / 2));
        }

        /** Every selector takes every message, so none may be missed. */
        private void replaceSelector(ScriptedConnection connection) {
            administer(
                    connection,
                    AdminVerb.TOPIC_BIND,
                    Map.of(
                            "topic",
                            entry.name(),
                            "queue",
                            queue.name(),
                            "selector",
                            "number > " + round,
                            "replace",
                            "true"),
                    rows -> stage.totals.count("selectors replaced"),
                    failure -> {});
        }

        private void send(Publisher publisher, int leftBytes) {
            if (leftBytes <= 0) {
                limit(publisher);
                return;
            }
            // The last one is often large, which misleads any average.
            String padding = "x"
                    .repeat(
                            chance.oneIn(leftBytes < 900 ? 2 : 12)
                                    ? chance.between(500, 850)
                                    : chance.between(20, 120));
            MessageModel.Message message =
                    numbers.sending(publisher.connection.name, entry, true, new MessageModel.Unit());
            int bytes = MessageEncoder.encode(new MessageFields()
                            .property("number", message.number)
                            .property("padding", padding))
                    .remaining();
            publisher.sendPadded(message, padding, failure -> {
                switch (Publisher.outcomeOf(failure)) {
                    case CONFIRMED -> confirmed.add(new Sent(message.number, bytes));
                    case VOID -> judgeRefusal(failure.orElseThrow(), bytes);
                    default -> unknownBytes += atMost(bytes);
                }
                publisher.connection.after(chance.between(0L, 3_000L), () -> send(publisher, leftBytes - bytes));
            });
        }

        private long atMost(int bytes) {
            return (long) bytes + (entry.equals(queue) ? HEAD_BYTES : FORWARDED_HEAD_BYTES);
        }

        private long atMost(List<Sent> messages) {
            return unknownBytes
                    + messages.stream().mapToLong(each -> atMost(each.bytes)).sum();
        }

        private void judgeRefusal(Failure failure, int bytes) {
            if (!failure.text().contains("max-bytes")) {
                return;
            }
            stage.totals.count("sends refused at max-bytes");
            if (way != Way.SENT_TO_DAM || atMost(confirmed) + atMost(bytes) <= limitBytes) {
                violated("refused a send at no more than " + atMost(confirmed) + " bytes: " + failure.text());
            }
        }

        /** The first round may have filled the queue before it had a limit. */
        private void limit(Publisher publisher) {
            doing = "setting the limit";
            if (limited) {
                move(publisher);
                return;
            }
            administer(
                    publisher.connection,
                    AdminVerb.QUEUE_ALTER,
                    Map.of("name", queue.name(), "max-bytes", limitBytes + "B"),
                    rows -> {
                        limited = true;
                        move(publisher);
                    },
                    failure -> limit(publisher));
        }

        /** A move that fails may have taken some messages, or may still be running. */
        private void move(Publisher publisher) {
            if (way != Way.MOVED_TO_RING) {
                settle(publisher);
                return;
            }
            doing = "moving";
            administer(
                    publisher.connection,
                    AdminVerb.MESSAGE_MOVE,
                    Map.of("from", entry.name(), "to", queue.name()),
                    rows -> {
                        if (!rows.get(0).getOrDefault("detail", "").isEmpty()) {
                            stage.totals.count("moves stopped at max-bytes");
                        }
                        settle(publisher);
                    },
                    failure -> settle(publisher));
        }

        private void settle(Publisher publisher) {
            doing = "waiting for a size within the limit";
            stat(publisher.connection, queue, row -> {
                String bytes = row.getOrDefault("bytes", "");
                if (bytes.isEmpty() || (way != Way.SENT_TO_DAM && Long.parseLong(bytes) > limitBytes)) {
                    publisher.connection.after(POLL_US, () -> settle(publisher));
                    return;
                }
                reportedBytes = Long.parseLong(bytes);
                Runnable judge = () -> judge(publisher);
                drain(
                        publisher.connection,
                        queue,
                        way == Way.MOVED_TO_RING ? () -> drain(publisher.connection, entry, judge) : judge);
            });
        }

        /** The newest message of a binding may still be on its way, and no limit removes it. */
        private void drain(ScriptedConnection connection, DestinationName from, Runnable next) {
            doing = "emptying " + from;
            stat(connection, from, row -> {
                boolean awaitsNewest = way == Way.BOUND_TO_RING
                        && !confirmed.isEmpty()
                        && !seen.contains(confirmed.get(confirmed.size() - 1).number);
                if ("0".equals(row.get("messages")) && !awaitsNewest) {
                    next.run();
                } else {
                    visit(connection, from, ++session, () -> drain(connection, from, next));
                }
            });
        }

        private void visit(ScriptedConnection connection, DestinationName from, int id, Runnable next) {
            Runnable leave = () ->
                    connection.engine.closeSession(id, connection.then(done -> next.run(), failure -> next.run()));
            connection.consumerId = id;
            connection.unseen.clear();
            connection.engine.openSession(id);
            connection.engine.openConsumer(
                    new ConsumerSpec(
                            id,
                            id,
                            from,
                            SubscriptionSpec.OF_QUEUE,
                            "",
                            ClientFrame.OpenConsumer.Mode.SHARED,
                            128,
                            1 << 20),
                    connection.then(
                            open -> connection.after(calm ? 10 * POLL_US : POLL_US, () -> take(connection, leave)),
                            failure -> leave.run()));
        }

        private void take(ScriptedConnection connection, Runnable leave) {
            List<Delivery> batch = List.copyOf(connection.unseen);
            connection.unseen.clear();
            batch.forEach(each -> seen.add(TestMessage.numberOf(each.message())));
            if (batch.isEmpty()) {
                leave.run();
                return;
            }
            connection.engine.acknowledge(
                    connection.consumerId,
                    false,
                    batch.stream().map(Delivery::range).toList(),
                    connection.then(done -> leave.run(), failure -> leave.run()));
        }

        private void judge(Publisher publisher) {
            if (way == Way.MOVED_TO_RING) {
                awaitMoved(publisher, CALM_POLLS);
            } else {
                judgeRound(publisher);
            }
        }

        /** A move that failed may have taken messages that are in neither queue until the faults end. */
        private void awaitMoved(Publisher publisher, int pollsLeft) {
            drain(publisher.connection, queue, () -> {
                if (pollsLeft == 0 || confirmed.stream().allMatch(each -> seen.contains(each.number))) {
                    judgeRound(publisher);
                } else {
                    publisher.connection.after(POLL_US, () -> awaitMoved(publisher, calm ? pollsLeft - 1 : pollsLeft));
                }
            });
        }

        private void judgeRound(Publisher publisher) {
            boolean mayDrop = way == Way.SENT_TO_RING || way == Way.BOUND_TO_RING;
            for (int i = 0; i < confirmed.size(); i++) {
                long withLater = atMost(confirmed.subList(i, confirmed.size()));
                if (seen.contains(confirmed.get(i).number)) {
                    continue;
                }
                stage.totals.count("messages dropped at max-bytes");
                if (!mayDrop || withLater <= limitBytes) {
                    violated("lost message " + i + " of " + confirmed.size() + "; it and all later ones have at most "
                            + withLater + " bytes");
                }
            }
            List<Sent> kept = confirmed.stream()
                    .filter(each -> seen.contains(each.number))
                    .toList();
            long atLeast = kept.stream().mapToLong(Sent::bytes).sum();
            if (entry.equals(queue) && unknownBytes == 0 && (reportedBytes < atLeast || reportedBytes > atMost(kept))) {
                violated("reported " + reportedBytes + " bytes for messages of " + atLeast + " to " + atMost(kept));
            }
            stage.totals.count("rounds at max-bytes");
            publisher.connection.after(chance.between(0L, 400_000L), () -> beginRound(publisher));
        }

        private void violated(String what) {
            stage.world.violated("limits: " + queue + " with max-bytes=" + limitBytes + " " + what);
        }

        @Override
        public String toString() {
            return queue + " is " + doing + " in round " + round;
        }
    }

    private void stat(ScriptedConnection connection, DestinationName queue, Consumer<Map<String, String>> next) {
        administer(
                connection,
                AdminVerb.QUEUE_STAT,
                Map.of("name", queue.name()),
                rows -> next.accept(rows.get(0)),
                failure -> stat(connection, queue, next));
    }

    private void administer(
            ScriptedConnection connection,
            AdminVerb verb,
            Map<String, String> arguments,
            Consumer<List<Map<String, String>>> next,
            Consumer<Failure> otherwise) {
        desk.execute(new AdminRequest(verb, new TreeMap<>(arguments)), connection.then(next, otherwise));
    }

    @Override
    public void calmDown() {
        calm = true;
    }

    @Override
    public boolean isIdle() {
        return scripts.stream().allMatch(script -> script.doing.isEmpty());
    }

    @Override
    public String toString() {
        return "limits: "
                + scripts.stream().filter(script -> !script.doing.isEmpty()).toList();
    }
}
