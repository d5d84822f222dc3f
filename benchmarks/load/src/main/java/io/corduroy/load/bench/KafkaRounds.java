package io.corduroy.load.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The method for Kafka's performance tools, whose turns write so much that the page cache matters. */
final class KafkaRounds {

    private KafkaRounds() {}

    /** Alternates the order of the contenders, and ends with the disk space that each has taken. */
    static boolean run(Comparison comparison) throws IOException, InterruptedException {
        for (int round = 0; round <= comparison.rounds(); round++) {
            List<String> order = new ArrayList<>(comparison.contenders());
            if (round % 2 == 0) {
                Collections.reverse(order);
            }
            for (String contender : order) {
                if (round == 0) {
                    comparison.turn(contender, comparison.plan(contender).turn());
                } else {
                    comparison.measure(contender, round);
                }
                // Otherwise the kernel writes Kafka's dirty pages during the next turn.
                ChildProcess.output(List.of("sync", "-f", comparison.directory().toString()));
            }
        }
        for (String contender : comparison.contenders()) {
            // Counts allocated blocks, because Kafka's index files are sparse.
            String used = ChildProcess.output(List.of(
                    "du", "-sk", comparison.running(contender).servers().data(0).toString()));
            comparison.print(contender + " takes " + used.split("\\s", -1)[0] + " KiB of disk space");
        }
        return true;
    }
}
