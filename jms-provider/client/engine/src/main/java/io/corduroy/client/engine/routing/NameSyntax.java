package io.corduroy.client.engine.routing;

/** Whose rules apply where Classic and Artemis read a name differently. */
public enum NameSyntax {
    /** {@code ::} and {@code #} are Artemis's syntax. */
    MIXED,
    /** {@code ::} and {@code #} are ordinary characters. */
    CLASSIC,
    /** As {@link #MIXED}, and a pattern without a kind is one of topics. */
    ARTEMIS
}
