package io.corduroy.client.engine;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.routing.TopicPattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The client's view of a destination on one log partition. The home entry has the layout and is usually queue partition
 * 0 too; every other queue partition has a separate entry.
 */
final class DestinationState {

    enum State {
        CLOSED,
        OPENING,
        OPEN
    }

    final DestinationName name;
    final int partition;
    final boolean create;
    /** The name under which its partition knows it. */
    final DestinationName storedName;

    /** Its number in the layout. */
    final int queuePartition;

    private final DestinationState home;
    /** A temporary destination that is being created ahead of its use. */
    boolean isSpare;

    State state = State.CLOSED;
    int id;
    /** New routes and consumers have to open it again. Sends that have a route already do not wait for that. */
    boolean mayHaveMoved;

    private int idOfHome;
    private boolean logReplaced;
    /** Home entry only: the settings of a partitioned destination, otherwise empty. */
    private Map<String, String> settings = Map.of();

    private @Nullable QueueLayout layout;

    /** Home entry only: called when a stream gets more queue partitions. */
    Runnable whenWidened = () -> {};

    private long turns;

    final List<Completion<Integer>> waiting = new ArrayList<>();

    /** Creates the home entry. */
    DestinationState(DestinationName name, int partition, boolean create) {
        this.name = name;
        this.storedName = name;
        this.partition = partition;
        this.create = create;
        this.queuePartition = 0;
        this.home = this;
    }

    /** Creates the entry of another queue partition. */
    DestinationState(DestinationState home, int queuePartition, QueueLayout layout) {
        this.name = home.name;
        this.storedName = layout.nameOf(name, queuePartition);
        this.partition = layout.partitionOf(queuePartition);
        this.create = home.create;
        this.queuePartition = queuePartition;
        this.home = home;
    }

    boolean isHome() {
        return home == this;
    }

    /** The layout as far as it is known. */
    QueueLayout layout(int hashModulus) {
        QueueLayout known = home.layout;
        if (known == null) {
            known = QueueLayout.of(home.settings, home.partition, hashModulus);
            home.layout = known;
        }
        return known;
    }

    /** Whether it can get more queue partitions while it is in use. */
    boolean isStream() {
        return "true".equals(home.settings.get(DestinationSetting.STREAM.key()));
    }

    /** Stores the settings that the home has reported. */
    void onSettings(Map<String, String> reported) {
        boolean changed = isStream() && isHome() && !settings.equals(reported);
        settings = reported;
        layout = null;
        if (changed) {
            whenWidened.run();
        }
    }

    boolean isGathered() {
        return QueueLayout.textIn(home.settings).equals(QueueLayout.OF_GATHERED.text());
    }

    boolean isWildcard() {
        return TopicPattern.isWildcardTopic(name);
    }

    boolean isPartitioned() {
        return !home.settings.isEmpty() || isWildcard();
    }

    /** Round-robin counter that balances sending sessions across the queue partitions. */
    long nextTurn() {
        return turns++;
    }

    boolean isQueuePartitionOf(DestinationState other) {
        return home == other;
    }

    /** Makes the next use resolve it again. */
    void invalidate() {
        state = state == State.OPEN ? State.CLOSED : state;
    }

    /** The settings that a partition needs to create its queue partition. */
    Map<String, String> settingsForQueuePartition() {
        return isHome() ? Map.of() : home.settings;
    }

    /** A queue partition is stale once its queue has been re-created. */
    boolean isOpen() {
        return state == State.OPEN && (isHome() || idOfHome == home.id);
    }

    /** Handles DESTINATION_UNKNOWN: this entry and its home are resolved again at their next use. */
    void onUnknown() {
        state = State.CLOSED;
        home.invalidate();
    }

    /** Marks that its partition has a new log, which reuses IDs and sequences. */
    void onLogReplaced() {
        logReplaced = true;
    }

    /** Whether it was re-created since it was last opened. */
    boolean isReplacedBy(int newId) {
        return id != 0 && (id != newId || logReplaced);
    }

    void onOpened(int newId, Map<String, String> newSettings) {
        if (isReplacedBy(newId)) {
            settings = Map.of();
        }
        id = newId;
        isSpare = false;
        logReplaced = false;
        mayHaveMoved = false;
        idOfHome = home.id;
        state = State.OPEN;
        onSettings(newSettings);
        List<Completion<Integer>> waiters = List.copyOf(waiting);
        waiting.clear();
        waiters.forEach(completion -> completion.onDone(partition));
    }

    void onFailed(Failure failure) {
        state = State.CLOSED;
        List<Completion<Integer>> waiters = List.copyOf(waiting);
        waiting.clear();
        waiters.forEach(completion -> completion.onFailed(failure));
    }
}
