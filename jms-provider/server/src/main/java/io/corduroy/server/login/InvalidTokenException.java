package io.corduroy.server.login;

/** A token is refused. The message goes to the client and the log, so it quotes nothing from the token. */
final class InvalidTokenException extends Exception {
    InvalidTokenException(String problem) {
        super(problem, null, false, false);
    }
}
