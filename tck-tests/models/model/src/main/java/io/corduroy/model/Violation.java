package io.corduroy.model;

/** A delivery, or the lack of one, that the model does not allow. */
final class Violation extends AssertionError {
    Violation(String rule, String detail) {
        super(rule + ": " + detail);
    }
}
