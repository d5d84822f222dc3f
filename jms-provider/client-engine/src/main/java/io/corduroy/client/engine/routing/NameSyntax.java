package io.corduroy.client.engine.routing;

/** Whose rules apply where Classic and Artemis read a name differently. */
public enum NameSyntax {
    /** {@code ::} and {@code #} are Artemis's syntax, and a name without a kind is a queue, as on Classic. */
    MIXED,
    /** {@code ::} and {@code #} are ordinary characters. */
    CLASSIC,
    /** A name without a kind is a topic if it is a pattern, or if only a topic has it. */
    ARTEMIS
}
