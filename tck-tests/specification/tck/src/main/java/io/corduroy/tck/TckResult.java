package io.corduroy.tck;

/**
 * How one test ended.
 *
 * @param test class and method
 * @param failure what was thrown, empty if it passed
 * @param tookMs how long it took
 */
public record TckResult(String test, String failure, long tookMs) {

    /** Whether it has no failure. */
    public boolean passed() {
        return failure.isEmpty();
    }

    /** Its folder in the suite, such as {@code core/queuetests}. */
    String group() {
        String name = test.substring(0, test.indexOf('#'));
        return name.substring(name.indexOf(".jms.") + ".jms.".length(), name.lastIndexOf('.'))
                .replace('.', '/');
    }
}
