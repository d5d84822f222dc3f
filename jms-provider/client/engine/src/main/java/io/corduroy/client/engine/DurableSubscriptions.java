package io.corduroy.client.engine;

import io.corduroy.client.engine.PendingRequest.Repetition;
import io.corduroy.protocol.destination.MetadataImage.PartitionInfo;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.value.ErrorCode;
import java.util.ArrayList;
import java.util.List;

/** Deletes durable subscriptions, and keeps subscription names unique across partitions. */
record DurableSubscriptions(ResourceRegistry registry, ResourceOpener opener) {

    void unsubscribe(SubscriptionSpec subscription, Completion<Nothing> completion) {
        List<PartitionInfo> partitions = registry.image().partitions();
        FirstSuccess responses = new FirstSuccess(partitions.size(), Completion.of(completion::onDone, failure -> {
            if (failure.code() == ErrorCode.SUBSCRIPTION_UNKNOWN
                    && registry.image().partitions().size() > partitions.size()) {
                unsubscribe(subscription, completion); // it may be on a partition that was added
            } else {
                completion.onFailed(failure);
            }
        }));
        for (PartitionInfo info : partitions) {
            unsubscribeOn(info.partition(), subscription, responses);
        }
    }

    /** A repeated request that finds no subscription counts as done: the one whose response was lost may have deleted it. */
    private void unsubscribeOn(int partition, SubscriptionSpec subscription, Completion<Nothing> completion) {
        int[] sent = {0};
        opener.submit(
                partition,
                Repetition.REPEATED,
                id -> {
                    sent[0]++;
                    return new ClientFrame.Unsubscribe(partition, id, subscription, true, "");
                },
                Completion.of(completion::onDone, failure -> {
                    if (sent[0] > 1 && failure.code() == ErrorCode.SUBSCRIPTION_UNKNOWN) {
                        completion.onDone(Nothing.NOTHING);
                    } else {
                        completion.onFailed(failure);
                    }
                }));
    }

    /**
     * Frees a durable or shared subscription's name on all other partitions. Subscribing to another topic deletes the durable
     * subscription of that name, and fails while it is in use (Jakarta Messaging 3.1, 8.3.2 to 8.3.4).
     */
    void claimName(ConsumerSpec spec, int partition, Completion<Nothing> completion) {
        List<Integer> others = new ArrayList<>(registry.partitions());
        others.remove((Integer) partition);
        SubscriptionSpec.Kind kind = spec.subscription().kind();
        boolean named = kind != SubscriptionSpec.Kind.QUEUE && (kind.isDurable() || kind.isShared());
        if (!named || others.isEmpty()) {
            completion.onDone(Nothing.NOTHING);
            return;
        }
        Countdown all = new Countdown(others.size(), completion);
        Completion<Nothing> claim = Completion.of(all::onDone, failure -> {
            switch (failure.code()) {
                case SUBSCRIPTION_UNKNOWN -> all.onDone(Nothing.NOTHING);
                case IN_USE -> all.onFailed(Failure.refused(ErrorCode.SUBSCRIPTION_CONFLICT, failure.text()));
                default -> all.onFailed(failure);
            }
        });
        for (int other : others) {
            opener.submit(
                    other,
                    Repetition.REPEATED_UNLESS_EXPIRED,
                    id -> new ClientFrame.Unsubscribe(
                            other,
                            id,
                            spec.subscription(),
                            false,
                            spec.destination().name()),
                    claim);
        }
    }
}
