package io.corduroy.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.log.ReplicaOwner.Content;
import io.corduroy.log.sim.SimulatedCrash;
import io.corduroy.log.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.LongRange;

/**
 * A log is copied while it runs. The receiver gets the applied state of that moment or, after a crash, keeps its old
 * log.
 */
@Tag("slow")
class LogCopyPropertyTest {
    private static final LogConfig CONFIG = LogConfig.durable()
            .withMaxBatchBytes(1024, 3000)
            .withSegmentBytes(8192, 4096)
            .withSpares(2, 3, 2048)
            .withCacheBytes(4096, 4096);

    private record Chunk(int file, long offset, int length) {}

    @Property(tries = 60, shrinking = ShrinkingMode.OFF)
    void isWhatWasThereWhenItWasTaken(@ForAll @LongRange(min = 0, max = 1L << 40) long seed) throws IOException {
        Random random = new Random(seed);
        ReplicaOwner owner = new ReplicaOwner(new SimulatedDisk(seed), CONFIG, random);
        SimulatedDisk target = new SimulatedDisk(seed + 1);
        for (int copies = 0; copies < 5; copies++) {
            steps(owner, random.nextInt(400));
            LogCopy copy = Objects.requireNonNull(owner.log().copy());
            Content expected = owner.committed();

            receive(owner, copy, target, random).install();
            owner.log().release(copy);

            assertThat(ReplicaOwner.open(target, CONFIG)).isEqualTo(expected);
        }
        steps(owner, 1000);
        assertThat(owner.deletedSegments()).isPositive();
    }

    @Property(tries = 200, shrinking = ShrinkingMode.OFF)
    void leavesTheOldOrTheNewLogWhenTheReceiverCrashes(@ForAll @LongRange(min = 0, max = 1L << 40) long seed)
            throws IOException {
        Random random = new Random(seed);
        ReplicaOwner owner = new ReplicaOwner(new SimulatedDisk(seed), CONFIG, random);
        SimulatedDisk target = new SimulatedDisk(seed + 1);
        Content there = ReplicaOwner.open(target, CONFIG);
        for (int crashes = 0; crashes < 12; crashes++) {
            steps(owner, random.nextInt(200));
            LogCopy copy = Objects.requireNonNull(owner.log().copy());
            Content expected = owner.committed();
            List<Content> possible = List.of(there);
            try {
                target.crashAfter(random.nextInt(200));
                ReceivedCopy received = receive(owner, copy, target, random);
                possible = List.of(there, expected);
                target.crashAfter(random.nextInt(30));
                received.install();
                possible = List.of(expected);
                ReplicaOwner.open(target, CONFIG);
            } catch (SimulatedCrash crash) {
                assertThat(crash).isNotNull();
            }
            owner.log().release(copy);
            for (int again = random.nextInt(3); again > 0; again--) { // recovery may crash as well
                end(target, random);
                target.crashAfter(random.nextInt(12));
                try {
                    ReplicaOwner.open(target, CONFIG);
                } catch (SimulatedCrash crash) {
                    assertThat(crash).isNotNull();
                }
            }
            end(target, random);

            Content found = ReplicaOwner.open(target, CONFIG);

            assertThat(found).isIn(possible);
            there = found;
        }
    }

    private static void end(SimulatedDisk disk, Random random) {
        if (random.nextInt(3) == 0) {
            disk.kill();
        } else {
            disk.powerCut();
        }
    }

    private static void steps(ReplicaOwner owner, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            owner.step();
        }
    }

    /** Transfers all chunks in random order while the owner continues. */
    private static ReceivedCopy receive(ReplicaOwner owner, LogCopy copy, SimulatedDisk target, Random random)
            throws IOException {
        List<CopiedFile> files = copy.files();
        List<Chunk> chunks = new ArrayList<>();
        int[] missing = new int[files.size()];
        for (int file = 0; file < files.size(); file++) {
            long length = files.get(file).lengthBytes();
            for (long offset = 0; offset < length; offset += 1000) {
                chunks.add(new Chunk(file, offset, (int) Math.min(1000, length - offset)));
                missing[file]++;
            }
        }
        Collections.shuffle(chunks, random);
        ReceivedCopy received = ReceivedCopy.begin(target.storage(), files);
        for (Chunk chunk : chunks) {
            steps(owner, random.nextInt(30));
            received.write(chunk.file, chunk.offset, copy.read(chunk.file, chunk.offset, chunk.length));
            if (--missing[chunk.file] == 0) {
                received.complete(chunk.file);
            }
        }
        for (int file = 0; file < files.size(); file++) {
            if (files.get(file).lengthBytes() == 0) {
                received.complete(file);
            }
        }
        return received;
    }

    @Example
    void isNotAcceptedWhenSomethingInItIsDamaged() throws IOException {
        ReplicaOwner owner = new ReplicaOwner(new SimulatedDisk(1), CONFIG, new Random(1));
        steps(owner, 300);
        LogCopy copy = Objects.requireNonNull(owner.log().copy());
        ReceivedCopy received = ReceivedCopy.begin(new SimulatedDisk(2).storage(), copy.files());
        for (int file = 0; file < copy.files().size(); file++) {
            ByteBuffer bytes = copy.read(file, 0, (int) copy.files().get(file).lengthBytes());
            bytes.put(bytes.limit() / 2, (byte) ~bytes.get(bytes.limit() / 2));
            received.write(file, 0, bytes);
            int damaged = file;

            assertThatThrownBy(() -> received.complete(damaged)).isInstanceOf(CorruptLogException.class);
        }
        assertThatThrownBy(received::install).isInstanceOf(IllegalStateException.class);
    }

    @Example
    void hasOnlyFilesOfALog() {
        assertThatThrownBy(() ->
                        ReceivedCopy.begin(new SimulatedDisk(2).storage(), List.of(new CopiedFile("../promise", 10))))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("../promise");
    }
}
