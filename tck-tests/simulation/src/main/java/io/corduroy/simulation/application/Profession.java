package io.corduroy.simulation.application;

/** Who decides about an application's work. */
enum Profession {
    /** It does so itself. */
    ORDINARY,
    /** Its transaction manager. */
    GLOBAL,
    /** Reads streams by offset. */
    READER,
    /** It has none, and decides about others'. */
    OPERATOR
}
