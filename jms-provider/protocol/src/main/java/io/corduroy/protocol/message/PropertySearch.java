package io.corduroy.protocol.message;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * How far a search for some properties of one message has come, and where it has found them. It holds no part of the message,
 * so it can continue on another copy. See {@link EncodedMessage#search}.
 */
public final class PropertySearch {
    final Set<String> names;

    /** The first occurrence of each name. Offsets count from the first property. */
    final Map<String, Integer> offsets = new HashMap<>();

    int nextOffset;
    boolean done;

    /** Of the encoded names, sorted. */
    private final int[] hashes;

    /** A search that has not started. */
    public PropertySearch(Set<String> names) {
        this.names = names;
        hashes = new int[names.size()];
        int count = 0;
        for (String name : names) {
            byte[] bytes = TextEncoding.encode(name);
            hashes[count++] = hash(ByteBuffer.wrap(bytes), 0, bytes.length);
        }
        Arrays.sort(hashes);
    }

    /** Rules out most other names without decoding them. */
    boolean mayBeWanted(ByteBuffer bytes, int offset, int length) {
        return Arrays.binarySearch(hashes, hash(bytes, offset, length)) >= 0;
    }

    private static int hash(ByteBuffer bytes, int offset, int length) {
        int hash = 0;
        for (int i = 0; i < length; i++) {
            hash = 257 * hash + bytes.get(offset + i);
        }
        return hash;
    }
}
