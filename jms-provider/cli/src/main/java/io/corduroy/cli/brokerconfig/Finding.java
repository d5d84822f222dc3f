package io.corduroy.cli.brokerconfig;

import io.corduroy.server.text.Printable;
import java.util.Locale;

/**
 * What became of one element, attribute, option or user. It contains no secret.
 *
 * @param place file and line
 * @param inherited whether it only repeats what is reported for a surrounding or nested item
 */
public record Finding(String place, String item, Verdict verdict, String note, boolean inherited) {
    /** The three outcomes. */
    public enum Verdict {
        CONVERTED,
        UNNECESSARY,
        UNSUPPORTED
    }

    /** A line of the report. */
    public String line() {
        return Printable.line(place + ": " + verdict.name().toLowerCase(Locale.ROOT) + ": " + item + ": " + note);
    }
}
