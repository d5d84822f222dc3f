package io.corduroy.openwire;

import io.corduroy.gateway.Gateway;
import io.corduroy.openwire.wire.WireMessage;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;

/** Sets JMSXGroupFirstForConsumer. Like Classic, it remembers a limited number of groups, and flags a forgotten one again. */
final class SeenGroups {
    private static final int REMEMBERED = 1_024;

    /** The least recently used comes first. */
    private final Set<String> groups = new LinkedHashSet<>(0);

    private final IntConsumer addHandles;

    private final LongSupplier mostHandles;
    private int handles;

    SeenGroups(IntConsumer addHandles, LongSupplier mostHandles) {
        this.mostHandles = mostHandles;
        this.addHandles = addHandles;
    }

    boolean isFirst(WireMessage message) {
        String group = message.groupId();
        if (group == null) {
            return false;
        }
        boolean first = !forget(group);
        if (message.groupSequence() >= 0) { // a negative one closes the group
            groups.add(group);
            count(Gateway.handlesOf(group));
        }
        while (groups.size() > REMEMBERED || handles > mostHandles.getAsLong()) {
            forget(groups.iterator().next());
        }
        return first;
    }

    private boolean forget(String group) {
        boolean known = groups.remove(group);
        count(known ? -Gateway.handlesOf(group) : 0);
        return known;
    }

    private void count(int change) {
        handles += change;
        addHandles.accept(change);
    }

    void clear() {
        count(-handles);
        groups.clear();
    }
}
