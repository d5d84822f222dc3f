package io.corduroy.cli.definitions;

import io.corduroy.cli.command.CommandGroup;
import picocli.CommandLine.Command;

/** {@code corduroy definitions}. */
@Command(
        name = "definitions",
        description = "Export and import destinations, subscriptions and access rules as one file.",
        subcommands = {DefinitionsExport.class, DefinitionsImport.class, DefinitionsSchema.class})
public final class DefinitionsCommand extends CommandGroup {}
