package io.corduroy.broker.state;

import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.record.NameFields;
import io.corduroy.broker.record.SplitRecord;
import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.checkpoint.ItemType;
import io.corduroy.broker.state.checkpoint.ItemWriter;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.transaction.TransactionRequest;
import io.corduroy.protocol.value.MessageIdentity;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Applies a split, and keeps what a log has to remember of it (decisions/0132). */
public final class SplitState {
    private final PartitionState state;
    private SplitRecord split = SplitRecord.NONE;

    /** The destinations that went to other partitions, by ID. The records of moved messages still name them. */
    private final NumberMap<DestinationName> elsewhere = new NumberMap<>();

    SplitState(PartitionState state) {
        this.state = state;
    }

    /** Tells the logs that share a log ID apart; 0 if this one was never split. */
    public int partition() {
        return split.partition();
    }

    /** Below this position the log has the records of other partitions too. */
    public long position() {
        return split.position();
    }

    /** Whether this log has assigned an ID, after its split if it has had one. */
    public boolean hasIssued(MessageIdentity id) {
        return id.logId() == state.logId && ClientTable.splitPartitionOf(id.producer()) == split.partition();
    }

    /** Whether a message was stored before a split. */
    public boolean predates(MessageRecord message) {
        return ClientTable.splitPartitionOf(message.producer()) != split.partition();
    }

    /** Whether a destination exists, and has here the messages that it had before the split. */
    public boolean hasKept(long id) {
        Destination destination = state.destination(id);
        return destination != null && split.keepsMessages(destination.name(), destination.settings());
    }

    /** The name of a destination that is here or went elsewhere; null if it was deleted. */
    public @Nullable DestinationName nameOf(long id) {
        Destination here = state.destination(id);
        return here != null ? here.name() : elsewhere.get(id);
    }

    void apply(ByteBuffer record) {
        state.releaseAllLeftovers();
        read(record);
        state.attachments.onSplit(split.partition());
        state.mirrors().applyPromoted();
        state.groups().retain(name -> split.isHomeOf(GroupRequest.placementName(name)));
        state.transactionalIds().retain(id -> split.isHomeOf(TransactionRequest.placementName(id)));
        dropKafkaProducers();

        NumberMap<Destination> leaving = new NumberMap<>();
        state.destinations().forEach(each -> {
            if (!hasKept(each.id())) {
                leaving.put(each.id(), each);
            } else if (isMovable(each)) {
                state.movableTopics().add(each);
            }
        });
        state.schedules.removeDurable(leaving);
        leaving.forEach(this::drop);
    }

    private void dropKafkaProducers() {
        List<DestinationName> gone = new ArrayList<>();
        state.destinations().forEach(each -> {
            if (each.settings().stream() && !hasKept(each.id())) {
                gone.add(each.name());
            }
        });
        state.batches().producers().onSplit(gone);
    }

    /** A later pattern may gather it, like a topic that was created here. */
    private boolean isMovable(Destination destination) {
        return split.partition() != QueueLayout.GATHERING_PARTITION
                && destination.name().kind() == DestinationName.Kind.TOPIC
                && !destination.settings().stream()
                && !destination.hasLayout();
    }

    private void drop(Destination old) {
        List<Subscription> subscriptions = List.copyOf(old.subscriptions());
        state.destinations.applyDeleted(old.id());
        state.laneMemory.trim();
        if (!split.keepsEntry(old.name(), old.settings())) {
            elsewhere.put(old.id(), old.name());
            return;
        }
        Destination empty = new Destination(old.id(), old.name(), 0, old.settings(), old.origins(), state.laneMemory);
        state.destinations.add(empty);
        if (split.keepsSubscriptions(old.name(), old.settings())) {
            for (Subscription each : subscriptions) {
                Subscription copy =
                        new Subscription(each.id(), empty, each.spec(), each.selectorText(), each.selector(), null);
                copy.user = each.user;
                state.destinations.add(copy);
            }
        }
    }

    void read(ByteBuffer in) {
        split = SplitRecord.read(in);
        state.destinations.split = split;
    }

    void readElsewhere(ByteBuffer in) {
        elsewhere.put(Varints.get(in), NameFields.get(in));
    }

    public void write(ItemWriter items) {
        if (split.partition() != 0) {
            items.item(ItemType.SPLIT, split.partition(), split.count(), split.position());
        }
        for (long id : elsewhere.sortedKeys()) {
            DestinationName name = Objects.requireNonNull(elsewhere.get(id));
            items.begin(ItemType.ELSEWHERE, 3 * name.name().length());
            Varints.put(items.out, id);
            NameFields.put(items.out, name);
        }
    }
}
