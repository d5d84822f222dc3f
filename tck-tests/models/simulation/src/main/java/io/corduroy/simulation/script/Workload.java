package io.corduroy.simulation.script;

/** Applications that judge what they see by a model of their own. {@code toString} says what they wait for. */
public interface Workload {
    /** The faults are over: it finishes its work. */
    void calmDown();

    /** Whether it has finished and has got all that its model requires. A run fails if this does not become true. */
    boolean isIdle();
}
