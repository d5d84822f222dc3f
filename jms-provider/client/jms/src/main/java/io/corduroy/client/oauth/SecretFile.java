package io.corduroy.client.oauth;

import io.corduroy.protocol.AccessTokens;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** A file with a token or a client secret. It is read for each use, so that it can be replaced. */
record SecretFile(Path path) implements TokenSource {
    private static final int MAX_BYTES = 128 << 10;

    @Override
    public AccessToken fetch(long nowMs) throws TokenException {
        String text = read();
        try {
            return AccessToken.of(text, null, nowMs);
        } catch (TokenException e) {
            throw TokenException.outage(this + " holds no complete JWT of at most " + AccessTokens.MAX_BYTES
                    + " bytes; opaque tokens are not supported");
        }
    }

    /** Failures count as an outage, because another process may be writing the file. */
    String read() throws TokenException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(path)) {
            bytes = in.readNBytes(MAX_BYTES + 1);
        } catch (IOException e) {
            throw TokenException.outage(
                    "cannot read " + this + ": " + e.getClass().getSimpleName());
        }
        // Windows PowerShell redirects output as UTF-16, with a byte order mark.
        boolean isUtf16 = bytes.length > 0 && (bytes[0] & 0xFE) == 0xFE;
        String text = new String(bytes, isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8)
                .replace("\uFEFF", "")
                .strip();
        if (bytes.length > MAX_BYTES
                || text.isEmpty()
                || text.chars().anyMatch(each -> each == 0xFFFD || Character.isISOControl(each))) {
            throw TokenException.outage(this + " must hold one line of UTF-8 text, of at most 128 KiB");
        }
        return text;
    }

    /** The path, unless it is a token in the wrong option. */
    @Override
    public String toString() {
        return AccessTokens.masked(path.toString());
    }
}
