package io.corduroy.client.engine;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationSetting;
import io.corduroy.protocol.ShareLayout;
import io.corduroy.protocol.routing.TopicPattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The client's view of a destination on one log partition. The home entry has the layout and is usually share 0 too;
 * every other share has a separate entry.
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
    final int share;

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

    private @Nullable ShareLayout layout;

    /** Home entry only: called when a stream gets more shares. */
    Runnable whenWidened = () -> {};

    private long turns;

    final List<Completion<Integer>> waiting = new ArrayList<>();

    /** Creates the home entry. */
    DestinationState(DestinationName name, int partition, boolean create) {
        this.name = name;
        this.storedName = name;
        this.partition = partition;
        this.create = create;
        this.share = 0;
        this.home = this;
    }

    /** Creates the entry of another share. */
    DestinationState(DestinationState home, int share, ShareLayout layout) {
        this.name = home.name;
        this.storedName = layout.nameOf(name, share);
        this.partition = layout.partitionOf(share);
        this.create = home.create;
        this.share = share;
        this.home = home;
    }

    boolean isHome() {
        return home == this;
    }

    /** The layout as far as it is known. */
    ShareLayout layout(int hashModulus) {
        ShareLayout known = home.layout;
        if (known == null) {
            known = ShareLayout.of(home.settings, home.partition, hashModulus);
            home.layout = known;
        }
        return known;
    }

    /** Whether it can get more shares while it is in use. */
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
        return ShareLayout.textIn(home.settings).equals(ShareLayout.OF_GATHERED.text());
    }

    boolean isWildcard() {
        return TopicPattern.isWildcardTopic(name);
    }

    boolean isPartitioned() {
        return !home.settings.isEmpty() || isWildcard();
    }

    /** Round-robin counter that balances sending sessions across the shares. */
    long nextTurn() {
        return turns++;
    }

    boolean isShareOf(DestinationState other) {
        return home == other;
    }

    /** Makes the next use resolve it again. */
    void invalidate() {
        state = state == State.OPEN ? State.CLOSED : state;
    }

    /** The settings that a partition needs to create its share. */
    Map<String, String> settingsForShare() {
        return isHome() ? Map.of() : home.settings;
    }

    /** A share is stale once its queue has been re-created. */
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
