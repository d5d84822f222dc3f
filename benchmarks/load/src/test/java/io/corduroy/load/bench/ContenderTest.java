package io.corduroy.load.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ContenderTest {

    @TempDir
    private Path checkout;

    @Test
    void theBareServerRunsOnlyBlockingSendsToOneQueueWithFsync() {
        Contender bare = Contender.named("bare-server");

        assertThat(List.of("rate-1000", "rate-1000-after-load", "offered-4000", "blocking-1"))
                .allMatch(name -> bare.can(Scenario.named(name)));
        assertThat(List.of("blocking-1-os", "window-256", "hot-queue", "beside-batches", "xa-forward", "killed"))
                .noneMatch(name -> bare.can(Scenario.named(name)));
    }

    @Test
    void comesFromAnotherCheckout() throws IOException {
        Path target = checkout.resolve("benchmarks/contenders/corduroy/target");
        Files.createDirectories(target);
        Files.writeString(target.resolve("classpath.txt"), "/somewhere/other.jar\n");

        Contender other = Contender.named("corduroy@" + checkout);
        Path here = Path.of("benchmarks", "contenders");

        assertThat(other.name()).isEqualTo("corduroy@" + checkout.getFileName());
        assertThat(other.classPath(here)).contains(Path.of("/somewhere/other.jar"));
        assertThat(other.serverCommands(here, List.of(), checkout, List.of(1), Durability.FSYNC)
                        .get(0))
                .contains(checkout.resolve("jms-provider/cli/target/corduroy").toString());
    }
}
