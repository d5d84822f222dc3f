package io.corduroy.transport;

import io.corduroy.transport.codec.FrameCodec;
import io.corduroy.transport.codec.FrameInput;
import io.corduroy.transport.codec.FrameOutput;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** The frames of these tests: a number and some bytes. */
public record Note(long number, ByteBuffer payload) {

    /** A number that the codec refuses to read, as a decoder with a mistake in it would. */
    public static final long POISON = -666;

    public static Note of(long number) {
        return new Note(number, ByteBuffer.allocate(0));
    }

    public static Note of(long number, String text) {
        return new Note(number, ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
    }

    public static Note ofBytes(long number, int payloadBytes) {
        ByteBuffer payload = ByteBuffer.allocateDirect(payloadBytes);
        for (int i = 0; i < payloadBytes; i++) {
            payload.put((byte) (number + i * 31L));
        }
        return new Note(number, payload.flip());
    }

    public String text() {
        return StandardCharsets.UTF_8.decode(payload.duplicate()).toString();
    }

    public Note copied() {
        ByteBuffer copy = ByteBuffer.allocate(payload.remaining());
        copy.put(payload.duplicate());
        return new Note(number, copy.flip());
    }

    /** Varint number, then the payload to the end of the frame. */
    public record Codec(int maxFrameBytes) implements FrameCodec<Note> {

        @Override
        public void encode(Note note, FrameOutput out) {
            out.writeVarint(note.number());
            out.writePayload(note.payload());
        }

        @Override
        public Note decode(ByteBuffer frame) throws MalformedFrameException {
            long number = FrameInput.readVarint(frame);
            if (number == POISON) {
                throw new IllegalStateException("a decoder's own mistake");
            }
            return new Note(number, frame.slice());
        }

        @Override
        public int sizeOf(Note note) {
            return 10 + note.payload().remaining();
        }
    }
}
