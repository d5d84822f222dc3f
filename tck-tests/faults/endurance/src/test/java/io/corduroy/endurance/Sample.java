package io.corduroy.endurance;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Program;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a node's process holds at one moment. The heap is measured after a full collection. Needs Linux. */
record Sample(Map<String, Long> heapBytesByClass, long directKib, long threads, long descriptors, long diskKib) {
    private static final Pattern CLASS = Pattern.compile("(?m)^ *\\d+: +\\d+ +(\\d+) +(\\S+)");

    /** The JVM files direct buffers under "Other". That includes Netty's, which its buffer pool MBean can miss. */
    private static final Pattern DIRECT = Pattern.compile("Other \\(reserved=\\d+KB, committed=(\\d+)KB");

    static Sample take(long pid, Path data) throws Exception {
        Path folder = Files.createDirectories(data.resolveSibling("samples"));
        Path commands = Files.writeString(folder.resolve("commands"), "GC.class_histogram\nVM.native_memory summary\n");
        List<String> jcmd = List.of(
                Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                "-J-XX:TieredStopAtLevel=1",
                "-J-Dsun.tools.attach.attachTimeout=120000");
        String report;
        try (Program program = new Program(folder, data.getFileName().toString(), jcmd, pid, "-f", commands)) {
            report = String.join("\n", program.finish());
        }
        assertThat(report).containsPattern(CLASS).containsPattern(DIRECT);
        return new Sample(
                CLASS.matcher(report)
                        .results()
                        .collect(Collectors.toMap(row -> row.group(2).intern(), Sample::number, Long::sum)),
                DIRECT.matcher(report).results().mapToLong(Sample::number).sum(),
                entries(pid, "task"),
                entries(pid, "fd"),
                lengthBytes(data.toFile()) >> 10);
    }

    long heapKib() {
        return heapBytesByClass.values().stream().mapToLong(Long::longValue).sum() >> 10;
    }

    /** The classes whose instances have grown the most since an earlier sample. */
    List<String> growthSince(Sample earlier) {
        Map<String, Long> growth = new HashMap<>(heapBytesByClass);
        earlier.heapBytesByClass.forEach((name, bytes) -> growth.merge(name, -bytes, Long::sum));
        return growth.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(25)
                .map(each -> String.format(Locale.ROOT, "%+10d B  %s", each.getValue(), each.getKey()))
                .toList();
    }

    private static long number(MatchResult match) {
        return Long.parseLong(match.group(1));
    }

    private static long entries(long pid, String folder) throws IOException {
        try (Stream<Path> entries = Files.list(Path.of("/proc", Long.toString(pid), folder))) {
            return entries.count();
        }
    }

    /** A file that the node deletes meanwhile counts as empty. */
    private static long lengthBytes(File file) {
        File[] children = file.listFiles();
        return children == null
                ? file.length()
                : Stream.of(children).mapToLong(Sample::lengthBytes).sum();
    }
}
