package io.corduroy.broker.compaction;

/** The result of one step. */
enum StepResult {
    /** More can be done at once. */
    MORE,
    /** The next step needs a read, a commit or room in a log. */
    WAITING,
    /** Nothing is left to do. */
    DONE
}
