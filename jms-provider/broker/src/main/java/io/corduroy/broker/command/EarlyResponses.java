package io.corduroy.broker.command;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.journal.Journal;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.frame.ClientFrame;

/** Tracks which records must be applied before a close or a read-only command may respond (decisions/0090). */
final class EarlyResponses {

    private EarlyResponses() {}

    /** @param before how many records were appended before the command */
    static void onExecuted(AttachedClient client, ClientFrame.Command command, long before, Journal journal) {
        boolean appended = journal.appendedRecords() > before;
        if (command.requestId() == 0) {
            if (appended) {
                client.lastWork = journal.appendedRecords();
            }
        } else if (!opensOrCloses(command)
                && !(appended && journal.unapplied.lastAnticipated() == journal.appendedRecords())) {
            boolean returns = command instanceof ClientFrame.Release || command instanceof ClientFrame.Rollback;
            client.work.then(() -> {
                client.lastWork = journal.appendedRecords();
                client.lastReturn = returns ? client.lastWork : client.lastReturn;
            });
        }
    }

    private static boolean opensOrCloses(ClientFrame.Command command) {
        return command instanceof ClientFrame.Attach
                || command instanceof ClientFrame.OpenDestination
                || command instanceof ClientFrame.OpenProducer
                || command instanceof ClientFrame.OpenConsumer
                || command instanceof ClientFrame.Drain
                || command instanceof ClientFrame.CloseConsumer
                || command instanceof ClientFrame.CloseSession;
    }

    /** Runs a verb. A report waits until it shows the effect of the calls that have returned. */
    static void whenVisible(AttachedClient client, ClientFrame.Admin command, Journal journal, Runnable verb) {
        if (journal.isApplied(journal.unapplied.lastAnticipated())
                || AdminVerb.find(command.verb()).filter(AdminVerb::isReadOnly).isEmpty()) {
            verb.run();
            return;
        }
        AttachedClient.LinkSide link = client.link;
        journal.whenApplied(() -> {
            if (link.isOpen()) {
                verb.run();
            }
        });
    }
}
