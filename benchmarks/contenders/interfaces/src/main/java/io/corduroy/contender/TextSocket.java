package io.corduroy.contender;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** A blocking socket for HTTP and STOMP, whose frames look alike. With a {@code ws} URL it is a WebSocket. */
final class TextSocket implements Closeable {

    private static final byte[] NO_BODY = {};

    private final Socket socket;
    private final boolean web;
    private InputStream in;

    /** A response of HTTP, or a frame of STOMP. */
    @SuppressWarnings("ArrayRecordComponent") // frames are never compared
    record Frame(String firstLine, Map<String, String> headers, byte[] body) {
        Frame require(String start) throws IOException {
            if (!firstLine.startsWith(start)) {
                throw new IOException("expected " + start + " instead of " + firstLine + " " + headers + " "
                        + new String(body, StandardCharsets.UTF_8));
            }
            return this;
        }
    }

    TextSocket(URI url) throws IOException {
        socket = new Socket(url.getHost(), url.getPort());
        socket.setTcpNoDelay(true);
        in = new BufferedInputStream(socket.getInputStream(), 1 << 16);
        web = url.getScheme().equals("ws");
        if (web) {
            String upgrade = "GET /stomp HTTP/1.1\r\nHost: " + url.getAuthority()
                    + "\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Version: 13\r\n"
                    + "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Protocol: v12.stomp\r\n\r\n";
            socket.getOutputStream().write(upgrade.getBytes(StandardCharsets.UTF_8));
            read().require("HTTP/1.1 101");
            in = new BufferedInputStream(new Payloads(new DataInputStream(in)), 1 << 16);
        }
    }

    void write(String text) throws IOException {
        write(text, NO_BODY, "");
    }

    /** Writes three parts with one call. The first and the last are ASCII. */
    synchronized void write(String head, byte[] body, String end) throws IOException {
        int length = head.length() + body.length + end.length();
        ByteBuffer bytes = ByteBuffer.allocate(length + 14);
        if (web) { // a binary frame whose mask is zero (RFC 6455, 5.2)
            bytes.put((byte) 0x82).put((byte) (0x80 | (length < 126 ? length : length < 1 << 16 ? 126 : 127)));
            if (length >= 1 << 16) {
                bytes.putLong(length);
            } else if (length >= 126) {
                bytes.putShort((short) length);
            }
            bytes.putInt(0);
        }
        bytes.put(head.getBytes(StandardCharsets.US_ASCII)).put(body).put(end.getBytes(StandardCharsets.US_ASCII));
        socket.getOutputStream().write(bytes.array(), 0, bytes.position());
    }

    Frame read() throws IOException {
        String first = line();
        while (first.isEmpty()) {
            first = line();
        }
        Map<String, String> headers = new HashMap<>();
        for (String line = line(); !line.isEmpty(); line = line()) {
            int colon = line.indexOf(':');
            headers.put(
                    line.substring(0, colon).toLowerCase(Locale.ROOT),
                    line.substring(colon + 1).strip());
        }
        byte[] body = new byte[Integer.parseInt(headers.getOrDefault("content-length", "0"))];
        new DataInputStream(in).readFully(body);
        return new Frame(first, headers, body);
    }

    /** Trimming also drops the NUL that ends the previous frame of STOMP. */
    private String line() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the server has closed the connection");
            }
            line.write(next);
        }
        return line.toString(StandardCharsets.UTF_8).trim();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    /** The payloads of a server's WebSocket frames, as one stream. */
    private static final class Payloads extends InputStream {
        private final DataInputStream frames;
        private long left;

        Payloads(DataInputStream frames) {
            this.frames = frames;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            while (left == 0) {
                int size = frames.readUnsignedShort() & 0x7F;
                left = size == 127 ? frames.readLong() : size == 126 ? frames.readUnsignedShort() : size;
            }
            int count = frames.read(into, offset, (int) Math.min(left, length));
            left -= count;
            return count;
        }
    }
}
