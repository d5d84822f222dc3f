package io.corduroy.kafka.api;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Kafka's message classes keep some lists in hash tables by name. Filling one takes cubic time if names repeat or collide:
 * a minute for 4,000 of them. So entries go in under random names and get their own afterwards. Such a list can be
 * iterated and serialized, but not searched or extended.
 */
public final class KeyedLists {

    private KeyedLists() {}

    /** Fills an empty list of a response. */
    public static <E> void fill(
            Collection<E> keyed, List<E> entries, Function<E, String> name, BiConsumer<E, String> setName) {
        fillMasked(keyed, entries, name, setName, KeyedLists::randomName);
    }

    /** The same for a list that is keyed by partition. Even consecutive numbers take quadratic time. */
    public static <E> void fillByNumber(
            Collection<E> keyed, List<E> entries, Function<E, Integer> number, BiConsumer<E, Integer> setNumber) {
        fillMasked(keyed, entries, number, setNumber, ThreadLocalRandom.current()::nextInt);
    }

    private static <E, K> void fillMasked(
            Collection<E> keyed, List<E> entries, Function<E, K> key, BiConsumer<E, K> setKey, Supplier<K> masks) {
        List<K> keys = entries.stream().map(key).toList();
        for (E entry : entries) {
            setKey.accept(entry, masks.get());
            keyed.add(entry); // these lists accept equal keys
        }
        for (int i = 0; i < keys.size(); i++) {
            setKey.accept(entries.get(i), keys.get(i));
        }
    }

    /** A new string whose hash code a client cannot choose. */
    public static String randomName() {
        return Long.toHexString(ThreadLocalRandom.current().nextLong() | Long.MIN_VALUE);
    }
}
