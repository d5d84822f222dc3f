package io.corduroy.cli.cluster;

import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.ConfirmationPrompt;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.client.AdminConnection;
import io.corduroy.metadata.PartitionCounts;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.server.cluster.GrowthRequests;
import jakarta.jms.JMSException;
import java.io.PrintWriter;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Says on standard error what {@code cluster grow} is about to do, and asks, because it cannot be undone. */
public final class GrowthNotice {
    private static final String DRY_RUN = "--dry-run";

    private GrowthNotice() {}

    public static OptionSpec option() {
        return OptionSpec.builder(DRY_RUN)
                .type(boolean.class)
                .description("Say what the added log partitions would be used for, and change nothing.")
                .build();
    }

    /** Returns whether to send the request. */
    public static boolean announce(AdminConnection connection, AdminRequest request, CommandSpec spec)
            throws JMSException {
        boolean dryRun = spec.commandLine().getParseResult().matchedOptionValue(DRY_RUN, false);
        Map<String, String> settings =
                connection.administer(AdminVerb.CLUSTER_SETTINGS, Map.of()).get(0);
        int count = (int) AdminColumn.PARTITION_COUNT.numberIn(settings);
        long modulus = AdminColumn.HASH_MODULUS.numberIn(settings);
        int total;
        try {
            total = GrowthRequests.grown(request, PartitionCounts.of(count)).created();
        } catch (InvalidArgumentException e) {
            if (dryRun) {
                throw new CommandFailure(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
            }
            return true; // the server refuses and audits it
        }
        PrintWriter err = spec.commandLine().getErr();
        if (total > count) {
            err.printf("""
                    Growing from %d to %d log partitions cannot be undone, and moves no existing destination.
                    New stream partitions, and destinations created with --layout or --partitions, can use the added log partitions.
                    Other new destinations stay on %s. To spread new queues, configure this rule on every node:
                      destinations:
                        rules:
                          - match: "queue:*"
                            layout: even
                    The setting delete-after-idle does not apply to such queues.
                    """, count, total, modulus == 1 ? "log partition 1" : "log partitions 1 to " + modulus);
            if (count == 1) {
                err.println(
                        "Growing rules out \"corduroy server split\", which spreads existing destinations with their messages.");
            }
        }
        if (dryRun) {
            err.println("Nothing was changed.");
        }
        err.flush();
        if (total > count && !dryRun && !ConfirmationPrompt.isGiven(spec)) {
            ConfirmationPrompt.ask("the log partitions cannot be removed again", "grow");
        }
        return !dryRun;
    }
}
