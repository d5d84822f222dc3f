package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.corduroy.cli.definitions.DefinitionsReader;
import io.corduroy.server.config.NodeConfig;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Another project's validator judges the schemas, which must agree with the readers of the files. */
@Tag("slow")
class SchemaTest {
    private static final Schema CONFIGURATION = schemaOf("server");
    private static final Schema DEFINITIONS = schemaOf("definitions");

    private static Schema schemaOf(String command) {
        return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
                .getSchema(CommandRun.of(command, "schema").out());
    }

    @Test
    void theFilesThatCorduroyWritesAreValid(@TempDir Path directory) throws IOException {
        CommandRun.of("cluster", "init", "a.test", "--to", directory.toString());
        String url = "--url=corduroy:embedded:" + directory.resolve("data") + "?node.log.segment-size=8MiB";
        CommandRun.of("queue", "create", "orders", url);
        CommandRun.of("stream", "create", "events", url);
        CommandRun.of("acl", "grant", "user:ada", "send", "--on", "orders", url);
        String exported = CommandRun.of("definitions", "export", "-", url).out();

        assertThat(CONFIGURATION.validate(NodeConfig.defaults().toYaml(), InputFormat.YAML))
                .isEmpty();
        assertThat(CONFIGURATION.validate(
                        Files.readString(directory.resolve("nodes/a.test/corduroy.yaml")), InputFormat.YAML))
                .isEmpty();
        assertThat(exported).contains("orders", "events", "user:ada");
        assertThat(DEFINITIONS.validate(exported, InputFormat.JSON)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | {log.durability: os, node: {id: 2}}
            true  | {cluster: {tls.enabled: no}, tls: null}
            true  | {cluster.tls: {enabled: false}, cluster.nodes: ["1=a:1", "2=b:1"]}
            true  | {destinations: {rules: [{match: orders, max-deliveries: 3}]}}
            false | {log.durabilty: os}
            false | {cluster: {tls: {enable: true}}}
            false | {node: {id: [1]}}
            false | {log: os}
            false | {destinations.rules: [{max-deliveries: 3}]}
            false | {destinations.rules: [{match: a, max-delivery: 3}]}
            """)
    void theSchemaOfTheConfigurationAgreesWithTheServer(boolean valid, String yaml) {
        assertThat(CONFIGURATION.validate(yaml, InputFormat.YAML).isEmpty()).isEqualTo(valid);
        assertThat(catchThrowable(() -> NodeConfig.parse("test", yaml)) == null).isEqualTo(valid);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | {"$schema": "definitions.schema.json", "version": 1, "queues": [{"name": "a", "partitions": 2}]}
            true  | {"grants": [{"principal": "user:ada", "rights": ["send", "consume"], "on": "a"}]}
            true  | {"subscriptions": [{"topic": "t", "subscription": "s", "shared": true}], "enforce-access-rules": true}
            true  | {"bindings": [{"topic": "t", "queue": "q"}], "roles": [{"principal": "user:ada", "role": "r"}]}
            false | {"qeues": []}
            false | {"queues": [{"partitions": 2}]}
            false | {"queues": [{"name": "a", "max-delivery": 2}]}
            false | {"topics": [{"name": "a", "stream": true}]}
            """)
    void theSchemaOfTheDefinitionsAgreesWithTheImport(boolean valid, String json) {
        InputStream in = new ByteArrayInputStream(json.getBytes(StandardCharsets.UTF_8));

        assertThat(DEFINITIONS.validate(json, InputFormat.JSON).isEmpty()).isEqualTo(valid);
        assertThat(catchThrowable(() -> DefinitionsReader.read(in, "test")) == null)
                .isEqualTo(valid);
    }
}
