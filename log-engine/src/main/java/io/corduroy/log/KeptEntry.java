package io.corduroy.log;

/**
 * Location of a checkpoint entry that the owner reads on demand with {@link PartitionLog#read}. Later checkpoints can
 * refer to it.
 *
 * @param generation the checkpoint that contains it
 * @param offset file offset of its first byte
 * @param crc CRC32C of its bytes
 */
public record KeptEntry(long generation, long offset, int lengthBytes, int crc) {}
