package io.corduroy.broker.tuning;

import java.util.Arrays;
import java.util.function.ToIntFunction;

/** A value for each {@link Threshold}. These are not settings: production uses {@link #DEFAULTS}. */
@SuppressWarnings("EnumOrdinal") // dispatch reads these for every message
public final class Tuning {
    public static final Tuning DEFAULTS = new Tuning(Threshold::standard);

    private final int[] values;

    /** @param choice gives each threshold a value from its minimum to its standard one */
    public Tuning(ToIntFunction<Threshold> choice) {
        values = Arrays.stream(Threshold.values()).mapToInt(choice).toArray();
    }

    public int get(Threshold threshold) {
        return values[threshold.ordinal()];
    }
}
