package io.corduroy.simulation.node;

import io.corduroy.broker.port.Forwarder;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.EngineConfig;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.engine.admin.AdminOperation;
import io.corduroy.client.engine.admin.Transfer;
import io.corduroy.protocol.AdminRequest;
import io.corduroy.protocol.ClientInstanceId;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.operation.OperationCall;
import io.corduroy.simulation.network.SimulatedNetwork;
import io.corduroy.simulation.script.OpenCalls;
import io.corduroy.simulation.script.ScriptedConnection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The clients that a single node's process runs itself, one per task. They use the simulated network, and die with it. */
final class NodeClients implements Forwarder {
    private static final int RECONNECT_TIMEOUT_MS = 15_000;

    private final NodeProcess process;
    private final SimulatedNetwork network;
    private final List<String> addresses;
    private final Set<ScriptedConnection> open = new LinkedHashSet<>();
    private final OpenCalls calls = new OpenCalls();

    NodeClients(NodeProcess process, SimulatedNetwork network, List<String> addresses) {
        this.process = process;
        this.network = network;
        this.addresses = addresses;
    }

    void die() {
        open.forEach(ScriptedConnection::kill);
        calls.failAll();
    }

    void changePolicy(AdminRequest request, Completion<List<Map<String, String>>> completion) {
        operate(operation -> operation.executeAt(1, request), calls.add(completion));
    }

    void execute(AdminRequest request, Completion<List<Map<String, String>>> completion) {
        operate(operation -> operation.execute(request), calls.add(completion));
    }

    @Override
    public void forward(DestinationName outbox, DestinationName target, Consumer<Optional<String>> whenEnded) {
        this.<Nothing>run(ending(whenEnded), (connection, done) -> {
            Transfer transfer = new Transfer(connection.engine, outbox, target, done);
            connection.consumerId = 1;
            connection.listen(new ScriptedConnection.Listener() {
                @Override
                public void onArrival() {
                    transfer.onDelivery(connection.unseen.remove(0));
                }

                @Override
                public void onConsumerClosed(int consumerId, Failure failure) {
                    transfer.fail(failure);
                }

                @Override
                public void onRevoked() {
                    transfer.fail(OpenCalls.NODE_DOWN);
                }
            });
            transfer.start();
        });
    }

    @Override
    public void checkShare(DestinationName queue, int partition, Consumer<Optional<String>> whenEnded) {
        operate(operation -> operation.removeStrayShare(queue.name(), partition), ending(whenEnded));
    }

    @Override
    public void confirmLayout(
            DestinationName name, int partition, boolean create, Consumer<Optional<Map<String, String>>> whenEnded) {
        operate(
                operation -> operation.confirmShare(name, partition, create),
                Completion.of(
                        rows -> whenEnded.accept(Optional.of(rows.get(0))),
                        failure -> whenEnded.accept(
                                failure.code() == ErrorCode.DESTINATION_UNKNOWN
                                        ? Optional.of(Map.of())
                                        : Optional.empty())));
    }

    @Override
    public void call(int partition, OperationCall call, Map<String, String> arguments, Consumer<Reply> whenEnded) {
        run(
                replying(whenEnded),
                (connection, done) -> connection.engine.admin(partition, call.key(), new TreeMap<>(arguments), done));
    }

    @Override
    public void unsubscribe(AdminRequest deletion, int partition, String ticket, Consumer<Reply> whenEnded) {
        operate(operation -> operation.unsubscribe(deletion, partition, ticket), replying(whenEnded));
    }

    @Override
    public void openShares(DestinationName name, Consumer<Reply> whenEnded) {
        operate(operation -> operation.openShares(name), replying(whenEnded));
    }

    private static Completion<List<Map<String, String>>> replying(Consumer<Reply> whenEnded) {
        return Completion.of(
                rows -> whenEnded.accept(Reply.of(rows)),
                failure -> whenEnded.accept(Reply.failed(failure.code(), failure.text())));
    }

    @Override
    public void readFullestShare(DestinationName queue, Consumer<Optional<Map<String, String>>> whenEnded) {
        operate(
                operation -> operation.statFullestShare(queue),
                Completion.of(
                        rows -> whenEnded.accept(Optional.of(rows.get(0))),
                        failure -> whenEnded.accept(Optional.empty())));
    }

    private static <T> Completion<T> ending(Consumer<Optional<String>> whenEnded) {
        return Completion.of(
                value -> whenEnded.accept(Optional.empty()), failure -> whenEnded.accept(Optional.of(failure.text())));
    }

    private void operate(Consumer<AdminOperation> start, Completion<List<Map<String, String>>> completion) {
        run(completion, (connection, done) -> start.accept(new AdminOperation(connection.engine, done)));
    }

    /** The completion is called once, in an event of its own, which is followed by a turn of every partition. */
    private <T> void run(Completion<T> completion, BiConsumer<ScriptedConnection, Completion<T>> task) {
        ClientInstanceId instance = ClientInstanceId.internal(process.chance.between(1, Long.MAX_VALUE - 1));
        EngineConfig config =
                new EngineConfig(instance, addresses, "", "", "", 0, false, "node", 1, RECONNECT_TIMEOUT_MS, 50, 1_000);
        ScriptedConnection connection = new ScriptedConnection(process.world, network, config, partition -> {});
        open.add(connection);
        Consumer<Runnable> end = outcome -> process.after(0, () -> {
            if (open.remove(connection)) {
                connection.engine.close();
                outcome.run();
                process.partitions().forEach(SimulatedPartition::endTurnSoon);
            }
        });
        Completion<T> done = Completion.of(
                value -> end.accept(() -> completion.onDone(value)),
                failure -> end.accept(() -> completion.onFailed(failure)));
        connection.whenFailed(done::onFailed);
        connection.engine.open(
                process.world.nowMs(),
                Completion.of(opened -> connection.after(0, () -> task.accept(connection, done)), done::onFailed));
    }
}
