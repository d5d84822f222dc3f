package io.corduroy.simulation.routing;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Route;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.simulation.script.MessageModel;
import io.corduroy.simulation.script.Publisher;
import io.corduroy.simulation.script.ScriptedConnection;
import io.corduroy.simulation.script.Stage;
import io.corduroy.simulation.world.Chance;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Publishes one message group to several topics, in rounds of pipelined or transacted sends, until some rounds have followed
 * the subscriptions. It keeps and forgets routes as the JMS layer does.
 */
final class GroupSender {
    private static final int ROUNDS_WHEN_SUBSCRIBED = 8;
    private static final int ROUNDS_WHEN_CALM = 2;

    /** Rounds follow each other closely at first, so that they meet the moves. */
    private static final int BUSY_ROUNDS = 60;

    private static final long BUSY_PAUSE_US = 15_000;
    private static final long IDLE_PAUSE_US = 400_000;

    private final Stage stage;
    private final List<DestinationName> topics;
    private final MessageModel model;
    private final Consumer<MessageModel.Message> routing;
    private final BooleanSupplier subscribed;
    private int roundsLeft = ROUNDS_WHEN_SUBSCRIBED;
    private boolean finished;

    GroupSender(
            Stage stage,
            List<DestinationName> topics,
            MessageModel model,
            Consumer<MessageModel.Message> routing,
            BooleanSupplier subscribed) {
        this.stage = stage;
        this.topics = topics;
        this.model = model;
        this.routing = routing;
        this.subscribed = subscribed;
    }

    void start(int protocolVersion) {
        stage.connectWith(protocolVersion, connection -> {
            Session session = new Session(connection);
            connection.listen(session);
            session.round();
        });
    }

    void calmDown() {
        roundsLeft = Math.min(roundsLeft, ROUNDS_WHEN_CALM);
    }

    boolean isFinished() {
        return finished;
    }

    private final class Session implements ScriptedConnection.Listener {
        private final ScriptedConnection connection;
        private final Publisher publisher;
        private final Chance chance;
        private final Map<DestinationName, Route> routes = new TreeMap<>();
        private final Map<DestinationName, Integer> firstPartitions = new TreeMap<>();
        private int rounds;

        /** The unconfirmed sends of a round, plus one until its last call has returned. */
        private int pending;

        Session(ScriptedConnection connection) {
            this.connection = connection;
            this.publisher = new Publisher(connection);
            this.chance = connection.chance;
        }

        @Override
        public void forgetRoutes(int partition) {
            routes.entrySet().removeIf(each -> each.getValue().mayLeave(each.getKey(), partition));
        }

        void round() {
            if (subscribed.getAsBoolean() && roundsLeft-- <= 0) {
                finished = true;
                return;
            }
            pending = 1;
            send(chance.between(1, 8), chance.oneIn(3) ? Optional.of(new MessageModel.Unit()) : Optional.empty());
        }

        private void send(int left, Optional<MessageModel.Unit> transaction) {
            if (left == 0) {
                transaction.ifPresentOrElse(this::commit, this::onEnded);
                return;
            }
            DestinationName topic = chance.pick(topics);
            Route route = routes.get(topic);
            if (route == null) {
                resolve(topic, () -> send(left, transaction));
                return;
            }
            if (firstPartitions.computeIfAbsent(topic, any -> route.own()) != route.own()) {
                stage.totals.count("sends to topics that were gathered in use");
            }
            MessageModel.Unit unit = transaction.orElseGet(MessageModel.Unit::new);
            boolean persistent = transaction.isPresent() || !chance.oneIn(5);
            MessageModel.Message message = model.sending(connection.name, topic, persistent, unit);
            message.joinGroup();
            routing.accept(message);
            if (transaction.isEmpty()) {
                model.requested(unit);
                pending++;
            }
            // The application's thread may be held up between reading the route and reaching the engine.
            connection.after(chance.delayUs(chance.oneIn(8) ? 20_000 : 300), () -> {
                publisher.sendInGroup(route, connection.name, message, transaction.isPresent(), failure -> {
                    failure.ifPresent(why -> onFailed(message, why));
                    if (transaction.isEmpty()) {
                        model.ended(unit, Publisher.outcomeOf(failure));
                        onEnded();
                    }
                });
                send(left - 1, transaction);
            });
        }

        private void resolve(DestinationName topic, Runnable next) {
            Completion<Route> later = connection.then(route -> next.run(), failure -> next.run());
            connection.engine.route(
                    ScriptedConnection.SESSION,
                    topic,
                    false,
                    Completion.of(
                            route -> {
                                routes.put(topic, route);
                                later.onDone(route);
                            },
                            later::onFailed));
        }

        private void onFailed(MessageModel.Message message, Failure failure) {
            if (failure.code() == ErrorCode.DESTINATION_UNKNOWN) {
                routes.remove(message.destination);
                if (!connection.hasExpired()) {
                    stage.world.violated("older topics: a move has failed " + message + ": " + failure);
                }
            }
        }

        private void commit(MessageModel.Unit unit) {
            Consumer<Optional<Failure>> ended = failure -> {
                model.ended(unit, Publisher.outcomeOf(failure));
                onEnded();
            };
            model.requested(unit);
            connection.engine.commit(
                    ScriptedConnection.SESSION,
                    Completion.of(done -> ended.accept(Optional.empty()), why -> ended.accept(Optional.of(why))));
        }

        private void onEnded() {
            if (--pending == 0) {
                long longestUs = ++rounds < BUSY_ROUNDS && !subscribed.getAsBoolean() ? BUSY_PAUSE_US : IDLE_PAUSE_US;
                connection.after(chance.between(0L, longestUs), this::round);
            }
        }
    }
}
