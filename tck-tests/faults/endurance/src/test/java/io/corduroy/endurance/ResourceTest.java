package io.corduroy.endurance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ResourceTest {
    @Test
    void oneLeakedThreadPerFaultIsNotLevel() {
        assertThat(rise(minute -> 50 + minute / 3)).isGreaterThan(Resource.THREADS.allowedRise);
    }

    @Test
    void growthInTheFirstHalfAndLaterPeaksAreLevel() {
        assertThat(rise(minute -> Math.min(minute, 45) + (minute % 3 == 0 ? minute : 0)))
                .isZero();
    }

    private static long rise(LongUnaryOperator threadsAtMinute) {
        return Resource.THREADS.rise(LongStream.range(0, 90)
                .map(threadsAtMinute)
                .mapToObj(threads -> new Sample(Map.of(), 0, threads, 0, 0))
                .toList());
    }
}
