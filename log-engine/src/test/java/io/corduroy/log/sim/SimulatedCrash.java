package io.corduroy.log.sim;

/**
 * A simulated crash during an operation. Not an {@link java.io.IOException}, so that error handlers do not catch it.
 */
public final class SimulatedCrash extends RuntimeException {
    SimulatedCrash(String operation) {
        super("the simulated machine stopped during " + operation);
    }
}
