package io.corduroy.faults.cluster;

import io.corduroy.faults.diary.Service.Pause;
import io.corduroy.faults.diary.Work;
import io.corduroy.faults.diary.Work.Outcome;
import io.corduroy.faults.diary.Work.Receipt;
import java.util.Collection;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Rounds as one page of HTML that needs nothing else. For each a plot over time: how long those who sent before, while and after a node was hit waited for the confirmation, and how long until the
 * message was received.
 */
final class FaultPlot {
    private static final double LEFT = 56;
    private static final double RIGHT = 950;
    private static final double TOP = 18;
    private static final double BOTTOM = 138;
    private static final double BEGIN_S = -1;
    /** One dot for the slowest of so many in a column: thousands would hide each other. */
    private static final double COLUMN_S = 0.025;
    /** Of the vertical axis, in powers of ten of a millisecond. */
    private static final int LEAST = -1;

    private static final int MOST = 4;

    private static final String HEAD = """
            <!DOCTYPE html>
            <html lang="en"><head><meta charset="utf-8"/>
            <meta name="viewport" content="width=device-width, initial-scale=1"/><meta name="color-scheme" content="light dark"/>
            <title>Faults of a node</title>
            <style>
            /* Okabe and Ito's colours, which colour-blind eyes tell apart */
            :root { --ground: #fff; --ink: #1c1e21; --soft: #5f666e; --rule: #dfe3e7; --fault: #f3e3c4; --sent: #0067a8; --got: #c4500a; }
            @media (prefers-color-scheme: dark) {
              :root { --ground: #15171a; --ink: #e7e9ec; --soft: #9aa2ab; --rule: #32373d; --fault: #423818; --sent: #5db8f2; --got: #f2935c; }
            }
            body { margin: 0 auto; max-width: 62rem; padding: 1rem; background: var(--ground); color: var(--ink); font: 16px/1.5 system-ui, sans-serif; }
            h1 { font-size: 1.5rem; } h2 { font-size: 1rem; margin: 1.6rem 0 0; } p { margin: .2rem 0; color: var(--soft); }
            svg { display: block; width: 100%; height: auto; } svg text { font: 12px system-ui, sans-serif; fill: var(--soft); }
            .end { text-anchor: end; } .middle { text-anchor: middle; }
            .grid { stroke: var(--rule); } .fault { fill: var(--fault); }
            .sent, .got { fill: none; stroke-width: 3.4; stroke-linecap: round; } .sent { stroke: var(--sent); } .got { stroke: var(--got); stroke-width: 2.2; }
            .pause { stroke: var(--ink); stroke-width: 2; } svg .said { fill: var(--ink); font-weight: 600; }
            b.sent { color: var(--sent); } b.got { color: var(--got); }
            </style></head><body>
            <h1>What applications notice when something happens to a node</h1>
            <p>Each plot is a cluster under load, over time in seconds; what happened to the node lasted as long as the ground is shaded. The vertical axis is logarithmic and says how long a message
            that was sent at that moment took: <b class="sent">until its sender was told that it is there</b>, and <b class="got">until somebody received it</b>. A black line is the longest time
            in which one of the senders was told nothing.</p>
            """;

    private final double endS;
    private final StringBuilder page = new StringBuilder(HEAD);

    private FaultPlot(Collection<Round> rounds) {
        endS = Math.ceil(rounds.stream()
                .mapToDouble(round -> (round.wholeNs() - round.fromNs()) / 1e9)
                .max()
                .orElse(1));
        rounds.forEach(this::plot);
    }

    /** The page. */
    static String of(Collection<Round> rounds) {
        return new FaultPlot(rounds).page.append("</body></html>\n").toString();
    }

    private void plot(Round round) {
        say("<h2>%s</h2>%n", capital(round.fault().words));
        say("<p>Node %d, which %s%s.</p>%n", round.node(), round.led() ? "led" : "followed", round.length());
        say("<svg viewBox=\"0 0 960 162\" role=\"img\"><title>%s</title>%n", round.inWords());
        double over = Math.max(x(seconds(round, round.toNs())), x(0) + 2);
        say(
                "<rect class=\"fault\" x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" height=\"%.1f\"/>%n",
                x(0), TOP, over - x(0), BOTTOM - TOP);
        for (int power = LEAST; power <= MOST; power++) {
            double y = y(Math.pow(10, power));
            say("<line class=\"grid\" x1=\"%.1f\" x2=\"%.1f\" y1=\"%.1f\" y2=\"%.1f\"/>", LEFT, RIGHT, y, y);
            say("<text class=\"end\" x=\"%.1f\" y=\"%.1f\">%s</text>%n", LEFT - 6, y + 4, duration(power));
        }
        for (int second = (int) BEGIN_S; second <= endS; second++) {
            say("<text class=\"middle\" x=\"%.1f\" y=\"%.1f\">%d</text>", x(second), BOTTOM + 16, second);
        }
        dots("got", received(round));
        dots("sent", confirmed(round));
        pause(round);
        page.append("</svg>\n");
    }

    private void pause(Round round) {
        Pause pause = round.pause();
        double from = x(seconds(round, pause.fromNs()));
        double to = x(seconds(round, pause.toNs()));
        say("<line class=\"pause\" x1=\"%.1f\" x2=\"%.1f\" y1=\"%.1f\" y2=\"%.1f\"/>", from, to, TOP - 4, TOP - 4);
        say("<text class=\"said\" x=\"%.1f\" y=\"%.1f\">%.2f s</text>%n", to + 5, TOP, pause.ms() / 1e3);
    }

    // What is drawn: seconds after the fault, and milliseconds

    private Map<Long, Double> confirmed(Round round) {
        Map<Long, Double> slowest = new TreeMap<>();
        for (Work work : round.works()) {
            if (isShown(work) && work.outcome() == Outcome.DONE) {
                add(slowest, seconds(round, work.askedNs()), (work.endedNs() - work.askedNs()) / 1e6);
            }
        }
        return slowest;
    }

    private Map<Long, Double> received(Round round) {
        Map<String, Work> senders = new HashMap<>();
        for (Work work : round.works()) {
            if (isShown(work)) {
                work.sent().forEach(message -> senders.put(message, work));
            }
        }
        Map<Long, Double> slowest = new TreeMap<>();
        for (Work work : round.works()) {
            for (Receipt receipt : work.received()) {
                Work sender = senders.get(receipt.message());
                if (sender != null && !receipt.again()) {
                    add(slowest, seconds(round, sender.askedNs()), (receipt.atNs() - sender.askedNs()) / 1e6);
                }
            }
        }
        return slowest;
    }

    /** Of those who could reach the other nodes, and send what they like. */
    private static boolean isShown(Work work) {
        return work.who().startsWith(Round.SAFE)
                && !work.sent().isEmpty()
                && work.received().isEmpty();
    }

    private void add(Map<Long, Double> slowest, double atS, double ms) {
        if (atS >= BEGIN_S && atS <= endS) {
            slowest.merge(Math.round(atS / COLUMN_S), ms, Math::max);
        }
    }

    /** Lines of no length with round ends. */
    private void dots(String style, Map<Long, Double> values) {
        say("<path class=\"%s\" d=\"", style);
        values.forEach((column, ms) -> say("M%.1f %.1fh0", x(column * COLUMN_S), y(ms)));
        page.append("\"/>\n");
    }

    // Places and words

    private static double seconds(Round round, long ns) {
        return (ns - round.fromNs()) / 1e9;
    }

    private double x(double seconds) {
        return LEFT + (RIGHT - LEFT) * (seconds - BEGIN_S) / (endS - BEGIN_S);
    }

    private static double y(double ms) {
        double power = Math.min(MOST, Math.max(LEAST, Math.log10(ms)));
        return BOTTOM - (BOTTOM - TOP) * (power - LEAST) / (MOST - LEAST);
    }

    private static String duration(int power) {
        return power < 0 ? "0.1 ms" : power < 3 ? Math.round(Math.pow(10, power)) + " ms" : power == 3 ? "1 s" : "10 s";
    }

    private static String capital(String text) {
        return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    }

    private void say(String format, Object... arguments) {
        page.append(String.format(Locale.ROOT, format, arguments));
    }
}
