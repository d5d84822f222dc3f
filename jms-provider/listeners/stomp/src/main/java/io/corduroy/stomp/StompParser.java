package io.corduroy.stomp;

import io.corduroy.gateway.GrowingBuffer;
import io.corduroy.gateway.Utf8;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Reads frames from input that is cut anywhere. It is unusable after an exception.
 *
 * <pre>
 *   EOL* COMMAND EOL (name:value EOL)* EOL body NUL
 * </pre>
 */
public final class StompParser {
    public static final int MAX_HEADERS = 1_000;

    /** Of the command and all headers. */
    public static final int MAX_HEAD_BYTES = 256 << 10;

    /** Room for an access token as the passcode. */
    private static final int MAX_LOGIN_BYTES = 48 << 10;

    private static final int MAX_COMMAND_BYTES = 16;
    private static final int HEAP_PER_HEADER = 128;

    private final GrowingBuffer part = new GrowingBuffer();
    private Version version = Version.V1_0;
    private int maxHeadBytes = MAX_LOGIN_BYTES;
    private int maxBodyBytes = MAX_LOGIN_BYTES;
    private Map<String, String> headers = new LinkedHashMap<>();
    private String command = "";
    private int headBytes;
    private boolean inBody;

    /** Negative if the first NUL ends the body. */
    private int contentLength;

    /** Applies from the next frame on. */
    public void onConnected(Version agreed, int maxMessageBytes) {
        version = agreed;
        maxHeadBytes = MAX_HEAD_BYTES;
        maxBodyBytes = maxMessageBytes;
    }

    /** Reads up to the end of the next frame; empty if the input ends before it. */
    public Optional<StompFrame> read(ByteBuffer in) throws MalformedFrameException {
        while (in.hasRemaining() && !inBody) {
            readLine(in);
        }
        return inBody ? readBody(in) : Optional.empty();
    }

    long unfinishedBytes() {
        return (long) headBytes + (long) HEAP_PER_HEADER * headers.size() + part.size();
    }

    private void readLine(ByteBuffer in) throws MalformedFrameException {
        int count = countBefore(in, '\n');
        if (command.isEmpty() && part.size() + count > MAX_COMMAND_BYTES) {
            throw notStomp();
        } else if (headBytes + part.size() + count > maxHeadBytes) {
            throw new MalformedFrameException("the headers of a frame may have " + maxHeadBytes + " bytes");
        }
        part.read(in, count);
        if (!in.hasRemaining()) {
            return;
        } else if (in.get() == 0 && (part.size() > 0 || !command.isEmpty())) {
            throw command.isEmpty()
                    ? notStomp()
                    : new MalformedFrameException("a NUL came before the empty line that ends the headers");
        }
        ByteBuffer bytes = part.take();
        String line = new String(bytes.array(), bytes.arrayOffset(), bytes.remaining(), StandardCharsets.UTF_8);
        if (command.isEmpty()) {
            command = line.strip(); // stays empty for a heartbeat or a spare NUL
            if (!command.chars().allMatch(c -> c >= 'A' && c <= 'Z')) {
                throw notStomp();
            }
        } else if (line.isEmpty() || line.equals("\r")) {
            String length = headers.get(StompFrame.CONTENT_LENGTH);
            contentLength =
                    length == null ? -1 : (int) StompFrame.parse(StompFrame.CONTENT_LENGTH, length, 0, maxBodyBytes);
            inBody = true;
        } else if (line.indexOf('\uFFFD') >= 0 && !Utf8.isValid(bytes)) {
            throw new MalformedFrameException("a header is not UTF-8");
        } else {
            headBytes += bytes.remaining() + 1;
            addHeader(version != Version.V1_1 && line.endsWith("\r") ? line.substring(0, line.length() - 1) : line);
        }
    }

    private static MalformedFrameException notStomp() {
        return new MalformedFrameException(
                "a frame does not begin with a STOMP command; check the port, TLS, and the content-length of the previous frame");
    }

    /** The first of repeated headers counts. Clients of version 1.0 pad values. */
    private void addHeader(String line) throws MalformedFrameException {
        int colon = line.indexOf(':');
        if (colon < 1) {
            throw new MalformedFrameException("a header is not of the form name:value");
        } else if (headers.size() == MAX_HEADERS) {
            throw new MalformedFrameException("a frame may have " + MAX_HEADERS + " headers");
        }
        String value = version.unescape(line.substring(colon + 1));
        headers.putIfAbsent(version.unescape(line.substring(0, colon)), version == Version.V1_0 ? value.trim() : value);
    }

    private Optional<StompFrame> readBody(ByteBuffer in) throws MalformedFrameException {
        int count = contentLength < 0 ? countBefore(in, '\0') : Math.min(in.remaining(), contentLength - part.size());
        if (count > maxBodyBytes - part.size()) {
            throw new MalformedFrameException("a body may have " + maxBodyBytes + " bytes");
        }
        part.read(in, count);
        if (!in.hasRemaining()) {
            return Optional.empty();
        } else if (in.get() != 0) {
            throw new MalformedFrameException("the body is longer than its content-length, which counts bytes");
        }
        StompFrame frame = new StompFrame(command, headers, part.take());
        command = "";
        headers = new LinkedHashMap<>();
        headBytes = 0;
        inBody = false;
        return Optional.of(frame);
    }

    /** How many bytes come before this character, a NUL or the end. */
    static int countBefore(ByteBuffer in, char end) {
        int at = in.position();
        while (at < in.limit() && in.get(at) != end && in.get(at) != 0) {
            at++;
        }
        return at - in.position();
    }
}
