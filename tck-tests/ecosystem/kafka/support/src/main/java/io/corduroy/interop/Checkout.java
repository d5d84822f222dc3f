package io.corduroy.interop;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** Locates files of the source tree that Maven is building. */
public final class Checkout {
    private Checkout() {}

    /** Resolves a path relative to the root of the source tree. */
    public static Path file(String path) {
        return Path.of(
                Objects.requireNonNull(System.getProperty("checkout"), "set -Dcheckout to the root of the source tree"),
                path);
    }

    /** Locates an example program. */
    public static Path example(String name) {
        return file("tck-tests/ecosystem/kafka/examples").resolve(name);
    }

    /** Locates the packaged command, which is also the JMS client. */
    public static Path jar() {
        Path jar = file("jms-provider/cli/target/corduroy.jar");
        if (!Files.exists(jar)) {
            throw new IllegalStateException(jar + " is missing; run Maven with -am and the goal verify");
        }
        return jar;
    }
}
