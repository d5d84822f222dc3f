package io.corduroy.gateway;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A send's outcome on its way to the client, and its part of the {@link UnfinishedCalls}. If the message has passed a limit in order to leave
 * memory, the confirmation is withheld for as long as the message would have waited. It does not refer to the message.
 */
final class SendConfirmation implements Completion<Nothing> {
    private final GatewayEngine host;
    private final UnfinishedCalls.Ticket ticket;
    private final Completion<Nothing> completion;
    private final @Nullable Supplier<Runnable> withholdCredit;
    private int holds;
    private boolean stored;

    /** @param paced whether the client waits for confirmations before it sends much more */
    SendConfirmation(
            GatewayEngine host,
            int bytes,
            boolean paced,
            @Nullable Supplier<Runnable> withholdCredit,
            Completion<Nothing> completion) {
        this.withholdCredit = withholdCredit;
        this.host = host;
        this.completion = completion;
        this.ticket = host.backlog.add(paced ? UnfinishedCalls.Kind.CALL : UnfinishedCalls.Kind.UNPACED_SEND, bytes);
    }

    /** Slows the client, by its credit if it has any, until the result is run. */
    Runnable onExceedingLimit() {
        if (withholdCredit == null) {
            return withhold();
        }
        Runnable release = withholdCredit.get();
        return () -> host.run(release);
    }

    /** Withholds the confirmation, but not a failure, until the result is run. */
    Runnable withhold() {
        holds++;
        return () -> host.run(() -> {
            if (--holds == 0 && stored) {
                ticket.release();
                completion.onDone(Nothing.NOTHING);
            }
        });
    }

    @Override
    public void onDone(Nothing done) {
        if (holds == 0) {
            ticket.release();
            completion.onDone(done);
        } else {
            stored = true;
            ticket.onStored();
        }
    }

    @Override
    public void onFailed(Failure failure) {
        ticket.release();
        completion.onFailed(failure);
    }
}
