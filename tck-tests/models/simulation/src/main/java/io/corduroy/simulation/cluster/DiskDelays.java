package io.corduroy.simulation.cluster;

import io.corduroy.simulation.world.World;
import java.util.ArrayList;
import java.util.List;

/** Holds up the calls to a disk that is slow or hangs. */
final class DiskDelays {
    private final World world;
    private final List<Runnable> held = new ArrayList<>();
    private long extraUs;
    private boolean flushesHang;
    private boolean othersHang;

    DiskDelays(World world) {
        this.world = world;
    }

    void slowDown(long byUs) {
        extraUs = byUs;
    }

    void hang(boolean flushes, boolean others) {
        flushesHang = flushes;
        othersHang = others;
    }

    void end() {
        extraUs = 0;
        hang(false, false);
        held.forEach(call -> world.after(0, call));
        held.clear();
    }

    /** Lets a call return: now, later, or when the hang ends. */
    void pass(boolean ofFlushThread, Runnable returns) {
        if (ofFlushThread ? flushesHang : othersHang) {
            held.add(returns);
        } else if (extraUs > 0) {
            world.after(extraUs, returns);
        } else {
            returns.run();
        }
    }
}
