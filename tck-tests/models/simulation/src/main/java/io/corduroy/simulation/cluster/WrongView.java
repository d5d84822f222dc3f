package io.corduroy.simulation.cluster;

import io.corduroy.simulation.world.Chance;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * A way in which one node's membership view stays wrong.
 *
 * @param nodes those that the view may list
 */
record WrongView(Kind kind, List<Integer> nodes, Chance chance) {
    enum Kind {
        /** Follows the failures and restarts of a part of the cluster. */
        SPLIT,
        /** Never changes, so it lists dead nodes too. It is empty if the node has never joined the group. */
        FROZEN,
        /** Changes about once a second. */
        FLAPPING
    }

    /** The wrong views by node: every node alone, two parts, or any mixture. */
    static Map<Integer, WrongView> draw(List<Integer> all, Chance chance) {
        Map<Integer, WrongView> views = new TreeMap<>();
        List<Integer> part = some(all, 1, all.size() - 1, chance);
        List<Integer> rest = all.stream().filter(node -> !part.contains(node)).toList();
        int pattern = chance.between(1, 4);
        for (int node : all) {
            if (pattern == 1) {
                views.put(node, new WrongView(Kind.SPLIT, List.of(node), chance));
            } else if (pattern == 2) {
                views.put(node, new WrongView(Kind.SPLIT, part.contains(node) ? part : rest, chance));
            } else if (part.contains(node) || !chance.oneIn(3)) {
                Kind kind = chance.pick(List.of(Kind.values()));
                views.put(
                        node,
                        new WrongView(kind, kind == Kind.FLAPPING ? all : some(all, 0, all.size(), chance), chance));
            }
        }
        return views;
    }

    List<Integer> next(List<Integer> accurate, List<Integer> last) {
        return switch (kind) {
            case SPLIT -> accurate.stream().filter(nodes::contains).toList();
            case FROZEN -> nodes;
            case FLAPPING -> chance.oneIn(8) ? some(nodes, 1, nodes.size(), chance) : last;
        };
    }

    private static List<Integer> some(List<Integer> all, int least, int most, Chance chance) {
        List<Integer> shuffled = new ArrayList<>(all);
        Collections.shuffle(shuffled, new Random(chance.between(0, Integer.MAX_VALUE - 1)));
        return List.copyOf(shuffled.subList(0, chance.between(least, most)));
    }

    @Override
    public String toString() {
        return kind + " " + nodes;
    }
}
