package io.kq.broker.restore;

import java.io.PrintStream;

/** One line that shows how far a step has come. One thread. */
final class ProgressBar {

    private static final int WIDTH = 30;

    private final PrintStream stream;
    private final boolean redraws;
    private final String label;
    private final String unit;

    private String line = "";

    /** Unless it {@code redraws}, as on a terminal, only the last state is printed. */
    ProgressBar(PrintStream stream, boolean redraws, String label, String unit) {
        this.stream = stream;
        this.redraws = redraws;
        this.label = label;
        this.unit = unit;
    }

    void show(long done, long total) {
        int filled = total == 0 ? WIDTH : (int) (done * WIDTH / total);
        line =
                label
                        + " ["
                        + "#".repeat(filled)
                        + "-".repeat(WIDTH - filled)
                        + "] "
                        + done
                        + "/"
                        + total
                        + " "
                        + unit;
        if (redraws) {
            stream.print("\r" + line);
            stream.flush();
        }
    }

    void end() {
        stream.println(redraws ? "" : line);
    }
}
