package io.corduroy.kafka.api;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;
import java.util.function.Function;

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
        List<String> names = entries.stream().map(name).toList();
        for (E entry : entries) {
            setName.accept(entry, randomName());
            keyed.add(entry);
        }
        for (int i = 0; i < names.size(); i++) {
            setName.accept(entries.get(i), names.get(i));
        }
    }

    /** A new string whose hash code a client cannot choose. */
    public static String randomName() {
        return Long.toHexString(ThreadLocalRandom.current().nextLong() | Long.MIN_VALUE);
    }
}
