package io.corduroy.cli.admin;

import io.corduroy.cli.command.ConfirmationPrompt;
import io.corduroy.client.AdminConnection;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import jakarta.jms.JMSException;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;

/** Asks before a rewind, which makes applications process messages a second time. */
final class RewindPrompt {
    private RewindPrompt() {}

    static boolean isFor(AdminVerb verb) {
        return verb == AdminVerb.QUEUE_REWIND || verb == AdminVerb.SUBSCRIPTION_REWIND;
    }

    /** Returns if the request may run. */
    static void confirm(AdminConnection connection, AdminRequest request, CommandSpec spec) throws JMSException {
        if (!isFor(request.verb())
                || request.flag(AdminArgument.DRY_RUN)
                || request.flag(AdminArgument.CHECK)
                || ConfirmationPrompt.isGiven(spec)) {
            return;
        }
        ask(connection, request, AdminArgument.CHECK);
        String effect = ask(connection, request, AdminArgument.DRY_RUN).get(AdminColumn.AFFECTED.key())
                + " messages would be delivered again";
        ConfirmationPrompt.ask(effect, "rewind");
    }

    private static Map<String, String> ask(AdminConnection connection, AdminRequest request, AdminArgument flag)
            throws JMSException {
        Map<String, String> arguments = new LinkedHashMap<>(request.arguments());
        arguments.put(flag.key(), "true");
        return connection.administer(request.verb(), arguments).get(0);
    }
}
