package io.corduroy.log;

import java.io.IOException;

/** The directory is in a newer format. It is left unchanged, so the newer release can still open it. */
public final class LaterFormatException extends IOException {

    LaterFormatException(String file, long position, String found, String expected) {
        super(file + ", position " + position + ": found " + found + ", expected " + expected
                + "; a later version of Corduroy has written it, and nothing is damaged: start that version");
    }
}
