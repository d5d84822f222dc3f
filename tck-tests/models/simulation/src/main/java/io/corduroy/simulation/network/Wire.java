package io.corduroy.simulation.network;

import io.corduroy.protocol.codec.ProtocolCodec;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** Frames as the real codec writes and reads them. */
final class Wire {

    private static final int MAX_FRAME_BYTES = 1 << 20;

    private final ProtocolCodec ofServer = ProtocolCodec.ofServer(MAX_FRAME_BYTES);
    private final ProtocolCodec ofClient = ProtocolCodec.ofClient(MAX_FRAME_BYTES);
    private final FrameBytes output = new FrameBytes();

    byte[] encode(Frame frame, boolean fromClient) {
        (fromClient ? ofClient : ofServer).encode(frame, output);
        return output.take();
    }

    Frame decode(byte[] bytes, boolean fromClient) {
        try {
            return (fromClient ? ofServer : ofClient).decode(ByteBuffer.wrap(bytes));
        } catch (MalformedFrameException e) {
            throw new IllegalStateException("the codec cannot read what it wrote: " + e.getMessage(), e);
        }
    }

    static long hash(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return crc.getValue();
    }
}
