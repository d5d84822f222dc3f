package io.corduroy.load.report;

import io.corduroy.load.bare.BareServer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;

/** An SVG picture of latency, with two logarithmic axes and a labelled line for each contender. */
final class Plot {
    private static final double LEFT = 60;
    private static final double RIGHT = 324;
    private static final double TOP = 14;
    private static final double BOTTOM = 270;
    private static final double LABEL = 18;

    private final LogAxis x;
    private final LogAxis y;
    private final StringBuilder body = new StringBuilder();
    private final List<End> ends = new ArrayList<>();

    /** A latency in microseconds, at a value of the horizontal axis. */
    record Point(double at, double us) {}

    private record End(String style, String label, double x, double y) {}

    /** Draws the latency grid around the points, of which there must be one. */
    Plot(String title, String axisTitle, double from, double to, List<Point> points) {
        DoubleSummaryStatistics values = points.stream().mapToDouble(Point::us).summaryStatistics();
        x = new LogAxis(from, to, LEFT, RIGHT);
        y = LogAxis.around(values.getMin(), values.getMax(), BOTTOM, TOP);
        body.append("<title>" + escaped(title) + "</title>\n");
        text("middle soft", (LEFT + RIGHT) / 2, BOTTOM + 46, axisTitle);
        for (double us : y.ticks()) {
            path("grid", place(LEFT, y.at(us)) + "L" + place(RIGHT, y.at(us)));
            String unit =
                    us >= 1e6 ? number(us / 1e6) + " s" : us >= 1e3 ? number(us / 1e3) + " ms" : number(us) + " µs";
            text("end", LEFT - 8, y.at(us) + 5, unit);
        }
    }

    /** The class that gives a contender's lines their colour, and the bare server's their dashes. */
    static String styleOf(List<String> contenders, String contender) {
        return contender.equals(BareServer.NAME) ? "limit" : "c" + contenders.indexOf(contender) % 6;
    }

    void tick(double at, String label) {
        path("grid", place(x.at(at), TOP) + "L" + place(x.at(at), BOTTOM));
        text("middle", x.at(at), BOTTOM + 22, label);
    }

    /** Explains the labels. */
    void footnote(String words) {
        text("soft small", RIGHT + 12, BOTTOM + 46, words);
    }

    void faintLine(String style, List<Point> points) {
        line("round " + style, points);
    }

    void labelledLine(String style, String label, List<Point> points) {
        if (!points.isEmpty()) {
            line("median " + style, points);
            Point last = points.get(points.size() - 1);
            ends.add(new End(style, label, x.at(last.at()), y.at(last.us())));
        }
    }

    /** The document. Call it once, because it draws the labels. */
    String svg() throws IOException {
        // Labels move down until they do not overlap, but leave room for those below them.
        ends.sort(Comparator.comparingDouble(End::y));
        double free = TOP;
        for (int i = 0; i < ends.size(); i++) {
            End end = ends.get(i);
            double height = Math.min(Math.max(free, end.y()), BOTTOM - LABEL * (ends.size() - 1 - i));
            path("leader " + end.style(), place(end.x(), end.y()) + "L" + place(RIGHT + 8, height));
            text("who small " + end.style(), RIGHT + 12, height + 5, end.label());
            free = height + LABEL;
        }
        try (InputStream css = Objects.requireNonNull(Plot.class.getResourceAsStream("plot.css"))) {
            return "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"480\" height=\"330\" role=\"img\">\n<style>"
                    + new String(css.readAllBytes(), StandardCharsets.UTF_8)
                    + "</style>\n<rect width=\"480\" height=\"330\"/>\n" + body + "</svg>\n";
        }
    }

    private void line(String classes, List<Point> points) {
        if (!points.isEmpty()) {
            path(
                    classes,
                    points.stream()
                            .map(each -> place(x.at(each.at()), y.at(each.us())))
                            .collect(Collectors.joining("L")));
        }
    }

    private void path(String classes, String places) {
        body.append("<path class=\"" + classes + "\" d=\"M" + places + "\"/>\n");
    }

    private void text(String classes, double left, double top, String words) {
        body.append("<text class=\"%s\" x=\"%s\" y=\"%s\">%s</text>\n"
                .formatted(classes, number(left), number(top), escaped(words)));
    }

    private static String place(double left, double top) {
        return number(left) + " " + number(top);
    }

    static String number(double value) {
        return String.format(Locale.ROOT, "%.2f", value).replaceAll("\\.?0+$", "");
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;");
    }
}
