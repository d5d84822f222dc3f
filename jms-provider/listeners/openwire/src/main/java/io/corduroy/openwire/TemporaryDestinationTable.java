package io.corduroy.openwire;

import io.corduroy.openwire.wire.WireDestination;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Each user's temporary destinations on this node, and the connections that may send to one by its name alone. A name permits sending,
 * so other users do not learn it. Any thread.
 */
final class TemporaryDestinationTable {
    /** Announcements grow with the product of these two. */
    private static final int MOST_DESTINATIONS = 500;

    private static final int MOST_FOLLOWERS = 256;

    /** It is called under this object's lock, so it gets the changes in order. */
    interface Follower {
        void onChange(List<WireDestination> temporaries, boolean exist);
    }

    private record OfUser(Map<WireDestination, Follower> owners, Set<Follower> followers) {}

    private final Map<String, OfUser> users = new HashMap<>();

    private synchronized void change(String user, Consumer<OfUser> change) {
        OfUser own = users.computeIfAbsent(user, absent -> new OfUser(new LinkedHashMap<>(), new LinkedHashSet<>()));
        change.accept(own);
        if (own.owners.isEmpty() && own.followers.isEmpty()) {
            users.remove(user);
        }
    }

    void follow(String user, Follower follower) {
        change(user, own -> {
            if (own.followers.size() < MOST_FOLLOWERS && own.followers.add(follower)) {
                follower.onChange(List.copyOf(own.owners.keySet()), true);
            }
        });
    }

    void add(String user, Follower owner, WireDestination temporary) {
        change(user, own -> {
            if (own.owners.size() < MOST_DESTINATIONS) {
                own.owners.put(temporary, owner);
                own.followers.forEach(each -> each.onChange(List.of(temporary), true));
            }
        });
    }

    void remove(String user, Follower owner, WireDestination temporary) {
        change(user, own -> {
            if (own.owners.remove(temporary, owner)) {
                own.followers.forEach(each -> each.onChange(List.of(temporary), false));
            }
        });
    }

    void leave(String user, Follower member) {
        change(user, own -> {
            own.followers.remove(member);
            List<WireDestination> gone = new ArrayList<>(own.owners.keySet());
            gone.removeIf(each -> !own.owners.remove(each, member));
            if (!gone.isEmpty()) {
                own.followers.forEach(each -> each.onChange(gone, false));
            }
        });
    }
}
