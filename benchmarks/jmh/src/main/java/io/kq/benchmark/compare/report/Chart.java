package io.kq.benchmark.compare.report;

import com.google.errorprone.annotations.FormatMethod;
import java.util.List;
import java.util.Locale;

/**
 * An SVG bar chart of how many times better or worse kq is than Kafka in each row, on a logarithmic
 * axis. It paints its own background, because a page's theme can differ from the system's.
 */
final class Chart {

    private static final int WIDTH = 940;
    private static final int TOP = 84;
    private static final int ROW_HEIGHT = 24;
    private static final int LABELS_END = 390;
    private static final int VALUES_END = WIDTH - 16;

    /** Where both products are equal. */
    private static final int ORIGIN = 550;

    private static final int PIXELS_PER_DOUBLING = 68;

    /** The axis, in doublings. Longer bars are cut, and their labels have the value. */
    private static final int AXIS_MIN = -2;

    private static final int AXIS_MAX = 4;

    private static final String STYLE =
            """
            <style>
            text { font: 13px sans-serif; fill: #1f2328 }
            .page { fill: #ffffff } .grid { stroke: #d8dee4 } .origin { stroke: #59636e }
            .ahead { fill: #2a78d6 } .behind { fill: #d9601f } .overlap { opacity: 0.45 }
            .own { fill: #ffffff; stroke: #1f2328; stroke-width: 1.5 }
            .title { font-size: 15px; font-weight: bold }
            @media (prefers-color-scheme: dark) {
              text { fill: #e6edf3 }
              .page { fill: #0d1117 } .grid { stroke: #30363d } .origin { stroke: #9198a1 }
              .ahead { fill: #4c9aff } .behind { fill: #f0883e }
              .own { fill: #0d1117; stroke: #e6edf3 }
            }
            </style>
            """;

    private final StringBuilder svg = new StringBuilder();

    private Chart() {}

    static String of(List<Outcome> outcomes, int javaVersion) {
        List<Outcome> shown =
                outcomes.stream().filter(one -> one.advantage(Contender.KQ).isPresent()).toList();
        return new Chart().draw(shown, "kq compared with Kafka, on Java " + javaVersion);
    }

    private String draw(List<Outcome> outcomes, String title) {
        int bottom = TOP + outcomes.size() * ROW_HEIGHT;
        add(
                "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %d %d\" role=\"img\">",
                WIDTH, bottom + 12);
        add("<title>%s</title>", title);
        svg.append(STYLE);
        add("<rect class=\"page\" width=\"100%%\" height=\"100%%\"/>");
        add("<text class=\"title\" x=\"16\" y=\"24\">%s</text>", title);
        legend();
        axis(bottom);
        for (int i = 0; i < outcomes.size(); i++) {
            row(outcomes.get(i), TOP + i * ROW_HEIGHT + ROW_HEIGHT / 2);
        }
        add("</svg>");
        return svg.toString();
    }

    private void legend() {
        int y = 44;
        bar("ahead", 16, 30, y);
        text(36, y, "start", "Kafka's client: kq ahead");
        bar("behind", 206, 220, y);
        text(226, y, "start", "Kafka ahead");
        bar("ahead overlap", 326, 340, y);
        text(346, y, "start", "Ranges overlap");
        dot(473, y);
        text(486, y, "start", "kq with its own client");
    }

    private void axis(int bottom) {
        for (int doublings = AXIS_MIN; doublings <= AXIS_MAX; doublings++) {
            int x = ORIGIN + doublings * PIXELS_PER_DOUBLING;
            add(
                    "<path class=\"%s\" d=\"M%d %dV%d\"/>",
                    doublings == 0 ? "origin" : "grid", x, TOP, bottom);
            text(
                    x,
                    TOP - 12,
                    "middle",
                    doublings == 0 ? "equal" : (1 << Math.abs(doublings)) + "x");
        }
    }

    private void row(Outcome outcome, int y) {
        double advantage = outcome.advantage(Contender.KQ).orElseThrow();
        String style = advantage < 1 ? "behind" : "ahead";
        text(LABELS_END, y, "end", outcome.row().label());
        bar(outcome.isEqual() ? style + " overlap" : style, ORIGIN, x(advantage), y);
        outcome.advantage(Contender.KQ_CLIENT).ifPresent(own -> dot(x(own), y));
        text(VALUES_END, y, "end", verdict(outcome, advantage));
    }

    private static String verdict(Outcome outcome, double advantage) {
        if (outcome.isEqual()) {
            return "equal";
        }
        return outcome.isBehind()
                ? Summary.format(1 / advantage) + "x worse"
                : Summary.format(advantage) + "x better";
    }

    private static int x(double advantage) {
        double doublings = Math.log(advantage) / Math.log(2);
        double shown = Math.max(AXIS_MIN, Math.min(AXIS_MAX, doublings));
        return ORIGIN + (int) Math.round(shown * PIXELS_PER_DOUBLING);
    }

    private void bar(String style, int fromX, int toX, int y) {
        add(
                "<rect class=\"%s\" x=\"%d\" y=\"%d\" width=\"%d\" height=\"14\"/>",
                style, Math.min(fromX, toX), y - 7, Math.max(1, Math.abs(toX - fromX)));
    }

    private void dot(int x, int y) {
        add("<circle class=\"own\" cx=\"%d\" cy=\"%d\" r=\"4\"/>", x, y);
    }

    private void text(int x, int y, String anchor, String content) {
        String escaped = content.replace("&", "&amp;").replace("<", "&lt;");
        add("<text x=\"%d\" y=\"%d\" text-anchor=\"%s\">%s</text>", x, y + 4, anchor, escaped);
    }

    @FormatMethod
    private void add(String format, Object... arguments) {
        svg.append(String.format(Locale.ROOT, format, arguments)).append('\n');
    }
}
