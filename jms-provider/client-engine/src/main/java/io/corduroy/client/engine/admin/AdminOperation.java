package io.corduroy.client.engine.admin;

import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.AdminArgument;
import io.corduroy.protocol.AdminColumn;
import io.corduroy.protocol.AdminRequest;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationSetting;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.Spread;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * One administrative request, carried out as requests to the partitions concerned. A queue exists as long as its home
 * partition has it: that part is created first and deleted last, so an interrupted operation can be repeated.
 */
public final class AdminOperation {
    private static final String NAME = AdminArgument.NAME.key();
    private static final String PARTITIONS = DestinationSetting.PARTITIONS.key();

    private final ClientEngine engine;
    private final boolean onServer;
    private final Completion<List<Map<String, String>>> completion;

    /** A queue as its partitions describe it, home first. */
    private record QueueInfo(String name, List<Integer> partitions, List<Map<String, String>> shares) {
        int home() {
            return partitions.get(0);
        }

        List<Integer> others() {
            return partitions.subList(1, partitions.size());
        }

        long count(AdminColumn column) {
            return SpreadRows.number(SpreadRows.merge(shares).get(0), column);
        }
    }

    /**
     * An operation that has not started.
     *
     * @param onServer whether a server at cluster level 2 runs it, which can move across partitions and replace a queue atomically
     */
    public AdminOperation(ClientEngine engine, boolean onServer, Completion<List<Map<String, String>>> completion) {
        this.engine = engine;
        this.onServer = onServer;
        this.completion = completion;
    }

    /** Carries out any request but those about the cluster. */
    public void execute(AdminRequest request) {
        AdminVerb verb = request.verb();
        Map<String, String> arguments = request.arguments();
        String name = verb.destinationArgument().map(request::required).orElse("");
        switch (verb) {
            case QUEUE_CREATE -> writeHome(verb, name, arguments);
            case QUEUE_STAT -> stat(name, queue -> completion.onDone(SpreadRows.merge(queue.shares())));
            case QUEUE_ALTER -> stat(name, queue -> alter(queue, arguments));
            case QUEUE_DELETE ->
                stat(
                        name,
                        queue -> deleteOthers(
                                queue,
                                request.flag(AdminArgument.FORCE),
                                () -> ask(queue.home(), verb, arguments, completion::onDone)));
            case MESSAGE_PURGE -> stat(name, queue -> remove(request, queue.partitions(), new ArrayList<>()));
            case MESSAGE_MOVE -> moveBetween(request, name, request.required(AdminArgument.TO));
            case QUEUE_PAUSE, QUEUE_RESUME -> stat(name, queue -> alterShares(queue, verb, arguments));
            case QUEUE_DIAGNOSE -> askShares(request);
            case MESSAGE_RETRY ->
                new Retry(request, step -> new AdminOperation(engine, onServer, step), completion).start();
            case CONNECTION_LIST, CONNECTION_CLOSE -> executeOnConnections(request, List.of());
            case CONSUMER_LIST ->
                askEach(
                        engine.partitions(),
                        verb,
                        arguments,
                        new ArrayList<>(),
                        rows -> completion.onDone(rows.stream()
                                .sorted(Comparator.comparing(row -> row.getOrDefault(NAME, "")))
                                .limit(request.count(AdminArgument.LIMIT).orElse(Long.MAX_VALUE))
                                .toList()));
            case QUEUE_LIST ->
                askEach(
                        engine.partitions(),
                        verb,
                        arguments,
                        new ArrayList<>(),
                        rows -> completion.onDone(SpreadRows.mergeByName(rows)));
            default -> {
                if (verb.destinationArgument().isPresent()) {
                    ask(engine.partitionOfName(name), verb, arguments, completion::onDone);
                } else {
                    askEach(engine.partitions(), verb, arguments, new ArrayList<>(), completion::onDone);
                }
            }
        }
    }

    /** Sends a request to one partition. */
    public void executeAt(int partition, AdminRequest request) {
        ask(partition, request.verb(), request.arguments(), completion::onDone);
    }

    /**
     * Lists or closes connections on every partition.
     *
     * @param ofNodes the rows that the nodes returned for the same request
     */
    public void executeOnConnections(AdminRequest request, List<Map<String, String>> ofNodes) {
        askEach(engine.partitions(), request.verb(), request.arguments(), new ArrayList<>(ofNodes), rows -> {
            if (request.verb() == AdminVerb.CONNECTION_LIST) {
                completion.onDone(ConnectionRows.merge(request, rows));
            } else if (rows.isEmpty()) {
                completion.onFailed(new Failure(
                        Failure.Kind.REFUSED,
                        ErrorCode.INVALID_ARGUMENT,
                        "unknown connection \"" + request.required(AdminArgument.CONNECTION)
                                + "\"; see \"corduroy connection list\""));
            } else {
                completion.onDone(List.of());
            }
        });
    }

    /** Collects the rows of all partitions of the named queue. */
    void askShares(AdminRequest request) {
        statHome(
                request.required(AdminArgument.NAME),
                queue -> askEach(
                        queue.partitions(),
                        request.verb(),
                        request.arguments(),
                        new ArrayList<>(),
                        completion::onDone));
    }

    void moveBetween(AdminRequest request, String source, String target) {
        stat(source, from -> stat(target, to -> move(request, from, to)));
    }

    /** If a queue does not extend to a partition, moves its messages from there into the queue and deletes what is left. */
    public void removeStrayShare(String name, int partition) {
        statHome(name, queue -> {
            if (queue.partitions().contains(partition)) {
                completion.onDone(List.of());
                return;
            }
            ask(
                    partition,
                    AdminVerb.MESSAGE_MOVE,
                    Map.of(AdminArgument.FROM.key(), name, AdminArgument.TO.key(), name),
                    moved -> ask(partition, AdminVerb.QUEUE_DELETE, Map.of(NAME, name), completion::onDone));
        });
    }

    /** Returns the row of a queue's home. The empty alteration proves its leadership and cancels an announced repartitioning. */
    public void confirmHome(String name) {
        ask(
                engine.partitionOfName(name),
                AdminVerb.QUEUE_ALTER,
                Map.of(NAME, name),
                altered -> statHome(name, queue -> completion.onDone(queue.shares())));
    }

    private void statHome(String name, Consumer<QueueInfo> then) {
        int home = engine.partitionOfName(name);
        ask(home, AdminVerb.QUEUE_STAT, Map.of(NAME, name), rows -> {
            int wanted = Integer.parseInt(rows.get(0).getOrDefault(PARTITIONS, "1"));
            then.accept(new QueueInfo(
                    name, Spread.of(home, wanted, engine.partitions().size()).partitions(), rows));
        });
    }

    private void stat(String name, Consumer<QueueInfo> then) {
        statHome(
                name,
                queue -> askEach(
                        queue.others(),
                        AdminVerb.QUEUE_STAT,
                        Map.of(NAME, name),
                        new ArrayList<>(queue.shares()),
                        shares -> then.accept(new QueueInfo(name, queue.partitions(), shares))));
    }

    private void writeHome(AdminVerb verb, String name, Map<String, String> settings) {
        ask(engine.partitionOfName(name), verb, settings, rows -> openShares(name, () -> completion.onDone(rows)));
    }

    /** The first client would create the shares too, but operators list them earlier. */
    private void openShares(String name, Runnable then) {
        DestinationName queue = new DestinationName(DestinationName.Kind.QUEUE, name);
        engine.openShares(queue, Completion.of(open -> then.run(), completion::onFailed));
    }

    private void alter(QueueInfo queue, Map<String, String> arguments) {
        Map<String, String> changes = new LinkedHashMap<>(arguments);
        String wanted = changes.remove(PARTITIONS);
        if (wanted != null && !wanted.equals(queue.shares().get(0).get(PARTITIONS))) {
            repartition(queue, arguments);
        } else {
            alterShares(queue, AdminVerb.QUEUE_ALTER, changes);
        }
    }

    /** Missing shares are created first, or a client could later create one with the settings that it has cached. */
    private void alterShares(QueueInfo queue, AdminVerb verb, Map<String, String> arguments) {
        Runnable alter = () -> ask(
                queue.home(),
                verb,
                arguments,
                rows -> askEach(queue.others(), verb, arguments, new ArrayList<>(), completion::onDone));
        if (queue.shares().size() < queue.partitions().size()) {
            openShares(queue.name(), alter);
        } else {
            alter.run();
        }
    }

    /** Empty shares are created on demand, so the queue is unchanged until its home is replaced. */
    private void repartition(QueueInfo queue, Map<String, String> arguments) {
        Map<String, String> settings = new LinkedHashMap<>(queue.shares().get(0));
        settings.keySet().retainAll(DestinationSetting.keys());
        settings.putAll(arguments);
        long retained = queue.count(AdminColumn.RETAINED);
        if ("true".equals(settings.get(DestinationSetting.EXCLUSIVE.key())) && !"1".equals(settings.get(PARTITIONS))) {
            refuse(ErrorCode.INVALID_ARGUMENT, queue, "has an exclusive consumer and cannot be partitioned");
        } else if (retained > 0) {
            refuse(ErrorCode.IN_USE, queue, "has " + retained + " retained messages, which would be lost");
        } else if (onServer) {
            announce(
                    queue,
                    () -> deleteOthers(queue, false, () -> writeHome(AdminVerb.QUEUE_ALTER, queue.name(), arguments)));
        } else {
            deleteOthers(
                    queue,
                    false,
                    () -> ask(
                            queue.home(),
                            AdminVerb.QUEUE_DELETE,
                            Map.of(NAME, queue.name()),
                            deleted -> writeHome(AdminVerb.QUEUE_CREATE, queue.name(), settings)));
        }
    }

    /** A server announces a repartitioning by altering the count to its present value. */
    private void announce(QueueInfo queue, Runnable then) {
        String count = queue.shares().get(0).getOrDefault(PARTITIONS, "1");
        if (count.equals("1")) {
            then.run();
            return;
        }
        Map<String, String> unchanged = Map.of(NAME, queue.name(), PARTITIONS, count);
        openShares(
                queue.name(),
                () -> askEach(
                        queue.partitions(), AdminVerb.QUEUE_ALTER, unchanged, new ArrayList<>(), rows -> then.run()));
    }

    private void deleteOthers(QueueInfo queue, boolean force, Runnable then) {
        long messages = queue.count(AdminColumn.MESSAGES);
        long consumers = queue.count(AdminColumn.CONSUMERS);
        if (!queue.others().isEmpty() && !force && messages + consumers > 0) {
            refuse(ErrorCode.IN_USE, queue, "has " + consumers + " consumers and " + messages + " messages");
            return;
        }
        askEach(
                queue.others(),
                AdminVerb.QUEUE_DELETE,
                Map.of(NAME, queue.name(), AdminArgument.FORCE.key(), String.valueOf(force)),
                new ArrayList<>(),
                deleted -> then.run());
    }

    private void move(AdminRequest request, QueueInfo from, QueueInfo to) {
        if (from.name().equals(to.name())) {
            refuse(ErrorCode.INVALID_ARGUMENT, from, "is both source and target");
            return;
        }
        boolean canForward = onServer
                && !to.shares().get(0).getOrDefault(AdminColumn.KIND.key(), "").startsWith("temporary");
        List<Integer> sources = new ArrayList<>();
        for (Map<String, String> share : from.shares()) {
            int partition = (int) SpreadRows.number(share, AdminColumn.PARTITION);
            if (canForward || to.partitions().contains(partition)) {
                sources.add(partition);
            } else if (SpreadRows.number(share, AdminColumn.MESSAGES) > 0) {
                refuse(
                        ErrorCode.INVALID_ARGUMENT,
                        to,
                        "is on partitions " + to.partitions() + ", but there are messages on partition " + partition
                                + ": below cluster level 2, and to a temporary queue, they are moved within a partition only");
                return;
            }
        }
        Runnable move = () -> remove(request, sources, new ArrayList<>());
        if (to.others().isEmpty()) {
            move.run();
        } else {
            openShares(to.name(), move);
        }
    }

    /** Takes messages from one partition after the other, up to the limit. */
    private void remove(AdminRequest request, List<Integer> partitions, List<Map<String, String>> rows) {
        long affected = SpreadRows.sum(rows, AdminColumn.AFFECTED);
        long left = request.count(AdminArgument.LIMIT).orElse(Long.MAX_VALUE) - affected;
        if (partitions.isEmpty() || left <= 0) {
            completion.onDone(List.of(Map.of(AdminColumn.AFFECTED.key(), String.valueOf(affected))));
            return;
        }
        Map<String, String> arguments = new LinkedHashMap<>(request.arguments());
        arguments.replace(AdminArgument.LIMIT.key(), String.valueOf(left));
        askEach(
                partitions.subList(0, 1),
                request.verb(),
                arguments,
                rows,
                more -> remove(request, partitions.subList(1, partitions.size()), more));
    }

    private void ask(
            int partition, AdminVerb verb, Map<String, String> arguments, Consumer<List<Map<String, String>>> then) {
        engine.admin(partition, verb.key(), arguments, Completion.of(then, completion::onFailed));
    }

    /** Collects the rows of one partition after the other, skipping those whose share was never created. */
    private void askEach(
            List<Integer> partitions,
            AdminVerb verb,
            Map<String, String> arguments,
            List<Map<String, String>> rows,
            Consumer<List<Map<String, String>>> then) {
        if (partitions.isEmpty()) {
            then.accept(rows);
            return;
        }
        Runnable next = () -> askEach(partitions.subList(1, partitions.size()), verb, arguments, rows, then);
        engine.admin(
                partitions.get(0),
                verb.key(),
                arguments,
                Completion.of(
                        answer -> {
                            rows.addAll(answer);
                            next.run();
                        },
                        failure -> {
                            if (failure.code() == ErrorCode.DESTINATION_UNKNOWN) {
                                next.run();
                            } else {
                                completion.onFailed(failure);
                            }
                        }));
    }

    private void refuse(ErrorCode code, QueueInfo queue, String problem) {
        completion.onFailed(new Failure(Failure.Kind.REFUSED, code, "queue \"" + queue.name() + "\" " + problem));
    }
}
