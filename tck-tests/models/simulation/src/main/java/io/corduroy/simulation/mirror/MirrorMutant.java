package io.corduroy.simulation.mirror;

import io.corduroy.client.engine.SeenHistories;
import io.corduroy.log.storage.Storage;
import io.corduroy.protocol.mirror.Cut;
import io.corduroy.protocol.mirror.MirrorRequest;

/** A deliberate bug in a mirror's disk or link, which the checks must detect. The default methods change nothing. */
public interface MirrorMutant {

    /** Breaks nothing. */
    MirrorMutant NONE = new MirrorMutant() {};

    /** The disk that a starting mirror gets. */
    default Storage storage(Storage right) {
        return right;
    }

    /** A request on its way to the source. */
    default MirrorRequest request(MirrorRequest right) {
        return right;
    }

    /** A cut on its way to the mirror. */
    default Cut cut(Cut right) {
        return right;
    }

    /** What an application's next connection knows of those before it. */
    default SeenHistories histories(SeenHistories right) {
        return right;
    }
}
