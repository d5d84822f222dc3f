package io.corduroy.comparison;

import io.corduroy.features.Broker;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.Phaser;

/** A broker that the scenarios of a batch restart together, each at its own point. */
final class Stage implements AutoCloseable {
    private final Callable<Broker> start;
    private volatile Broker broker;

    /** @param start starts the broker on its directory */
    Stage(Callable<Broker> start) throws Exception {
        this.start = start;
        broker = start.call();
    }

    Broker broker() {
        return broker;
    }

    /** Restarts the broker when so many scenarios have arrived at the result. */
    Phaser restartFor(int scenarios) {
        return new Phaser(scenarios) {
            @Override
            protected boolean onAdvance(int phase, int waiting) {
                try {
                    broker.close();
                    broker = start.call();
                } catch (Exception e) {
                    forceTermination();
                    throw new AssertionError("the broker does not restart", e);
                }
                return true;
            }
        };
    }

    @Override
    public void close() throws IOException {
        broker.close();
    }
}
