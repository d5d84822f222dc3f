package io.corduroy.tck.container;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** A process that reads one request per line and ends each response with a recognizable line. All its output goes to a file. */
final class Dialog implements AutoCloseable {

    private final Process process;
    private final Path log;
    private final PrintWriter requests;
    /** Empty when the output has ended. */
    private final BlockingQueue<Optional<String>> responses = new LinkedBlockingQueue<>();

    Dialog(ProcessBuilder command, Pattern response, Path log) throws IOException {
        this.process = command.redirectErrorStream(true).start();
        this.log = log;
        this.requests = new PrintWriter(process.outputWriter(StandardCharsets.UTF_8), true);
        Thread reader = new Thread(() -> read(response), "output of " + log.getFileName());
        reader.setDaemon(true);
        reader.start();
    }

    private void read(Pattern response) {
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8);
                Writer file = Files.newBufferedWriter(log)) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                file.append(line).append('\n');
                if (!output.ready()) {
                    file.flush();
                }
                if (response.matcher(line).find()) {
                    responses.add(Optional.of(line));
                }
            }
        } catch (IOException e) {
            // the process was ended
        } finally {
            responses.add(Optional.empty());
        }
    }

    /**
     * Returns the last line of the response.
     *
     * @throws IOException if the process has ended or takes too long; it is then unusable
     */
    synchronized String ask(String request, Duration patience) throws IOException, InterruptedException {
        requests.println(request);
        Optional<String> response = responses.poll(patience.toMillis(), TimeUnit.MILLISECONDS);
        if (response == null || response.isEmpty()) {
            close();
            responses.add(Optional.empty());
            throw new IOException("no response to \"" + request + "\"; see " + log);
        }
        return response.get();
    }

    @Override
    public void close() {
        end(process);
    }

    /** Kills a process and those that it has started. */
    static void end(Process process) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
    }
}
