package io.corduroy.client.compression;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Arrays;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

/** Blocks come back as they were, and nothing but an exception comes of damaged ones. */
@Tag("slow")
class Lz4BlockPropertyTest {
    private static final int TRIES = 500;

    private static byte[] compress(byte[] plain) {
        byte[] target = new byte[plain.length + plain.length / 255 + 19];
        int end = Lz4Block.compress(plain, 0, plain.length, target, 3);
        return Arrays.copyOfRange(target, 3, end);
    }

    private static byte[] inflate(byte[] block, int length) throws IOException {
        byte[] plain = new byte[length + 2];
        try {
            Lz4Block.inflate(block, block.length, plain, 1, length);
        } finally {
            assertThat(plain[0] | plain[length + 1]).isZero();
        }
        return Arrays.copyOfRange(plain, 1, length + 1);
    }

    @Property(tries = TRIES)
    void texts(@ForAll long seed, @ForAll @IntRange(min = 1, max = 200_000) int length) throws IOException {
        byte[] plain = Bodies.text(seed, length);

        assertThat(inflate(compress(plain), length)).isEqualTo(plain);
    }

    @Example
    void longestLengths() throws IOException {
        for (byte[] plain :
                new byte[][] {new byte[CompressedBlock.MAX_BYTES], Bodies.noise(1, CompressedBlock.MAX_BYTES)}) {
            assertThat(inflate(compress(plain), plain.length)).isEqualTo(plain);
        }
    }

    @Property(tries = TRIES)
    void aBlockGetsNoMoreRoomThanThereIs(@ForAll long seed, @ForAll @IntRange(min = 1, max = 2_000) int length) {
        byte[] plain = Bodies.text(seed, length);
        int needed = compress(plain).length;

        for (int room = 0; room < needed; room += 1 + needed / 50) {
            assertThat(Lz4Block.compress(plain, 0, length, new byte[room], 0)).isEqualTo(-1);
        }
    }

    @Property(tries = 2_000)
    void damagedBlocksEndInAnException(
            @ForAll long seed, @ForAll @IntRange(min = 1, max = 500) int length, @ForAll int where, @ForAll byte what) {
        byte[] block = compress(Bodies.text(seed, length));
        block[Math.floorMod(where, block.length)] = what;

        assertNothingButAnException(block, length);
        assertNothingButAnException(Arrays.copyOf(block, Math.floorMod(where, block.length)), length);
    }

    @Property(tries = 2_000)
    void garbageEndsInAnException(@ForAll byte[] garbage, @ForAll @IntRange(max = 1_000) int length) {
        assertNothingButAnException(garbage, length);
    }

    private static void assertNothingButAnException(byte[] block, int length) {
        try {
            inflate(block, length);
        } catch (IOException e) {
            assertThat(e).hasMessageContaining("LZ4");
        }
    }
}
