package io.corduroy.protocol.value;

import java.util.regex.Pattern;

/** The syntax of zone names, which covers the values of Kubernetes labels. */
public final class ZoneName {
    /** Stands for "no zone" in commands and their results, so no zone can have this name. */
    public static final String NONE = "none";

    /** The syntax, for help texts and errors. */
    public static final String FORM =
            "up to 63 letters, digits, dots, dashes and underscores, starting with a letter or digit";

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");

    private ZoneName() {}

    /** Whether a zone can have this name. */
    public static boolean isValid(String name) {
        return NAME.matcher(name).matches() && !name.equals(NONE);
    }

    /** The name, or {@link #NONE} if it is empty. */
    public static String orNone(String name) {
        return name.isEmpty() ? NONE : name;
    }
}
