package io.corduroy.cli.command;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command with access to its picocli model, which has the output streams. */
public abstract class Subcommand {
    @Spec
    @SuppressWarnings("NullAway.Init")
    public // set by picocli
    CommandSpec spec;
}
