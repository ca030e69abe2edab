package io.kq.cli.doctor.bundle;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** All that a bundle has, and what it should have and has not. */
record Contents(List<Part> parts, long epochMillis) {

    /** What whoever passes it on must know. */
    static final String WARNING =
            "It contains no records, keys, passwords or tokens. It does name hosts, directories,"
                    + " topics,\n"
                    + "groups and clients: review it before you share it.";

    /** Unpacked, it is a directory of its own. */
    private static final String DIRECTORY = "kq-support/";

    Contents {
        parts = List.copyOf(parts);
    }

    byte[] zip() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes, UTF_8)) {
            add(zip, "README.txt", readme());
            for (Part part : there().toList()) {
                add(zip, part.name(), part.piece().text());
            }
        }
        return bytes.toByteArray();
    }

    private void add(ZipOutputStream zip, String name, String text) throws IOException {
        ZipEntry entry = new ZipEntry(DIRECTORY + name);
        entry.setTime(epochMillis);
        zip.putNextEntry(entry);
        zip.write(text.getBytes(UTF_8));
        zip.closeEntry();
    }

    private Stream<Part> there() {
        return parts.stream().filter(Part::isThere);
    }

    /** With the one that tells of the others. */
    long fileCount() {
        return there().count() + 1;
    }

    private String readme() {
        List<String> lines = new ArrayList<>();
        lines.add("Collected by kq doctor --bundle at " + Instant.ofEpochMilli(epochMillis));
        lines.add(
                "on a machine with Java "
                        + Runtime.version()
                        + ", "
                        + System.getProperty("os.name")
                        + " "
                        + System.getProperty("os.version")
                        + " "
                        + System.getProperty("os.arch"));
        lines.addAll(List.of("", WARNING, ""));
        there().forEach(part ->
                lines.add(String.format(Locale.ROOT, "%-24s %s", part.name(), part.source())));
        lines.add("");
        lines.addAll(gaps());
        return String.join("\n", lines) + "\n";
    }

    /** A line for each reason why something is missing or cut short. */
    List<String> gaps() {
        List<String> lines = new ArrayList<>();
        byProblem(parts.stream().filter(part -> !part.isThere()))
                .forEach((why, names) -> lines.add("missing: " + names + " (" + why + ")"));
        byProblem(there())
                .forEach((why, names) -> lines.add("incomplete: " + names + " (" + why + ")"));
        return lines;
    }

    private static Map<String, String> byProblem(Stream<Part> some) {
        Map<String, String> names = new LinkedHashMap<>();
        some.filter(part -> !part.piece().problem().isEmpty())
                .forEach(part ->
                        names.merge(
                                part.piece().problem(),
                                part.name(),
                                (one, other) -> one + ", " + other));
        return names;
    }
}
