package io.corduroy.cli.transfer;

import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.DestinationArgument;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.client.AdminConnection;
import jakarta.jms.JMSException;
import jakarta.jms.TransactionRolledBackException;
import java.util.Locale;
import picocli.CommandLine.Option;

/** What {@code message import} and {@code migrate} have in common. */
public final class TransferOptions {
    @Option(
            names = "--keep-duplicates",
            description = "Bypass duplicate detection by renaming duplicate IDs to JMS_OriginalDuplicateId.")
    private boolean keepDuplicates;

    public ResumableSender open(AdminConnection connection, String job, DestinationArgument target)
            throws JMSException {
        return new ResumableSender(connection, job, target, keepDuplicates);
    }

    static boolean isDuplicate(Throwable cause) {
        return cause instanceof TransactionRolledBackException
                && String.valueOf(cause.getMessage()).toLowerCase(Locale.ROOT).contains("duplicate");
    }

    /** Adds the next step to a failure that interrupted a transfer. */
    public static CommandFailure interrupted(Exception cause) {
        String problem = String.valueOf(cause.getMessage());
        return new CommandFailure(
                ExitCode.FAILED,
                problem + "\nrun the command again to resume" + (isDuplicate(cause) ? ", with --keep-duplicates" : ""),
                cause);
    }
}
