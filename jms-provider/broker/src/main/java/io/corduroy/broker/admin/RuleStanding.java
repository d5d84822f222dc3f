package io.corduroy.broker.admin;

/** How the destinations whose home is a partition compare with its leader's configuration. */
public enum RuleStanding {
    /** This replica does not lead, or has not compared them yet. */
    UNKNOWN,

    /** Only values that a command has set differ. */
    FOLLOWED,

    /** Some changes cannot delete messages, so the server is to apply them. */
    DUE,

    /** The remaining changes wait for an operator. */
    HELD
}
