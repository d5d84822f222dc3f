package io.corduroy.broker.journal;

import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Inboxes;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Appends the record that creates a destination, with the settings and the layout that the destination gets. */
public final class DestinationCreator {
    private final Journal journal;
    private final PartitionState state;
    private final PartitionEffects shell;
    private int unappliedLayouts;

    DestinationCreator(Journal journal, PartitionState state, PartitionEffects shell) {
        this.journal = journal;
        this.state = state;
        this.shell = shell;
    }

    /**
     * Creates a destination with the configured defaults, overridden by the given settings.
     *
     * @param owner the client of a temporary destination, whose record lingers; else 0
     */
    public void create(DestinationName name, long owner, Map<String, String> given) {
        Map<String, String> recorded = journal.settings.forCreation(name, given, journal.level());
        if (!TopicPattern.isWildcardTopic(name)) { // those exist on every partition
            createPlaced(name, owner, recorded);
        } else {
            journal.append(journal.write.destinationCreated(name, 0, recorded));
        }
    }

    /** Creates an inbox. Its {@code dead-letter-queue} setting names the topic, as that of any outbox names its target. */
    public void createInbox(DestinationName name) {
        Subscription recipient = state.subscription(Inboxes.subscriptionIdIn(name));
        Map<String, String> settings = new TreeMap<>();
        settings.put(
                DestinationSetting.DEAD_LETTER_QUEUE.key(),
                recipient == null ? "" : recipient.destination().name().name());
        journal.append(journal.write.destinationCreated(name, 0, settings));
    }

    private void createPlaced(DestinationName name, long owner, Map<String, String> recorded) {
        boolean movable = NewLayouts.isMovable(name, recorded, shell);
        withLayout(name, recorded);
        if (owner != 0) {
            journal.appendTemporary(journal.write.destinationCreated(name, owner, recorded));
        } else {
            journal.append(
                    movable
                            ? journal.write.movableTopicCreated(name, recorded)
                            : journal.write.destinationCreated(name, 0, recorded));
        }
        if (!QueueLayout.textIn(recorded).isEmpty()) {
            unappliedLayouts++;
            journal.onceApplied(() -> unappliedLayouts--);
        }
    }

    /** Puts the layout of a new destination into its settings, and returns them. */
    public Map<String, String> withLayout(DestinationName name, Map<String, String> settings) {
        // A stream's destination ID is assigned, and put into its layout ID, when the record is applied.
        boolean stream = "true".equals(settings.get(DestinationSetting.STREAM.key()));
        NewLayouts.resolve(
                name, settings, shell, stream ? QueueLayout.idWithHome(journal.wallClockMs(), 0) : newLayoutId());
        return settings;
    }

    /** Differs from the ID of every earlier destination of the same name. */
    private String newLayoutId() {
        return Long.toHexString((journal.wallClockMs() << 20) + (state.epoch() << 10) + journal.appendedRecords());
    }

    /** Whether a destination that is missing now may have an explicit layout when the next record is applied. */
    public boolean mayGetLayout(DestinationName name) {
        DestinationSettings configured = journal.settings.configured(name);
        return unappliedLayouts > 0 || !configured.layout().isEmpty() || configured.partitions() > shell.hashModulus();
    }

    /** Creates a queue or stream partition here, with the settings from its home partition. */
    public void createQueuePartition(DestinationName name, DestinationSettings ofHome) throws InvalidArgumentException {
        Map<String, String> settings = ofHome.differencesFrom(DestinationSettings.DEFAULTS);
        Optional<String> problem = ClusterLevel.problemOf(settings, journal.level());
        if (problem.isPresent()) {
            throw new InvalidArgumentException(problem.get());
        }
        journal.append(journal.write.destinationCreated(name, 0, settings));
    }
}
