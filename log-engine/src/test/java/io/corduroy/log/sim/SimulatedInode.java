package io.corduroy.log.sim;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;

/** A simulated file: its visible bytes, its durable bytes and the unsynced writes. */
final class SimulatedInode {
    private static final int SECTOR_BYTES = 512;

    private Content visible = new Content();
    private Content durable = new Content();
    private final List<Write> unsynced = new ArrayList<>();

    private static final class Write {
        final long offset;
        final byte[] bytes;

        Write(long offset, byte[] bytes) {
            this.offset = offset;
            this.bytes = bytes;
        }

        long end() {
            return offset + bytes.length;
        }
    }

    /** The effect of a power cut on unsynced writes. */
    enum Loss {
        ALL_LOST,
        ALL_KEPT,
        /** The first writes are kept, the later ones lost. */
        CUT_IN_TIME,
        /** Each page independently keeps its state from some moment since the last fsync. */
        PAGE_BY_PAGE
    }

    /** A growing array. */
    private static final class Content {
        byte[] bytes = new byte[0];
        int size;
        /** The sectors below the size that were never written. */
        final BitSet holes = new BitSet();

        void put(long offset, byte[] source, int from, int length) {
            int end = Math.toIntExact(offset + length);
            if (length > 0) {
                int first = (int) offset / SECTOR_BYTES;
                holes.set(Math.min(first, sectorsOf(size)), first);
                holes.clear(first, sectorsOf(end));
            }
            if (end > bytes.length) {
                bytes = Arrays.copyOf(bytes, Math.max(end, Math.min(2 * bytes.length, 1 << 24)));
            }
            System.arraycopy(source, from, bytes, (int) offset, length);
            size = Math.max(size, end);
        }

        Content copy() {
            Content copy = new Content();
            copy.bytes = Arrays.copyOf(bytes, size);
            copy.size = size;
            copy.holes.or(holes);
            return copy;
        }
    }

    int size() {
        return visible.size;
    }

    int holeBytes() {
        return visible.holes.cardinality() * SECTOR_BYTES;
    }

    /** The space that a write takes if holes take none. */
    long allocationOf(long offset, int length) {
        int first = (int) offset / SECTOR_BYTES;
        long filled = visible.holes.get(first, sectorsOf(offset + length)).cardinality();
        return filled * SECTOR_BYTES + Math.max(0, offset + length - Math.max(visible.size, first * SECTOR_BYTES));
    }

    private static int sectorsOf(long bytes) {
        return (int) ((bytes + SECTOR_BYTES - 1) / SECTOR_BYTES);
    }

    void write(long offset, byte[] bytes) {
        visible.put(offset, bytes, 0, bytes.length);
        unsynced.add(new Write(offset, bytes));
    }

    byte[] read(long offset, int length) {
        int from = (int) Math.min(offset, visible.size);
        return Arrays.copyOfRange(visible.bytes, from, (int) Math.min((long) from + length, visible.size));
    }

    void fsync() {
        unsynced.forEach(write -> durable.put(write.offset, write.bytes, 0, write.bytes.length));
        unsynced.clear();
    }

    /** Simulates a failed fsync: the pages are marked clean, so they stay visible but are never written. */
    void failFsync() {
        unsynced.clear();
    }

    void powerCut(Random random, Loss loss, int pageBytes) {
        switch (loss) {
            case ALL_LOST -> unsynced.clear();
            case ALL_KEPT -> fsync();
            case CUT_IN_TIME -> {
                int kept = random.nextInt(unsynced.size() + 1);
                unsynced.subList(kept, unsynced.size()).clear();
                fsync();
            }
            case PAGE_BY_PAGE -> keepPages(random, pageBytes);
        }
        unsynced.clear();
        visible = durable.copy();
    }

    private void keepPages(Random random, int pageBytes) {
        TreeSet<Long> pages = new TreeSet<>();
        for (Write write : unsynced) {
            for (long page = write.offset / pageBytes; page * pageBytes < write.end(); page++) {
                pages.add(page);
            }
        }
        for (long page : pages) {
            List<Write> touching = unsynced.stream()
                    .filter(w -> w.offset < (page + 1) * pageBytes && w.end() > page * pageBytes)
                    .toList();
            int kept = random.nextInt(touching.size() + 1);
            for (Write write : touching.subList(0, kept)) {
                long from = Math.max(write.offset, page * pageBytes);
                long to = Math.min(write.end(), (page + 1) * pageBytes);
                durable.put(from, write.bytes, (int) (from - write.offset), (int) (to - from));
            }
        }
    }

    /** Flips a bit in both the visible and the durable bytes. */
    void flipBit(long bit) {
        visible.bytes[(int) (bit / 8)] ^= (byte) (1 << (bit % 8));
        if (bit / 8 < durable.size) {
            durable.bytes[(int) (bit / 8)] ^= (byte) (1 << (bit % 8));
        }
    }

    void truncate(int size) {
        for (Content content : List.of(visible, durable)) {
            content.size = Math.min(content.size, size);
            Arrays.fill(content.bytes, content.size, content.bytes.length, (byte) 0);
            content.holes.clear(content.size / SECTOR_BYTES, Integer.MAX_VALUE);
        }
        unsynced.clear();
    }

    SimulatedInode copy() {
        SimulatedInode copy = new SimulatedInode();
        copy.visible = visible.copy();
        copy.durable = visible.copy();
        return copy;
    }
}
