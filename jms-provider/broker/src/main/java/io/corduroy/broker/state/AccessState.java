package io.corduroy.broker.state;

import io.corduroy.broker.access.AccessPolicy;
import io.corduroy.broker.record.BranchFields;
import io.corduroy.broker.record.MalformedRecordException;
import io.corduroy.broker.record.RecordType;
import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.checkpoint.ItemType;
import io.corduroy.broker.state.checkpoint.ItemWriter;
import io.corduroy.broker.state.client.ClientState;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.duplicate.DuplicateId;
import io.corduroy.broker.state.kafka.UserQuotas;
import io.corduroy.log.RecordBatch;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.value.ClientInstanceId;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** This partition's copy of the access policy, and which users own its clients, subscriptions and XA branches. */
public final class AccessState {
    private final PartitionState state;
    private AccessPolicy policy = AccessPolicy.NONE;

    AccessState(PartitionState state) {
        this.state = state;
    }

    /** The number by which {@link UserQuotas} and the log know a user. */
    public static long ownerOf(String user) {
        return user.isEmpty() ? UserQuotas.ANONYMOUS : DuplicateId.of(user).high();
    }

    /** The last policy in a batch that need not be applied or committed; empty if it has none. */
    public static Optional<AccessPolicy> policyIn(RecordBatch batch) {
        for (int i = batch.recordCount() - 1; i >= 0; i--) {
            ByteBuffer record = batch.record(i);
            if (record.hasRemaining() && record.get() == RecordType.ACCESS_POLICY) {
                return Optional.of(readPolicy(record));
            }
        }
        return Optional.empty();
    }

    /** The newest applied policy. */
    public AccessPolicy policy() {
        return policy;
    }

    public TemporaryOwners temporaryOwners() {
        return state.destinations.temporaryOwners;
    }

    // Records and checkpoint items have the same bodies.

    void applyPolicy(ByteBuffer in) {
        policy = readPolicy(in);
    }

    private static AccessPolicy readPolicy(ByteBuffer in) {
        try {
            return AccessPolicy.parse(Varints.get(in), Varints.getString(in));
        } catch (IllegalArgumentException e) {
            throw new MalformedRecordException(String.valueOf(e.getMessage()));
        }
    }

    void applyClientOwner(ByteBuffer in) {
        ClientState client = state.client(new ClientInstanceId(in.getLong(), in.getLong()));
        String user = Varints.getString(in);
        if (client != null) {
            client.user = user;
        }
    }

    void applySubscriptionOwner(ByteBuffer in) {
        // Shared and unshared durable subscriptions have one name space.
        List<Subscription> named = state.subscriptionsNamed(new SubscriptionSpec(
                SubscriptionSpec.Kind.SHARED_DURABLE, Varints.getString(in), Varints.getString(in), false));
        String user = Varints.getString(in);
        named.stream().filter(each -> each.user.isEmpty()).forEach(each -> each.user = user);
    }

    void readBranchOwner(ByteBuffer in) {
        state.preparations.branches().owners.put(BranchFields.get(in), Varints.getString(in));
    }

    /** Sets the owner of a non-durable subscription, which needs no record. */
    public void ownTransient(Subscription subscription, String user) {
        subscription.user = user;
    }

    /** Must follow the transactions: restoring them would otherwise derive branch owners again. */
    void write(ItemWriter items) {
        if (policy.version() > 0) {
            String text = policy.text();
            items.begin(ItemType.ACCESS_POLICY, 3 * text.length());
            Varints.put(items.out, policy.version());
            Varints.putString(items.out, text);
        }
        state.clients().forEach(client -> {
            if (!client.user.isEmpty()) {
                items.begin(ItemType.CLIENT_OWNER, 3 * client.user.length());
                items.out
                        .putLong(client.instance().high())
                        .putLong(client.instance().low());
                Varints.putString(items.out, client.user);
            }
        });
        state.subscriptions().forEach(subscription -> {
            if (subscription.isDurable() && !subscription.user.isEmpty()) {
                List<String> fields = List.of(
                        subscription.spec().clientId(), subscription.spec().name(), subscription.user);
                items.begin(
                        ItemType.SUBSCRIPTION_OWNER, 3 * String.join("", fields).length());
                fields.forEach(field -> Varints.putString(items.out, field));
            }
        });
        state.preparations.branches().owners.forEach((branch, user) -> {
            items.begin(ItemType.BRANCH_OWNER, BranchFields.MAX_BYTES + 3 * user.length());
            BranchFields.put(items.out, branch);
            Varints.putString(items.out, user);
        });
    }
}
