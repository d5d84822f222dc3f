package io.corduroy.simulation.gateway;

import io.corduroy.openwire.wire.Command;
import io.corduroy.openwire.wire.Id;
import io.corduroy.openwire.wire.Negotiation;
import io.corduroy.openwire.wire.WireDestination;
import io.corduroy.openwire.wire.WireMessage;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** An application's connection. After a loss it logs in again on any node, with the same connection ID, and starts over. */
abstract class ClassicClient {
    private static final long RETRY_US = 100_000;

    final GatewayWorkload run;
    final World world;
    final Chance chance;
    final String name;

    private @Nullable Connection connection;
    private int lastId;
    private boolean reconnects;
    private boolean finished;

    /** One socket, and the requests that wait for a response on it. */
    private final class Connection implements SimulatedSocket.Client<Command> {
        final Map<Integer, Consumer<Command>> awaited = new HashMap<>();

        @Nullable
        SimulatedSocket<Command> socket;

        boolean failed;

        @Override
        public void onWritten(Command command) {
            if (command instanceof Command.MessageDispatch dispatch && dispatch.message() != null) {
                onDispatchWritten(dispatch, this);
                if (connection != this) {
                    run.jobs.onReleased(this, !failed);
                }
            }
        }

        @Override
        public void onFrame(Command command) {
            if (connection != this) {
                return;
            }
            if (command instanceof Command.MessageDispatch dispatch) {
                onDispatch(dispatch);
            } else if (command instanceof Command.ConnectionError error) {
                world.violated(name + " got " + error);
            } else {
                Consumer<Command> next = awaited.remove(correlationOf(command));
                if (next != null) {
                    next.accept(command);
                }
            }
        }

        @Override
        public void onClosed() {
            if (connection == this) {
                lose(false);
            }
        }
    }

    ClassicClient(GatewayWorkload run, String name) {
        this.run = run;
        this.name = name;
        world = run.stage.world;
        chance = world.chance(name);
    }

    abstract void onLoggedIn();

    void onDispatchWritten(Command.MessageDispatch dispatch, Object via) {}

    void onDispatch(Command.MessageDispatch dispatch) {}

    void onDisconnected() {}

    private static int correlationOf(Command command) {
        if (command instanceof Command.Response response) {
            return response.correlationId();
        } else if (command instanceof Command.ExceptionResponse response) {
            return response.correlationId();
        } else if (command instanceof Command.IntegerResponse response) {
            return response.correlationId();
        }
        return command instanceof Command.DataArrayResponse response ? response.correlationId() : -1;
    }

    final void connect() {
        Connection next = new Connection();
        next.socket = run.anyGateway(chance).accept(next).orElse(null);
        if (next.socket == null) {
            world.after(RETRY_US, this::connect);
            return;
        }
        connection = next;
        write(Negotiation.offer(0, 0, ""));
        must(
                id -> new Command.ConnectionInfo(
                        id, true, new Id.ConnectionId(name), name, null, null, false, false, true, reconnects),
                this::onLoggedIn);
    }

    private void lose(boolean byFailure) {
        Connection lost = connection;
        if (lost != null) {
            connection = null;
            lost.failed = byFailure;
            reconnects = true;
            run.jobs.onReleased(lost, !byFailure);
            onDisconnected();
            if (!finished) {
                world.after(chance.delayUs(RETRY_US), this::connect);
            }
        }
    }

    /** The network between this client and its node fails, and the client notices first. */
    final void cut() {
        if (connection != null && connection.socket != null) {
            run.stage.totals.count("sockets cut");
            run.jobs.onDisturbance();
            connection.socket.cut(chance.between(1_000L, 10_000_000L));
            lose(true);
        }
    }

    /** Closes the connection in order, and opens another unless the application has finished. */
    final void close(long lastDelivered, boolean last) {
        ask(id -> new Command.RemoveInfo(id, true, new Id.ConnectionId(name), lastDelivered), response -> {
            SimulatedSocket<Command> socket = connection == null ? null : connection.socket;
            finished = last;
            lose(false);
            reconnects = false;
            if (socket != null) {
                socket.closeByClient();
            }
        });
    }

    final void onConsumerClosed() {
        if (connection != null) {
            run.jobs.onReleased(connection, true);
        }
    }

    final boolean hasFinished() {
        return finished;
    }

    /** Runs a step after a delay, unless the connection is lost meanwhile. */
    final void after(long delayUs, Runnable step) {
        Connection present = connection;
        world.after(delayUs, () -> {
            if (connection == present) {
                step.run();
            }
        });
    }

    final void write(Command command) {
        if (connection != null && connection.socket != null) {
            connection.socket.write(command);
        }
    }

    final void ask(IntFunction<Command> command, Consumer<Command> response) {
        if (connection != null) {
            connection.awaited.put(++lastId, response);
            write(command.apply(lastId));
        }
    }

    final void must(IntFunction<Command> command, Runnable next) {
        ask(command, response -> {
            if (response instanceof Command.ExceptionResponse refusal) {
                world.violated(name + ": " + command.apply(0) + " failed with " + refusal.failure());
            } else {
                next.run();
            }
        });
    }

    static Command consumerInfo(int id, Id.ConsumerId consumer, WireDestination from, int prefetch) {
        return new Command.ConsumerInfo(
                id, true, consumer, false, from, prefetch, 0, null, null, false, false, false, 0, false, false);
    }

    /** A persistent message, whose correlation ID is its number. */
    final Command send(int id, WireDestination to, int number, int priority, Id.@Nullable TransactionId transaction) {
        Id.ProducerId producer = new Id.ProducerId(name, 1, 1);
        WireMessage message = new WireMessage(
                WireMessage.Kind.PLAIN,
                new Id.MessageId(null, producer, number + 1, 0),
                to,
                null,
                null,
                0,
                String.valueOf(number),
                true,
                0,
                priority,
                null,
                world.nowMs(),
                null,
                null,
                null,
                false,
                0,
                null);
        return new Command.Send(id, id != 0, producer, transaction, message);
    }

    static Command step(int id, Id.@Nullable TransactionId transaction, Command.TransactionInfo.Operation operation) {
        return new Command.TransactionInfo(id, id != 0, transaction, operation);
    }
}
