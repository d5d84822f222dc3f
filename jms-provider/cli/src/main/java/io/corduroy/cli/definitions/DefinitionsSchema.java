package io.corduroy.cli.definitions;

import io.corduroy.cli.command.Action;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.output.JsonRows;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.VerbSpec;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.server.config.SchemaParts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** {@code corduroy definitions schema}. */
@Command(
        name = "schema",
        description =
                "Print the JSON Schema of a definitions file, with which an editor completes and checks its keys.",
        footer = "  corduroy definitions schema > definitions.schema.json")
final class DefinitionsSchema extends Action {

    @Override
    public Integer call() {
        Map<String, Object> members = new LinkedHashMap<>();
        members.put(
                Definitions.SCHEMA_KEY, SchemaParts.value(List.of("string"), "Where an editor finds this schema.", ""));
        members.put(
                Definitions.VERSION_KEY,
                SchemaParts.value(
                        SchemaParts.SCALAR, "The version of the format.", String.valueOf(Definitions.VERSION)));
        members.put(
                Definitions.ENFORCED_KEY,
                SchemaParts.value(
                        SchemaParts.SCALAR, "Whether the import turns the access rules on.", "true or false"));
        for (Section section : Section.values()) {
            members.put(section.key(), schemaOf(VerbSpec.of(section.verb)));
        }
        Map<String, Object> schema = new LinkedHashMap<>(Map.of(Definitions.SCHEMA_KEY, SchemaParts.DRAFT));
        schema.putAll(SchemaParts.object(members));
        say(JsonRows.object(schema));
        return ExitCode.OK;
    }

    private static Map<String, Object> schemaOf(VerbSpec verb) {
        Map<String, Object> fields = new LinkedHashMap<>();
        Stream.concat(verb.required().stream(), verb.optional().stream())
                .forEach(argument -> fields.put(
                        argument.key(),
                        SchemaParts.value(
                                argument == AdminArgument.RIGHTS ? List.of("string", "array") : SchemaParts.SCALAR,
                                argument.description(),
                                argument.isFlag() ? "true or false" : "")));
        if (verb.takesSettings()) {
            for (DestinationSetting setting : DestinationSetting.values()) {
                fields.put(
                        setting.key(), SchemaParts.value(SchemaParts.SCALAR, setting.description(), setting.allowed()));
            }
            fields.remove("stream"); // the section says that
        }
        return SchemaParts.listOf(
                fields, verb.required().stream().map(AdminArgument::key).toList());
    }
}
