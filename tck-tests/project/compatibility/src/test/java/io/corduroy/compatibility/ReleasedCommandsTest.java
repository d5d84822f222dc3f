package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.harness.CommandProcess;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the previous release's command against its own server and against this one. Each line must do and print what it did.
 */
@Timeout(3600)
@Tag("slow")
final class ReleasedCommandsTest {
    /** A line that begins with {@code ?} only reads, and prints times or IDs. Columns may have been added to its output. */
    private static final List<String> AT_LIMITS = List.of(
            "message move parked full", "message retry DLQ", "message move spare ring", "message purge reminders");

    private static final List<String> OTHERS = List.of(
            "message move spare empty --limit 2",
            "message move spare missing",
            "message move missing spare",
            "message move spare spare",
            "message send full --text more",
            "message send ring --text more --count 5",
            "message purge spare --limit 1",
            "message purge missing",
            "message deliver reminders",
            "?message peek spare",
            "?message peek missing",
            "?message consume spare --count 1",
            "?message trace ID:unknown",
            "?message export spare {directory}/spare.jsonl",
            "?message import full {directory}/spare.jsonl",
            "?message import empty {directory}/spare.jsonl",
            "?queue create full",
            "?queue create made --max-messages 3",
            "?queue alter made --max-messages 1",
            "?queue alter missing --max-messages 1",
            "?queue pause made",
            "?queue resume made",
            "?queue list",
            "?queue stat full",
            "?queue stat missing",
            "?queue diagnose full",
            "?queue rewind spare --to 1h",
            "?queue fork spare copy",
            "?queue delete-idle made 1h",
            "queue delete spare",
            "queue delete made",
            "queue delete missing",
            "queue delete empty --force",
            "?topic create prices --max-messages 1",
            "?subscription create prices audit",
            "?subscription create prices audit",
            "message send topic:prices --text price --count 2",
            "?topic bind prices ring",
            "?topic bindings",
            "?topic unbind prices ring",
            "?topic list",
            "?topic stat prices",
            "?topic stat missing",
            "?subscription list",
            "?subscription stat prices audit",
            "topic delete prices",
            "subscription delete prices audit",
            "subscription delete prices missing",
            "?stream create events",
            "?stream describe events",
            "?stream lag events",
            "?stream trim events 0",
            "?transaction list",
            "?connection list",
            "?consumer list",
            "?producer list",
            "?group list",
            "?acl list",
            "?node stat",
            "?cluster status",
            "?definitions export",
            "?backup copy");

    @Test
    void aChangeAtALimitDoesWhatItDid(@TempDir Path directory) throws Exception {
        compare(AT_LIMITS, directory);
    }

    @Test
    @Tag("full")
    void everyOtherCommandDoesWhatItDid(@TempDir Path directory) throws Exception {
        compare(OTHERS, directory);
    }

    private record Outcome(CommandProcess command, Map<String, Long> depths) {}

    private static void compare(List<String> lines, Path directory) throws Exception {
        Build released = Release.newest().build();
        List<Outcome> before = run(released, lines, directory.resolve("before"));
        List<Outcome> after = run(Build.current(), lines, directory.resolve("after"));
        SoftAssertions softly = new SoftAssertions();
        for (int i = 0; i < lines.size(); i++) {
            Outcome was = before.get(i + 1);
            Outcome is = after.get(i + 1);
            String what = lines.get(i) + ": " + was.command + " became " + is.command;
            Map<String, Long> change = change(after.get(i), is);
            softly.assertThat(is.command.status()).as(what).isEqualTo(was.command.status());
            softly.assertThat(change).as(what).isEqualTo(change(before.get(i), was));
            if (!lines.get(i).startsWith("?")) {
                softly.assertThat(is.command.output()).as(what).isEqualTo(was.command.output());
            }
        }
        softly.assertAll();
    }

    private static Map<String, Long> change(Outcome from, Outcome to) {
        Map<String, Long> change = new TreeMap<>(to.depths);
        from.depths.forEach((queue, depth) -> change.merge(queue, -depth, Long::sum));
        change.values().removeIf(each -> each == 0);
        return change;
    }

    /** The first outcome is the state before the first line. */
    private static List<Outcome> run(Build of, List<String> lines, Path directory) throws Exception {
        Build command = Release.newest().build();
        Files.createDirectories(directory);
        try (BrokerProcess server = of.server(directory.resolve("data"), "node.partitions=1")) {
            server.start();
            try (Admin admin = new Admin(Build.current(), server.url())) {
                fill(admin, server.url());
                List<Outcome> outcomes =
                        new ArrayList<>(List.of(new Outcome(new CommandProcess(List.of(), 0, "", ""), depths(admin))));
                for (String line : lines) {
                    String whole = line.replace("?", "") + " --url " + server.url();
                    CommandProcess ran = command.corduroy(Stream.of(whole.split(" "))
                            .map(word -> word.replace("{directory}", directory.toString()))
                            .toArray(String[]::new));
                    outcomes.add(new Outcome(ran, depths(admin)));
                }
                return outcomes;
            }
        }
    }

    private static void fill(Admin admin, String url) throws Exception {
        admin.ask(AdminVerb.QUEUE_CREATE, Map.of("name", "empty"));
        admin.ask(AdminVerb.QUEUE_CREATE, Map.of("name", "ring", "max-messages", "2", "overflow", "drop-oldest"));
        admin.ask(AdminVerb.QUEUE_CREATE, Map.of("name", "full", "max-messages", "3", "max-deliveries", "1"));
        try (JMSContext context = Build.current().client(url).createContext(JMSContext.SESSION_TRANSACTED)) {
            for (int i = 0; i < 3; i++) {
                context.createProducer().send(context.createQueue("full"), "fails");
            }
            context.commit();
            try (var consumer = context.createConsumer(context.createQueue("full"))) {
                for (int i = 0; i < 3; i++) {
                    Message failing = consumer.receive(60_000);
                    assertThat(failing).isNotNull();
                }
                context.rollback();
            }
            Await.until("the dead letters", () -> depths(admin).getOrDefault("DLQ", 0L) == 3);
            for (int i = 0; i < 6; i++) {
                context.createProducer().send(context.createQueue("parked"), "order");
                context.createProducer().send(context.createQueue("spare"), "order");
            }
            context.createProducer().send(context.createQueue("full"), "waits");
            context.createProducer().send(context.createQueue("reminders"), "now");
            context.createProducer().setDeliveryDelay(3_600_000).send(context.createQueue("reminders"), "later");
            context.commit();
        }
    }

    private static Map<String, Long> depths(Admin admin) throws Exception {
        Map<String, Long> depths = new TreeMap<>();
        for (Map<String, String> queue : admin.ask(AdminVerb.QUEUE_LIST, Map.of())) {
            String name = queue.getOrDefault("name", "");
            depths.put(name, admin.metric(AdminVerb.QUEUE_STAT, name, "messages"));
        }
        return depths;
    }
}
