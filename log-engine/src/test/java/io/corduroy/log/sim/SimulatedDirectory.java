package io.corduroy.log.sim;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A simulated directory: its visible entries, its durable entries and the unsynced operations. */
final class SimulatedDirectory {
    final String path;
    private final TreeMap<String, SimulatedInode> visible = new TreeMap<>();
    private final TreeMap<String, SimulatedInode> durable = new TreeMap<>();
    private final List<Consumer<Map<String, SimulatedInode>>> unsynced = new ArrayList<>();

    SimulatedDirectory(String path) {
        this.path = path;
    }

    Map<String, SimulatedInode> entries() {
        return visible;
    }

    /** Every file that is or may again be in this directory. */
    Set<SimulatedInode> inodes() {
        Set<SimulatedInode> inodes = new LinkedHashSet<>(visible.values());
        inodes.addAll(durable.values());
        return inodes;
    }

    @Nullable
    SimulatedInode find(String name) {
        return visible.get(name);
    }

    void create(String name, SimulatedInode inode) {
        perform(entries -> entries.put(name, inode));
    }

    void rename(String from, String to) {
        perform(entries -> {
            SimulatedInode inode = entries.remove(from);
            if (inode != null) { // the operation that made the old name may have been lost
                entries.put(to, inode);
            }
        });
    }

    void delete(String name) {
        perform(entries -> entries.remove(name));
    }

    private void perform(Consumer<Map<String, SimulatedInode>> operation) {
        operation.accept(visible);
        unsynced.add(operation);
    }

    void fsync() {
        unsynced.forEach(operation -> operation.accept(durable));
        unsynced.clear();
    }

    /** Keeps either a prefix or a random subset of the unsynced operations. */
    void powerCut(Random random) {
        boolean inOrder = random.nextBoolean();
        int kept = random.nextInt(unsynced.size() + 1);
        for (int i = 0; i < unsynced.size(); i++) {
            if (inOrder ? i < kept : random.nextBoolean()) {
                unsynced.get(i).accept(durable);
            }
        }
        unsynced.clear();
        visible.clear();
        visible.putAll(durable);
    }

    SimulatedDirectory copy() {
        SimulatedDirectory copy = new SimulatedDirectory(path);
        visible.forEach((name, inode) -> copy.visible.put(name, inode.copy()));
        copy.durable.putAll(copy.visible);
        return copy;
    }
}
