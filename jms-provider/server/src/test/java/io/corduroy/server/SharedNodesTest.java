package io.corduroy.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.log.storage.FileStorage;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.embedded.EmbeddedNodes;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.server.link.RawClient;
import io.corduroy.transport.loop.Loops;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.ServiceLoader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class SharedNodesTest {

    @TempDir
    private Path directory;

    private final Loops loops = Loops.start("client", 1);
    private final EmbeddedNodes nodes =
            ServiceLoader.load(EmbeddedNodes.class).findFirst().orElseThrow();

    @AfterEach
    void stopLoops() {
        loops.close();
    }

    @Test
    void oneNodePerDirectoryIsSharedAndClosedByTheLast() throws Exception {
        Path data = directory.resolve("data");
        Path alias = OS.WINDOWS.isCurrentOs() // a link needs a privilege there
                ? directory.resolve(".")
                : Files.createSymbolicLink(directory.resolve("alias"), directory);
        EmbeddedNodes.Handle first = nodes.open(alias.resolve("data").toString(), Map.of());
        EmbeddedNodes.Handle second = nodes.open(data.toString(), Map.of());

        long firstLog = logIdSeenBy(first, 1);
        assertThat(logIdSeenBy(second, 2)).isEqualTo(firstLog);

        first.close();
        first.close();
        assertThat(FileStorage.isLocked(data)).isTrue();
        second.close();
        assertThat(FileStorage.isLocked(data)).isFalse();
    }

    @Test
    void settingsOfTheSectionNodeNeedNoSecondPrefix() throws Exception {
        try (EmbeddedNodes.Handle share =
                nodes.open("", Map.of("name", "wide", "partitions", "3", "log.durability", "os"))) {
            assertThat(imageSeenBy(share, 1).partitions()).hasSize(3);
        }
        assertThatThrownBy(() -> nodes.open("", Map.of("partition", "3")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("partition");
    }

    @Test
    void nodesInMemoryAreToldApartByName() throws Exception {
        try (EmbeddedNodes.Handle a = nodes.open("", Map.of("name", "a"));
                EmbeddedNodes.Handle again = nodes.open("", Map.of("name", "a"));
                EmbeddedNodes.Handle b = nodes.open("", Map.of("name", "b"))) {
            long logId = logIdSeenBy(a, 1);

            assertThat(logIdSeenBy(again, 2)).isEqualTo(logId);
            assertThat(logIdSeenBy(b, 3)).isNotEqualTo(logId);
        }
    }

    @Test
    void aNodeThatIsKeptOpenOutlivesItsLastUser() throws Exception {
        long logId;
        try (EmbeddedNodes.Handle first = nodes.open("", Map.of("name", "kept", "node.keep-open", "true"))) {
            logId = logIdSeenBy(first, 1);
        }
        try (EmbeddedNodes.Handle second = nodes.open("", Map.of("name", "kept"))) {
            assertThat(logIdSeenBy(second, 2)).isEqualTo(logId);
        }
    }

    @Test
    void unknownOptionsAreRefusedWithASuggestion() {
        assertThatThrownBy(() -> nodes.open("", Map.of("log.durabilty", "os")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("did you mean \"log.durability\"?");
    }

    @Test
    void aDirectoryThatIsInUseElsewhereIsRefused() throws Exception {
        try (FileStorage other = FileStorage.open(directory)) {
            assertThatThrownBy(() -> nodes.open(directory.toString(), Map.of()))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("in use");
            assertThat(other.location()).isEqualTo(directory.toString());
        }
    }

    private long logIdSeenBy(EmbeddedNodes.Handle share, long instance) throws InterruptedException {
        return imageSeenBy(share, instance).partitions().get(0).logId();
    }

    private MetadataImage imageSeenBy(EmbeddedNodes.Handle share, long instance) throws InterruptedException {
        RawClient client = new RawClient(handler -> share.connect(loops.next(), handler));
        client.say(RawClient.hello(instance, ""));
        return client.expect(ServerFrame.Welcome.class).image();
    }

    @Test
    void aDirectoryInTheSettingsIsUsed() throws Exception {
        Path data = directory.resolve("data");
        Path file = Files.writeString(directory.resolve("broker.yaml"), "node.data: " + data);

        try (EmbeddedNodes.Handle byFile = nodes.open("", Map.of("config", file.toString()));
                EmbeddedNodes.Handle byOption = nodes.open("", Map.of("data", data.toString()));
                EmbeddedNodes.Handle byBoth = nodes.open(data.toString(), Map.of("config", file.toString()))) {
            assertThat(data).isDirectory();
            assertThat(logIdSeenBy(byFile, 1))
                    .isEqualTo(logIdSeenBy(byOption, 2))
                    .isEqualTo(logIdSeenBy(byBoth, 3));
        }
    }

    @Test
    void aSettingThatWouldBeIgnoredIsRefused() throws Exception {
        Path file = Files.writeString(directory.resolve("broker.yaml"), "node.data: " + directory.resolve("a"));
        Map<String, String> settings = Map.of("config", file.toString());

        assertThatThrownBy(() ->
                        nodes.open(directory.resolve("b").toString(), settings).close())
                .hasMessageContaining("node.data");
        assertThatThrownBy(() -> EmbeddedBroker.inMemory(settings).close()).hasMessageContaining("node.data");
        assertThatThrownBy(() ->
                        nodes.open("", Map.of("listen.address", "127.0.0.1:1")).close())
                .hasMessageContaining("listen.address");
    }
}
