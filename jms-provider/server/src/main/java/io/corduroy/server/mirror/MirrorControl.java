package io.corduroy.server.mirror;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;

/**
 * The files in a mirror's directory through which commands talk to the running process. Access to the directory is the
 * right to use them. They are replaced atomically, never fsynced, and deleted when a mirror starts or ends.
 *
 * <pre>
 * mirror-request    "promote", "promote force", or "switch" and its timeout in milliseconds; the mirror deletes it when it begins
 * mirror-failure    why the last request has failed
 * mirror-progress   three lines: the state, the remaining bytes, and the last problem
 * </pre>
 */
public record MirrorControl(Path directory) {

    /** The failure of a promotion that is not forced. */
    public static final String SOURCE_RESPONDS = "the mirror still reaches its source, so both sites would serve"
            + " clients. Use \"corduroy mirror switch\", stop the source, or add --force";

    private static final String REQUEST = "mirror-request";
    private static final String FAILURE = "mirror-failure";
    private static final String PROGRESS = "mirror-progress";
    private static final String PROMOTE = "promote";
    private static final String PROMOTE_FORCED = "promote force";
    private static final String SWITCH = "switch ";

    /**
     * A command's request.
     *
     * @param switchTimeoutMs 0 to promote without the source
     * @param force to promote also if the source responds
     */
    public record Request(long switchTimeoutMs, boolean force) {}

    /** What {@link MirrorProgress} says beyond the stored cut. */
    public record Report(String state, String remainingBytes, String problem) {}

    // For commands

    public void ask(Request request) throws IOException {
        Files.deleteIfExists(directory.resolve(FAILURE));
        String promotion = request.force() ? PROMOTE_FORCED : PROMOTE;
        write(REQUEST, request.switchTimeoutMs() == 0 ? promotion : SWITCH + request.switchTimeoutMs());
    }

    /** Takes a request back; false if the mirror has begun with it. */
    public boolean withdraw() throws IOException {
        return Files.deleteIfExists(directory.resolve(REQUEST));
    }

    public Optional<String> failure() throws IOException {
        return read(FAILURE);
    }

    public Optional<Report> report() throws IOException {
        return read(PROGRESS)
                .map(text -> text.split("\n", -1))
                .filter(lines -> lines.length == 3)
                .map(lines -> new Report(lines[0], lines[1], lines[2]));
    }

    // For the mirror

    Optional<Request> takeRequest() throws IOException {
        Optional<String> text = Files.exists(directory.resolve(REQUEST)) ? read(REQUEST) : Optional.empty();
        if (text.isEmpty() || !withdraw()) {
            return Optional.empty();
        } else if (text.get().equals(PROMOTE) || text.get().equals(PROMOTE_FORCED)) {
            return Optional.of(new Request(0, text.get().equals(PROMOTE_FORCED)));
        } else if (text.get().matches(SWITCH + "[1-9][0-9]{0,14}")) {
            return Optional.of(new Request(Long.parseLong(text.get().substring(SWITCH.length())), false));
        }
        fail("the mirror does not understand the request; use the command of the mirror's own release");
        return Optional.empty();
    }

    void fail(String why) throws IOException {
        write(FAILURE, why);
    }

    void publish(MirrorProgress progress) throws IOException {
        write(
                PROGRESS,
                progress.state().label() + "\n" + progress.remainingBytes() + "\n"
                        + progress.problem().replace('\n', ' '));
    }

    /** Deletes the files. */
    public void clear() throws IOException {
        for (String name : List.of(REQUEST, FAILURE, PROGRESS)) {
            Files.deleteIfExists(directory.resolve(name));
        }
    }

    private Optional<String> read(String name) throws IOException {
        try {
            return Optional.of(Files.readString(directory.resolve(name)));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    private void write(String name, String text) throws IOException {
        Path temporary = Files.writeString(directory.resolve(name + ".tmp"), text);
        Files.move(temporary, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    }
}
