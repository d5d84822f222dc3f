package io.corduroy.client.oauth;

import io.corduroy.protocol.value.AccessTokens;
import io.corduroy.transport.text.TextInput;
import java.io.IOException;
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
        try {
            return TextInput.readSecret(path, MAX_BYTES)
                    .filter(text -> !text.isEmpty() && text.chars().noneMatch(Character::isISOControl))
                    .orElseThrow(() ->
                            TokenException.outage(this + " must hold one line of UTF-8 text, of at most 128 KiB"));
        } catch (IOException e) {
            throw TokenException.outage(
                    "cannot read " + this + ": " + e.getClass().getSimpleName());
        }
    }

    /** The path, unless it is a token in the wrong option. */
    @Override
    public String toString() {
        return AccessTokens.masked(path.toString());
    }
}
