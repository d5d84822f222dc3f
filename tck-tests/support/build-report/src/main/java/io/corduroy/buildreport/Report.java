package io.corduroy.buildreport;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import javax.xml.stream.XMLStreamException;
import org.apache.maven.execution.AbstractExecutionListener;
import org.apache.maven.execution.ExecutionEvent;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.logging.Log;
import org.apache.maven.project.MavenProject;

/** Prints a line when a module ends, and at last the totals and each failed test with the command that repeats it. */
final class Report extends AbstractExecutionListener {
    private static final int MOST_CAUSE_LINES = 8;

    private final MavenSession session;
    private final Log log;
    private final Path root;
    private final TestResults totals = new TestResults();
    private final List<String> failureLines = new ArrayList<>();

    Report(MavenSession session, Log log) {
        this.session = session;
        this.log = log;
        root = session.getRequest().getMultiModuleProjectDirectory().toPath();
    }

    @Override
    public void projectSucceeded(ExecutionEvent event) {
        onEnded(event.getProject(), "");
    }

    @Override
    public void projectFailed(ExecutionEvent event) {
        onEnded(event.getProject(), "FAILED; ");
    }

    private synchronized void onEnded(MavenProject project, String verdict) {
        Path folder = project.getBasedir().toPath();
        String module = root.relativize(folder).toString();
        TestResults results = new TestResults();
        try {
            results.read(folder.resolve("target/surefire-reports"), startMs());
        } catch (IOException | XMLStreamException e) {
            log.warn("a test report of " + module + " is unreadable: " + e);
        }
        totals.add(results);
        results.failures().forEach(failure -> describe(module, failure));
        log.info(String.format(
                "%2d/%d %-40s %3d s  %s",
                endedCount(),
                session.getProjects().size(),
                module,
                session.getResult().getBuildSummary(project).getTime() / 1_000,
                verdict + results.inWords()));
    }

    private void describe(String module, TestResults.Failure failure) {
        failureLines.add(failure.className() + " " + failure.name());
        failure.cause().lines().limit(MOST_CAUSE_LINES).forEach(line -> failureLines.add("    " + line));
        failureLines.add("  details: " + module + "/target/surefire-reports/" + failure.className() + "*");
        failureLines.add("  repeat:  mvn verify -pl " + module + " -am" + options()
                + " -Dsurefire.failIfNoSpecifiedTests=false " + quoted("-Dtest=" + failure.selector()));
        failureLines.add("");
    }

    private String options() {
        StringBuilder options = new StringBuilder();
        session.getRequest().getActiveProfiles().forEach(profile -> options.append(" -P" + profile));
        new TreeMap<>(session.getUserProperties())
                .forEach((name, value) -> options.append(" " + quoted("-D" + name + "=" + value)));
        return options.toString();
    }

    private static String quoted(String word) {
        return word.matches("[\\w.,=#/-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    @Override
    public synchronized void sessionEnded(ExecutionEvent event) {
        log.info("");
        failureLines.forEach(log::error);
        long leftCount = session.getProjects().size() - endedCount();
        log.info("Tests: " + totals.inWords() + (leftCount == 0 ? "" : "; " + leftCount + " modules were not built"));
        long seconds = (System.currentTimeMillis() - startMs()) / 1_000;
        log.info(String.format(
                "BUILD %s after %d min %d s",
                session.getResult().hasExceptions() ? "FAILURE" : "SUCCESS", seconds / 60, seconds % 60));
    }

    private long endedCount() {
        return session.getProjects().stream()
                .map(session.getResult()::getBuildSummary)
                .filter(Objects::nonNull)
                .count();
    }

    private long startMs() {
        return session.getStartTime().toInstant().toEpochMilli();
    }
}
