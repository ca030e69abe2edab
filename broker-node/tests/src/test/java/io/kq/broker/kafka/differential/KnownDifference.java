package io.kq.broker.kafka.differential;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * An entry of known-differences.txt, whose head describes the format.
 *
 * @param ends whether the two brokers are in different states afterwards
 */
record KnownDifference(
        int line, Pattern step, Pattern field, Pattern kafka, Pattern kq, boolean ends) {

    private static final Path FILE =
            Path.of("src/test/resources/differential/known-differences.txt");

    static List<KnownDifference> readAll() throws IOException {
        List<KnownDifference> entries = new ArrayList<>();
        List<String> lines = Files.readAllLines(FILE);
        boolean hasReason = false;
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (line.isBlank() || line.startsWith("#")) {
                hasReason = !line.isBlank();
                continue;
            }
            String[] parts = line.split(" +; +", -1);
            boolean ends = parts.length == 5 && parts[4].equals("ends");
            if (!hasReason || parts.length != (ends ? 5 : 4)) {
                throw new IllegalArgumentException(
                        FILE + ":" + (i + 1) + " needs a reason above it and four patterns");
            }
            entries.add(
                    new KnownDifference(
                            i + 1,
                            Pattern.compile(parts[0]),
                            Pattern.compile("(.*\\.)?(" + parts[1] + ")"),
                            Pattern.compile(parts[2]),
                            Pattern.compile(parts[3]),
                            ends));
        }
        return entries;
    }

    boolean covers(Difference difference) {
        return field.matcher(difference.field()).matches()
                && step.matcher(difference.step()).find()
                && kafka.matcher(difference.kafka()).matches()
                && kq.matcher(difference.kq()).matches();
    }

    /** Whether it concerns the one script that the recorded sample lacks. */
    boolean needsExpiry() {
        return step.pattern().startsWith(Script.EXPIRY.label());
    }

    @Override
    public String toString() {
        return FILE.getFileName() + ":" + line;
    }
}
