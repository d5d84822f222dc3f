package io.corduroy.harness;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes and reads WebSocket frames without the product's code. As a socket, it carries a {@link StompClient}. */
@SuppressWarnings("UnsynchronizedOverridesSynchronized") // it only delegates
public final class WebSocketClient extends Socket {
    /** The first byte of a whole text message. The next four are alike. */
    public static final int TEXT = 0x81;

    /** A binary message. */
    public static final int BINARY = 0x82;

    /** The end. */
    public static final int CLOSE = 0x88;

    /** A ping. */
    public static final int PING = 0x89;

    /** A pong. */
    public static final int PONG = 0x8a;

    private static final byte[] MASK = {0x37, (byte) 0xfa, 0x21, 0x3d};

    /** A frame from the server, with one character for each byte. */
    public record Received(int first, String payload) {}

    private final Socket socket;
    private final DataInputStream in;
    private final StringBuilder response = new StringBuilder();

    /** Sends the opening request to a loopback port, and reads the head of the response. */
    public WebSocketClient(int port, String... headers) throws IOException {
        this(new Socket(InetAddress.getLoopbackAddress(), port), headers);
    }

    /** The same on a connected socket. */
    public WebSocketClient(Socket socket, String... headers) throws IOException {
        this.socket = socket;
        socket.setSoTimeout(30_000);
        socket.setTcpNoDelay(true);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        writeRaw(request(headers));
        while (response.indexOf("\r\n\r\n") < 0) {
            response.append((char) in.readUnsignedByte());
        }
    }

    /** An opening request with the sample key of RFC 6455. */
    public static byte[] request(String... headers) {
        return ("GET /ws HTTP/1.1\r\nHost: broker:1\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Version: 13\r\n"
                        + "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n"
                        + Stream.of(headers).map(header -> header + "\r\n").collect(Collectors.joining()) + "\r\n")
                .getBytes(UTF_8);
    }

    /** A masked frame. */
    public static byte[] frame(int first, byte[] payload) {
        ByteBuffer frame = ByteBuffer.allocate(14 + payload.length).put((byte) first);
        if (payload.length < 126) {
            frame.put((byte) (0x80 | payload.length));
        } else if (payload.length < 65_536) {
            frame.put((byte) 0xfe).putChar((char) payload.length);
        } else {
            frame.put((byte) 0xff).putLong(payload.length);
        }
        frame.put(MASK);
        for (int i = 0; i < payload.length; i++) {
            frame.put((byte) (payload[i] ^ MASK[i % MASK.length]));
        }
        return Arrays.copyOf(frame.array(), frame.position());
    }

    /** A binary message with one frame for each byte. */
    public static byte[] fragments(byte[] payload) {
        ByteArrayOutputStream frames = new ByteArrayOutputStream();
        for (int i = 0; i < payload.length; i++) {
            frames.writeBytes(frame((i == 0 ? 2 : 0) | (i == payload.length - 1 ? 0x80 : 0), new byte[] {payload[i]}));
        }
        return frames.toByteArray();
    }

    /** The status line and headers. */
    public String response() {
        return response.toString();
    }

    /** All bytes until the server closes the connection. */
    public String rest() throws IOException {
        return new String(in.readAllBytes(), UTF_8);
    }

    /** Writes these bytes as they are. */
    public void writeRaw(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    /** Writes a frame with one byte for each character. */
    public void send(int first, String payload) throws IOException {
        writeRaw(frame(first, payload.getBytes(ISO_8859_1)));
    }

    /** The next frame. */
    public Received receive() throws IOException {
        int first = in.readUnsignedByte();
        int length = in.readUnsignedByte();
        byte[] payload = new byte[length == 127 ? (int) in.readLong() : length == 126 ? in.readChar() : length];
        in.readFully(payload);
        return new Received(first, new String(payload, ISO_8859_1));
    }

    @Override
    public InputStream getInputStream() {
        return new InputStream() {
            private InputStream message = nullInputStream();

            @Override
            public int read() throws IOException {
                return current().read();
            }

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                return current().read(into, offset, length);
            }

            private InputStream current() throws IOException {
                if (message.available() == 0) {
                    Received next = receive();
                    message = next.first == CLOSE
                            ? nullInputStream()
                            : new ByteArrayInputStream(next.payload.getBytes(ISO_8859_1));
                }
                return message;
            }
        };
    }

    @Override
    public OutputStream getOutputStream() {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value});
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                writeRaw(frame(BINARY, Arrays.copyOfRange(bytes, offset, offset + length)));
            }
        };
    }

    @Override
    public void setSoTimeout(int timeoutMs) throws SocketException {
        socket.setSoTimeout(timeoutMs);
    }

    @Override
    public void shutdownOutput() throws IOException {
        socket.shutdownOutput();
    }

    @Override
    public void close() throws IOException {
        socket.close();
        super.close();
    }
}
