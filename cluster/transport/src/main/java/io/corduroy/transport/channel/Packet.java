package io.corduroy.transport.channel;

import java.nio.ByteBuffer;
import java.util.UUID;

/**
 * What a multiplexed socket carries: a frame of one channel, or a signal about a channel. {@link PacketCodec} has the layout.
 *
 * @param <F> the type of the channels' frames
 */
sealed interface Packet<F> {
    /** The channel that a socket starts with. Its frames have no envelope. */
    int FIRST_CHANNEL = 0;

    int channel();

    /** A frame to be sent. */
    record Outgoing<F>(int channel, F frame) implements Packet<F> {}

    /** A received frame, still encoded. The bytes are valid until the handler returns. */
    record Incoming<F>(int channel, ByteBuffer bytes) implements Packet<F> {}

    /** The client asks for a channel, or the server grants it. */
    record Open<F>(int channel) implements Packet<F> {}

    /** The sender has ended the channel, or refuses to open it. */
    record Close<F>(int channel) implements Packet<F> {}

    /** A position in the client's output. The server returns it once it has handled everything before it. */
    record Mark<F>(int channel, long position) implements Packet<F> {}

    /**
     * A frame that is sent both in its channel and on the channel's bypass. The server handles the first to arrive.
     *
     * @param number counts the channel's twins from 1
     * @param frame an {@link Outgoing} or {@link Incoming} of the first channel, which has no envelope
     */
    record Twin<F>(int channel, long number, Packet<F> frame) implements Packet<F> {}

    /** The client asks for the key of a bypass, the server grants it, and the client presents it on a new socket. */
    record Bypass<F>(int channel, UUID key) implements Packet<F> {
        static <F> Bypass<F> request(int channel) {
            return new Bypass<>(channel, new UUID(0, 0));
        }
    }
}
