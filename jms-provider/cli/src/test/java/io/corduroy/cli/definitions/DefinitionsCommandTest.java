package io.corduroy.cli.definitions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.cli.CommandRun;
import io.corduroy.cli.SecuredNode;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.protocol.destination.DestinationSetting;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class DefinitionsCommandTest {
    private static SecuredNode node;

    @TempDir
    private Path directory;

    @BeforeAll
    static void start() throws IOException {
        node = new SecuredNode();
        node.administer("acl grant user:admin admin", "acl grant user:ann manage,send --on queue:ann.*", "acl enable");
    }

    @AfterAll
    static void stop() throws JMSException {
        node.close();
    }

    @Test
    void anExportRecreatesEverythingOnAServerWithOtherDefaults() throws Exception {
        try (SecuredNode source = new SecuredNode("destinations.defaults.subscription-idle-time=9d");
                SecuredNode target = new SecuredNode("destinations.defaults.max-deliveries=2")) {
            source.administer(
                    "queue create orders --partitions 5 --redelivery-delay 5s --max-bytes 1500000 --overflow drop-oldest",
                    "queue create 007 --paused true --dead-letter-queue 42",
                    "queue create größe\"\\ --exclusive true",
                    "topic create news --retention-time 1h --subscription-limits archive=9:drop-oldest",
                    "topic create prices.old",
                    "stream create events --partitions 2 --retention-time none --kafka-configs retention.ms=-1;segment.ms=5",
                    "subscription create news archive --client-id ops --selector a>1 --no-local",
                    "subscription create events audit --shared",
                    "subscription create corduroy.wildcard:prices.> all --shared",
                    "topic alter corduroy.wildcard:prices.> --max-deliveries 3",
                    "topic create prices.new",
                    "topic bind events orders --selector b>2",
                    "topic bind corduroy.wildcard:bound.> 007",
                    "queue create brief --delete-after-idle 1d",
                    "topic create VirtualTopic.Sales",
                    "queue create Consumer.A.VirtualTopic.Sales",
                    "acl grant user:admin admin",
                    "acl grant role:shop send,consume --on queue:orders*",
                    "acl assign group:staff shop",
                    "acl limit user:* --connections 50 --rate 1000",
                    "acl enable");
            Connection connection = source.connect("admin", "?routing=true");
            Session session = connection.createSession();
            session.createTemporaryQueue();
            session.createSharedConsumer(session.createTopic("news"), "passing");
            session.createConsumer(session.createTopic("passing.>"));
            Path file = directory.resolve("all.json");
            source.administer("definitions export " + file);
            String empty = export(target);

            CommandRun dryRun = target.run("admin", "definitions import --dry-run " + file);
            assertThat(dryRun.status()).isZero();
            assertThat(export(target)).isEqualTo(empty);
            CommandRun run = target.run("admin", "definitions import " + file);

            assertThat(run.status()).as(run.toString()).isZero();
            assertThat(words(run)).isEqualTo(words(dryRun).replace("planned ", "done "));
            assertThat(export(target)).isEqualTo(Files.readString(file));
            assertThat(Files.readString(file))
                    .contains(DestinationSetting.keys().stream()
                            .filter(key -> !key.equals("stream") && !key.equals("bound"))
                            .map(key -> '"' + key + '"')
                            .toList())
                    .contains("\"no-local\": true", "\"selector\": \"a>1\"", "\"name\": \"007\"", "\"rate\": 1000")
                    .contains("\"dead-letter-queue\": \"42\"", "\"enforce-access-rules\": true", "prices.>")
                    .contains("\"queue\": \"007\"", "\"selector\": \"b>2\"", "\"delete-after-idle\": \"1d\"")
                    .doesNotContain("passing", "temporary", "corduroy.binding");
            assertThat(target.run("admin", "definitions import " + file))
                    .isEqualTo(
                            new CommandRun(0, "", "no changes: the server matches the file" + System.lineSeparator()));

            target.administer("queue pause orders", "definitions import " + file);
            assertThat(target.run("admin", "queue stat orders").out()).containsPattern("PAUSED +true");
        }
    }

    @Test
    void aBindingCannotBeMadeOrRemovedAsAPlainSubscriptionWithoutItsRights() throws Exception {
        node.administer(
                "topic create feed",
                "topic create ann.feed",
                "queue create secret",
                "topic bind feed secret",
                "acl grant user:ann manage --on topic:ann.feed",
                "acl grant user:ann consume --on topic:feed");

        CommandRun run = importText("ann", """
        {"subscriptions": [{"topic": "ann.feed", "subscription": "ann.feed -> secret", "client-id": "corduroy.binding"}]}""");

        assertThat(run.toString()).contains("not authorized", "send");
        try (Connection ann = new CorduroyConnectionFactory(node.url).createConnection("ann", SecuredNode.PASSWORD)) {
            ann.setClientID("corduroy.binding");
            assertThatThrownBy(() -> ann.createSession().unsubscribe("feed -> secret"))
                    .hasMessageContaining("manage");
        }
    }

    @Test
    void itAltersOnlyWhatTheFileNamesAndComparesValuesNotSpellings() throws IOException {
        node.administer("queue create alter --max-deliveries 4 --redelivery-delay 1m --max-messages 9");

        CommandRun run = importText("admin", """
                {"queues": [{"name": "alter", "max-deliveries": 7, "redelivery-delay": "60s"}]}""");

        assertThat(words(run)).endsWith("done alter queue alter max-deliveries 4 -> 7");
        assertThat(node.run("admin", "queue stat alter").out()).containsPattern("MAX-MESSAGES +9");
    }

    @Test
    void whatWouldRemoveSomethingIsReportedAndTheRestIsApplied() throws IOException {
        node.administer(
                "queue create kept --retention-time 7d",
                "topic create plain",
                "stream create forever --retention-time none",
                "subscription create plain reader --shared --selector a=1");

        CommandRun run = importText("admin", """
                {"queues": [{"name": "kept", "retention-time": "none", "partitions": 2, "max-deliveries": 3}],
                 "streams": [{"name": "plain"}, {"name": "forever", "retention-size": "1GiB"}],
                 "topics": [{"name": "corduroy.wildcard:alone.*"}],
                 "subscriptions": [{"topic": "plain", "subscription": "reader", "shared": true, "selector": "a=2"},
                                   {"topic": "missing", "subscription": "orphan", "shared": true}],
                 "enforce-access-rules": false}""");

        assertThat(run.status()).isEqualTo(ExitCode.CONFLICT);
        assertThat(run.err()).contains("1 done, 8 skipped, 0 failed");
        assertThat(words(run))
                .contains(
                        "done alter queue kept max-deliveries 10 -> 3",
                        "skipped alter queue kept retention-time 7d -> none could delete",
                        "skipped alter queue kept partitions 1 -> 2",
                        "skipped alter stream forever retention-size none -> 1GiB",
                        "skipped alter stream plain it exists as a topic",
                        "skipped alter subscription reader selector a=1 -> a=2",
                        "skipped create subscription orphan topic \"missing\"",
                        "skipped disable access rules");
        assertThat(node.run("admin", "queue stat kept").out()).containsPattern("RETENTION-TIME +7d");
        assertThat(export(node)).contains("\"a=1\"", "\"enforce-access-rules\": true");
    }

    @Test
    void aCompactedStreamIsNotExposedToRetentionOrAnotherToCompaction() throws IOException {
        node.administer("stream create state --compact true", "stream create events");

        CommandRun run = importText("admin", """
                {"streams": [{"name": "state", "compact": false, "tombstone-retention": "1h", "compaction-lag": "1m"},
                             {"name": "events", "compact": true},
                             {"name": "prices", "compact": true}]}""");

        assertThat(run.err()).contains("2 done, 2 skipped");
        assertThat(words(run))
                .contains(
                        "skipped alter stream state compact true -> false",
                        "done alter stream state compaction-lag 0 -> 1m",
                        "skipped alter stream events compact false -> true");
        assertThat(node.run("admin", "topic stat prices").out()).containsPattern("COMPACT +true");
    }

    @Test
    void anExistingBacklogIsNotExposedToDropping() throws IOException {
        node.administer(
                "queue create full --max-messages 9",
                "queue create dropping --max-messages 9 --max-bytes 1MiB --overflow drop-oldest",
                "topic create limited");

        CommandRun run = importText("admin", """
                {"queues": [{"name": "full", "overflow": "drop-oldest"},
                            {"name": "dropping", "max-messages": 5, "max-bytes": "2MiB"}],
                 "topics": [{"name": "limited", "subscription-limits": "durable=1:drop-oldest"}]}""");

        assertThat(run.err()).contains("1 done, 3 skipped");
        assertThat(words(run)).contains("done alter queue dropping max-bytes 1MiB -> 2MiB");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            "topics": [{"name": "t", "max-delivery": 3}]                  | "max-deliveries"
            "topics": [{"name": "t", "max-deliveries": null}]             | omit it
            "topics": [{"name": "t", "partitions": 2}]                    | only queues and streams
            "topics": [{"name": "t", "stream": true}]                     | under "streams"
            "topics": [{"name": "t"}], "streams": [{"name": "t"}]         | already defined in line 2
            "topics": [{"name": ""}]                                      | "name"
            "topics": ["t"]                                               | must be an object
            "topics": {"name": "t"}                                       | must be a list
            "topic": []                                                   | "topics"
            "queues": []                                                  | Duplicate field
            "topics": [{"name": "t"},]                                    | invalid JSON
            "subscriptions": [{"topic": "t", "subscription": "s", "selector": "a >"}] | subscription "s"
            "grants": [{"principal": "user:x", "rights": "send"}]         | needs --on
            "grants": [{"principal": "x", "rights": ["admin"]}]           | principal
            "limits": [{"principal": "user:x", "rate": "none"}]           | removes no limit
            "enforce-access-rules": "yes"                                 | true or false
            """)
    void aMistakeAnywhereChangesNothing(String member, String expected) throws IOException {
        CommandRun run = importText("admin", "{\"queues\": [{\"name\": \"never\"}],\n" + member + "}");

        assertThat(run.status()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).contains("in.json:2: ", expected, "nothing was changed");
        assertThat(node.run("admin", "queue stat never").status()).isEqualTo(ExitCode.NOT_FOUND);
    }

    @Test
    void allMistakesAreReportedAtOnceAndForeignFilesAreNamed() throws IOException {
        assertThat(importText("admin", "{\"queues\": [{},\n{\"name\": \"q\", \"paused\": 2}]}")
                        .err())
                .contains("in.json:1: ", "in.json:2: ");
        assertThat(importText("admin", "").err()).contains("must be one JSON object");
        assertThat(importText("admin", "{} {}").err()).contains("after the end");
        assertThat(importText("admin", "{\"version\": 2}").err()).contains("reads version 1");
        assertThat(importText("admin", "{\"queues\": [], \"vhosts\": []}").err())
                .contains("RabbitMQ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void aDashIsStandardInputAlsoAsWindowsWritesIt(String charset) throws IOException {
        InputStream original = System.in;
        try {
            System.setIn(new ByteArrayInputStream(
                    ("\uFEFF{\r\n\t\"queues\": [{\"name\": \"é" + charset + "\"}]\r\n}\r\n").getBytes(charset)));
            node.administer("definitions import -", "queue stat é" + charset);
        } finally {
            System.setIn(original);
        }
    }

    @Test
    void spacesAroundANameAreKeptAndPointedOut() throws IOException {
        assertThat(importText("admin", "{\"queues\": [{\"name\": \"padded \"}]}")
                        .out())
                .contains("note the spaces in \"padded \"");
    }

    @Test
    void aUserImportsWithinTheirRights() throws IOException {
        String text = """
                {"queues": [{"name": "bob.a"}, {"name": "ann.a"}],
                 "grants": [{"principal": "user:ann", "rights": "admin"}]}""";
        assertThat(importText("ann", text).status()).isEqualTo(ExitCode.UNREACHABLE);
        assertThat(node.run("admin", "queue stat ann.a").status()).isEqualTo(ExitCode.NOT_FOUND);

        CommandRun run = node.run("ann", "definitions import --skip-access-rules " + directory.resolve("in.json"));

        assertThat(run.status()).isEqualTo(ExitCode.UNREACHABLE);
        assertThat(words(run)).contains("failed create queue bob.a", "done create queue ann.a");
        assertThat(node.run("ann", "definitions export -").status()).isEqualTo(ExitCode.UNREACHABLE);
        assertThat(node.run("ann", "definitions export - --skip-access-rules").out())
                .contains("ann.a")
                .doesNotContain("grants");
    }

    @Test
    void enforcementStaysOffAfterAFailedChange() throws Exception {
        Path file = Files.writeString(directory.resolve("in.json"), """
                {"queues": [{"name": "q", "layout": "9"}],
                 "grants": [{"principal": "user:admin", "rights": "admin"}], "enforce-access-rules": true}""");
        try (SecuredNode open = new SecuredNode()) {
            CommandRun run = open.run("admin", "definitions import " + file);

            assertThat(run.status()).isEqualTo(ExitCode.FAILED);
            assertThat(words(run)).contains("failed create queue q", "done add grant", "skipped enable");
        }
    }

    @Test
    void aUrlWithRoutingDoesNotBindAQueueThatTheFileLeavesUnbound() throws IOException {
        Path file = Files.writeString(
                directory.resolve("in.json"), "{\"queues\": [{\"name\": \"Consumer.B.VirtualTopic.Idle\"}]}");

        CommandRun run = CommandRun.of(("definitions import " + file + " --url " + node.url
                        + "?routing=true --user admin --password " + SecuredNode.PASSWORD)
                .split(" ", -1));

        assertThat(run.status()).isZero();
        assertThat(node.run("admin", "subscription list").out()).doesNotContain("Idle");
    }

    @Test
    void anExportOverwritesAFileOnlyWhenForced() throws IOException {
        Path file = Files.writeString(directory.resolve("old.json"), "old");

        assertThat(node.run("admin", "definitions export " + file).status()).isEqualTo(ExitCode.CONFLICT);
        assertThat(file).hasContent("old");
        node.administer("definitions export --force " + file);
        assertThat(Files.readString(file)).isEqualTo(export(node));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void onlyItsOwnerCanReadAnExport() throws IOException {
        Path created = directory.resolve("new.json");
        Path replaced = Files.writeString(directory.resolve("public.json"), "old");
        Files.setPosixFilePermissions(replaced, PosixFilePermissions.fromString("rw-r--r--"));

        node.administer("definitions export " + created);
        node.administer("definitions export --force " + replaced);

        assertThat(List.of(Files.getPosixFilePermissions(created), Files.getPosixFilePermissions(replaced)))
                .containsOnly(PosixFilePermissions.fromString("rw-------"));
    }

    private CommandRun importText(String user, String text) throws IOException {
        return node.run(
                user,
                "definitions import " + Files.writeString(directory.resolve("in.json"), text, StandardCharsets.UTF_8));
    }

    private static String export(SecuredNode from) {
        return from.run("admin", "definitions export -").out();
    }

    private static String words(CommandRun run) {
        return run.out().replaceAll("\\s+", " ").strip();
    }
}
