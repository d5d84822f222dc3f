package io.corduroy.broker.collection;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Waiting requests. Users take turns, and each user's requests keep their order.
 *
 * @param <T> a request
 */
public final class FairQueue<T> {
    private final Map<String, ArrayDeque<T>> byUser = new LinkedHashMap<>();

    /** Adds a request behind the others of its user. */
    public void add(String user, T request) {
        byUser.computeIfAbsent(user, any -> new ArrayDeque<>()).add(request);
    }

    /** How many requests of a user wait. */
    public int sizeOf(String user) {
        ArrayDeque<T> requests = byUser.get(user);
        return requests == null ? 0 : requests.size();
    }

    /** Whether nothing waits. */
    public boolean isEmpty() {
        return byUser.isEmpty();
    }

    /** Takes the oldest request of the user whose turn it is. The queue must not be empty. */
    public T remove() {
        Map.Entry<String, ArrayDeque<T>> first = byUser.entrySet().iterator().next();
        String user = first.getKey();
        ArrayDeque<T> requests = first.getValue();
        T request = requests.remove();
        byUser.remove(user);
        if (!requests.isEmpty()) {
            byUser.put(user, requests);
        }
        return request;
    }
}
