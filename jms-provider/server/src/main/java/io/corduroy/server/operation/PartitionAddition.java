package io.corduroy.server.operation;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.value.ErrorCode;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Adds stream partitions to a stream. The home first lists them, so that consumers open them; then they get the
 * subscriptions of stream partition 0; only then does the caller raise the partition count, by which producers route.
 * An interrupted widening can be repeated.
 */
final class PartitionAddition {

    private static final int PAUSE_MS = 50;
    private static final int MAX_PASSES = 200;

    private final AdminSteps steps;
    private final AdminOperation.Timer timer;
    private final DestinationName name;
    private final int count;
    private final Consumer<DestinationInfo> done;
    private int passes;
    private boolean complete;

    PartitionAddition(
            AdminSteps steps,
            AdminOperation.Timer timer,
            DestinationName name,
            int count,
            Consumer<DestinationInfo> done) {
        this.steps = steps;
        this.timer = timer;
        this.name = name;
        this.count = count;
        this.done = done;
    }

    /** Starts with the requested value of the layout setting, which may be empty. */
    void start(DestinationInfo stream, String requested) {
        int listed = QueueLayout.partitionsIn(requested).size();
        Consumer<String> list = layout -> listAtHome(
                stream, layout, () -> steps.openQueuePartitions(name, () -> steps.statHome(name, this::pass)));
        if (!"true".equals(stream.settings().get(DestinationSetting.STREAM.key()))) {
            steps.refuse(
                    ErrorCode.INVALID_ARGUMENT,
                    name,
                    "must keep its one partition: only queues and streams can be partitioned");
        } else if (count <= stream.layout().writable()) {
            steps.refuse(
                    ErrorCode.INVALID_ARGUMENT,
                    name,
                    "has " + stream.layout().writable()
                            + " partitions; a stream's partitions cannot be removed or moved");
        } else if (listed == 0) {
            EvenPlacement.extend(steps, stream.layout().partitions(), count, list);
        } else if (listed == count) {
            list.accept(requested);
        } else {
            steps.refuse(
                    ErrorCode.INVALID_ARGUMENT,
                    name,
                    "is to have " + count + " partitions, but the layout lists " + listed);
        }
    }

    private void listAtHome(DestinationInfo stream, String layout, Runnable then) {
        steps.ask(
                new Recipient(stream.homePartition(), "0@" + stream.layout().id()),
                AdminVerb.TOPIC_ALTER,
                Map.of(AdminArgument.NAME.key(), name.name(), DestinationSetting.LAYOUT.key(), layout),
                rows -> then.run());
    }

    /** Repeats until one pass finds nothing to do. */
    private void pass(DestinationInfo stream) {
        Recipient first = stream.queuePartitions().get(0);
        Iterator<Recipient> added = stream.queuePartitions().stream()
                .limit(count)
                .skip(stream.layout().writable())
                .iterator();
        complete = true;
        // The empty alteration proves that the leader of stream partition 0 is current.
        steps.ask(
                first,
                AdminVerb.TOPIC_ALTER,
                AdminSteps.named(name),
                current -> AdminSteps.inTurn(
                        added, (queuePartition, next) -> match(first, queuePartition, next), () -> afterPass(stream)));
    }

    private void afterPass(DestinationInfo stream) {
        passes++;
        if (complete) {
            done.accept(stream);
        } else if (passes < MAX_PASSES) {
            timer.schedule(PAUSE_MS, () -> pass(stream));
        } else {
            steps.refuse(
                    ErrorCode.IN_USE,
                    name,
                    "has consumers that have not opened the new partitions; upgrade or close them, then repeat the command");
        }
    }

    /** Subscriptions begin on stream partition 0, which is read last: one that it lacks has been deleted. */
    private void match(Recipient first, Recipient added, Runnable then) {
        Map<String, String> topic = Map.of(AdminArgument.TOPIC.key(), name.name());
        steps.ask(
                added,
                AdminVerb.SUBSCRIPTION_LIST,
                topic,
                present -> steps.ask(first, AdminVerb.SUBSCRIPTION_LIST, topic, wanted -> {
                    List<Map<String, String>> missing = durableOnlyIn(wanted, present);
                    complete &= missing.isEmpty()
                            && AdminColumn.CONSUMERS.sumOf(present) >= AdminColumn.CONSUMERS.sumOf(wanted)
                            && present.size() >= wanted.size();
                    List<Map<String, String>> deleted = durableOnlyIn(present, wanted);
                    complete &= deleted.isEmpty();
                    AdminSteps.inTurn(
                            deleted.iterator(),
                            (row, next) -> steps.askEach(
                                    List.of(added),
                                    AdminVerb.SUBSCRIPTION_DELETE,
                                    identityOf(row),
                                    Set.of(ErrorCode.SUBSCRIPTION_UNKNOWN, ErrorCode.IN_USE),
                                    none -> next.run()),
                            () -> AdminSteps.inTurn(missing.iterator(), (row, next) -> copy(row, added, next), then));
                }));
    }

    private void copy(Map<String, String> row, Recipient to, Runnable then) {
        Map<String, String> arguments = definitionOf(row);
        arguments.put(AdminColumn.USER.key(), AdminColumn.USER.textIn(row));
        steps.ask(to, AdminVerb.SUBSCRIPTION_CREATE, arguments, created -> then.run());
    }

    private static List<Map<String, String>> durableOnlyIn(
            List<Map<String, String>> rows, List<Map<String, String>> others) {
        Set<Map<String, String>> known = others.stream()
                .filter(PartitionAddition::isDurable)
                .map(PartitionAddition::definitionOf)
                .collect(Collectors.toSet());
        return rows.stream()
                .filter(row -> isDurable(row) && !known.contains(definitionOf(row)))
                .toList();
    }

    private static boolean isDurable(Map<String, String> row) {
        return AdminColumn.KIND.textIn(row).endsWith("-durable");
    }

    private static Map<String, String> identityOf(Map<String, String> row) {
        Map<String, String> arguments =
                pick(row, AdminArgument.TOPIC, AdminArgument.SUBSCRIPTION, AdminArgument.CLIENT_ID);
        arguments.put(
                AdminArgument.SHARED.key(), String.valueOf("shared-durable".equals(row.get(AdminColumn.KIND.key()))));
        return arguments;
    }

    private static Map<String, String> definitionOf(Map<String, String> row) {
        Map<String, String> arguments = identityOf(row);
        arguments.putAll(pick(row, AdminArgument.SELECTOR, AdminArgument.NO_LOCAL));
        return arguments;
    }

    private static Map<String, String> pick(Map<String, String> row, AdminArgument... wanted) {
        Map<String, String> arguments = new TreeMap<>();
        for (AdminArgument each : wanted) {
            arguments.put(each.key(), row.getOrDefault(each.key(), ""));
        }
        arguments.values().removeIf(String::isEmpty);
        return arguments;
    }
}
