package io.corduroy.cli.output;

import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** How results are printed. */
public final class OutputOption {

    @Option(
            names = "--output",
            paramLabel = "FORMAT",
            description = "Output format: ${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}.",
            defaultValue = "table")
    private Output output = Output.table;

    public boolean isJson() {
        return output == Output.json;
    }

    public void print(List<String> columns, List<? extends Map<String, ?>> rows, CommandSpec spec) {
        PrintWriter out = spec.commandLine().getOut();
        output.print(columns, rows, out);
        out.flush();
    }
}
