package io.corduroy.broker.state;

/**
 * Something that a {@link StateAudit} has found.
 *
 * @param found names the destination or subscription, and what is wrong with it
 */
public record StateMismatch(Kind kind, String found, String expected) {
    /** In increasing severity. */
    public enum Kind {
        /** The state agrees with itself, but release 0.7.0 misreads it, and may have done so. */
        MISREAD,
        /** Two values that must agree do not. */
        MISMATCH,
        /** A message cannot be delivered any more. */
        LOSS
    }
}
