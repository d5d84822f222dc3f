import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import org.apache.maven.execution.MavenExecutionRequest;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.execution.ProjectExecutionEvent;
import org.apache.maven.execution.ProjectExecutionListener;
import org.apache.maven.lifecycle.internal.LifecycleModuleBuilder;
import org.apache.maven.lifecycle.internal.ProjectBuildList;
import org.apache.maven.lifecycle.internal.ProjectSegment;
import org.apache.maven.lifecycle.internal.ReactorBuildStatus;
import org.apache.maven.lifecycle.internal.ReactorContext;
import org.apache.maven.lifecycle.internal.TaskSegment;
import org.apache.maven.lifecycle.internal.builder.Builder;
import org.apache.maven.plugin.MojoExecution;

/**
 * A Maven builder that builds all modules without their tests, and then runs the tests in any order. With Maven's own
 * builder a module waits for the tests of its dependencies, which leaves processors idle, and is skipped if they fail.
 * The cheap checks run before all others and get a verdict of their own.
 */
public final class TestsLast implements Builder {
    /** By module folder: the classes that run first, or "" for all its tests. */
    private static final Map<String, String> FIRST =
            Map.of("architecture", "", "manual", "LinksTest,VersionTest", "compatibility", "PublicApiTest");

    /** Their tests start next, so that no long suite runs alone at the end. */
    private static final List<String> LONGEST = List.of(
            "broker", "processes", "cli", "scale", "compatibility", "simulation", "conformance", "model", "clients",
            "examples", "kafka", "peers", "server", "transfer", "manual", "oauth", "http", "transport");

    private static final Predicate<MojoExecution> IS_TEST =
            goal -> goal.getArtifactId().equals("maven-surefire-plugin");

    private static volatile Predicate<MojoExecution> omitted = goal -> false;

    // Maven sets these, as components.xml says.
    private Builder inDependencyOrder;
    private LifecycleModuleBuilder modules;

    @Override
    public void build(
            MavenSession session,
            ReactorContext context,
            ProjectBuildList builds,
            List<TaskSegment> tasks,
            ReactorBuildStatus status)
            throws ExecutionException, InterruptedException {
        omitted = IS_TEST;
        inDependencyOrder.build(session, context, builds, tasks, status);
        if (session.getResult().hasExceptions()) {
            return;
        }

        omitted = IS_TEST.negate();
        List<ProjectSegment> ordered = new ArrayList<>();
        builds.forEach(ordered::add);
        ordered.sort(Comparator.comparingInt(TestsLast::rankOf));
        MavenExecutionRequest request = session.getRequest();
        String onFailure = request.getReactorFailureBehavior();
        request.setReactorFailureBehavior(MavenExecutionRequest.REACTOR_FAIL_NEVER); // no failure skips another module
        try {
            runFirstChecks(session, context, ordered);
            ordered.removeIf(build -> "".equals(FIRST.get(folderOf(build))));
            runTests(session, context, ordered);
        } finally {
            request.setReactorFailureBehavior(onFailure); // which decides the exit status
        }
    }

    private void runFirstChecks(MavenSession session, ReactorContext context, List<ProjectSegment> builds)
            throws ExecutionException, InterruptedException {
        List<ProjectSegment> first = new ArrayList<>(builds);
        first.removeIf(build -> !FIRST.containsKey(folderOf(build)));
        if (first.isEmpty()) {
            return;
        }
        first.forEach(build -> build.getProject().getProperties().setProperty("test", FIRST.get(folderOf(build))));
        runTests(session, context, first);
        first.forEach(build -> build.getProject().getProperties().remove("test"));
        System.out.printf(
                "First checks (linters, layers, links, public API): %s after %d s%n",
                session.getResult().hasExceptions() ? "FAILED" : "passed",
                (System.currentTimeMillis() - session.getStartTime().getTime()) / 1_000);
    }

    private void runTests(MavenSession session, ReactorContext context, List<ProjectSegment> builds)
            throws ExecutionException, InterruptedException {
        List<Callable<Object>> suites = new ArrayList<>();
        for (ProjectSegment build : builds) {
            suites.add(Executors.callable(() -> modules.buildProject(
                    build.getSession(), session, context, build.getProject(), build.getTaskSegment())));
        }
        ExecutorService threads = Executors.newFixedThreadPool(session.getRequest().getDegreeOfConcurrency());
        try {
            for (Future<Object> suite : threads.invokeAll(suites)) {
                suite.get();
            }
        } finally {
            threads.shutdown();
        }
    }

    private static String folderOf(ProjectSegment build) {
        return build.getProject().getBasedir().getName();
    }

    private static int rankOf(ProjectSegment build) {
        int rank = LONGEST.indexOf(folderOf(build));
        return rank < 0 ? LONGEST.size() : rank;
    }

    /** Removes the goals of the other pass from a module's plan. */
    public static final class Pass implements ProjectExecutionListener {
        @Override
        public void beforeProjectLifecycleExecution(ProjectExecutionEvent event) {
            event.getExecutionPlan().removeIf(omitted);
        }

        @Override
        public void beforeProjectExecution(ProjectExecutionEvent event) {}

        @Override
        public void afterProjectExecutionSuccess(ProjectExecutionEvent event) {}

        @Override
        public void afterProjectExecutionFailure(ProjectExecutionEvent event) {}
    }
}
