package io.corduroy.amqp.message;

import java.nio.ByteBuffer;

/**
 * Limits the values that are decoded at once. Each takes many times its encoded size, and colliding map keys take quadratic
 * time. The count does not trust the declared sizes of lists, maps and arrays.
 */
final class ValueCount {
    private static final int MAX = 1_000;
    private static final int FIRST_COMPOUND = 0xc0;
    private static final int FIRST_ARRAY = 0xe0;

    private ValueCount() {}

    static void check(ByteBuffer value) {
        if (value.remaining() <= MAX) {
            return;
        }
        long count = 0;
        for (ByteBuffer in = value.duplicate(); in.hasRemaining(); ) {
            count += skipOne(in);
            ValueScanner.require(
                    count <= MAX, "a frame's fields, or a message's properties section, may have " + MAX + " values");
        }
    }

    /** Moves past a scalar or an array, or into a list or map. Returns how many values that announces. */
    private static long skipOne(ByteBuffer in) {
        int code = (int) ValueScanner.unsigned(in, 1);
        if (code == 0) {
            return 1;
        } else if (code < FIRST_COMPOUND) {
            ValueScanner.skip(in, code);
            return 0;
        }
        ValueScanner.unsigned(in, ValueScanner.widthOf(code));
        long elements = ValueScanner.unsigned(in, ValueScanner.widthOf(code));
        if (code >= FIRST_ARRAY && elements <= MAX) {
            int elementCode = (int) ValueScanner.unsigned(in, 1);
            if (elementCode == 0 || elementCode >= FIRST_COMPOUND) { // no standard field has such an array
                elements += in.remaining();
                in.position(in.limit());
            } else {
                for (int i = 0; i < elements; i++) {
                    ValueScanner.skip(in, elementCode);
                }
            }
        }
        return elements;
    }
}
