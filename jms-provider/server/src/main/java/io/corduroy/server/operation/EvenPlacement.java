package io.corduroy.server.operation;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.destination.QueueLayout;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Distributes a destination's queue partitions over all log partitions, preferring those that hold the fewest
 * destinations.
 */
final class EvenPlacement {

    private EvenPlacement() {}

    /**
     * Calls back with the value of the layout setting for {@code count} queue partitions, of which the first are placed
     * already.
     */
    static void extend(AdminSteps steps, List<Integer> placed, int count, Consumer<String> then) {
        steps.askAll(AdminVerb.NODE_STAT, Map.of(), rows -> {
            List<Integer> byLoad = rows.stream()
                    .sorted(Comparator.comparingLong(AdminColumn.DESTINATIONS::numberIn))
                    .map(row -> (int) AdminColumn.PARTITION.numberIn(row))
                    .toList();
            List<Integer> layout = new ArrayList<>(placed);
            while (layout.size() < count) {
                layout.add(
                        Collections.min(byLoad, Comparator.comparingInt(each -> Collections.frequency(layout, each))));
            }
            then.accept(new QueueLayout(layout, count, "").text());
        });
    }
}
