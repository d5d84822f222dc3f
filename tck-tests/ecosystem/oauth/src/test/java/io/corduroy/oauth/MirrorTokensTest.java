package io.corduroy.oauth;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.harness.CommandProcess;
import io.corduroy.server.mirror.MirrorControl;
import io.corduroy.transport.LocalPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A mirror that logs in with access tokens. */
@Tag("slow")
class MirrorTokensTest extends OAuthFixture {
    @TempDir
    Path directory;

    @Test
    void itReplacesARefusedTokenAndWithoutOneStillFindsItsSourceAlive() throws Exception {
        String[] settings = {"node.data=" + directory + "/source", "listen.address=127.0.0.1:" + LocalPorts.reserve()};
        Server source = server(settings);
        Path data = directory.resolve("mirror");
        BrokerProcess mirror = closing(new BrokerProcess(
                data, List.of("-Xmx256m", "-XX:TieredStopAtLevel=1"), List.of("--set", "log.segment-size=8MiB")));
        mirror.startMirror(source.url() + provider.clientOptions());
        awaitReport(data, "mirroring");

        source.node().close();
        awaitReport(data, "connecting");
        provider.replaceKey();
        source = server(settings);
        awaitReport(data, "mirroring");

        provider.close();
        mirror.kill();
        mirror.startMirror(source.url() + provider.clientOptions());
        awaitReport(data, "token");
        assertThat(CommandProcess.run("mirror", "promote", "--data", data.toString())
                        .errors())
                .contains("still reaches its source");
        provider.start();
    }

    private static void awaitReport(Path data, String word) throws IOException {
        Await.until(
                "the mirror reports " + word,
                () -> new MirrorControl(data).report().toString().contains(word));
    }
}
