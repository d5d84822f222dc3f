package io.corduroy.scale.isolation;

import java.io.IOException;

/** The round trips of a {@link Bystander}, in this JVM or in another. */
interface RoundTrips {
    /** Waits for further round trips, and returns the worst since the previous call. */
    Bystander.Worst await(int count) throws IOException, InterruptedException;

    /** Ends them. */
    void close();
}
