package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.cli.command.ExitCode;
import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.VerbSpec;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.transport.LocalPorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Mistaken commands change nothing, and exit with the documented status. In a command, {@code ~} is an empty argument. */
@Tag("slow")
class OperatorMistakesTest {

    private static final Set<String> LOCAL_COMMANDS = Set.of("server", "log", "user");

    @TempDir
    static Path directory;

    private static Node node;
    private static String url;

    @BeforeAll
    static void start() throws IOException {
        node = Node.start(NodeConfig.defaults()
                .withAssignment("node.data=" + directory.resolve("data"))
                .withAssignment("node.partitions=1")
                .withAssignment("listen.address=127.0.0.1:0")
                .withAssignment("http.address=127.0.0.1:0"));
        url = node.listen();
        Files.createDirectory(directory.resolve("empty"));
        for (String command : List.of(
                "message send orders --text x --count 5",
                "topic create news",
                "subscription create news archive --shared",
                "stream create events",
                "backup monday",
                "message export orders DIR/export")) {
            assertThat(run(command).status()).as(command).isZero();
        }
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static CommandRun run(String command) {
        List<String> words = new ArrayList<>(Arrays.stream(command.split(" ", -1))
                .map(word -> word.replace("~", "").replace("DIR", directory.toString()))
                .toList());
        if (!LOCAL_COMMANDS.contains(words.get(0)) && !words.contains("--url") && !words.contains("--data")) {
            words.addAll(List.of("--url", url));
        }
        return CommandRun.of(words.toArray(String[]::new));
    }

    private static void assertThatTheQueueIsUntouched() {
        assertThat(run("queue stat orders --output json").out()).contains("\"messages\": 5,");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "message purge orders --selector ~",
                "message purge orders --selector=",
                "message move orders other --selector ~",
                "message retry orders --selector ~",
                "message consume orders --wait 0 --selector ~",
                "message consume orders --wait 0 --selector \t",
                "message consume topic:news --wait 0 --subscription ~",
                "message export orders DIR/all --selector ~",
                "message send orders --text x --group ~",
                "queue fork orders copy --selector ~",
                "subscription create news other --shared --selector ~",
                "subscription delete news archive --shared --client-id ~",
                "log verify ~",
                "server config --data ~"
            })
    void refusesAnEmptyArgument(String command) {
        CommandRun run = run(command);

        assertThat(run.err()).contains("is empty");
        assertThat(run.status()).isEqualTo(ExitCode.USAGE);
        assertThatTheQueueIsUntouched();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "message peek orders --selector ~",
                "subscription stat news archive --shared --client-id ~",
                "message send blank --text ~ --user ~ --password ~"
            })
    void acceptsAnEmptyArgumentThatIsHarmless(String command) {
        assertThat(run(command).status()).isZero();
    }

    @Test
    void warnsThatAnEmptyDeadLetterQueueDiscardsMessages() {
        CommandRun run = run("queue create lossy --dead-letter-queue ~");

        assertThat(run.status()).isZero();
        assertThat(run.err()).contains("--dead-letter-queue is empty", "discarded");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " "})
    void everyVerbRefusesABlankSelectorOrPositionInJava(String blank) throws Exception {
        try (AdminConnection admin = (AdminConnection) new CorduroyConnectionFactory(url).createConnection()) {
            for (AdminVerb verb : AdminVerb.values()) {
                for (AdminArgument argument : List.of(
                        AdminArgument.SELECTOR,
                        AdminArgument.POSITION,
                        AdminArgument.REWIND_PARTITION,
                        AdminArgument.ONLY_STREAM_PARTITION)) {
                    if (VerbSpec.of(verb).optional().contains(argument)
                            || VerbSpec.of(verb).required().contains(argument)) {
                        Map<String, String> arguments = new HashMap<>();
                        VerbSpec.of(verb).required().forEach(required -> arguments.put(required.key(), "orders"));
                        arguments.put(argument.key(), blank);

                        assertThatThrownBy(() -> admin.administer(verb, arguments), verb.key())
                                .hasMessageContaining("\"" + argument.key() + "\" is empty");
                    }
                }
            }
        }
        assertThatTheQueueIsUntouched();
    }

    @Test
    void refusesAnEmptySelectorOverHttp() throws Exception {
        HttpRequest purge = HttpRequest.newBuilder(URI.create(node.httpUrl().orElseThrow() + "/api/v1/message/purge"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{\"name\": \"orders\", \"selector\": \"\"}"))
                .build();

        HttpResponse<String> response = HttpClient.newHttpClient().send(purge, HttpResponse.BodyHandlers.ofString());

        assertThat(response.statusCode()).isEqualTo(400);
        assertThatTheQueueIsUntouched();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2 | queue frobnicate
            2 | queue create q --max-deliveries many
            2 | message purge orders --selector a=
            2 | message peek orders --selector a=
            2 | message peek orders --count -1
            2 | message consume orders --count -1
            2 | message send orders --text x --count -1
            2 | message send orders --text x --priority 10
            2 | message send orders --text x --property JMSXGroupSeq:string=a --property AND=1
            2 | connection close absent
            2 | stream read events --partition 99
            2 | queue list --url nowhere
            2 | queue list --url corduroy+ssl://127.0.0.1:PORT?tls.trustedCertificates=DIR/absent
            2 | server config --set node.colour=red
            2 | server start --config DIR/absent
            3 | queue stat absent
            3 | queue delete absent
            3 | queue pause absent
            3 | topic alter absent --max-deliveries 3
            3 | stream describe absent
            3 | stream read absent
            3 | message purge absent
            3 | message move absent orders
            3 | message export absent DIR/none
            3 | message import orders DIR/absent
            3 | message send orders --file DIR/absent
            3 | subscription delete news absent --shared
            3 | group describe absent
            3 | group delete absent
            3 | transaction commit 1:0a:0b
            3 | transaction rollback kafka:absent
            2 | transaction rollback kafka:
            3 | user list --users DIR/absent
            3 | user remove ada --users DIR/absent
            3 | log verify DIR/absent
            3 | log verify DIR/empty
            3 | server mark-restored --data DIR/absent
            3 | cluster recover --data DIR/empty
            4 | queue create orders
            4 | queue delete orders
            4 | queue fork orders orders
            4 | topic delete news
            4 | subscription create news archive --shared
            4 | message export orders DIR/export
            4 | backup monday
            4 | server start --data DIR/data --listen 127.0.0.1:0
            4 | server mark-restored --data DIR/data
            5 | queue list --url corduroy://127.0.0.1:PORT
            """)
    void exitsWithTheDocumentedStatus(int status, String command) {
        CommandRun run = run(command.replace("PORT", String.valueOf(LocalPorts.reserve())));

        assertThat(run.status()).as("%s: %s", command, run.err()).isEqualTo(status);
        assertThat(run.err()).startsWith("corduroy: ").doesNotContain("\tat ");
    }

    @Test
    void anEmbeddedBrokerOnALockedDirectoryIsAConflict() {
        assertThat(run("queue list --url corduroy:embedded:DIR/data").status()).isEqualTo(ExitCode.CONFLICT);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "queue list --url corduroy://ada:s3cret@127.0.0.1",
                "queue list --ulr corduroy://127.0.0.1?password=s3cret",
                "queue list corduroy://ada:it's-s3cret@127.0.0.1",
                "server config --set cluster.discovery=jbdc:h2:mem:x;PASSWORD=s3cret"
            })
    void anErrorShowsNoPasswordFromAUrl(String command) {
        CommandRun run = run(command);

        assertThat(run.status()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).doesNotContain("s3cret");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "acl grant user:bob send --on Queue:orders",
                "acl grant user:bob send --on queues:orders",
                "acl grant user:bob send --on stream:events",
                "acl grant user:bob send --on orders,invoices",
                "acl grant user:bob send --on queue:_orders",
                "acl grant user:bob send --on queue_:orders",
                "acl grant user:bob send --on orders_",
                "acl grant user:_bob send --on orders",
                "acl grant user:ada,bob monitor",
                "acl grant user:ada,_user:bob monitor",
                "acl assign user:bob shop,audit",
                "acl assign user:bob role:_shop",
                "acl limit user:_bob --rate 5"
            })
    void refusesARuleThatWouldNeverMatch(String command) {
        String[] words = (command + " --url " + url).split(" ", -1);

        CommandRun run = CommandRun.of(
                Arrays.stream(words).map(word -> word.replace('_', ' ')).toArray(String[]::new));

        assertThat(run.status()).isEqualTo(ExitCode.USAGE);
        assertThat(run("acl list --output json").out()).startsWith("[]");
    }
}
