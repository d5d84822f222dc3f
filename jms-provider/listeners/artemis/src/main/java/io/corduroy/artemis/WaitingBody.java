package io.corduroy.artemis;

import io.corduroy.transport.budget.DispatchRoom;
import java.io.IOException;
import java.nio.ByteBuffer;

/** What a client has not yet been sent of a large body. It counts as unsent output until it moves to the spool. */
final class WaitingBody {
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final DispatchRoom room;
    private final LargeBodySpool.Part spooled;
    private ByteBuffer inHeap;
    private int remainingBytes;

    WaitingBody(ByteBuffer body, DispatchRoom room, LargeBodySpool spool) {
        this.room = room;
        spooled = spool.newPart();
        inHeap = body.slice();
        remainingBytes = inHeap.capacity();
        room.park(remainingBytes);
    }

    boolean hasRemaining() {
        return remainingBytes > 0;
    }

    /** The next bytes, up to so many. */
    ByteBuffer take(int maxBytes) throws IOException {
        int count = Math.min(maxBytes, remainingBytes);
        ByteBuffer chunk = spooled.size() == 0
                ? inHeap.slice(inHeap.capacity() - remainingBytes, count)
                : spooled.read(spooled.size() - remainingBytes, count);
        remainingBytes -= count;
        return chunk;
    }

    /** After a failure, the body stays in the heap. */
    void spill() throws IOException {
        try {
            spooled.append(inHeap.slice(inHeap.capacity() - remainingBytes, remainingBytes));
        } catch (IOException e) {
            spooled.free();
            throw e;
        }
        leaveHeap();
    }

    private void leaveHeap() {
        room.park(-inHeap.capacity());
        inHeap = NOTHING;
    }

    void free() {
        leaveHeap();
        spooled.free();
    }
}
