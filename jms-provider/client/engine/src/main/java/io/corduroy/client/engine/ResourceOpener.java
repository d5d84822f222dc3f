package io.corduroy.client.engine;

import io.corduroy.client.engine.PendingRequest.Repetition;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.WireFeature;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/** Opens attachments, destinations and producers at their partition on first use. */
final class ResourceOpener {

    private final String temporaryPrefix;
    private final BootstrapLink uplink;
    private final PendingRequests requests;
    private final ResourceRegistry registry;
    private final SessionResumer resumption;
    private final List<Consumer<DestinationState>> wideningListeners = new ArrayList<>();

    /** This connection's temporary destinations whose names lack its prefix. Looked up only. */
    private final Set<DestinationName> chosen = new HashSet<>();

    /** Deletions of such names that may still be repeated, with the creations that wait for them. Looked up only. */
    private final Map<DestinationName, List<Completion<Nothing>>> deleting = new HashMap<>();

    ResourceOpener(
            String temporaryPrefix,
            BootstrapLink uplink,
            PendingRequests requests,
            ResourceRegistry registry,
            SessionResumer resumption) {
        this.temporaryPrefix = temporaryPrefix;
        this.uplink = uplink;
        this.requests = requests;
        this.registry = registry;
        this.resumption = resumption;
    }

    // Partitions

    /** Sends a request that returns no value. */
    void submit(
            int partition,
            Repetition repetition,
            LongFunction<ClientFrame.Command> frame,
            Completion<Nothing> completion) {
        submit(PendingRequest.of(partition, repetition, frame, completion));
    }

    /** Attaches the request's partition if necessary, then sends the request. */
    void submit(PendingRequest request) {
        attached(request.partition());
        requests.submit(request);
    }

    /** Whether requests can be sent to a partition now. If not, attaches it, which opens all that is OPENING. */
    boolean attached(int partition) {
        PartitionAttachment attachment = requests.attachment(partition);
        if (attachment.state() == PartitionAttachment.State.DETACHED && uplink.isReady()) {
            resumption.attach(attachment);
        }
        return attachment.isLive();
    }

    /** Completes when a partition has executed the earlier requests. It drains a consumer that does not exist. */
    void whenExecuted(int partition, Completion<Nothing> completion) {
        submit(partition, Repetition.REPEATED, id -> new ClientFrame.Drain(partition, id, 0), completion);
    }

    // Destinations

    void createTemporary(DestinationName name, Completion<Integer> completion) {
        if (!name.kind().isTemporary()) {
            completion.onFailed(Failure.refused(ErrorCode.INVALID_ARGUMENT, name + " is not a temporary destination"));
            return;
        }
        if (name.name().startsWith(temporaryPrefix)) {
            openDestination(name, true, completion);
            return;
        }
        if (ClientInstanceId.isPrefixOf(name.name())) {
            completion.onFailed(Failure.refused(
                    ErrorCode.INVALID_ARGUMENT,
                    name + " starts with a UUID; such names are reserved for Corduroy's client"));
            return;
        }
        DestinationState known = registry.findHome(name);
        Runnable retry = () -> createTemporary(name, completion);
        List<Completion<Nothing>> afterDeletion = deleting.get(name);
        if (afterDeletion != null) {
            afterDeletion.add(completion.after(deleted -> retry.run()));
            return;
        }
        if (known != null && !known.create && known.state == DestinationState.State.OPENING) {
            known.waiting.add(Completion.of(partition -> retry.run(), failure -> {
                if (failure.code() == ErrorCode.DESTINATION_UNKNOWN) {
                    retry.run();
                } else {
                    completion.onFailed(failure);
                }
            }));
            return;
        }
        if (known != null && !known.create) {
            registry.forget(name);
        }
        chosen.add(name);
        DestinationState own = destination(name, true);
        whenOpen(own, Completion.of(completion::onDone, failure -> {
            if (registry.findHome(name) == own) {
                chosen.remove(name);
                registry.forget(name);
            }
            completion.onFailed(failure);
        }));
    }

    void deleteTemporary(DestinationName name, int partition, Completion<Nothing> completion) {
        if (!name.name().startsWith(temporaryPrefix)) {
            deleteChosen(name, partition, completion);
            return;
        }
        boolean[] completed = {false};
        Consumer<Runnable> once = outcome -> {
            if (!completed[0]) {
                completed[0] = true;
                outcome.run();
            }
        };
        Runnable deleted = () -> completion.onDone(Nothing.NOTHING);
        Completion<Nothing> first = Completion.of(
                done -> once.accept(deleted),
                failure -> once.accept(
                        failure.code() == ErrorCode.DESTINATION_UNKNOWN
                                ? deleted
                                : () -> completion.onFailed(failure)));
        registry.forget(name);
        // Repeating is safe because the name is never reused.
        submitDeletion(name, partition, Map.of(), first);
        if (requests.isLive(partition)) {
            whenExecuted(partition, first);
        }
    }

    /** The name may be a lasting destination's too, and another client's by the time the request is repeated. */
    private void deleteChosen(DestinationName name, int partition, Completion<Nothing> completion) {
        List<Completion<Nothing>> earlier = deleting.get(name);
        if (earlier != null) {
            earlier.add(completion.after(deleted -> deleteChosen(name, partition, completion)));
            return;
        }
        DestinationState known = registry.findHome(name);
        if (known != null && known.state == DestinationState.State.OPENING) {
            known.waiting.add(completion.after(opened -> deleteChosen(name, partition, completion)));
            return;
        }
        List<Completion<Nothing>> waiting = new ArrayList<>(List.of(completion));
        deleting.put(name, waiting);
        chosen.remove(name);
        registry.forget(name);
        Runnable deleted = () -> waiting.forEach(each -> each.onDone(Nothing.NOTHING));
        Completion<Nothing> all = Completion.of(done -> deleted.run(), failure -> {
            if (failure.code() == ErrorCode.DESTINATION_UNKNOWN) {
                deleted.run();
            } else {
                waiting.forEach(each -> each.onFailed(failure));
            }
        });
        submitDeletion(
                name,
                partition,
                Map.of(AdminRequest.OWN_TEMPORARY, "true"),
                all.precededBy(() -> deleting.remove(name)));
    }

    private void submitDeletion(
            DestinationName name, int partition, Map<String, String> extra, Completion<Nothing> completion) {
        AdminVerb verb = name.kind().isQueue() ? AdminVerb.QUEUE_DELETE : AdminVerb.TOPIC_DELETE;
        Map<String, String> arguments = new TreeMap<>(Map.of("name", name.name(), "force", "true"));
        arguments.putAll(extra);
        submit(
                partition,
                Repetition.REPEATED,
                id -> new ClientFrame.Admin(partition, id, verb.key(), arguments),
                completion);
    }

    void openDestination(DestinationName name, boolean create, Completion<Integer> completion) {
        DestinationState destination = destination(name, create);
        if (destination.mayHaveMoved || (name.kind().isTemporary() && !destination.create)) {
            destination.invalidate(); // a temporary one may have ended with its connection
        }
        whenOpen(destination, completion);
    }

    /** Opens a destination or queue partition if necessary, and completes with its partition. */
    void whenOpen(DestinationState destination, Completion<Integer> completion) {
        if (destination.isOpen()) {
            completion.onDone(destination.partition);
        } else {
            destination.waiting.add(completion);
            open(destination);
        }
    }

    /** Returns a destination's home entry, without opening it. */
    DestinationState destination(DestinationName name, boolean create) {
        DestinationState known = registry.findHome(name);
        if (known == null) {
            boolean allowed = !name.kind().isTemporary() || name.name().startsWith(temporaryPrefix);
            known = new DestinationState(
                    name, registry.image().partitionOf(name), (create && allowed) || chosen.contains(name));
            DestinationState home = known;
            home.whenWidened = () -> wideningListeners.forEach(each -> each.accept(home));
            registry.add(known);
        }
        return known;
    }

    /** Calls back with the home of each stream whose layout has changed. */
    void whenWidened(Consumer<DestinationState> listener) {
        wideningListeners.add(listener);
    }

    /** The layout of a destination whose home has been opened. */
    QueueLayout layoutOf(DestinationState home) {
        return home.isWildcard()
                ? TopicPattern.layout(home.partition, registry.partitions())
                : home.layout(registry.image().hashModulus());
    }

    /** Returns a queue partition's entry, without opening it. */
    DestinationState queuePartition(DestinationState home, int queuePartition) {
        QueueLayout layout = layoutOf(home);
        if (queuePartition == 0 && layout.partitionOf(0) == home.partition) {
            return home;
        }
        DestinationState known = registry.findQueuePartition(home.name, queuePartition);
        if (known == null
                || !known.isQueuePartitionOf(home)
                || known.partition != layout.partitionOf(queuePartition)
                || known.storedName.queuePartition() != (layout.isExplicit() ? queuePartition : 0)) {
            known = new DestinationState(home, queuePartition, layout);
            registry.add(known);
        }
        return known;
    }

    void openQueuePartitions(DestinationName queue, boolean create, Completion<Nothing> completion) {
        destination(queue, create).invalidate();
        openDestination(queue, create, completion.after(partition -> {
            DestinationState home = destination(queue, create);
            int queuePartitions = layoutOf(home).size();
            Countdown all = new Countdown(queuePartitions, completion);
            for (int queuePartition = 0; queuePartition < queuePartitions; queuePartition++) {
                DestinationState each = queuePartition(home, queuePartition);
                if (!each.isHome()) {
                    each.invalidate();
                }
                whenOpen(each, Completion.of(open -> gather(each, all), all::onFailed));
            }
        }));
    }

    /** Whether the topics of a wildcard may have to be gathered, which {@link #openQueuePartitions} does. */
    boolean needsGathering(DestinationName name) {
        return TopicPattern.isWildcardTopic(name) && registry.image().hashModulus() > 1;
    }

    private void gather(DestinationState queuePartition, Completion<Nothing> completion) {
        int partition = queuePartition.partition;
        if (!needsGathering(queuePartition.name) || partition == QueueLayout.GATHERING_PARTITION) {
            completion.onDone(Nothing.NOTHING);
            return;
        }
        submit(
                partition,
                Repetition.REPEATED,
                id -> new ClientFrame.GatherTopics(partition, id, queuePartition.name),
                completion);
    }

    void open(DestinationState destination) {
        if (destination.state == DestinationState.State.OPENING || destination.isOpen()) {
            return;
        }
        destination.state = DestinationState.State.OPENING;
        if (attached(destination.partition)) {
            resumption.openDestination(destination, () -> pumpAll(destination.partition));
        } else {
            resumption.openDuringRestore(requests.attachment(destination.partition), destination);
        }
    }

    // Producers

    void open(ProducerState producer) {
        if (producer.state == ProducerState.State.CLOSED || (producer.doubted && producer.isOpen())) {
            producer.state = ProducerState.State.OPENING;
            if (attached(producer.partition)) {
                resumption.openProducer(producer, () -> pumpAll(producer.partition));
            } else {
                resumption.openDuringRestore(requests.attachment(producer.partition), producer);
            }
        }
    }

    private void pumpAll(int partition) {
        for (ProducerState producer : registry.producersOn(partition)) {
            producer.pump(uplink, requests.isLive(partition));
        }
    }

    /** Whether a partition's leader is known to lack a feature. */
    boolean lacks(int partition, WireFeature feature) {
        return requests.isLive(partition) && !feature.isIn(uplink.version(partition));
    }
}
