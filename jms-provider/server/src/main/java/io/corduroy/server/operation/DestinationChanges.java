package io.corduroy.server.operation;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.value.ErrorCode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjIntConsumer;

/**
 * The changes of a destination that need no decision, and the preparations for those of {@link AtomicChanges}. A
 * destination exists as long as its home has it, and its other queue partitions are created on demand.
 */
record DestinationChanges(AdminSteps steps, AdminRequest request, AdminOperation.Timer timer) {

    private static final String PARTITIONS = DestinationSetting.PARTITIONS.key();
    private static final String LAYOUT = DestinationSetting.LAYOUT.key();

    void create(DestinationName name) {
        writeHome(name, requestedCount(1), new LinkedHashMap<>(request.arguments()));
    }

    private int requestedCount(int otherwise) {
        int listed = QueueLayout.partitionsIn(requestedLayout()).size();
        return Integer.parseInt(request.arguments()
                .getOrDefault(PARTITIONS, String.valueOf(listed == 0 ? otherwise : listed))
                .strip());
    }

    private String requestedLayout() {
        return QueueLayout.textIn(request.arguments());
    }

    private void writeHome(DestinationName name, int count, Map<String, String> arguments) {
        arguments.replace(PARTITIONS, String.valueOf(count));
        AdminSteps change = steps.changing();
        Runnable write = () -> change.ask(
                steps.homeOf(name),
                request.verb(),
                arguments,
                rows -> change.openQueuePartitions(name, () -> steps.finish(rows)));
        if (requestedLayout().equals(QueueLayout.EVEN)) {
            EvenPlacement.extend(steps, List.of(), count, layout -> {
                arguments.put(LAYOUT, layout);
                write.run();
            });
        } else {
            write.run();
        }
    }

    private static int presentCount(DestinationInfo destination) {
        return Integer.parseInt(destination.settings().getOrDefault(PARTITIONS, "1"));
    }

    boolean keepsLayout(DestinationInfo destination) {
        String layout = QueueLayout.textIn(destination.settings());
        return requestedCount(presentCount(destination)) == presentCount(destination)
                && request.arguments().getOrDefault(LAYOUT, layout).equals(layout);
    }

    boolean widens(DestinationInfo destination) {
        return !keepsLayout(destination)
                && !destination.name().kind().isQueue()
                && !(requestedCount(presentCount(destination)) == 1 && isPlainTopic(destination));
    }

    /** Does all of a widening but raise the partition count, then calls back with the stream and the count. */
    void prepareWidening(DestinationInfo stream, ObjIntConsumer<DestinationInfo> then) {
        int count = requestedCount(presentCount(stream));
        new PartitionAddition(steps.changing(), timer, stream.name(), count, listed -> then.accept(listed, count))
                .start(stream, requestedLayout());
    }

    /** Alters a destination that has one queue partition, or gives one that is no stream another layout. */
    void alter(DestinationInfo destination) {
        if (keepsLayout(destination)) {
            withAllQueuePartitions(
                    destination,
                    () -> steps.changing()
                            .ask(destination.home(), request.verb(), otherSettings(), rows -> steps.finish(List.of())));
        } else {
            repartition(destination, requestedCount(presentCount(destination)));
        }
    }

    private static boolean isPlainTopic(DestinationInfo topic) {
        return topic.name().kind() == DestinationName.Kind.TOPIC
                && !TopicPattern.isWildcardTopic(topic.name())
                && !"true".equals(topic.settings().get(DestinationSetting.STREAM.key()));
    }

    /** The request's arguments without those that change the layout. */
    Map<String, String> otherSettings() {
        Map<String, String> changes = new LinkedHashMap<>(request.arguments());
        changes.remove(PARTITIONS);
        changes.remove(LAYOUT);
        return changes;
    }

    /**
     * Missing queue partitions are created before an alteration, or one could later be created with the former
     * settings.
     */
    void withAllQueuePartitions(DestinationInfo destination, Runnable then) {
        if (!destination.hasAllRows()) {
            steps.openQueuePartitions(destination.name(), then);
        } else {
            then.run();
        }
    }

    /** Empty queue partitions are created on demand, so the queue is unchanged until its home is replaced. */
    private void repartition(DestinationInfo queue, int count) {
        Map<String, String> arguments = new LinkedHashMap<>(request.arguments());
        arguments.put(PARTITIONS, String.valueOf(count));
        Map<String, String> settings = queue.settings();
        settings.putAll(arguments);
        long retained = queue.count(AdminColumn.RETAINED);
        if ("true".equals(settings.get(DestinationSetting.EXCLUSIVE.key())) && count > 1) {
            steps.refuse(
                    ErrorCode.INVALID_ARGUMENT, queue.name(), "has an exclusive consumer and cannot be partitioned");
        } else if (retained > 0) {
            steps.refuse(ErrorCode.IN_USE, queue.name(), "has " + retained + " retained messages, which would be lost");
        } else {
            announce(queue, () -> deleteOthers(queue, () -> writeHome(queue.name(), count, arguments)));
        }
    }

    /** A server announces a repartitioning by altering the count to its present value. */
    private void announce(DestinationInfo queue, Runnable then) {
        String count = queue.settings().getOrDefault(PARTITIONS, "1");
        if (count.equals("1") && !queue.layout().isExplicit()) {
            then.run();
            return;
        }
        Map<String, String> unchanged =
                Map.of(AdminArgument.NAME.key(), queue.name().name(), PARTITIONS, count);
        steps.openQueuePartitions(
                queue.name(),
                () -> steps.ask(
                        queue.home(),
                        request.verb(),
                        unchanged,
                        home -> steps.askEach(queue.others(), request.verb(), unchanged, rows -> then.run())));
    }

    /** Deletes a destination that has one queue partition. */
    void delete(DestinationInfo destination) {
        // Deleting an empty queue partition changes nothing: it is created again on demand.
        boolean empty = !request.flag(AdminArgument.FORCE)
                && destination.name().kind().isQueue()
                && destination.count(AdminColumn.RETAINED) == 0;
        (empty ? steps : steps.changing()).ask(destination.home(), request.verb(), request.arguments(), steps::finish);
    }

    /** Refuses the request if the destination's statistics show that it is in use; returns whether they do. */
    boolean refusesAsUsed(DestinationInfo destination) {
        boolean queue = destination.name().kind().isQueue();
        long messages = destination.count(AdminColumn.MESSAGES);
        long consumers = destination.count(AdminColumn.CONSUMERS);
        long subscriptions = destination.count(AdminColumn.SUBSCRIPTIONS);
        long delayed = destination.count(AdminColumn.DELAYED);
        boolean used = messages + consumers + subscriptions + delayed > 0;
        if (used) {
            steps.refuse(
                    ErrorCode.IN_USE,
                    destination.name(),
                    queue
                            ? "has " + consumers + " consumers and " + messages + " messages"
                            : "has " + subscriptions + " subscriptions and " + delayed + " delayed messages");
        }
        return used;
    }

    private void deleteOthers(DestinationInfo destination, Runnable then) {
        if (!destination.others().isEmpty() && refusesAsUsed(destination)) {
            return;
        }
        steps.askEach(
                destination.others(),
                destination.name().kind().isQueue() ? AdminVerb.QUEUE_DELETE : AdminVerb.TOPIC_DELETE,
                AdminSteps.named(destination.name()),
                deleted -> then.run());
    }
}
