package io.corduroy.buildreport;

import java.util.Objects;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.AbstractMojo;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/** Replaces Maven's own report with a {@link Report} for the rest of the build. */
public final class StartMojo extends AbstractMojo {
    /** {@code .mvn/jvm.config} silences this package, because Maven prints 350 lines before this plugin is built. */
    private static final String MAVENS_REPORT = "org.apache.maven.cli.event";

    private @Nullable MavenSession session; // set by Maven

    /** For Maven. */
    public StartMojo() {}

    @Override
    public void execute() {
        MavenSession build = Objects.requireNonNull(session);
        if (!getLog().isInfoEnabled()) {
            return;
        }
        try {
            if (needsUsualOutput(build)) {
                LogLevels.set(MAVENS_REPORT, Level.INFO);
                return;
            }
            LogLevels.set("org", Level.WARN);
            // Surefire warns of every class with a test that does not apply. The report counts those tests.
            LogLevels.set("org.apache.maven.plugin.surefire", Level.ERROR);
        } catch (ReflectiveOperationException e) {
            getLog().info("this Maven has other loggers, so it keeps its usual output: " + e);
            return;
        }
        build.getRequest().setExecutionListener(new Report(build, getLog()));
    }

    /** CI servers and IDEs read it, and it is wanted with -X and for tests that are selected by name. */
    private boolean needsUsualOutput(MavenSession build) {
        return System.getenv("CI") != null
                || System.getProperty("maven.ext.class.path") != null
                || build.getUserProperties().containsKey("test")
                || getLog().isDebugEnabled();
    }
}
