package io.corduroy.load.bench;

import io.corduroy.load.BenchCallbacks;
import io.corduroy.load.BenchCallbacks.Request;
import io.corduroy.load.Driver;
import io.corduroy.load.Result;
import io.corduroy.load.Workload;
import java.io.IOException;
import java.nio.file.Path;

/** The benchmark's end of a {@link Driver}. */
record DriverProcess(ChildProcess process, Path log) {

    /** Starts a turn. */
    void begin(Workload workload) throws IOException {
        process.tell(String.join("\t", workload.words()));
    }

    /** Waits for the turn's first request, and leaves it without a response until {@link #respond}. */
    void awaitRequest() throws IOException {
        for (String line = next(); !line.startsWith(Driver.ASK); ) {
            line = next();
        }
    }

    void respond() throws IOException {
        process.tell("");
    }

    /** Serves the turn's requests until it ends. */
    Result finish(BenchCallbacks requests) throws IOException {
        for (String line = next(); ; line = next()) {
            if (line.startsWith(Driver.RESULT)) {
                return Result.ofLine(line.substring(Driver.RESULT.length()));
            }
            if (line.startsWith(Driver.ASK)) { // a client may log to the same stream
                String[] words = line.split(" ", 3);
                requests.ask(Request.valueOf(words[1]), words[2]);
                respond();
            }
        }
    }

    private String next() throws IOException {
        return process.readLine().orElseThrow(() -> new IOException("the driver failed; see " + log));
    }
}
