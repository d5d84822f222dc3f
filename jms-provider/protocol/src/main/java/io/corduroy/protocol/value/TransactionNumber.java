package io.corduroy.protocol.value;

/**
 * Per-session transaction numbers. Odd numbers are local transactions, which are abandoned when the session begins
 * another. Even numbers are work in an XA branch, which stays open for its transaction manager while the session
 * continues.
 */
public final class TransactionNumber {
    private TransactionNumber() {}

    /** Whether the number belongs to an XA branch. */
    public static boolean isOfBranch(long number) {
        return (number & 1) == 0;
    }

    /** The next number of its kind, 1 or more. */
    public static long after(long number, boolean ofBranch) {
        long next = number + 1;
        return isOfBranch(next) == ofBranch ? next : next + 1;
    }
}
