package io.kq.system.session;

import io.kq.runtime.FreePorts;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The ports of this machine that stand for 9092 and up: whoever has a node there keeps it.
 *
 * @param base stands for 9092
 */
public record Ports(int base) {

    private static final int WRITTEN_BASE = 9092;

    /** As many as ten nodes of {@code kq dev} use. */
    private static final int COUNT = 100;

    private static final Pattern ADDRESS =
            Pattern.compile("(127\\.0\\.0\\.[1-4]|localhost):(\\d{4,5})\\b");

    /** A range in which nothing listens, and that no other test gets. */
    public static Ports free() {
        return new Ports(FreePorts.row(COUNT));
    }

    /** A text as a document has it, with the real ports. */
    public String real(String text) {
        return moved(text, WRITTEN_BASE, base);
    }

    /** A text with the real ports, as a document would have it. */
    String shown(String text) {
        return moved(text, base, WRITTEN_BASE);
    }

    private static String moved(String text, int from, int to) {
        return ADDRESS.matcher(text).replaceAll(address -> moved(address, from, to));
    }

    private static String moved(MatchResult address, int from, int to) {
        int port = Integer.parseInt(address.group(2));
        boolean ours = port >= from && port < from + COUNT;
        return Matcher.quoteReplacement(address.group(1) + ":" + (ours ? port - from + to : port));
    }
}
