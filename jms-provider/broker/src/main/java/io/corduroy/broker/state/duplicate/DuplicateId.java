package io.corduroy.broker.state.duplicate;

/**
 * A 128-bit hash of an application's duplicate ID, so that long IDs cost no more than short ones. It need not be
 * cryptographic: a sender that wants a collision can simply reuse an ID.
 */
public record DuplicateId(long high, long low) {
    private static final long HIGH_SEED = 0x9e3779b97f4a7c15L;
    private static final long LOW_SEED = 0xd1b54a32d192ed03L;

    public static DuplicateId of(String name) {
        long high = HIGH_SEED ^ name.length();
        long low = LOW_SEED + name.length();
        for (int i = 0; i < name.length(); i++) {
            char next = name.charAt(i);
            high = mixed(high + next * LOW_SEED);
            low = mixed((low ^ next) + HIGH_SEED);
        }
        return new DuplicateId(high, low);
    }

    /** The splitmix64 finalizer: a bijection in which each output bit depends on each input bit. */
    private static long mixed(long value) {
        long mixed = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }
}
