package io.corduroy.broker.destination;

import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.state.PartitionState;

/** Keeps the leader's tables by destination from growing with every temporary queue that ever existed. */
public final class DeletedDestinations {
    private DeletedDestinations() {}

    /** Drops the entries of deleted destinations once they are the majority; call it before adding an entry. */
    public static void dropFrom(NumberMap<?> table, PartitionState state) {
        if (table.size() > 2 * state.destinations().size()) {
            for (long id : table.sortedKeys()) {
                if (state.destination(id) == null) {
                    table.remove(id);
                }
            }
        }
    }
}
