package io.corduroy.spring;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.core.env.Environment;

/** Decides where the embedded broker keeps messages if the application names neither a broker nor a directory. */
final class DefaultStorage {

    private static final Path DIRECTORY = Path.of("corduroy-data");

    /** Spring Boot's DevTools recognize a test by its stack too. */
    private static final List<String> TEST_FRAMEWORKS = List.of(
            "org.junit.", "org.testng.", "io.cucumber.", "org.springframework.test.", "org.springframework.boot.test.");

    private DefaultStorage() {}

    /**
     * Empty in a test, whose contexts each start with an empty broker in memory.
     *
     * @throws IllegalArgumentException if the working directory will not outlast the application
     */
    static Optional<Path> directory(Environment environment) {
        if (isInTest()) {
            return Optional.empty();
        }
        CloudPlatform platform = CloudPlatform.getActive(environment);
        if ((platform != null && platform != CloudPlatform.NONE) || isCommandOfContainer()) {
            throw new IllegalArgumentException(
                    "the application has no broker, and an embedded one would lose its messages"
                            + " with the container; set corduroy.url, or set corduroy.embedded.data-directory to a volume");
        }
        return Optional.of(DIRECTORY.toAbsolutePath());
    }

    private static boolean isInTest() {
        return StackWalker.getInstance()
                .walk(frames ->
                        frames.anyMatch(frame -> TEST_FRAMEWORKS.stream().anyMatch(frame.getClassName()::startsWith)));
    }

    /** A program that a developer starts inside a container is neither its first process nor that one's child. */
    private static boolean isCommandOfContainer() {
        ProcessHandle own = ProcessHandle.current();
        return own.pid() == 1
                || (own.parent().filter(parent -> parent.pid() == 1).isPresent()
                        && Stream.of("/.dockerenv", "/run/.containerenv")
                                .map(Path::of)
                                .anyMatch(Files::exists));
    }
}
