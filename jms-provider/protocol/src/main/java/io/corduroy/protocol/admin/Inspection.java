package io.corduroy.protocol.admin;

/**
 * Marks a connection that only runs read-only administrative commands, by the product name in its Hello. A node without a
 * quorum accepts no other. Releases up to 0.5.0 refuse it too.
 */
public final class Inspection {
    private static final String SUFFIX = " (inspecting)";

    private Inspection() {}

    public static String mark(String product) {
        return product + SUFFIX;
    }

    public static boolean isMarked(String product) {
        return product.endsWith(SUFFIX);
    }

    public static String unmark(String product) {
        return isMarked(product) ? product.substring(0, product.length() - SUFFIX.length()) : product;
    }
}
