package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.security.auth.UserPrincipal;
import io.corduroy.broker.access.AccessPolicy;
import io.corduroy.broker.access.LoginTable;
import io.corduroy.broker.access.Permissions;
import io.corduroy.broker.access.Right;
import io.corduroy.broker.access.Subject;
import io.corduroy.cli.brokerconfig.ConfigImport;
import io.corduroy.protocol.DestinationName;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.activemq.artemis.core.settings.impl.HierarchicalObjectRepository;
import org.apache.activemq.command.ActiveMQDestination;
import org.apache.activemq.command.ActiveMQQueue;
import org.apache.activemq.command.ActiveMQTopic;
import org.apache.activemq.security.AuthorizationEntry;
import org.apache.activemq.security.DefaultAuthorizationMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the rights from generated configurations with the decisions of the brokers' own matchers. */
@Tag("slow")
class ImportedRightsTest {
    private static final int SEEDS = Integer.getInteger("seeds", 100);
    private static final Pattern GRANT = Pattern.compile("\"role:r\",\\s+\"rights\": \"(.*)\",\\s+\"on\": \"(.*)\"");
    private static final List<String> WORDS = List.of("a", "b", "abc");
    private static final List<String> NAMES = Stream.iterate(
                    WORDS,
                    names -> names.stream()
                            .flatMap(name -> WORDS.stream().map(word -> name + "." + word))
                            .toList())
            .limit(4)
            .flatMap(List::stream)
            .toList();
    private static final List<String> DECLARED = List.of("a", "a.b", "b.a", "a.abc.b", "abc.a.a");
    private static final List<String> TYPES = List.of(
            "send",
            "consume",
            "browse",
            "createAddress",
            "createDurableQueue",
            "deleteDurableQueue",
            "createNonDurableQueue");

    private int grantedCount;

    @Test
    void classicPermitsWhateverIsGranted() throws Exception {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            DefaultAuthorizationMap map = new DefaultAuthorizationMap();
            StringBuilder entries = new StringBuilder();
            for (String first : patterns(random, ">", "a*", "a>", ">.b")) {
                String pattern = first + (random.nextInt(5) == 0 ? ", b.b" : "");
                boolean queue = random.nextBoolean();
                List<String> groups = random.ints(3, 0, 3)
                        .mapToObj(List.of("r", "s", "s, r")::get)
                        .toList();
                AuthorizationEntry entry = new AuthorizationEntry();
                entry.setGroupClass(UserPrincipal.class.getName());
                entry.setRead(groups.get(0));
                entry.setWrite(groups.get(1));
                entry.setAdmin(groups.get(2));
                map.put(classic(queue, pattern), entry);
                entries.append("<authorizationEntry %s='%s' read='%s' write='%s' admin='%s'/>"
                        .formatted(queue ? "queue" : "topic", pattern, groups.get(0), groups.get(1), groups.get(2)));
            }
            compare(
                    "<broker><destinations><queue physicalName='" + String.join(",", DECLARED)
                            + "'/></destinations><plugins><authorizationPlugin><map><authorizationMap><authorizationEntries>"
                            + entries
                            + "</authorizationEntries></authorizationMap></map></authorizationPlugin></plugins></broker>",
                    name -> right -> {
                        ActiveMQDestination destination = classic(name.kind().isQueue(), name.name());
                        Set<Object> groups = switch (right) {
                            case SEND -> map.getWriteACLs(destination);
                            case CONSUME, BROWSE -> map.getReadACLs(destination);
                            case CREATE -> map.getAdminACLs(destination);
                            default -> Set.of();
                        };
                        return groups.contains(new UserPrincipal("r"));
                    });
        }
        assertThat(grantedCount).isGreaterThan(20 * SEEDS);
    }

    @Test
    void artemisPermitsWhateverIsGranted() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            HierarchicalObjectRepository<List<String>> repository = new HierarchicalObjectRepository<>();
            repository.setDefault(List.of());
            StringBuilder xml = new StringBuilder("<core><security-settings>");
            for (String pattern : patterns(random, "#", "a*", "a#", "a|b.*", "[ab].#")) {
                List<String> types =
                        TYPES.stream().filter(type -> random.nextInt(5) > 0).toList();
                repository.addMatch(pattern, types);
                xml.append("<security-setting match='" + pattern + "'>");
                types.forEach(type -> xml.append("<permission type='" + type + "' roles='r'/>"));
                xml.append("</security-setting>");
            }
            xml.append("</security-settings><addresses>");
            DECLARED.forEach(name -> xml.append("<address name='" + name + "'><anycast/><multicast/></address>"));
            compare(
                    xml + "</addresses></core>",
                    name -> right -> repository
                            .getMatch(name.name())
                            .containsAll(needs(right, name.kind().isQueue())));
        }
        assertThat(grantedCount).isGreaterThan(20 * SEEDS);
    }

    private static List<String> needs(Right right, boolean queue) {
        return switch (right) {
            case SEND -> List.of("send");
            case CONSUME ->
                queue
                        ? List.of("consume")
                        : List.of("consume", "createDurableQueue", "deleteDurableQueue", "createNonDurableQueue");
            case BROWSE -> List.of(queue ? "browse" : "never");
            case CREATE -> queue ? List.of("createAddress", "createDurableQueue") : List.of("createAddress");
            default -> List.of("never");
        };
    }

    private static ActiveMQDestination classic(boolean queue, String name) {
        return queue ? new ActiveMQQueue(name) : new ActiveMQTopic(name);
    }

    private static List<String> patterns(Random random, String anyWords, String... oddEnds) {
        List<String> patterns = new ArrayList<>();
        for (int count = 1 + random.nextInt(5); count > 0; count--) {
            List<String> words = new ArrayList<>(random.ints(random.nextInt(4), 0, 4)
                    .mapToObj(i -> i == 3 ? "*" : WORDS.get(i))
                    .toList());
            if (words.isEmpty() || random.nextBoolean()) {
                words.add(random.nextInt(8) == 0 ? oddEnds[random.nextInt(oddEnds.length)] : anyWords);
            }
            patterns.add(String.join(".", words));
        }
        return patterns;
    }

    /** No right may be gained, and a lost one must be reported. */
    private void compare(String xml, Function<DestinationName, Predicate<Right>> original) {
        Path file = Path.of("original.xml").toAbsolutePath();
        ConfigImport result = new ConfigImport(
                file,
                file.resolveSibling("new"),
                Map.of(),
                Map.of(),
                path -> Optional.of(xml.getBytes(StandardCharsets.UTF_8)).filter(any -> path.equals(file)));
        List<AccessPolicy.Entry> entries = GRANT.matcher(result.files().getOrDefault(ConfigImport.DEFINITIONS, ""))
                .results()
                .flatMap(grant -> Stream.of(grant.group(1).split(",", -1))
                        .map(right -> new AccessPolicy.Entry("user:u", right, grant.group(2))))
                .toList();
        Permissions ours =
                new AccessPolicy(1, true, entries, LoginTable.NONE).permissionsOf(new Subject("u", Set.of(), false));
        boolean lossReported =
                result.findings().stream().anyMatch(finding -> finding.note().contains("declared"));
        for (String text : NAMES) {
            for (DestinationName.Kind kind : List.of(DestinationName.Kind.QUEUE, DestinationName.Kind.TOPIC)) {
                DestinationName name = new DestinationName(kind, text);
                for (Right right : List.of(Right.SEND, Right.CONSUME, Right.BROWSE, Right.CREATE, Right.MANAGE)) {
                    boolean granted = ours.has(right, name);
                    grantedCount += granted ? 1 : 0;
                    if ((granted || !lossReported)
                            && granted != original.apply(name).test(right)) {
                        throw new AssertionError(
                                (granted ? "gained " : "silently lost ") + right + " on " + name + " in " + xml);
                    }
                }
            }
        }
    }
}
