package io.corduroy.broker.journal;

import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.destination.PartitionSet;
import io.corduroy.protocol.destination.QueueLayout;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Chooses the layout of a destination that its home is about to create. */
final class NewLayouts {

    private static final Logger LOG = LoggerFactory.getLogger(NewLayouts.class);
    private static final String PARTITIONS = DestinationSetting.PARTITIONS.key();
    private static final String LAYOUT = DestinationSetting.LAYOUT.key();

    private NewLayouts() {}

    /** Replaces the requested count and layout in the settings by those to record. */
    static void resolve(DestinationName name, Map<String, String> settings, PartitionEffects shell, String id) {
        boolean stream = "true".equals(settings.get(DestinationSetting.STREAM.key()));
        boolean divisible = stream
                || (name.kind() == DestinationName.Kind.QUEUE
                        && !"true".equals(settings.get(DestinationSetting.EXCLUSIVE.key())));
        if (!divisible && !"1".equals(Objects.requireNonNullElse(settings.remove(PARTITIONS), "1"))) {
            LOG.warn("{} gets one partition, because it is exclusive", name);
        }
        String requested = QueueLayout.textIn(settings);
        settings.remove(LAYOUT);
        if (requested.equals(QueueLayout.GATHERED) && !stream && needsGathering(name, shell)) {
            settings.put(LAYOUT, QueueLayout.OF_GATHERED.text());
            return;
        }
        boolean hashed = requested.equals(QueueLayout.HASHED);
        if (requested.equals(QueueLayout.GATHERED) || hashed) {
            requested = "";
        }
        int count = Integer.parseInt(settings.getOrDefault(PARTITIONS, "1").strip());
        int maxCount = stream ? QueueLayout.MAX_QUEUE_PARTITIONS : PartitionSet.MOST;
        if (count > maxCount) {
            LOG.warn("{} gets {} of its {} partitions; more are for streams", name, maxCount, count);
            count = maxCount;
            settings.put(PARTITIONS, String.valueOf(count));
        }
        if (hashed && !stream && count > shell.hashModulus()) {
            LOG.warn(
                    "{} gets {} of its {} partitions, one per original log; for all of them, remove layout=hashed",
                    name,
                    shell.hashModulus(),
                    count);
        }
        boolean needsLayout = stream ? count > 1 : !hashed && count > shell.hashModulus();
        if (name.kind().isTemporary() || (requested.isEmpty() && !needsLayout)) {
            return;
        }
        List<Integer> candidates = candidates(name, requested, count, shell);
        if (divisible && !settings.containsKey(PARTITIONS)) {
            count = Math.min(
                    maxCount, Math.max(1, QueueLayout.partitionsIn(requested).size()));
        }
        List<Integer> partitions = IntStream.range(0, count)
                .mapToObj(queuePartition -> candidates.get(queuePartition % candidates.size()))
                .toList();
        settings.put(PARTITIONS, String.valueOf(count));
        settings.put(LAYOUT, new QueueLayout(partitions, count, id).text());
    }

    /** Whether a new destination is a topic that is placed by its name only until a pattern needs it elsewhere. */
    static boolean isMovable(DestinationName name, Map<String, String> requested, PartitionEffects shell) {
        return QueueLayout.textIn(requested).isEmpty()
                && !"true".equals(requested.get(DestinationSetting.STREAM.key()))
                && needsGathering(name, shell);
    }

    /** A topic whose name hashes to the right partition needs no layout. */
    private static boolean needsGathering(DestinationName name, PartitionEffects shell) {
        return name.kind() == DestinationName.Kind.TOPIC
                && shell.forwarder().isPresent()
                && shell.partitionOf(name) != QueueLayout.GATHERING_PARTITION;
    }

    private static List<Integer> candidates(DestinationName name, String requested, int count, PartitionEffects shell) {
        List<Integer> listed = QueueLayout.partitionsIn(requested);
        int available = shell.partitionCount();
        if (listed.stream().anyMatch(each -> each > available)) {
            LOG.warn(
                    "{} is placed by the hash of its name: its layout {} exceeds the {} log partitions",
                    name,
                    listed,
                    available);
        } else if (!listed.isEmpty()) {
            return listed;
        }
        // A repartitioned queue keeps its duplicate IDs only if queue partition 0 stays on the home partition.
        int first = name.kind().isQueue() && count > 1
                ? shell.partitionOf(name)
                : MetadataImage.partitionOf(name, available);
        return PartitionSet.of(first, available, available).partitions();
    }
}
