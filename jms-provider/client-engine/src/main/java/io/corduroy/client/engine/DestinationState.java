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
 * A destination as one of its partitions knows it. The entry at its home has the layout and is usually the first share too;
 * every other share has its own entry.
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
    State state = State.CLOSED;
    int id;
    private int idOfHome;
    private boolean logReplaced;
    /** At home: the settings of what is spread, empty if it is not. */
    private Map<String, String> settings = Map.of();

    private @Nullable ShareLayout layout;

    /** At home: called when a stream has got more shares. */
    Runnable whenWidened = () -> {};

    private long turns;

    final List<Completion<Integer>> waiting = new ArrayList<>();

    /** A destination at its home. */
    DestinationState(DestinationName name, int partition, boolean create) {
        this.name = name;
        this.storedName = name;
        this.partition = partition;
        this.create = create;
        this.share = 0;
        this.home = this;
    }

    /** A share other than the home's own. */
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

    /** The home has reported its settings. */
    void onSettings(Map<String, String> reported) {
        boolean changed = isStream() && isHome() && !settings.equals(reported);
        settings = reported;
        layout = null;
        if (changed) {
            whenWidened.run();
        }
    }

    boolean isWildcard() {
        return TopicPattern.isWildcardTopic(name);
    }

    boolean isSpread() {
        return !home.settings.isEmpty() || isWildcard();
    }

    /** Sessions that send to it take turns, so that its partitions have as many of them. */
    long nextTurn() {
        return turns++;
    }

    boolean isShareOf(DestinationState other) {
        return home == other;
    }

    /** Somebody wants to know what it is like now. */
    void lookAgain() {
        state = state == State.OPEN ? State.CLOSED : state;
    }

    /** What a partition has to know to create its share. */
    Map<String, String> settingsForShare() {
        return isHome() ? Map.of() : home.settings;
    }

    /** A share is not the one any more if its queue was deleted and made again. */
    boolean isOpen() {
        return state == State.OPEN && (isHome() || idOfHome == home.id);
    }

    /** Its partition does not know it any more: it, and the queue that it is a share of, are looked for again when needed. */
    void onGone() {
        state = State.CLOSED;
        home.lookAgain();
    }

    /** Its partition has a new log, in which the same IDs and sequences name other things. */
    void onLogReplaced() {
        logReplaced = true;
    }

    /** Whether it was deleted or lost since it was opened last, and made again. */
    boolean isReplacedBy(int newId) {
        return id != 0 && (id != newId || logReplaced);
    }

    void onOpened(int newId, Map<String, String> newSettings) {
        if (isReplacedBy(newId)) {
            settings = Map.of();
        }
        id = newId;
        logReplaced = false;
        idOfHome = home.id;
        state = State.OPEN;
        onSettings(newSettings);
        List<Completion<Integer>> told = List.copyOf(waiting);
        waiting.clear();
        told.forEach(completion -> completion.onDone(partition));
    }

    void onFailed(Failure failure) {
        state = State.CLOSED;
        List<Completion<Integer>> told = List.copyOf(waiting);
        waiting.clear();
        told.forEach(completion -> completion.onFailed(failure));
    }
}
