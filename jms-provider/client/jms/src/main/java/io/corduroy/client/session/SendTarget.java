package io.corduroy.client.session;

import io.corduroy.client.CorduroyDestination;
import io.corduroy.client.engine.Route;
import io.corduroy.client.engine.routing.NameTranslator;
import io.corduroy.protocol.DestinationName;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** What a producer remembers of its destination between sends. */
final class SendTarget {
    /** As the application gave it. */
    final CorduroyDestination written;

    /** Several if it is composite; then the other fields are unused. */
    final List<CorduroyDestination> members;

    final DestinationName name;
    final OptionalInt chosenQueuePartition;

    // Guarded by the session's send lock
    @Nullable
    Route route;

    /** The route is valid until the session removes another one. */
    long routeRemovals;

    SendTarget(CorduroyDestination written, List<CorduroyDestination> members) {
        this.written = written;
        this.members = members;
        this.name = members.get(0).destinationName();
        this.chosenQueuePartition = NameTranslator.partitionOf(written.destinationName(), name);
    }
}
