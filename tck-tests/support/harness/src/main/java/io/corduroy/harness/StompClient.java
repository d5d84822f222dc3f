package io.corduroy.harness;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Writes and reads single STOMP frames, without the product's parser. Headers are given as {@code name:value} and
 * escaped for the agreed version. A read fails after 30 seconds.
 */
public final class StompClient implements AutoCloseable {
    private static final Pattern ESCAPE = Pattern.compile("\\\\(.?)");

    /** A frame from the broker, with unescaped headers. */
    @SuppressWarnings("ArrayRecordComponent")
    public record Frame(String command, Map<String, String> headers, byte[] body) {
        /** Empty if the header is absent. */
        public String header(String name) {
            return headers.getOrDefault(name, "");
        }

        /** The body as UTF-8. */
        public String text() {
            return new String(body, UTF_8);
        }
    }

    private final Socket socket;
    private final InputStream in;
    private final ArrayDeque<Frame> skipped = new ArrayDeque<>();
    private String version = "1.0";
    private int receipts;

    /** Opens a socket on loopback. */
    public StompClient(int port) throws IOException {
        this(new Socket(InetAddress.getLoopbackAddress(), port));
    }

    /** Takes over a connected socket, such as one with TLS. */
    public StompClient(Socket socket) throws IOException {
        this.socket = socket;
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(30_000);
        in = new BufferedInputStream(socket.getInputStream());
    }

    /** Sends CONNECT, and returns CONNECTED or ERROR. */
    public Frame tryConnect(String versions, String... headers) throws IOException {
        write("CONNECT", with(headers, "accept-version:" + versions, "host:localhost"));
        Frame response = read();
        version = response.headers().getOrDefault("version", version);
        return response;
    }

    /** Sends CONNECT, which must succeed. */
    public StompClient connect(String versions, String... headers) throws IOException {
        require("CONNECTED", tryConnect(versions, headers));
        return this;
    }

    /** Writes these bytes as they are. */
    public void writeRaw(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    /** Writes a frame without a body. */
    public void write(String command, String... headers) throws IOException {
        write(command, new byte[0], headers);
    }

    /** Writes a frame; it has a {@code content-length} only if the caller gives one. */
    public void write(String command, byte[] body, String... headers) throws IOException {
        StringBuilder head = new StringBuilder(command).append('\n');
        for (String header : headers) {
            String[] parts = header.split(":", 2);
            head.append(escape(parts[0])).append(':').append(escape(parts[1])).append('\n');
        }
        ByteArrayOutputStream frame = new ByteArrayOutputStream();
        frame.writeBytes(head.append('\n').toString().getBytes(UTF_8));
        frame.writeBytes(body);
        frame.write(0);
        writeRaw(frame.toByteArray());
    }

    /** Requests a receipt, and returns RECEIPT or ERROR. Messages that come first are kept for {@link #read}. */
    public Frame tryRequest(String command, byte[] body, String... headers) throws IOException {
        write(command, body, with(headers, "receipt:r" + ++receipts));
        Frame frame = readFromSocket();
        while (frame.command().equals("MESSAGE")) {
            skipped.add(frame);
            frame = readFromSocket();
        }
        return frame;
    }

    /** Writes a frame without a body, and waits for its receipt. */
    public void request(String command, String... headers) throws IOException {
        require("RECEIPT", tryRequest(command, new byte[0], headers));
    }

    /** Sends text, and waits for the receipt. */
    public void send(String destination, String text, String... headers) throws IOException {
        require("RECEIPT", tryRequest("SEND", text.getBytes(UTF_8), with(headers, "destination:" + destination)));
    }

    /** Subscribes with the destination as the ID, and waits for the receipt. */
    public void subscribe(String destination, String... headers) throws IOException {
        request("SUBSCRIBE", with(headers, "destination:" + destination, "id:" + destination));
    }

    /** Sends ACK or NACK as the agreed version requires, and waits for the receipt. */
    public void settle(String command, Frame message, String... headers) throws IOException {
        String id = "message-id:" + message.header("message-id");
        request(
                command,
                switch (version) {
                    case "1.0" -> with(headers, id);
                    case "1.1" -> with(headers, id, "subscription:" + message.header("subscription"));
                    default -> with(headers, "id:" + message.header("ack"));
                });
    }

    /** The next frame, which must be a MESSAGE. */
    public Frame receive() throws IOException {
        return require("MESSAGE", read());
    }

    /** The next frame. Throws {@link EOFException} if the broker has closed the connection. */
    public Frame read() throws IOException {
        return skipped.isEmpty() ? readFromSocket() : skipped.remove();
    }

    /** Whether a frame has begun to arrive. The line ends between frames are skipped. */
    public boolean hasFrame() throws IOException {
        while (skipped.isEmpty() && in.available() > 0) {
            in.mark(1);
            if (in.read() != '\n') {
                in.reset();
                return true;
            }
        }
        return !skipped.isEmpty();
    }

    /** All frames until the broker closes the connection. */
    public List<Frame> readToEnd() throws IOException {
        List<Frame> frames = new ArrayList<>();
        try {
            while (true) {
                frames.add(read());
            }
        } catch (EOFException | SocketException ended) {
            return frames;
        }
    }

    /** The next byte, such as a heartbeat. */
    public int readByte() throws IOException {
        int next = in.read();
        if (next < 0) {
            throw new EOFException("the broker has closed the connection");
        }
        return next;
    }

    /** For timeouts and half-closing. */
    public Socket socket() {
        return socket;
    }

    /** Closes the socket without DISCONNECT. */
    @Override
    public void close() throws IOException {
        socket.close();
    }

    private Frame readFromSocket() throws IOException {
        String command = "";
        while (command.isEmpty()) {
            command = readLine();
        }
        Map<String, String> headers = new LinkedHashMap<>();
        for (String line = readLine(); !line.isEmpty(); line = readLine()) {
            String[] parts = line.split(":", 2);
            headers.putIfAbsent(unescape(parts[0]), unescape(parts[1]));
        }
        String length = headers.get("content-length");
        byte[] body = length == null ? readUntil(0) : in.readNBytes(Integer.parseInt(length));
        if (length != null && readByte() != 0) {
            throw new AssertionError("no NUL follows the body of " + headers);
        }
        return new Frame(command, headers, body);
    }

    private String readLine() throws IOException {
        return new String(readUntil('\n'), UTF_8);
    }

    private byte[] readUntil(int end) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        byte[] block = new byte[256];
        while (true) {
            in.mark(block.length);
            int count = in.read(block);
            if (count < 0) {
                throw new EOFException("the broker has closed the connection");
            }
            int length = 0;
            while (length < count && block[length] != end) {
                length++;
            }
            bytes.write(block, 0, length);
            if (length < count) {
                in.reset();
                in.skipNBytes(length + 1L);
                return bytes.toByteArray();
            }
        }
    }

    private String escape(String text) {
        String escaped = text.replace("\\", "\\\\").replace("\n", "\\n").replace(":", "\\c");
        return version.equals("1.0") ? text : version.equals("1.1") ? escaped : escaped.replace("\r", "\\r");
    }

    private String unescape(String text) {
        return version.equals("1.0")
                ? text
                : ESCAPE.matcher(text).replaceAll(found -> switch (found.group(1)) {
                    case "n" -> "\n";
                    case "r" -> "\r";
                    case "c" -> ":";
                    case "\\" -> "\\\\";
                    default -> throw new AssertionError("an undefined escape in " + text);
                });
    }

    private static Frame require(String command, Frame frame) {
        if (!frame.command().equals(command)) {
            throw new AssertionError("expected " + command + ", but got " + frame.command() + " " + frame.headers());
        }
        return frame;
    }

    private static String[] with(String[] headers, String... more) {
        return Stream.concat(Stream.of(headers), Stream.of(more)).toArray(String[]::new);
    }
}
