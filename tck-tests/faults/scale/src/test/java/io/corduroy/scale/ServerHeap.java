package io.corduroy.scale;

import io.corduroy.harness.CommandProcess;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The heap of a server process, asked for by the JDK's own tool. */
public final class ServerHeap {
    private static final Pattern USED = Pattern.compile("used (\\d+)K");

    private ServerHeap() {}

    /** Bytes in use after a full collection: what the server holds, without garbage. */
    public static long usedBytes(long pid) throws IOException, InterruptedException {
        run(pid, "GC.run");
        long kib = 0;
        for (String line : run(pid, "GC.heap_info").lines().toList()) {
            Matcher matcher = USED.matcher(line);
            if (matcher.find() && !line.contains("Metaspace") && !line.contains("class space")) {
                kib += Long.parseLong(matcher.group(1));
            }
        }
        return kib << 10;
    }

    private static String run(long pid, String command) throws IOException, InterruptedException {
        return CommandProcess.runJdkTool("jcmd", List.of(Long.toString(pid), command))
                .succeeded();
    }
}
