package io.corduroy.cli;

import static io.corduroy.cli.ReferencePage.code;
import static io.corduroy.cli.ReferencePage.prose;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.url.UrlOption;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.DestinationType;
import io.corduroy.protocol.destination.SettingTable;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.config.Setting;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Keeps docs/reference equal to the code. Reflection reads the tables that are not public API. */
@Tag("slow")
class ReferenceTest {
    private static final Path ROOT = Path.of("..", "..");

    @Test
    void commands() throws IOException {
        assertCurrent("commands.md", CommandReference.page());
    }

    @Test
    void settings() throws Exception {
        ReferencePage page = new ReferencePage(
                "Settings",
                "See [configuration](../configuration.md) for the file format, [units](../configuration.md#values), environment variables and destination rules.");
        String section = "";
        for (Object entry : (List<?>) constant("server.config.Settings.ALL")) {
            Setting<?> setting = (Setting<?>) entry;
            if (!setting.section().equals(section)) {
                section = setting.section();
                page.block("## " + section).table("Setting", "Default", "Allowed", "Description");
            }
            // An indented line that begins with a word explains that value.
            String description = prose(setting.comment().stream()
                    .map(line -> line.replaceFirst("^ {2}(\\w+) ", "`$1`: "))
                    .toArray(String[]::new));
            page.row(
                    code(setting.key()),
                    code(defaultOf(setting)),
                    prose(setting.type().allowed().replaceAll(" \\(units: [^)]*\\)", "")),
                    description);
        }
        assertCurrent("settings.md", page);
    }

    @Test
    void destinationSettings() throws IOException {
        ReferencePage page = new ReferencePage(
                "Destination settings",
                "This page says where each setting of a destination applies. [Settings](settings.md#destinationsdefaults) has the values and their meanings,"
                        + " and [configuration](../configuration.md#destination-rules) explains how to set them.");
        page.table("Entry", "Meaning");
        page.row("yes", "A command, a rule or `destinations.defaults` sets it");
        page.row(
                "by command",
                "Only `topic alter` sets it. A configured value is meant for the topics that the pattern matches");
        page.row("ignored", "A command may set it, and gets a warning. A configured value is left out");
        page.row(
                "no",
                "A command that sets it fails. A configured value is left out, because a rule may match any destination");
        page.block(
                "A *wildcard* is the topic that holds the subscriptions to a pattern. A setting *follows rules* if `--unset` and `destination apply-rules` can change it.");
        page.table(Stream.of(
                        Stream.of("Setting"),
                        Stream.of(DestinationType.values()).map(DestinationType::noun),
                        Stream.of("follows rules"))
                .flatMap(cells -> cells)
                .toArray(String[]::new));
        List<String> everywhere = new ArrayList<>();
        for (DestinationSetting setting : DestinationSetting.values()) {
            List<String> cells = new ArrayList<>(List.of(code(setting.key())));
            for (DestinationType type : DestinationType.values()) {
                cells.add(
                        switch (SettingTable.effectOf(setting, type)) {
                            case APPLIES -> "yes";
                            case BY_COMMAND -> "by command";
                            case IGNORED -> "ignored";
                            case REFUSED -> "no";
                        });
            }
            cells.add(SettingTable.followsRules(setting) ? "yes" : "no");
            if (cells.stream().skip(1).allMatch("yes"::equals)) {
                everywhere.add(cells.get(0));
            } else {
                page.row(cells.toArray(String[]::new));
            }
        }
        page.block("The other settings apply to every kind and follow rules: " + String.join(", ", everywhere) + ".");
        assertCurrent("destination-settings.md", page);
    }

    @Test
    void urlOptions() throws IOException {
        ReferencePage page = new ReferencePage(
                "URL options", "Options follow the address: `corduroy://localhost:9750?prefetch=1&user=alice`.");
        page.table("Option", "Default", "Description");
        UrlOption.all()
                .forEach(option ->
                        page.row(code(option.name()), code(option.defaultValue()), prose(option.description())));
        assertCurrent("url-options.md", page);
    }

    @Test
    void metrics() throws Exception {
        ReferencePage page = new ReferencePage(
                "Metrics",
                "Metrics are published through JMX (`metrics.jmx`), in Prometheus format (`metrics.http-port` or `http.address`),"
                        + " and to the Micrometer registry of an application that embeds the broker.");
        page.block("The tables give the names in Prometheus. A name that ends in `_total` is a counter, and the others"
                + " are gauges. The other names follow from these: `corduroy_partition_dead_lettered_total` is"
                + " `corduroy.partition.dead.lettered` in Micrometer, and the attribute `DeadLettered` in JMX.");
        addMetrics(page, "Node", "none");
        addMetrics(page, "Partition", "`partition`");
        addMetrics(page, "Destination", "`partition`, `kind`, `name`");
        addMetrics(page, "Subscription", "`partition`, `topic`, `name`, `client_id`, `durable`");
        addMetrics(page, "Replica", "`partition`, `replica` (a node ID)");
        addMetrics(page, "Group", "`partition` (the coordinating log partition), `group`, `topic`");
        addMetrics(page, "Certificate", "`listener` (`client`, which includes Kafka and HTTP, or `cluster`)");
        addMetrics(page, "Protocol", "`protocol` (`corduroy`, `kafka`, `artemis`, `openwire`, `amqp` or `stomp`)");
        addMetrics(page, "Stall", "`stage` (see [Latency spikes](../monitoring.md#latency-spikes))");
        addMetrics(page, "Problem", "`node_id`, `kind` (see [Problems](../monitoring.md#problems)), `severity`");
        page.block("## Mirror")
                .block(
                        "A [mirror](../mirroring.md) serves only these, at `mirror.metrics-address` or `metrics.http-port`.");
        page.table("Metric", "Description");
        for (Object metric : (List<?>) constant("server.metrics.MetricDefinitions.OF_MIRROR")) {
            page.row(code(call(metric, "prometheusName", "corduroy_mirror_")), prose(call(metric, "description")));
        }
        page.block("## Histograms")
                .block("Label: `partition`. Micrometer gets the count and the sum, without buckets.");
        page.table("Prometheus", "Micrometer", "Description");
        for (Object latency : (List<?>) constant("server.metrics.MetricDefinitions.LATENCIES")) {
            page.row(
                    code(call(latency, "prometheusName")),
                    code("corduroy.partition." + call(latency, "name")),
                    prose(call(latency, "description")));
        }
        assertCurrent("metrics.md", page);
    }

    private static void addMetrics(ReferencePage page, String type, String labels) throws ReflectiveOperationException {
        page.block("## " + type).block("MBean: `io.corduroy:type=" + type + ",*`. Labels: " + labels + ".");
        page.table("Metric", "Description");
        String prefix = "corduroy." + type.toLowerCase(Locale.ROOT) + ".";
        for (Object metric :
                (List<?>) constant("server.metrics.MetricDefinitions.OF_" + type.toUpperCase(Locale.ROOT))) {
            String name = call(metric, "prometheusName", prefix.replace('.', '_'));
            assertThat(name.endsWith("_total")).as(name).isEqualTo(Boolean.parseBoolean(call(metric, "counts")));
            assertThat(name.replaceFirst("_total$", "").replace('_', '.')).isEqualTo(prefix + call(metric, "name"));
            assertThat(call(metric, "attributeName"))
                    .isEqualToIgnoringCase(call(metric, "name").replace(".", ""));
            page.row(code(name), prose(call(metric, "description")));
        }
    }

    @Test
    void errorCodes() throws IOException {
        String source = Files.readString(
                ROOT.resolve("jms-provider/protocol/src/main/java/io/corduroy/protocol/value/ErrorCode.java"));
        ReferencePage page = new ReferencePage(
                "Error codes",
                "When the broker rejects a request, `JMSException.getErrorCode()` returns one of these names.");
        page.table("Code", "Wire number", "Meaning");
        for (ErrorCode error : ErrorCode.values()) {
            int declaration = source.indexOf(" " + error.name() + "(");
            String javadoc =
                    source.substring(source.lastIndexOf("/**", declaration) + 3, source.lastIndexOf("*/", declaration));
            page.row(
                    code(error.name()),
                    String.valueOf(error.number()),
                    prose(javadoc.replaceAll("\\n\\s*\\*", " ").replaceAll("\\{@\\w+ #?([^}]*)}", "`$1`")));
        }
        assertCurrent("error-codes.md", page);
    }

    @Test
    void fixedLimits() throws Exception {
        ReferencePage page = ReferencePage.endOf(Files.readString(ROOT.resolve("docs/limits.md")));
        page.block("## Fixed limits").table("Limit", "Maximum");
        String[][] fixed = {
            {"Characters in a destination name", "protocol.DestinationName.MAX_NAME_LENGTH"},
            {"Characters in a selector (also limited to 65,535 bytes of UTF-8)", "selector.Selector.MAX_LENGTH"},
            {"Nesting depth of a selector", "selector.Selector.MAX_DEPTH"},
            {"`%` operators in a selector", "selector.Selector.MAX_REMAINDERS"},
            {"`+` operators in a selector that joins strings", "selector.Selector.MAX_JOINS"},
            {"Nesting depth of a configuration file", "server.config.YamlNesting.MAX_DEPTH"},
            {"Subscriptions of a topic", "broker.command.RequestLimits.MAX_SUBSCRIPTIONS_PER_TOPIC"},
            {"Nesting depth of an ObjectMessage", "client.message.AllocationLimits.MAX_DEPTH"},
            {"Bytes in an XA global transaction ID or branch qualifier", "protocol.value.BranchId.MAX_HALF_BYTES"},
            {"Prepared transactions per partition", "broker.transaction.TransactionHandler.MAX_PREPARED"},
            {"Heuristic outcomes per partition", "broker.transaction.XABranches.HEURISTIC_AT_MOST"},
            {"Duplicate IDs per partition", "broker.state.duplicate.DuplicateWindow.MAX_TOTAL"},
            {"Participants of a transaction", "protocol.codec.Limits.PARTITIONS"},
            {
                "Administrative, group and XA recovery requests in progress per connection",
                "server.link.RequestWindow.MAX_REQUESTS"
            },
            {"Characters in a user name", "server.login.Users.MAX_NAME"},
            {"Pending authentications per node", "server.login.PasswordChecks.MAX_WAITING"},
            {"Pending authentications per client host", "server.login.PasswordChecks.MAX_WAITING_OF_HOST"},
            {"Characters per line for `message send --lines`", "server.text.TextLines.MAX_LINE_CHARS"},
            {"Bytes of a BytesMessage shown by `message peek`", "cli.message.MessageBody.MAX_PREVIEW_BYTES"}
        };
        for (String[] limit : fixed) {
            page.row(limit[0], String.format(Locale.ROOT, "%,d", ((Number) constant(limit[1])).longValue()));
        }
        assertCurrent("../limits.md", page);
    }

    private static void assertCurrent(String name, ReferencePage page) throws IOException {
        Path file = ROOT.resolve("docs/reference").resolve(name);
        if (Boolean.getBoolean("docs.update")) {
            Files.writeString(file, page.toString());
        }
        assertThat(file)
                .as("stale reference; run: %s", ReferencePage.UPDATE)
                .usingCharset(StandardCharsets.UTF_8)
                .hasContent(page.toString());
    }

    private static <T> String defaultOf(Setting<T> setting) {
        return setting.type().format(setting.defaultValue());
    }

    private static Object constant(String name) throws ReflectiveOperationException {
        int dot = name.lastIndexOf('.');
        Field field = Class.forName("io.corduroy." + name.substring(0, dot)).getDeclaredField(name.substring(dot + 1));
        field.setAccessible(true);
        return field.get(null);
    }

    private static String call(Object target, String name, Object... arguments) throws ReflectiveOperationException {
        Method method = target.getClass()
                .getDeclaredMethod(
                        name, Stream.of(arguments).map(Object::getClass).toArray(Class<?>[]::new));
        method.setAccessible(true);
        return String.valueOf(method.invoke(target, arguments));
    }
}
