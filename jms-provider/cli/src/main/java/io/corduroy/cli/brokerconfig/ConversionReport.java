package io.corduroy.cli.brokerconfig;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Picks the findings that a user has to read. */
record ConversionReport(List<Finding> findings) {
    /** What {@code artemis create} writes into every instance, as "ITEM: NOTE". It says nothing about the applications. */
    private static final Pattern GENERATED = Pattern.compile(String.join(
            "|",
            "acceptors/acceptor\\[(artemis|hornetq|mqtt)]: (hornetq|mqtt) is not served.*",
            "acceptors/acceptor\\[hornetq]/(any|multi)castPrefix: .*",
            "acceptors/acceptor\\[(artemis|amqp|stomp|hornetq)]: browsers are refused.*",
            "security-settings/security-setting\\[(#|activemq\\.management\\.#)]/permission\\[(deleteAddress|manage)]: .*",
            "web: .*"));

    private static final String CLUSTER = """

            To run a cluster instead of one server, write its files from this directory:
            corduroy cluster init NODE1 NODE2 NODE3 --from DIRECTORY --to cluster""";

    private Stream<Finding> unsupported() {
        return findings.stream()
                .filter(finding -> finding.verdict() == Finding.Verdict.UNSUPPORTED && !finding.inherited());
    }

    private static boolean isGenerated(Finding finding) {
        return GENERATED.matcher(finding.item() + ": " + finding.note()).matches();
    }

    /** An open server is a default of the original, but needs a decision. */
    private static boolean isDefault(Finding finding) {
        return finding.item().startsWith("default[") && !finding.item().equals("default[authentication]");
    }

    /** The unsupported items that were chosen for this broker. */
    List<Finding> decisions() {
        return unsupported()
                .filter(finding -> !isGenerated(finding) && !isDefault(finding))
                .toList();
    }

    String text() {
        List<String> lines = new ArrayList<>();
        lines.add(
                decisions().isEmpty()
                        ? "Nothing in your configuration needs a decision."
                        : "Decide these before you move:");
        decisions().forEach(finding -> lines.add(finding.line()));
        List<Finding> defaults =
                unsupported().filter(ConversionReport::isDefault).toList();
        if (!defaults.isEmpty()) {
            lines.add("\nThese differ although your configuration does not mention them:");
            defaults.forEach(finding -> lines.add(finding.line()));
        }
        if (unsupported().anyMatch(ConversionReport::isGenerated)) {
            lines.add(
                    "\nThis report leaves out what Artemis generates for every broker. If you use it, note that MQTT and HornetQ are not"
                            + " served, browsers need websocket.allowed-origins, the console needs http.address, and no role gets the right to manage.");
        }
        lines.add("\n" + ConfigImport.ITEMS + " says what became of every element, attribute, user and role.");
        lines.add(CLUSTER);
        return String.join("\n", lines) + "\n";
    }

    String items() {
        return findings.stream().map(finding -> finding.line() + "\n").collect(Collectors.joining());
    }
}
