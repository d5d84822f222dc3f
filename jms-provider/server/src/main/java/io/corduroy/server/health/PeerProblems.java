package io.corduroy.server.health;

import io.corduroy.server.text.Printable;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The problems that the other nodes have reported. They travel as notes, because a node with a bad disk or without a quorum
 * can record nothing. A note is UTF-8 text with a line for each problem: its key, a space and its detail. Any thread.
 */
public final class PeerProblems {
    /** Subject of the note. */
    public static final int SUBJECT = 30;

    private static final long SILENT_NS = TimeUnit.SECONDS.toNanos(5);

    private record Received(List<Problem> problems, long atNs) {}

    private final Map<Integer, Received> byNode = new ConcurrentHashMap<>();

    /** Knows of no problem. */
    public PeerProblems() {}

    /** The note for a node's own problems. */
    public static ByteBuffer encode(List<Problem> own) {
        return StandardCharsets.UTF_8.encode(own.stream()
                .map(problem -> problem.kind().key() + " " + Printable.line(problem.detail()) + "\n")
                .collect(Collectors.joining()));
    }

    /** Replaces a node's problems. It skips the kinds of later releases. */
    public void onNote(int node, ByteBuffer note, long nowNs) {
        Map<ProblemKind, Problem> problems = new EnumMap<>(ProblemKind.class);
        StandardCharsets.UTF_8.decode(note.duplicate()).toString().lines().forEach(line -> {
            String[] parts = line.split(" ", 2);
            if (parts.length < 2) {
                throw new IllegalArgumentException("malformed list of problems");
            }
            ProblemKind.named(parts[0]).ifPresent(kind -> problems.put(kind, new Problem(node, kind, parts[1])));
        });
        byNode.put(node, new Received(List.copyOf(problems.values()), nowNs));
    }

    /** Of a node that has fallen silent, only the problems that may explain it remain. */
    public List<Problem> of(int node, long nowNs) {
        Received last = byNode.get(node);
        if (last == null) {
            return List.of();
        }
        return nowNs - last.atNs() < SILENT_NS
                ? last.problems()
                : last.problems().stream()
                        .filter(problem -> problem.kind().explainsSilence())
                        .map(problem -> new Problem(node, problem.kind(), "last report: " + problem.detail()))
                        .toList();
    }
}
