package io.corduroy.gateway;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;

/**
 * A send's outcome on its way to the client, and its part of the {@link Backlog}. If the message has passed a limit in order to leave
 * memory, the confirmation is withheld for as long as the message would have waited. It does not refer to the message.
 */
final class Confirmation implements Completion<Nothing> {
    private final GatewayEngine host;
    private final int bytes;
    private final boolean paced;
    private final Completion<Nothing> completion;
    private int holds;
    private boolean stored;

    /** @param paced whether the client waits for confirmations before it sends much more */
    Confirmation(GatewayEngine host, int bytes, boolean paced, Completion<Nothing> completion) {
        this.host = host;
        this.bytes = bytes;
        this.paced = paced;
        this.completion = completion;
        if (!paced) {
            host.backlog.countUnpaced(1, bytes);
        }
        host.backlog.add(bytes);
    }

    /** Withholds the confirmation, but not a failure, until the result is run. */
    Runnable withhold() {
        holds++;
        return () -> host.run(() -> {
            if (--holds == 0 && stored) {
                end(0);
                completion.onDone(Nothing.NOTHING);
            }
        });
    }

    @Override
    public void onDone(Nothing done) {
        if (holds == 0) {
            end(bytes);
            completion.onDone(done);
        } else {
            stored = true;
            host.backlog.onStored(bytes);
        }
    }

    @Override
    public void onFailed(Failure failure) {
        end(bytes);
        completion.onFailed(failure);
    }

    private void end(int bytesInMemory) {
        if (!paced) {
            host.backlog.countUnpaced(-1, bytes);
        }
        host.backlog.remove(bytesInMemory);
    }
}
