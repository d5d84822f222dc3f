package io.corduroy.client.engine;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationSetting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A destination as one of its partitions knows it. Most live on one. A queue that is spread has one of these for each of its
 * shares; the first, at home, says over how many partitions it is spread, and the others follow it.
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
    /** How many partitions behind home this one is. */
    final int share;

    private final DestinationState home;
    State state = State.CLOSED;
    int id;
    private int idOfHome;
    /** At home: the settings of what is spread, empty if it is not. */
    private Map<String, String> settings = Map.of();

    private long turns;

    final List<Completion<Integer>> waiting = new ArrayList<>();

    /** A destination at its home. */
    DestinationState(DestinationName name, int partition, boolean create) {
        this.name = name;
        this.partition = partition;
        this.create = create;
        this.share = 0;
        this.home = this;
    }

    /** The share that another partition has. */
    DestinationState(DestinationState home, int share, int partition) {
        this.name = home.name;
        this.partition = partition;
        this.create = home.create;
        this.share = share;
        this.home = home;
    }

    /** Over how many partitions it is to be spread, as far as is known. */
    int wantedPartitions() {
        return Integer.parseInt(home.settings.getOrDefault(DestinationSetting.PARTITIONS.key(), "1"));
    }

    boolean isSpread() {
        return !home.settings.isEmpty();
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
        return share == 0 ? Map.of() : home.settings;
    }

    /** A share is not the one any more if its queue was deleted and made again. */
    boolean isOpen() {
        return state == State.OPEN && (share == 0 || idOfHome == home.id);
    }

    /** Its partition does not know it any more: it, and the queue that it is a share of, are looked for again when needed. */
    void onGone() {
        state = State.CLOSED;
        home.lookAgain();
    }

    /** Whether it was deleted since it was opened last, and made again. */
    boolean isReplacedBy(int newId) {
        return id != 0 && id != newId;
    }

    void onOpened(int newId, Map<String, String> newSettings) {
        id = newId;
        idOfHome = home.id;
        settings = newSettings;
        state = State.OPEN;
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
