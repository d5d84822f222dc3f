package io.corduroy.endurance;

import java.util.List;

/** What must be level, and how far it may rise from the third quarter of a run to the fourth. */
enum Resource {
    HEAP_KIB(3 << 10),
    DIRECT_KIB(4 << 10),
    THREADS(4),
    DESCRIPTORS(10),
    /** One segment for each log partition. */
    DISK_KIB(3 * (8 << 10));

    final long allowedRise;

    Resource(long allowedRise) {
        this.allowedRise = allowedRise;
    }

    long of(Sample sample) {
        return switch (this) {
            case HEAP_KIB -> sample.heapKib();
            case DIRECT_KIB -> sample.directKib();
            case THREADS -> sample.threads();
            case DESCRIPTORS -> sample.descriptors();
            case DISK_KIB -> sample.diskKib();
        };
    }

    /** Compares medians, which ignore the peaks that faults cause. */
    long rise(List<Sample> run) {
        int size = run.size();
        return median(run.subList(size * 3 / 4, size)) - median(run.subList(size / 2, size * 3 / 4));
    }

    private long median(List<Sample> samples) {
        return samples.stream().mapToLong(this::of).sorted().toArray()[samples.size() / 2];
    }
}
