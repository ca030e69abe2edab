package io.kq.cli.top;

import static java.time.temporal.ChronoUnit.SECONDS;

import io.kq.cli.shell.Quantity;
import io.kq.client.admin.ClusterDescription.NodeState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * Writes a frame as lines of text that fit a screen. Pure.
 *
 * @param rowsMax lines at most; what does not fit is counted
 * @param color whether titles and nodes that are down are marked
 */
record FrameText(int columns, int rowsMax, Order order, boolean color) {

    private static final String TITLE = "\u001b[7m";
    private static final String ALARM = "\u001b[31m";
    private static final String PLAIN = "\u001b[0m";

    /** Two lines of sums, three tables with a title and a blank line before each. */
    private static final int FRAME_ROWS = 8;

    private static final String RATES = "%8s %10s %8s %10s";
    private static final int RATES_COLUMNS = 39;
    private static final int GROUP_COLUMNS = 42;

    List<String> lines(Frame frame) {
        int rest = Math.max(3, rowsMax - FRAME_ROWS);
        int nodeRows = Math.min(frame.nodes().size(), Math.max(1, rest / 3));
        int groupRows = Math.min(frame.groups().size(), Math.max(1, (rest - nodeRows) / 3));
        List<String> lines = new ArrayList<>();
        lines.add(fit(head(frame)));
        lines.add(fit(sums(frame.total())));
        lines.add("");
        lines.add(
                title(
                        String.format(Locale.ROOT, "%-5s%-9s%8s  ", "NODE", "STATE", "LEADERS")
                                + titles()
                                + "  ADDRESS"));
        table(frame.nodes(), nodeRows, this::node, lines);
        lines.add("");
        lines.add(title(left("TOPIC", columns - RATES_COLUMNS - 1) + " " + titles()));
        table(
                frame.topics().stream().sorted(order.topics()).toList(),
                rest - nodeRows - groupRows,
                this::topic,
                lines);
        if (!frame.groups().isEmpty()) {
            lines.add("");
            lines.add(
                    title(
                            left("GROUP", columns - GROUP_COLUMNS - 1)
                                    + String.format(
                                            Locale.ROOT,
                                            " %-12s %7s %10s %10s",
                                            "STATE",
                                            "MEMBERS",
                                            "LAG",
                                            "LAG/s")));
            table(
                    frame.groups().stream().sorted(order.groups()).toList(),
                    groupRows,
                    this::group,
                    lines);
        }
        return lines;
    }

    private static String head(Frame frame) {
        long down = frame.nodes().stream().filter(node -> node.state() == NodeState.DOWN).count();
        String time = Instant.ofEpochMilli(frame.epochMillis()).truncatedTo(SECONDS).toString();
        return "kq top  "
                + time
                + "  "
                + (frame.led()
                        ? "cluster " + frame.clusterId()
                        : "NO METADATA LEADER, see kq doctor")
                + "  nodes "
                + frame.nodes().size()
                + (down == 0 ? "" : ", " + down + " down");
    }

    private static String sums(Rates total) {
        return "in "
                + count(total.recordsIn())
                + " records/s, "
                + bytes(total.bytesIn())
                + "/s   out "
                + count(total.recordsOut())
                + " records/s, "
                + bytes(total.bytesOut())
                + "/s";
    }

    private static String titles() {
        return String.format(Locale.ROOT, RATES, "IN/s", "IN-B/s", "OUT/s", "OUT-B/s");
    }

    private <T> void table(List<T> all, int rows, Function<T, String> write, List<String> lines) {
        int shown = all.size() > rows ? Math.max(0, rows - 1) : all.size();
        all.subList(0, shown).forEach(one -> lines.add(write.apply(one)));
        if (shown < all.size()) {
            lines.add("  and " + (all.size() - shown) + " more");
        }
    }

    private String node(Frame.Node node) {
        String rates =
                node.rates()
                        .map(FrameText::rates)
                        .orElse(String.format(Locale.ROOT, RATES, "-", "-", "-", "-"));
        String line =
                fit(
                        String.format(
                                        Locale.ROOT,
                                        "%-5d%-9s%8d  ",
                                        node.id(),
                                        node.state(),
                                        node.leaderCount())
                                + rates
                                + "  "
                                + node.address());
        return color && node.state() != NodeState.UP ? ALARM + line + PLAIN : line;
    }

    private String topic(Frame.Topic topic) {
        return fit(left(topic.name(), columns - RATES_COLUMNS - 1) + " " + rates(topic.rates()));
    }

    private String group(Frame.Group group) {
        String lag = group.lag().isPresent() ? Long.toString(group.lag().getAsLong()) : "-";
        String growth = (group.growth() > 0 ? "+" : "") + signed(group.growth());
        return fit(
                left(group.name(), columns - GROUP_COLUMNS - 1)
                        + String.format(
                                Locale.ROOT,
                                " %-12s %7d %10s %10s",
                                group.state(),
                                group.memberCount(),
                                lag,
                                growth));
    }

    private static String rates(Rates rates) {
        return String.format(
                Locale.ROOT,
                RATES,
                count(rates.recordsIn()),
                bytes(rates.bytesIn()),
                count(rates.recordsOut()),
                bytes(rates.bytesOut()));
    }

    private static String bytes(double bytes) {
        return Quantity.bytes(Math.max(0, Math.round(bytes)));
    }

    private static String signed(double number) {
        return number < 0 ? "-" + count(-number) : count(number);
    }

    /** {@code 0}, {@code 3.5}, {@code 950}, {@code 12.3k}, {@code 1.2M}. */
    static String count(double number) {
        if (number < 0.05) {
            return "0";
        }
        if (number < 999.5) {
            return String.format(Locale.ROOT, number < 9.95 ? "%.1f" : "%.0f", number);
        }
        double scaled = number / 1000;
        int unit = 0;
        while (scaled >= 999.95 && unit < 2) {
            scaled /= 1000;
            unit++;
        }
        return String.format(Locale.ROOT, "%.1f", scaled) + "kMG".charAt(unit);
    }

    private String title(String text) {
        String line = fit(text);
        return color ? TITLE + left(line, columns) + PLAIN : line;
    }

    private String fit(String line) {
        return (line.length() <= columns ? line : line.substring(0, columns)).stripTrailing();
    }

    /** Names that are too long lose their end. */
    private static String left(String text, int width) {
        return text.length() > width
                ? text.substring(0, Math.max(0, width - 1)) + "~"
                : text + " ".repeat(width - text.length());
    }
}
