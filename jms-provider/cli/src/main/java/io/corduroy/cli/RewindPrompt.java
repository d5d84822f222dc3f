package io.corduroy.cli;

import io.corduroy.client.AdminConnection;
import io.corduroy.protocol.AdminArgument;
import io.corduroy.protocol.AdminColumn;
import io.corduroy.protocol.AdminRequest;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.JMSException;
import java.io.Console;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Asks before a rewind, which makes applications process messages a second time. */
final class RewindPrompt {
    private static final String YES = "--yes";

    private RewindPrompt() {}

    static boolean isFor(AdminVerb verb) {
        return verb == AdminVerb.QUEUE_REWIND || verb == AdminVerb.SUBSCRIPTION_REWIND;
    }

    static OptionSpec option() {
        return OptionSpec.builder("-y", YES)
                .type(boolean.class)
                .description("Do not ask for confirmation. Required without a terminal.")
                .build();
    }

    /** Returns if the request may run. */
    static void confirm(AdminConnection connection, AdminRequest request, CommandSpec spec) throws JMSException {
        if (!isFor(request.verb())
                || request.flag(AdminArgument.DRY_RUN)
                || request.flag(AdminArgument.CHECK)
                || spec.commandLine().getParseResult().matchedOptionValue(YES, false)) {
            return;
        }
        ask(connection, request, AdminArgument.CHECK);
        String effect = ask(connection, request, AdminArgument.DRY_RUN).get(AdminColumn.AFFECTED.key())
                + " messages would be delivered again";
        Console console = Terminal.console()
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.USAGE, effect + "; nothing was changed. Add " + YES + " to rewind"));
        if (!String.valueOf(console.readLine("%s. Rewind? [y/N] ", effect))
                .strip()
                .matches("(?i)y|yes")) {
            throw new CommandFailure(ExitCode.FAILED, "canceled; nothing was changed");
        }
    }

    private static Map<String, String> ask(AdminConnection connection, AdminRequest request, AdminArgument flag)
            throws JMSException {
        Map<String, String> arguments = new LinkedHashMap<>(request.arguments());
        arguments.put(flag.key(), "true");
        return connection.administer(request.verb(), arguments).get(0);
    }
}
