/**
 * One partition's log on one node's disk: batches, segments, recovery, reading, checkpoints, deletion.
 *
 * <p>The <em>owner</em> is the state machine that uses the log. {@code PartitionLog} and its parts run on the owner's
 * thread, and tasks do the blocking work on other threads.
 *
 * <h2>The types by job</h2> They share one package because the public tasks and {@code PartitionLog}
 * use the package-private state of segments, batches and checkpoints.
 *
 * <ul>
 *   <li>Entry point: {@code PartitionLog}, {@code LogConfig} and the exceptions.
 *   <li>Batch format: {@code RecordBatch}, {@code BatchFormat}, {@code EndMark}, {@code BadBatch}.
 *   <li>Appending: {@code LogTail}, {@code OpenBatch}, {@code BatchBuffer}, {@code Admission}, {@code Durability}.
 *   <li>Flushing: {@code FlushQueue}, {@code FlushTask}, {@code SegmentWriter}, {@code SparseSegment}, {@code Truncation}.
 *   <li>Reading: {@code LogReader}, {@code ReadTask}, {@code BatchTransfer}, {@code ReadHandles}, {@code SegmentScanner}, {@code BatchCache}.
 *   <li>Segments: {@code SegmentTable}, {@code Segment}, {@code SegmentFile}, {@code SegmentInfo}, {@code FileNames}.
 *   <li>Deletion and preallocation: {@code LiveRecords}, {@code SegmentMaintenance}, {@code MaintenanceTask},
 *       {@code SegmentSpace}, {@code IncrementalFsync}.
 *   <li>Checkpoints: {@code Checkpointer}, the other {@code Checkpoint…} types, {@code KeptEntries}, {@code KeptEntry}.
 *   <li>Recovery: {@code LogRecovery}, {@code OpenedLog}, {@code TailScan}, {@code BitFlipDetector}, {@code TailRepair},
 *       {@code CutMarker}.
 *   <li>Snapshots for replicas and backups: {@code LogCopy}, {@code CopiedFile}, {@code CopyRegistry}, {@code ReceivedCopy}.
 *   <li>Ranges for mirrors: {@code RangeRead}, {@code BatchAssembler}.
 *   <li>Verification and repair: {@code LogInspector}, {@code StatisticsCounter}, {@code LogRepair}, {@code LogExtent}.
 * </ul>
 *
 * <h2>A batch</h2> The unit of writing and checksumming. All numbers are big-endian.
 *
 * <pre>
 * offset  bytes
 *      0      4  CRC32C of everything after it, the length included
 *      4      4  length of the batch in bytes, header included
 *      8      1  format version, 1
 *      9      1  flags: bit 0, a record requires an fsync; bit 1, the records for which no bytes are left are empty
 *     10      2  record count, 1 to 65,535
 *     12      4  position minus the fsynced position when the batch was sealed;
 *                0xFFFFFFFF if that does not fit (unknown)
 *     16      8  epoch
 *     24      8  position of this batch, so that stale bytes of a recycled file never pass for new
 *     32      8  base timestamp, milliseconds since 1970
 *     40      .  records: length as a varint (7 bits per byte, lowest first, high bit on all but the last), then that many bytes
 *      .      .  zeros up to a multiple of the alignment, if one is configured
 * </pre>
 *
 * <p>Checksum, length, version and position keep their offsets in all future formats. An older release therefore
 * recognizes a newer batch and rejects the directory instead of truncating the batch as torn.
 *
 * <h2>The end mark</h2> Every write ends in 40 bytes that the next one overwrites. They belong to no batch, and are
 * zeros if the segment has no room for all of them. Zeros may follow up to the end of a page; see {@code SegmentWriter}.
 *
 * <pre>
 *      0      8  zeros, where a batch has its checksum and length
 *      8      8  "ENDOFLOG"
 *     16      8  zeros
 *     24      8  the position of the mark, with all bits inverted
 *     32      8  zeros
 * </pre>
 *
 * <h2>Files</h2>
 *
 * <pre>
 * 00000000000000000000-0000000008388608.log   segment: base position, size in bytes; batches without gaps, an end mark, then zeros or stale bytes
 * spare-000007                                prepared segment without a base yet, renamed when needed; small ones are the reserve
 * reserve                                     zeros, deleted when a checkpoint finds the disk full
 * checkpoint-0000000003                       state of the owner at a position, see CheckpointHeader
 * truncate-00000000000000004711              a truncation to this position is in progress
 * cut-4711                                    a replica has truncated batches that it may have acknowledged, see CutMarker
 * end-marks                                   this replica's log ends in a mark, so a missing one is damage
 * *.copy, replacing, replaced                 see ReceivedCopy
 * *.log.standby.tmp                           a spare that reserves the space of a sparse segment, see SparseSegment
 * *.tmp                                       was being prepared when the process died; deleted at the next open
 * </pre>
 *
 * <p>A position is a byte address. A segment begins where the previous one ended, and a batch never spans two. Segments
 * have their full length before they are named, so a file shorter than the size in its name was truncated.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.log;

import org.jspecify.annotations.NullMarked;
