package io.corduroy.load.report;

import io.corduroy.load.CallPattern;
import io.corduroy.load.Neighbour;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One-sentence descriptions of the scenarios. */
final class ScenarioDescriptions {

    private static final Map<Pattern, String> ALL = new LinkedHashMap<>();

    static {
        for (CallPattern pattern : CallPattern.values()) {
            say(pattern.scenario(), pattern.description());
        }
        for (Neighbour neighbour : Neighbour.values()) {
            say(
                    neighbour.scenario(),
                    "500 messages a second, while another application " + neighbour.description() + ".");
        }
        say("beside-nothing", "500 messages a second, without a neighbour.");
        say("offered-(\\d+)", "$1 messages a second from 32 producers with synchronous sends.");
        say("blocking-(\\d+)", "$1 × one producer with synchronous sends, confirmed after the fsync.");
        say("blocking-(\\d+)-os", "$1 × one producer with synchronous sends, confirmed without fsync.");
        say("blocking-(\\d+)-fresh", "$1 × one producer with synchronous sends, on new JVMs after a warm-up of 6 s.");
        say(
                "backlog-(\\d+)-fresh",
                "The rate at which four listeners drain $1 messages, on JVMs that have only stored them.");
        say(
                "blocking-(\\d+)-processes",
                "$1 × one producer with synchronous sends, from four processes with a queue each.");
        say("rate-(\\d+)", "$1 messages a second, whether or not the earlier ones have been confirmed.");
        say("rate-(\\d+)-after-load", "$1 messages a second, on new JVMs that have just carried a saturating load.");
        say("window-(\\d+)", "One producer with a CompletionListener and at most $1 messages unconfirmed.");
        say("window-(\\d+)-rate-(\\d+)", "One producer of $2 messages a second, with at most $1 unconfirmed.");
        say("transacted-(\\d+)", "One producer that commits synchronously after every $1 messages.");
        say("non-persistent", "One producer of non-persistent messages.");
        say("mixed-sizes", "One asynchronous producer; one body in a hundred has 256 KiB, the others 1 KiB.");
        say("slow-consumers", "The rate at which eight listeners that sleep 2 ms per message drain a backlog.");
        say("fan-out-(\\d+)", "A topic with $1 subscribers; each delivery is counted.");
        say("fan-out-(\\d+)-durable", "A topic with $1 durable subscribers; each delivery is counted.");
        say("sessions-(\\d+)", "1,000 messages a second to $1 queues, each with a listener in its own session.");
        say("queues-(\\d+)", "Round-robin sends to $1 queues.");
        say("client-acknowledge-(\\d+)", "A consumer that acknowledges synchronously after every $1 messages.");
        say("size-(\\d+)", "Bodies of $1 bytes, sent synchronously.");
        say(
                "orders-(\\d+)",
                "One producer, at most 256 messages unconfirmed; bodies are compressible JSON orders of $1 bytes.");
        say("backlog-(\\d+)", "The rate at which a consumer drains a backlog of $1 messages.");
        say("backlog-1-of-(\\d+)-cold", "$1 queues with interleaved backlogs and cold caches; a few are drained.");
        say("selector-(\\d+)-percent", "The scan rate of a backlog of which a selector matches $1 %.");
        say(
                "subscriptions-(\\d+)",
                "One asynchronous publisher to $1 durable subscriptions with equality selectors; each message matches one.");
        say(
                "like-subscriptions-(\\d+)",
                "One asynchronous publisher to $1 durable subscriptions with LIKE selectors; each message matches one.");
        say("selectors-(\\d+)", "$1 consumers with equality selectors share a backlog of 500,000 messages.");
        say(
                "groups-(\\d+)",
                "20 transacted workers share a backlog of 500,000 messages in $1 groups, and roll one in a hundred back.");
        say("requests-(\\d+)", "$1 × a request and its reply over a temporary queue, one after the other.");
        say("first-message", "From the start of the server's process until the first persistent message is confirmed.");
        say("killed", "Latency at a fixed message rate while the server is killed and restarted.");
        say(
                "large-(\\d+)-gib",
                "One message of $1 GiB from file to file, with small heaps. Each MiB counts as a message.");
    }

    private ScenarioDescriptions() {}

    private static void say(String name, String words) {
        ALL.put(Pattern.compile(name + "(?:-fsync-\\d+ms)?(?:-stall-\\d+ms)?(?:-network-\\d+ms)?"), words);
    }

    /** The description; empty for an unknown scenario. */
    static String of(String scenario) {
        for (Map.Entry<Pattern, String> each : ALL.entrySet()) {
            Matcher matcher = each.getKey().matcher(scenario);
            if (matcher.matches()) {
                return matcher.replaceFirst(each.getValue());
            }
        }
        return "";
    }
}
