package io.corduroy.harness;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A raw client of Artemis' Core protocol on loopback, which writes {@link CorePackets} or any other bytes. */
public final class ArtemisClient implements AutoCloseable {
    private final Socket socket;
    private final DataInputStream in;

    /** A packet of the server. */
    public record Packet(int type, long channel, ByteBuffer fields) {
        /** The text of a refusal; empty for any other packet. */
        public String error() {
            if (type != 20) {
                return "";
            }
            int chars = fields.getInt(5);
            ByteBuffer text = fields.slice(9, fields.limit() - 9 - Long.BYTES);
            return (chars < 9
                            ? StandardCharsets.UTF_16BE.decode(text)
                            : chars < 0xfff
                                    ? StandardCharsets.UTF_8.decode(text.position(Short.BYTES))
                                    : StandardCharsets.UTF_16LE.decode(text.position(Integer.BYTES)))
                    .toString();
        }

        /** The number that acknowledges a delivery of type 75 or 76. */
        public long number() {
            return fields.getLong(type == 75 ? fields.getInt(0) - 9 : 20);
        }
    }

    /** Connects, and writes nothing. */
    public ArtemisClient(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout((int) Await.LIMIT_MS);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    }

    /** Greets, and opens the session {@link CorePackets#SESSION}. */
    public ArtemisClient logIn() throws IOException {
        write(CorePackets.greeting());
        must(CorePackets.session(CorePackets.SESSION));
        return this;
    }

    /** Returns false if the server has closed the socket. */
    public boolean write(byte[] bytes) throws IOException {
        try {
            socket.getOutputStream().write(bytes);
            return true;
        } catch (SocketException e) {
            return false;
        }
    }

    /** Writes, and returns the {@link #next} packet. */
    public Packet call(byte[] bytes) throws IOException {
        write(bytes);
        return next();
    }

    /** The same, and fails on a refusal. */
    public Packet must(byte[] bytes) throws IOException {
        Packet response = call(bytes);
        if (!response.error().isEmpty()) {
            throw new IOException("refused: " + response.error());
        }
        return response;
    }

    /** The next packet, without pings and the topology. */
    public Packet next() throws IOException {
        while (true) {
            Packet packet = read().orElseThrow(() -> new EOFException("the server has closed the socket"));
            if (packet.channel() != 0 || packet.type() == 20) {
                return packet;
            }
        }
    }

    /** The next packet of any kind; empty if the server has closed the socket. */
    public Optional<Packet> read() throws IOException {
        try {
            byte[] bytes = new byte[in.readInt()];
            in.readFully(bytes);
            ByteBuffer packet = ByteBuffer.wrap(bytes);
            return Optional.of(new Packet(packet.get(), packet.getLong(), packet.slice()));
        } catch (EOFException | SocketException e) {
            return Optional.empty();
        }
    }

    /** Waits until the server closes the socket. */
    public List<Packet> readToEnd() throws IOException {
        List<Packet> packets = new ArrayList<>();
        for (Optional<Packet> packet = read(); packet.isPresent(); packet = read()) {
            packets.add(packet.get());
        }
        return packets;
    }

    /** Says that nothing more will be written. */
    public void endOutput() throws IOException {
        try {
            socket.shutdownOutput();
        } catch (SocketException e) {
            // The server has closed the socket already.
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
