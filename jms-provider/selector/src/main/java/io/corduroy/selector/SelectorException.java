package io.corduroy.selector;

/** An invalid selector. The message gives the column, what was found and what was expected. */
public final class SelectorException extends Exception {
    private static final long serialVersionUID = 1L;

    private final int column;

    SelectorException(int column, String problem) {
        super("selector, column " + column + ": " + problem);
        this.column = column;
    }

    /**
     * Returns the position of the error.
     *
     * @return the column in Java chars, from 1; the length plus one if the text ended too early
     */
    public int column() {
        return column;
    }

    /** Keeps a message readable when it quotes a part of the selector. */
    static String shorten(String quoted) {
        return quoted.length() <= 40 ? quoted : quoted.substring(0, 40) + "…";
    }
}
