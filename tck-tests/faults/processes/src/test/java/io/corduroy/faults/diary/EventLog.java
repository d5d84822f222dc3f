package io.corduroy.faults.diary;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * What one application does and sees, a line for each thing as it happens:
 *
 * <pre>
 *   812734001 BEGAN TRANSACTED         a new session; or PLAIN
 *   812734113 RECEIVED a-plain/17 AGAIN    marked JMSRedelivered
 *   812734190 SENDING a-moved/9
 *   812734201 ASKED                    the call that decides has begun: send, acknowledge, commit, prepare
 *   812735307 DONE                     it has returned; or UNDONE: rolled back, or refused
 * </pre>
 *
 * <p>Times are of {@link System#nanoTime}, which on Linux is one clock for all processes. Many threads may write, one at a time is in a session.
 */
public final class EventLog implements Closeable {
    static final String SUFFIX = ".diary";

    /** The first word after the time. */
    enum Word {
        BEGAN,
        RECEIVED,
        SENDING,
        ASKED,
        DONE,
        UNDONE
    }

    private final String who;
    private Writer out = Writer.nullWriter();
    private String kind = "";
    private boolean asked;

    /** One that writes nothing before it is {@linkplain #turnTo told where}. */
    public EventLog(String who) {
        this.who = who;
    }

    /** Goes on in a new file in another directory. What is not ended stays so in the old one. */
    public synchronized void turnTo(Path directory) throws IOException {
        out.close();
        out = Files.newBufferedWriter(directory.resolve(who + SUFFIX), StandardCharsets.UTF_8);
        asked = false;
        if (!kind.isEmpty()) {
            write(Word.BEGAN, kind);
        }
    }

    /** A session begins; the one before, if any, is closed. */
    public synchronized void began(boolean transacted) {
        kind = transacted ? "TRANSACTED" : "PLAIN";
        asked = false;
        write(Word.BEGAN, kind);
    }

    public synchronized void received(String message, boolean redelivered) {
        write(Word.RECEIVED, redelivered ? message + " AGAIN" : message);
    }

    public synchronized void sending(String message) {
        write(Word.SENDING, message);
    }

    /** From here on it may take effect. */
    public synchronized void asked() {
        asked = true;
        write(Word.ASKED, "");
    }

    public synchronized void done() {
        asked = false;
        write(Word.DONE, "");
    }

    /** What was asked for, if anything, is known to be done: the session has gone on. */
    public synchronized void wentOn() {
        if (asked) {
            done();
        }
    }

    public synchronized void undone() {
        asked = false;
        write(Word.UNDONE, "");
    }

    private void write(Word word, String rest) {
        try {
            out.write((System.nanoTime() + " " + word + " " + rest).stripTrailing() + "\n");
            out.flush(); // others read along
        } catch (IOException e) {
            throw new UncheckedIOException("the diary of " + who + " cannot be written", e);
        }
    }

    @Override
    public synchronized void close() throws IOException {
        out.close();
    }
}
