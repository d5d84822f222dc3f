package io.corduroy.simulation.records;

/** What the model needs from its run. */
public interface Judge {

    long nowUs();

    /** How far the clocks of nodes may differ. */
    long clockErrorUs();

    void violated(String rule);

    /** Counts an event, by which a run shows what it has exercised. */
    void count(String event);
}
