package io.kq.benchmark.compare.report;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** An SVG of p99 against the offered rate. Both axes are logarithmic. */
public final class LatencyPlot {
    /** A point's workload is named by this and its rate. The rates ascend. */
    public static final String PREFIX = "offered-";

    private static final int WIDTH = 720;
    private static final int HEIGHT = 360;
    private static final int MARGIN = 70;
    private static final int LOWEST_DECADE = -1;
    private static final int HIGHEST_DECADE = 4;
    private static final int GOAL_MILLIS = 10;

    private final StringBuilder svg = new StringBuilder();
    private final List<Row> points;
    private final Results results;

    private LatencyPlot(List<Row> points, Results results) {
        this.points = points;
        this.results = results;
    }

    /** The axis starts at the lowest rate with samples. Empty if it has fewer than two points. */
    public static Optional<String> of(List<Row> rows, Results results, String reference) {
        List<Row> points = rows.stream().filter(row -> isPoint(row.workload())).toList();
        List<Row> shown =
                points.stream()
                        .dropWhile(point -> results.outcomes(List.of(point)).isEmpty())
                        .toList();
        return shown.size() < 2
                ? Optional.empty()
                : Optional.of(new LatencyPlot(shown, results).draw(reference));
    }

    public static boolean isPoint(String workload) {
        return workload.startsWith(PREFIX);
    }

    private String draw(String reference) {
        svg.append("<svg xmlns='http://www.w3.org/2000/svg' font-family='sans-serif'")
                .append(" font-size='12' width='" + WIDTH + "' height='" + HEIGHT + "'>\n")
                .append("<rect width='100%' height='100%' fill='white'/>\n");
        text(WIDTH / 2, MARGIN / 3, "black", "End-to-end latency, p99");
        text(WIDTH / 2, HEIGHT - MARGIN / 3, "black", "Offered records of 1 KiB per second");
        for (int decade = LOWEST_DECADE; decade <= HIGHEST_DECADE; decade++) {
            BigDecimal millis = BigDecimal.ONE.scaleByPowerOfTen(decade);
            int y = y(millis.doubleValue());
            line(
                    List.of(MARGIN + "," + y, (WIDTH - MARGIN) + "," + y),
                    millis.intValue() == GOAL_MILLIS ? "#f0a0a0" : "#ddd");
            text(MARGIN / 2, y, "black", millis.toPlainString() + " ms");
        }
        for (Row point : points) {
            text(x(point), HEIGHT - 3 * MARGIN / 4, "black", Integer.toString(rate(point)));
        }
        series(Contender.REFERENCE, reference, "#777", WIDTH / 2 - 2 * MARGIN);
        series(Contender.KQ, "kq", "#1f6feb", WIDTH / 2 + 2 * MARGIN);
        return svg.append("</svg>\n").toString();
    }

    private void series(Contender contender, String name, String colour, int legendX) {
        List<String> corners = new ArrayList<>();
        String reach = "never under " + GOAL_MILLIS + " ms";
        for (Row point : points) {
            Optional<Summary> p99 = results.summary(point.workload(), point.figure(), contender);
            if (p99.isPresent()) {
                corners.add(x(point) + "," + y(p99.get().median()));
                if (p99.get().median() < GOAL_MILLIS) {
                    reach = "under " + GOAL_MILLIS + " ms up to " + rate(point) + "/s";
                }
            }
        }
        if (!corners.isEmpty()) {
            line(corners, colour);
            text(legendX, 2 * MARGIN / 3, colour, name + ": " + reach);
        }
    }

    private static int rate(Row point) {
        return Integer.parseInt(point.workload().substring(PREFIX.length()));
    }

    private int x(Row point) {
        double lowest = rate(points.get(0));
        double highest = rate(points.get(points.size() - 1));
        double share = Math.log(rate(point) / lowest) / Math.log(highest / lowest);
        return MARGIN + (int) Math.round(share * (WIDTH - 2 * MARGIN));
    }

    /** An overloaded cluster's latency grows with the round's length, so it ends at the edge. */
    private static int y(double millis) {
        double decade = Math.min(HIGHEST_DECADE, Math.log10(millis));
        double share = (decade - LOWEST_DECADE) / (HIGHEST_DECADE - LOWEST_DECADE);
        return HEIGHT - MARGIN - (int) Math.round(share * (HEIGHT - 2 * MARGIN));
    }

    private void line(List<String> corners, String colour) {
        svg.append("<polyline fill='none' stroke-width='2' stroke='" + colour + "'")
                .append(" points='" + String.join(" ", corners) + "'/>\n");
    }

    private void text(int x, int y, String colour, String text) {
        svg.append("<text text-anchor='middle' dy='4' x='" + x + "' y='" + y + "'")
                .append(" fill='" + colour + "'>" + text + "</text>\n");
    }
}
