package io.corduroy.artemis;

import io.corduroy.artemis.wire.CoreRequest;
import io.corduroy.artemis.wire.CoreResponse;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.gateway.Gateway;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Writes a session's responses in the order of its requests. A response thus says that the earlier sends are stored, as on
 * Artemis. Also confirms the packets that the client keeps, which reports their sends as successful.
 */
final class CoreReplyWriter {
    /** The socket is not read while a session has so many unfinished requests. */
    static final int MAX_WAITING = 4_096;

    /** What a request takes on the heap while it waits for earlier ones, beside its response. */
    private static final int SLOT_BYTES = 96;

    private final CoreSocket socket;
    private final long channel;
    private final int windowBytes;
    private final ArrayDeque<Slot> waiting = new ArrayDeque<>(2);
    private @Nullable Completion<Nothing> pause;
    private long keptCount;
    private long confirmedCount;
    private long unconfirmedBytes;

    /** The memory of the requests that have ended and wait for earlier ones. The gateway limits the others. */
    private long endedBytes;

    /** A request's place in the order. */
    final class Slot {
        private final long keptBefore = keptCount;
        private @Nullable Runnable action;
        private int chargedBytes;

        /** The action runs when the earlier requests have ended. */
        void end(Runnable whenFirst) {
            action = whenFirst;
            if (waiting.peek() != this) {
                charge(SLOT_BYTES);
            }
            advance();
        }

        void respond(CoreResponse response) {
            if (waiting.peek() != this) {
                charge(new CoreResponse.Packet(channel, response).encode().remaining());
            }
            end(() -> write(response));
        }

        private void charge(int bytes) {
            long handlesBefore = endedBytes / Gateway.HANDLE_BYTES;
            chargedBytes += bytes;
            endedBytes += bytes;
            int handles = (int) (endedBytes / Gateway.HANDLE_BYTES - handlesBefore);
            if (handles != 0) {
                socket.addHandles(handles);
            }
        }

        /** A failure of the whole connection gets no response, because the request may have taken effect. */
        void fail(Failure failure, long correlation) {
            if (!CoreErrors.isOfConnection(failure)) {
                respond(CoreErrors.refusal(failure, correlation));
            }
        }
    }

    CoreReplyWriter(CoreSocket socket, long channel, int windowBytes) {
        this.socket = socket;
        this.channel = channel;
        this.windowBytes = windowBytes;
    }

    /** Writes a packet that has no place in the order, and returns its size. */
    int write(CoreResponse packet) {
        return socket.write(channel, packet);
    }

    Slot reserve() {
        Slot slot = new Slot();
        waiting.add(slot);
        if (waiting.size() >= MAX_WAITING && pause == null) {
            pause = socket.holding(Completion.ignored());
        }
        return slot;
    }

    /** The completion of a request whose result is its response. */
    Completion<CoreResponse> response() {
        Slot slot = reserve();
        return Completion.of(slot::respond, failure -> slot.fail(failure, CoreRequest.UNCORRELATED));
    }

    /** The completion of a request that yields nothing. */
    Completion<Nothing> done() {
        Completion<CoreResponse> response = response();
        return response.after(done -> response.onDone(new CoreResponse.Done(CoreRequest.UNCORRELATED)));
    }

    private void advance() {
        for (Slot first = waiting.peek(); first != null && first.action != null; first = waiting.peek()) {
            Runnable due = first.action;
            waiting.remove();
            first.charge(-first.chargedBytes);
            due.run();
        }
        confirm();
        Completion<Nothing> resume = pause;
        if (resume != null && waiting.size() < MAX_WAITING / 2) {
            pause = null;
            resume.onDone(Nothing.NOTHING);
        }
    }

    /** Call after executing a packet that the client keeps until it is confirmed. */
    void onKept(int sizeBytes) {
        if (windowBytes >= 0) {
            keptCount++;
            unconfirmedBytes += sizeBytes;
            confirm();
        }
    }

    private void confirm() {
        long ended = waiting.isEmpty() ? keptCount : waiting.element().keptBefore;
        if (ended > confirmedCount && unconfirmedBytes >= windowBytes) {
            confirmedCount = ended;
            unconfirmedBytes = 0;
            write(new CoreResponse.Confirmed((int) (ended - 1)));
        }
    }
}
